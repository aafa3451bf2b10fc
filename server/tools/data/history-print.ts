import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { droppedNotes, endText, lastKept, uncertainNotes } from '@/server/source/end-notes';
import { commitOf, endWith } from '@/server/source/epoch-end';
import { skippedLogsIn } from '@/server/source/folder-source';
import type { LogEnding } from '@/server/source/source';
import { findUncertainEnds } from '@/server/source/uncertain-ends';
import { StorageError } from '@/server/storage/errors';
import { BlockingLogWalk, listLogs, listSnapshots } from '@/server/storage/blocking';
import { isHoleByZxids } from '@/server/storage/jumps';
import { loadFirstReadable, snapshotsForHistory } from '@/server/storage/loader';
import type { Database } from '@/server/processors/database';
import { readTxn, type Txn } from '@/server/tree/txn';
import { initialDatabase, snapshotDatabase } from './empty-database';
import { holdData } from './hold-data';
import type { LineOutput } from '@/lib/command/output';
import type { DataLocation } from './data-location';
import type { Touch } from '@/server/tree/touched';
import { ZnodeHistory, type Content, type ZnodeChange } from './znode-history';

/** `zkData history` shows from a data folder who changed a subtree, when, and what the previous values were. */

export interface HistoryOptions {
  readonly isJson: boolean;
  readonly path: string;
  /** The first and the last transaction to print. */
  readonly from: bigint;
  readonly to: bigint;
}

type PrintError = (sentence: string) => void;

async function oldestTree(location: DataLocation, printError: PrintError): Promise<Database> {
  const snapshots = snapshotsForHistory(listSnapshots(location.snapDir), listLogs(location.logDir));
  const database = await loadFirstReadable(snapshots, snapshotDatabase, ({ message }) =>
    printError(`${message}; a newer one is used.`),
  );
  return database ?? initialDatabase();
}

const shownMax = 80;

function valueText(content: Content | null | undefined): string {
  if (content === undefined) return 'not known';
  if (content === null) return 'nothing';
  const { data } = content;
  if (data === null || data.length === 0) return 'no data';
  const text = data.toString('utf8');
  const isText = data.length <= shownMax && !/[\p{Cc}\ufffd]/u.test(text);
  return isText ? text : `${data.length} bytes`;
}

const verbs: Readonly<Record<Touch, string>> = {
  create: 'created',
  set: 'set',
  acl: 'ACL set',
  delete: 'deleted',
  sessionEnd: 'deleted, because its session ended',
};

const aclText = (content: Content | null | undefined): string =>
  content?.acl?.map(({ scheme, id, perms }) => `${scheme}:${id}:${perms}`).join(',') ?? 'not known';

export interface PrintedTxn extends Pick<Txn, 'timeMs' | 'zxid' | 'clientId'> {
  /** The files do not show that it was committed. */
  readonly isUncertain?: boolean;
}

export function formatChange(txn: PrintedTxn, { path, kind, before, after }: ZnodeChange): string {
  const shown = kind === 'acl' ? aclText : valueText;
  const what =
    kind === 'create' ? shown(after) : after === null ? shown(before) : `${shown(before)} -> ${shown(after)}`;
  const when = new Date(txn.timeMs).toISOString();
  const mark = txn.isUncertain === true ? ' (uncertain: may not have been committed)' : '';
  return `${when} ${formatZxid(txn.zxid)} session ${formatSessionId(txn.clientId)} ${verbs[kind]} ${path}: ${what}${mark}`;
}

const contentJson = (content: Content | null | undefined) =>
  content && { data: content.data?.toString('base64') ?? null, acl: content.acl };

export function jsonOf(txn: PrintedTxn, { path, kind, before, after }: ZnodeChange): string {
  return JSON.stringify({
    at: txn.timeMs,
    zxid: formatZxid(txn.zxid),
    session: formatSessionId(txn.clientId),
    kind,
    path,
    before: contentJson(before),
    after: contentJson(after),
    ...(txn.isUncertain === true && { isUncertain: true }),
  });
}

/** Whether `last` ends an epoch whose uncertain changes are in the tree, which began with the snapshot at `begin`. */
function leavesUncertainValues(ends: readonly LogEnding[], last: bigint, begin: bigint): boolean {
  const end = ends.find(({ to }) => to === last);
  return end !== undefined && (end.firstChange !== end.droppedFrom || begin === last);
}

function explain(end: LogEnding, printError: PrintError): void {
  for (const note of uncertainNotes(end, lastKept(end))) printError(endText(note));
  for (const note of droppedNotes(end))
    printError(`${endText(note)} That part is left out here; zkData log prints it.`);
}

/** Returns false if transactions are missing, and reports them to `printError`. */
export async function printHistory(
  location: DataLocation,
  options: HistoryOptions,
  out: LineOutput,
  printError: PrintError,
): Promise<boolean> {
  using _held = await holdData(location);
  const skipped = skippedLogsIn(location);
  if (skipped !== null) printError(skipped);
  const database = await oldestTree(location, printError);
  const begin = database.lastApplied;
  const history = new ZnodeHistory(database, options.path);
  const logs = listLogs(location.logDir);
  if (logs.length === 0) throw new StorageError(`${location.logDir} holds no transaction log.`);
  const snapshots = listSnapshots(location.snapDir);
  const ends = await findUncertainEnds(
    { kind: 'folder', path: location.snapDir, snapshots, logs },
    0n,
    options.to,
  );
  const explained = new Set<LogEnding>();
  let isComplete = skipped === null;
  // The walk begins before the snapshot, because earlier transactions are printed too.
  new BlockingLogWalk(logs, 0n, {
    onTxn(_log, payload, zxid, jump) {
      if (jump !== null && jump.last > 0n && isHoleByZxids(jump)) {
        isComplete = false;
        printError(`Transactions between ${formatZxid(jump.last)} and ${formatZxid(zxid)} are missing.`);
        if (zxid > begin) history.missed(zxid);
      }
      if (jump !== null && zxid > begin && leavesUncertainValues(ends, jump.last, begin))
        history.missed(zxid);
      const txn = readTxn(payload);
      const commit = commitOf(ends, zxid);
      const changes = zxid > begin && commit !== 'dropped' ? history.apply(txn) : history.earlier(txn);
      if (zxid < options.from || zxid > options.to || changes.length === 0) return true;
      const end = endWith(ends, zxid);
      // The mark on each line is enough for the ordinary end of a log.
      if (end?.isInterrupted === true && !explained.has(end)) {
        explained.add(end);
        explain(end, printError);
      }
      const printed = {
        timeMs: txn.timeMs,
        zxid,
        clientId: txn.clientId,
        isUncertain: commit === 'uncertain',
      };
      for (const change of commit === 'dropped' ? [] : changes)
        out.line(options.isJson ? jsonOf(printed, change) : formatChange(printed, change));
      return true;
    },
  }).run();
  return isComplete;
}
