import 'server-only';
import type { ExportFormat } from '@/lib/api/transfer';
import { gzipText } from '@/lib/data/backup/pack';
import { backupText, kindFields, pathBelow } from '@/lib/data/backup/write';
import { clock } from '@/lib/config/clock';
import { aclView } from '@/lib/protocol/acl';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { dataView } from '@/lib/services/core/clusters/views';
import { exportCsv } from './export-csv';
import { exportFiles } from './export-files';
import type { ExportRun } from './exports';

/** Emits one part of an export file, with backpressure. */
export type Emit = (part: string | Uint8Array) => Promise<void>;

/** If the backup fails, writes the reason in its last line and then throws the error. */
async function exportBackup(run: ExportRun, emit: Emit): Promise<void> {
  const errors: unknown[] = [];
  const source = {
    cluster: run.cluster.id,
    root: commonAncestorOf(run.roots),
    nodes: run.nodes({ acl: true, data: true }),
    describeFailure(error: unknown) {
      errors.push(error);
      return run.failureOf(error).message;
    },
  };
  const progress = { nodes: 0, unread: 0, bytes: 0 };
  for await (const part of gzipText(backupText(source, progress))) await emit(part);
  if (errors.length > 0) throw errors[0];
}

/** An import with `prune` needs to know which znodes the export could not read. */
const unreadableNamedMax = 1_000;

function jsonLine({ path, stat, data, acl }: WalkedZnode, root: string): string {
  const node = {
    path: pathBelow(path, root),
    data: dataView(data),
    acl: acl === null || acl.length === 0 ? null : aclView(acl),
    ...kindFields(stat),
  };
  return `${JSON.stringify(node)}\n`;
}

/** Writes version 1 of the backup format, plain JSON lines, for programs that depend on it. */
async function exportLines(run: ExportRun, emit: Emit): Promise<void> {
  const root = commonAncestorOf(run.roots);
  const head = {
    format: 'zoodeck',
    version: 1,
    cluster: run.cluster.id,
    root,
    at: new Date(clock.now()).toISOString(),
  };
  await emit(`${JSON.stringify(head)}\n`);
  let nodes = 0;
  let unreadable = 0;
  const unreadablePaths: string[] = [];
  for await (const found of run.nodes({ acl: true, data: true })) {
    const readable = found.filter((node) => node.readable);
    const hidden = found.filter((node) => !node.readable);
    nodes += readable.length;
    unreadable += hidden.length;
    if (unreadable <= unreadableNamedMax)
      unreadablePaths.push(...hidden.map(({ path }) => pathBelow(path, root)));
    if (readable.length > 0) await emit(readable.map((node) => jsonLine(node, root)).join(''));
  }
  const named = unreadable > unreadableNamedMax ? {} : { unreadablePaths };
  await emit(`${JSON.stringify({ end: true, nodes, unreadable, ...named })}\n`);
}

const writers: Record<ExportFormat, (run: ExportRun, emit: Emit) => Promise<void>> = {
  backup: exportBackup,
  jsonl: exportLines,
  csv: exportCsv,
  zip: exportFiles,
};

export function writeExport(
  run: ExportRun,
  format: ExportFormat,
  emit: Emit,
  isAborted: () => boolean,
): Promise<void> {
  return run.write(isAborted, () => writers[format](run, emit));
}
