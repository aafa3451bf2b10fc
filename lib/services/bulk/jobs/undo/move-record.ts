import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { aclOf } from '@/lib/protocol/acl';
import type { NodeKind } from '@/lib/protocol/owners';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import { isOpenToRestores } from '@/lib/services/core/acls/temporary-acl';
import { counterOf } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';
import { kindOfImage } from '../items/images';
import { entryPagesOf, hasEntries } from '../store/job-entries';
import type { JobStore } from '../store/job-store';
import type { SavedParent } from '../store/saved-parents';
import { copyPaths, reversed, type Pairs } from '../items/pairs';

/** Summarises what a move did to each of its pairs, according to the history or else to the job's items. It holds no values. */

/** The copy as the move left it. The history of a large job has only its path. */
export interface CreatedCopy extends Partial<Pick<NodeImage, 'czxid' | 'aversion'>> {
  readonly entry?: number;
  /** Set if the copy may still have a temporary ACL in its place. */
  readonly finalAcl?: readonly AclEntry[] | undefined;
}

export interface DeletedSource {
  readonly entry?: number;
  readonly counter?: number;
  /** Only kept if the copy got another one: that of its protected parent. */
  acl?: readonly AclEntry[] | null | undefined;
  /** Only kept if the move found the copy in place, so that its versions show no later change. */
  hashes?: Pick<NodeImage, 'dataHash' | 'aclHash'> | undefined;
}

export interface PairRecord {
  created?: CreatedCopy;
  deleted?: DeletedSource;
  /** The move deleted descendants of the source. Members may then have deleted the source itself. */
  isEmptied?: true;
  /** Identifies the source, if it may still exist. */
  sourceCzxid?: string | undefined;
  kind?: NodeKind | undefined;
}

export interface MoveRecord {
  /** By the path of the copy. Null if all of them count as completed. */
  readonly pairs: Map<string, PairRecord> | null;
  /** The missing parents that the move created for its copies. */
  readonly parents: (CreatedCopy & { readonly path: string })[];
  /** The parents of its sources that it deleted. Only an undo does that. Null if their state was not kept. */
  readonly deletedParents: Map<string, SavedParent | null>;
  /** Other created znodes, whose source is unknown. */
  readonly unpaired: string[];
}

interface Entry extends Pick<JobEntry, 'before' | 'after'> {
  readonly row: {
    readonly id?: number;
    readonly kind: string;
    readonly path: string;
    readonly outcome: string;
  };
}

/** The pairs of a larger move would need too much memory. */
const itemsMax = 1_000_000;

async function* itemPagesOf({ items }: JobStore, job: string): AsyncGenerator<Entry[]> {
  const slice = new TimeSlice();
  for (const { op, path, state, code } of items.report(job)) {
    const outcome = state === 'done' || code === 'OUTCOME_UNKNOWN' ? 'done' : 'failed';
    yield [{ row: { kind: op, path, outcome }, before: null, after: null }];
    await slice.yieldIfDue();
  }
}

/** Returns null if neither the history nor the job says how far an incomplete move got. */
export async function readMoveRecord(store: JobStore, id: string, move: Pairs): Promise<MoveRecord | null> {
  const record = await readPairs(store, id, move);
  const { items, done } = store.counts(id);
  const slice = new TimeSlice();
  for (const { path, args } of record?.pairs && done < items ? store.items.all(id) : []) {
    const pair = args.source && record!.pairs!.get(path);
    if (pair) pair.sourceCzxid = args.source.czxid;
    await slice.yieldIfDue();
  }
  return record;
}

/** Returns the znodes that earlier undos of the move have created at their old paths, by path. */
export async function readRestored(
  store: JobStore,
  id: string,
  move: Pairs,
): Promise<Map<string, CreatedCopy>> {
  const { cluster, row } = journal().head(id)!;
  const restored = new Map<string, CreatedCopy>();
  for (const undo of store.undosOf(cluster, row.id))
    for (const [path, { created }] of (await readPairs(store, undo, reversed(move)))?.pairs ?? [])
      if (created !== undefined) restored.set(path, created);
  return restored;
}

async function readPairs(store: JobStore, id: string, move: Pairs): Promise<MoveRecord | null> {
  const job = store.get(id);
  if (hasEntries(id) && job?.facts.lacksEarlyEntries !== true) return summarise(entryPagesOf(id), move);
  const isDone = journal().head(id)?.row.outcome === 'done';
  if (job !== null && !(isDone && store.counts(id).items > itemsMax))
    return summarise(itemPagesOf(store, id), move);
  const parents = (job?.facts.newParents ?? []).map((path) => ({ path }));
  return isDone ? { pairs: null, parents, deletedParents: new Map(), unpaired: [] } : null;
}

function createdOf({ row, after }: Entry): CreatedCopy {
  if (after === null) return { entry: row.id };
  const { czxid, aversion, acl } = after;
  const mayBeTemporary = aversion === 0 && acl !== null && !isOpenToRestores(aclOf(acl));
  return { entry: row.id, czxid, aversion, finalAcl: mayBeTemporary ? acl : undefined };
}

function parentOf(path: string, image: NodeImage | null): SavedParent | null {
  if (image === null || image.dataOmitted !== null || image.acl === null) return null;
  const data = image.data === null ? null : Buffer.from(image.data, 'base64');
  return { path, data, acl: image.acl, kind: kindOfImage(image), counter: counterOf(image) };
}

async function summarise(pages: AsyncIterable<readonly Entry[]>, move: Pairs): Promise<MoveRecord> {
  const pairs = new Map<string, PairRecord>();
  const record: MoveRecord = { pairs, parents: [], deletedParents: new Map(), unpaired: [] };
  const copyOf = copyPaths(move.roots);
  const sourceOf = copyPaths(reversed(move).roots);
  const acls = new Map<string | null | undefined, NodeImage['acl']>();
  const at = (copy: string): PairRecord => pairs.getOrInsert(copy, {});
  const noteCreate = (entry: Entry): void => {
    const { path } = entry.row;
    if (sourceOf(path) !== null) {
      const pair = at(path);
      pair.created = createdOf(entry);
      pair.kind ??= kindOfImage(entry.after);
      if (pair.deleted === undefined) return;
      const hash = pair.deleted.hashes?.aclHash;
      if (entry.after !== null && entry.after.aclHash !== hash) pair.deleted.acl = acls.get(hash);
      pair.deleted.hashes = undefined;
    } else if (move.roots.some(({ to }) => isDescendant(to, path)))
      record.parents.push({ ...createdOf(entry), path });
    else record.unpaired.push(path);
  };
  const noteDelete = ({ row, before }: Entry): void => {
    const copy = copyOf(row.path);
    if (copy === null) return void record.deletedParents.set(row.path, parentOf(row.path, before));
    const hashes = before === null ? undefined : { dataHash: before.dataHash, aclHash: before.aclHash };
    if (before !== null) acls.set(before.aclHash, before.acl);
    at(copy).deleted = { entry: row.id, counter: counterOf(before), hashes };
    if (row.outcome === 'unknown') at(copy).sourceCzxid = before?.czxid ?? undefined;
    at(copy).kind ??= kindOfImage(before);
    for (
      let above = parentPath(copy);
      sourceOf(above) !== null && !at(above).isEmptied;
      above = parentPath(above)
    )
      at(above).isEmptied = true;
  };
  for await (const entries of pages)
    for (const entry of entries) {
      if (entry.row.outcome === 'failed') continue;
      if (entry.row.kind === 'create') noteCreate(entry);
      if (entry.row.kind === 'delete') noteDelete(entry);
    }
  return record;
}
