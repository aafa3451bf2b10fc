import type { ZnodeImage } from '@/lib/data/history/changes';
import { HistoryReader } from '@/lib/data/history/reader';
import { jsonOf, formatChange, type HistoryOptions } from './history-print';
import type { LineOutput } from '@/lib/command/output';
import type { Content } from './znode-history';

/** `zkData history` for a recorder's folder, in the same format as for transaction logs. */

const contentOf = (image: ZnodeImage | null | undefined): Content | null | undefined =>
  image && { data: image.data, acl: image.acl };

export type PrintRecorded = typeof printRecorded;

export function printRecorded(
  folder: string,
  { isJson, path, from, to }: HistoryOptions,
  out: LineOutput,
  printError: (sentence: string) => void,
): void {
  const reader = new HistoryReader(folder);
  try {
    // The reader returns the newest first. Collect only the ids to save memory.
    const ids: number[] = [];
    for (const batch of reader.find({ path, scope: 'below' })) for (const { id } of batch) ids.push(id);
    for (const id of ids.reverse()) {
      const change = reader.get(id);
      if (change === null || change.zxid < from || change.zxid > to) continue;
      const { kind, atMs, sinceMs, zxid, session, thinned } = change;
      if (kind === 'gap') {
        const times = [sinceMs ?? atMs, atMs].map((ms) => new Date(ms).toISOString());
        printError(`Nothing was recorded from ${times.join(' to ')}.`);
        continue;
      }
      if (thinned > 0) printError(`${thinned} values of ${change.path} are left out here.`);
      const { before, after } = change.images();
      const printed = { path: change.path, kind, before: contentOf(before), after: contentOf(after) ?? null };
      const txn = { timeMs: atMs, zxid, clientId: session };
      out.line(isJson ? jsonOf(txn, printed) : formatChange(txn, printed));
    }
  } finally {
    reader.close();
  }
}
