import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots } from '@/server/storage/files';
import { isHoleByZxids } from '@/server/storage/jumps';
import { loadFirstReadable, LogWalk, snapshotsForHistory } from '@/server/storage/loader';
import type { Database } from '@/server/processors/database';
import { readTxn, type Txn } from '@/server/tree/txn';
import { initialDatabase, snapshotDatabase } from './empty-database';
import type { LineOutput } from './output';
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

type Complain = (sentence: string) => void;

async function oldestTree(location: DataLocation, complain: Complain): Promise<Database> {
  const snapshots = snapshotsForHistory(listSnapshots(location.snapDir), listLogs(location.logDir));
  const database = await loadFirstReadable(snapshots, snapshotDatabase, ({ message }) =>
    complain(`${message}; a newer one is used.`),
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

export type PrintedTxn = Pick<Txn, 'timeMs' | 'zxid' | 'clientId'>;

export function lineOf(txn: PrintedTxn, { path, kind, before, after }: ZnodeChange): string {
  const shown = kind === 'acl' ? aclText : valueText;
  const what =
    kind === 'create' ? shown(after) : after === null ? shown(before) : `${shown(before)} -> ${shown(after)}`;
  const when = new Date(txn.timeMs).toISOString();
  return `${when} ${formatZxid(txn.zxid)} session ${formatSessionId(txn.clientId)} ${verbs[kind]} ${path}: ${what}`;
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
  });
}

/** Returns false if transactions are missing, and reports them to `complain`. */
export async function printHistory(
  location: DataLocation,
  options: HistoryOptions,
  out: LineOutput,
  complain: Complain,
): Promise<boolean> {
  const database = await oldestTree(location, complain);
  const begin = database.lastApplied;
  const history = new ZnodeHistory(database, options.path);
  const logs = listLogs(location.logDir);
  if (logs.length === 0) throw new StorageError(`${location.logDir} holds no transaction log.`);
  let isComplete = true;
  // The walk begins before the snapshot, because earlier transactions are printed too.
  new LogWalk(logs, 0n, {
    onTxn(_log, payload, zxid, jump) {
      if (jump !== null && jump.last > 0n && isHoleByZxids(jump)) {
        isComplete = false;
        complain(`Transactions between ${formatZxid(jump.last)} and ${formatZxid(zxid)} are missing.`);
        if (zxid > begin) history.missed(zxid);
      }
      const txn = readTxn(payload);
      const changes = zxid > begin ? history.apply(txn) : history.earlier(txn);
      if (zxid >= options.from && zxid <= options.to)
        for (const change of changes) out.line(options.isJson ? jsonOf(txn, change) : lineOf(txn, change));
      return true;
    },
  }).run();
  return isComplete;
}
