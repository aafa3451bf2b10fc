import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { ops } from '@/lib/protocol/ops';
import type { Database } from '@/server/processors/database';
import { touchedBy, type Touch } from '@/server/tree/touched';
import { isCreateType, ownerOf, type Txn } from '@/server/tree/txn';
import { imageAt } from './images';

/**
 * Applies transactions to a tree, and returns each znode's state before and after. Pure.
 *
 * While the tree `isFuzzy`, some znodes are ahead, because a snapshot is taken while writes continue. The state before
 * a change is then not always known.
 */
export class TreeChanges {
  isFuzzy = false;
  /** The last transaction failed on an exact tree, so it belongs to a different tree. */
  isMismatch = false;

  constructor(private readonly database: Database) {}

  /** `atMs` is the transaction's time by the console's clock. */
  apply(txn: Txn, atMs: number): ChangeDraft[] {
    const { tree } = this.database;
    const touched = [...touchedBy(txn, tree.ephemerals(txn.clientId))];
    const before = touched.map(([path]) => imageAt(tree, path));
    const code = this.database.apply(txn);
    this.isMismatch =
      !this.isFuzzy && code !== 0 && txn.type !== ops.error.code && txn.type !== ops.multi.code;
    const origin = { atMs, zxid: txn.zxid, session: txn.clientId };
    const parts = this.isFuzzy ? partsOf(txn) : null;
    return touched.flatMap(([path, kind], index) => {
      const was = before[index]!;
      const after = imageAt(tree, path);
      if (parts === null) return exactChanges(origin, path, kind, was, after);
      return fuzzyChanges(origin, path, kind, was, after, parts.get(path));
    });
  }
}

type Origin = Pick<ChangeDraft, 'atMs' | 'zxid' | 'session'>;

function change(
  origin: Origin,
  path: string,
  kind: Touch,
  before: ZnodeImage | null | undefined,
  after: ZnodeImage | null,
): ChangeDraft {
  return {
    kind,
    path,
    atMs: origin.atMs,
    zxid: origin.zxid,
    session: origin.session,
    sinceMs: null,
    before,
    after,
  };
}

function exactChanges(
  origin: Origin,
  path: string,
  kind: Touch,
  before: ZnodeImage | null,
  after: ZnodeImage | null,
): ChangeDraft[] {
  // The znode was created and deleted in one transaction, so it was never visible.
  if (after === null && before === null) return [];
  const isReplaced = before !== null && after !== null && before.stat.czxid !== after.stat.czxid;
  if (!isReplaced) return [change(origin, path, kind, before, after)];
  return [change(origin, path, 'delete', before, null), change(origin, path, 'create', null, after)];
}

/** Derives the changes on a fuzzy tree, which may already include this transaction or later ones. */
function fuzzyChanges(
  origin: Origin,
  path: string,
  kind: Touch,
  was: ZnodeImage | null,
  after: ZnodeImage | null,
  part: Parts | undefined,
): ChangeDraft[] {
  const isGone = kind === 'delete' || kind === 'sessionEnd';
  const isBefore = was !== null && was.stat.mzxid < origin.zxid;
  if (isGone && !isBefore && part?.isCreated === true) return [];
  const before = isBefore ? was : kind === 'create' ? null : undefined;
  if (isGone) return [change(origin, path, kind, before, null)];
  const isAfter = after !== null && after.stat.mzxid <= origin.zxid;
  return [
    change(origin, path, kind, before, isAfter || part === undefined ? after : imageAfter(part.last, after)),
  ];
}

interface Parts {
  /** The last operation on the path, which determines its state. */
  readonly last: Txn;
  readonly isCreated: boolean;
}

function partsOf(txn: Txn): ReadonlyMap<string, Parts> {
  const parts = new Map<string, Parts>();
  for (const part of txn.type === ops.multi.code ? txn.txns : [txn]) {
    const isCreated = isCreateType(part.type) || parts.get(part.path)?.isCreated === true;
    parts.set(part.path, { last: part, isCreated });
  }
  return parts;
}

/** Reconstructs the state after a transaction, if the tree already shows a later one. */
function imageAfter(part: Txn, later: ZnodeImage | null): ZnodeImage {
  const isCreated = isCreateType(part.type);
  const isSet = isCreated || part.type === ops.setData.code || part.type === ops.reconfig.code;
  const data = isSet ? part.data : (later?.data ?? null);
  const none = { czxid: 0n, mzxid: 0n, ctime: 0n, mtime: 0n, pzxid: 0n, ephemeralOwner: 0n };
  const empty = { version: 0, cversion: 0, aversion: 0, dataLength: 0, numChildren: 0 };
  const known = later?.stat ?? Object.assign(none, empty);
  const timeMs = BigInt(part.timeMs);
  return {
    data: data && Buffer.from(data),
    acl: isCreated || part.type === ops.setACL.code ? part.acl : (later?.acl ?? part.acl),
    stat: {
      ...known,
      ...(isCreated && { czxid: part.zxid, ctime: timeMs, ephemeralOwner: ownerOf(part) }),
      ...(isSet && { mzxid: part.zxid, mtime: timeMs, version: isCreated ? 0 : part.version }),
      dataLength: data?.length ?? 0,
    },
  };
}
