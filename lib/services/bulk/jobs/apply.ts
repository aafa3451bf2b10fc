import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { type Acl, createdStat, type Stat } from '@/lib/protocol/data';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { createOperation, failureOf, type MultiOp, type MultiResult } from '@/lib/protocol/multi';
import { isEphemeral } from '@/lib/protocol/owners';
import { isDescendant } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isTemporaryAcl, temporaryAcl, type Restorer } from '@/lib/services/core/acls/temporary-acl';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { aclHash, imageOf, readParts, type ImageParts } from '@/lib/services/core/journal/image';
import { isRecreated, lostRace } from '@/lib/services/core/journal/recreated';
import { imageBefore } from './image-before';
import type { JobItem, NewItem } from './job-items';
import { checkPlannedWrite } from '@/lib/data/subtree/planned-write';
import type { ReadWindow } from '@/lib/data/subtree/read-window';

/**
 * Applies one chunk of a job. It reads each znode, skips items that are already done or conflict with the plan, and sends the rest with
 * their versions in one transaction. If an item fails, the transaction is retried without it.
 */

export interface ItemFailure {
  readonly code: string;
  readonly message: string;
}

export interface AppliedItem {
  readonly item: JobItem;
  /** A sent item has one only if it was applied to a recreated znode. */
  readonly fault: ItemFailure | null;
  /** `stood`: the znode was already as planned. `gone`: another client deleted it first. `not`: see `fault`. */
  readonly how: 'sent' | 'stood' | 'gone' | 'not';
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  /** Identifies a sent item in the recorder's history. */
  readonly place?: JournaledWrite;
}

/** An item about to be sent, with the znode's current state, or null if it does not exist. */
export interface PendingItem {
  readonly item: JobItem;
  readonly before: NodeImage | null;
}

/** An item with the znode's current state and the value to write. */
export interface PreparedItem {
  readonly item: JobItem;
  readonly now: ImageParts | null;
  readonly data: Buffer | null;
  /** Set if a later step sets the item's own ACL. */
  readonly temporaryAcl?: readonly Acl[];
}

export type ReadSource = (source: NonNullable<JobItem['args']['source']>) => Promise<ImageParts | null>;

const messages: Partial<Record<ErrorName, string>> = {
  BADVERSION: 'It was changed since the plan was made.',
  NOTEMPTY: 'It has children that are not in the plan or could not be deleted.',
  NOAUTH: 'The console’s identity has no permission for this.',
  NONODE: 'It, or its parent, is gone.',
  NODEEXISTS: 'A different znode already exists at this path.',
  NOCHILDRENFOREPHEMERALS: 'Its parent is ephemeral.',
  QUOTAEXCEEDED: 'A quota above it does not allow this.',
  INVALIDACL: 'The member does not accept this ACL.',
};
export const changedFailure: ItemFailure = {
  code: 'CHANGED',
  message: 'It was changed or re-created since the plan was made.',
};

export function failureForCode(name: ErrorName): ItemFailure {
  return { code: name, message: messages[name] ?? `The member answered ${name}.` };
}

export type Verdict = 'send' | 'done' | ItemFailure;

export function checkItem({
  item,
  now,
  data,
}: Omit<PreparedItem, 'item'> & { readonly item: NewItem }): Verdict {
  const result = checkPlannedWrite({ ...item.args, op: item.op, data }, now);
  if (result === 'send' || result === 'done') return result;
  return result === 'CHANGED' ? changedFailure : failureForCode(result);
}

/** Reads only the Stat, which is enough to identify the znode that the plan saw. */
async function readStat(client: ZooKeeperClient, path: string): Promise<ImageParts | null> {
  const stat = await shownStat(client, path);
  return stat === null ? null : { stat: stat === 'hidden' ? null : stat, data: 'noAuth', acl: null };
}

export async function prepareItem(
  client: ZooKeeperClient,
  item: JobItem,
  { source, keepsImages }: Pick<ChunkContext, 'source' | 'keepsImages'>,
): Promise<PreparedItem | ItemFailure> {
  const { args } = item;
  const hidden = hiddenDigest(args.acl ?? []);
  if (hidden !== null)
    return {
      code: 'INVALIDACL',
      message: `Its ACL has ${hidden}, whose digest members hid from the console.`,
    };
  const [now, from] = await Promise.all([
    item.op === 'delete' && !keepsImages ? readStat(client, item.path) : readParts(client, item.path),
    args.source === undefined ? null : source(args.source),
  ]);
  if (args.source === undefined) return { item, now, data: item.data ?? null };
  const stat = from?.stat ?? null;
  if (from === null || stat === null || from.data === 'noAuth') {
    return { code: 'SOURCE', message: `${args.source.path} is gone or can no longer be read.` };
  }
  if (formatZxid(stat.czxid) !== args.source.czxid || formatZxid(stat.mzxid) !== args.source.mzxid) {
    return { code: 'SOURCE', message: `${args.source.path} was changed since the plan was made.` };
  }
  return { item, now, data: from.data === null ? null : Buffer.from(from.data) };
}

export function operationOf({ item, data, temporaryAcl: acl }: PreparedItem): MultiOp {
  const { path, args } = item;
  if (item.op === 'delete') return { op: 'delete', path, version: args.version ?? 0 };
  if (item.op === 'set') return { op: 'setData', path, data, version: args.version ?? 0 };
  return createOperation({ path, data, acl: acl ?? aclOf(args.acl ?? []) }, args.kind);
}

function afterOf({ item, now, data }: PreparedItem, stat: ImageParts['stat']): NodeImage | null {
  if (item.op === 'delete') return null;
  const acl: readonly Acl[] | null = item.args.acl === undefined ? (now?.acl ?? null) : aclOf(item.args.acl);
  return imageOf({ stat, data: item.op === 'acl' ? (now?.data ?? null) : data, acl });
}

export const beforeOf = ({ item, now }: PreparedItem): NodeImage | null => now && imageBefore(item, now);

export function sent(one: PreparedItem, stat: Stat | null, place: JournaledWrite): AppliedItem {
  const before = beforeOf(one);
  const applied = { item: one.item, how: 'sent', place } as const;
  if (!isRecreated(before?.czxid, stat))
    return { ...applied, fault: null, before, after: afterOf(one, stat) };
  const unread: ImageParts = { stat: null, data: 'noAuth', acl: null };
  return { ...applied, fault: lostRace, before: null, after: afterOf({ ...one, now: unread }, stat) };
}

export function notDone(one: PreparedItem, fault: ItemFailure): AppliedItem {
  if (fault.code === 'NONODE' && one.item.args.isEphemeral === true)
    return { item: one.item, fault: null, how: 'gone', before: null, after: null };
  return { item: one.item, fault, how: 'not', before: beforeOf(one), after: null };
}

export function alreadyDone(one: PreparedItem): AppliedItem {
  return { item: one.item, fault: null, how: 'stood', before: null, after: beforeOf(one) };
}

/** These errors concern the session or the member, not one item. */
export const sessionErrors: readonly ErrorName[] = [
  'NOTREADONLY',
  'SESSIONEXPIRED',
  'SESSIONMOVED',
  'THROTTLEDOP',
];

/** A transaction cannot contain setACL, so each is a separate request. */
async function sendAcls(client: ZooKeeperClient, items: readonly PreparedItem[]): Promise<AppliedItem[]> {
  return Promise.all(
    items.map(async (one) => {
      const { path, args } = one.item;
      try {
        const { value, zxid } = await client.setACL(path, aclOf(args.acl ?? []), args.version ?? 0);
        return sent(one, value, { session: client.status.sessionId, zxid });
      } catch (error) {
        if (isKeeperError(error) && !sessionErrors.includes(error.code))
          return notDone(one, failureForCode(error.code));
        throw error;
      }
    }),
  );
}

/** Sends one transaction, and splits it if it exceeds jute.maxbuffer. */
export async function sendTogether(
  client: ZooKeeperClient,
  items: readonly PreparedItem[],
): Promise<AppliedItem[]> {
  try {
    return await transact(client, items);
  } catch (error) {
    if (!isConnectionFault(error, 'tooLarge')) throw error;
    const fault = { code: 'TOO_LARGE', message: `It is too large to be written: ${error.message}.` };
    if (items.length === 1) return [notDone(items[0]!, fault)];
    const half = Math.ceil(items.length / 2);
    const first = await sendTogether(client, items.slice(0, half));
    return [...first, ...(await sendTogether(client, items.slice(half)))];
  }
}

async function transact(client: ZooKeeperClient, items: readonly PreparedItem[]): Promise<AppliedItem[]> {
  const out: AppliedItem[] = [];
  let left = [...items];
  while (left.length > 0) {
    const { value, zxid } = await client.tryMulti(left.map(operationOf));
    const failed = failureOf(value);
    if (failed === null) {
      const statOf = ({ data }: PreparedItem, result: MultiResult | undefined) => {
        if (result?.op === 'create') return createdStat(zxid, data?.byteLength ?? 0);
        return result?.op === 'setData' || result?.op === 'create2' ? result.stat : null;
      };
      const place = { session: client.status.sessionId, zxid };
      out.push(...left.map((one, index) => sent(one, statOf(one, value[index]), place)));
      break;
    }
    const culprit = left[failed.index]!;
    const gone = culprit.item.op === 'delete' && failed.name === 'NONODE';
    if (gone) out.push({ item: culprit.item, fault: null, how: 'gone', before: null, after: null });
    else out.push(notDone(culprit, failureForCode(failed.name)));
    // Dependent items would fail too: the children of a failed create, and the parents of a failed delete.
    const isDependent = (one: PreparedItem) =>
      !gone &&
      (culprit.item.op === 'create'
        ? isDescendant(one.item.path, culprit.item.path)
        : culprit.item.op === 'delete' &&
          one.item.path !== '/' &&
          isDescendant(culprit.item.path, one.item.path));
    const rest = left.filter((one) => one !== culprit);
    out.push(...rest.filter(isDependent).map((one) => notDone(one, dependencyFailure(culprit.item.path))));
    left = rest.filter((one) => !isDependent(one));
  }
  return out;
}

export interface Preview {
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  /** Why the item would fail now. */
  readonly fault: ItemFailure | null;
}

/** Returns what the item would change now, without writing. */
export async function previewItem(
  client: ZooKeeperClient,
  item: JobItem,
  source: ReadSource,
): Promise<Preview> {
  const one = await prepareItem(client, item, { source, keepsImages: true });
  if ('code' in one) {
    const now = await readParts(client, item.path);
    return { before: now === null ? null : imageOf(now), after: null, fault: one };
  }
  const verdict = checkItem(one);
  const fault = typeof verdict === 'string' ? null : verdict;
  return { before: beforeOf(one), after: afterOf(one, null), fault };
}

export function dependencyFailure(path: string): ItemFailure {
  return { code: 'DEPENDS', message: `It depends on ${path}, which failed.` };
}

export interface ChunkContext {
  readonly source: ReadSource;
  /** Called before anything is sent. */
  readonly begin: (sending: readonly PendingItem[]) => void;
  /** Whether previous values are stored for undo. If not, a delete reads only the Stat. */
  readonly keepsImages: boolean;
  readonly window: ReadWindow;
  /** Whether the plan warned that the console cannot read this znode. */
  readonly wasUnreadable?: (path: string) => boolean;
  /** Whether an earlier attempt sent this item, and its reply was lost. */
  readonly wasSent?: (item: JobItem) => boolean;
  /** Needed for items with a temporary ACL. */
  readonly restorer?: Restorer | undefined;
}

/** The ACL of a new znode may hide parts of it from the console. After a lost reply, the other parts must match. */
function isOwnCreate({ item, now, data }: PreparedItem, { wasSent }: ChunkContext): boolean {
  if (item.op !== 'create' || now === null) return false;
  const { acl = [] } = item.args;
  const isTemporary = item.args.temporaryAcl !== undefined && isTemporaryAcl(now.acl ?? [], aclOf(acl));
  if (!isTemporary && wasSent?.(item) !== true) return false;
  const isHidden = now.acl === null || hiddenDigest(now.acl) !== null;
  if (!isTemporary && !isHidden && aclHash(aclView(now.acl)) !== aclHash(acl)) return false;
  if (now.stat === null) return true;
  if (isEphemeral(now.stat.ephemeralOwner) || now.stat.dataLength !== (data?.byteLength ?? 0)) return false;
  return now.data === 'noAuth' || data === null || data.equals(now.data ?? Buffer.alloc(0));
}

function withTemporaryAcl(one: PreparedItem, { restorer }: ChunkContext): PreparedItem {
  const { acl = [], temporaryAcl: purpose } = one.item.args;
  if (purpose === undefined || restorer === undefined) return one;
  return { ...one, temporaryAcl: temporaryAcl(aclOf(acl), restorer, purpose === 'counter') };
}

/** A znode whose Stat became hidden after planning has another ACL, or is another znode. */
function becameHidden({ item, now }: PreparedItem, { wasUnreadable }: ChunkContext): boolean {
  if (item.op !== 'delete' || item.args.czxid === undefined || now?.stat !== null) return false;
  return wasUnreadable?.(item.path) !== true;
}

/** All items must have the same operation and cluster. Throws only errors that concern no single item. */
export async function applyChunk(
  client: ZooKeeperClient,
  items: readonly JobItem[],
  context: ChunkContext,
): Promise<AppliedItem[]> {
  const prepared = await context.window.map(items, (item) => prepareItem(client, item, context));
  const out: AppliedItem[] = [];
  const sending: PreparedItem[] = [];
  prepared.forEach((one, index) => {
    if ('code' in one) {
      out.push({ item: items[index]!, fault: one, how: 'not', before: null, after: null });
      return;
    }
    const verdict = becameHidden(one, context)
      ? changedFailure
      : isOwnCreate(one, context)
        ? 'done'
        : checkItem(one);
    if (verdict === 'send') sending.push(withTemporaryAcl(one, context));
    else if (verdict !== 'done') out.push(notDone(one, verdict));
    else out.push(alreadyDone(one));
  });
  context.begin(sending.map((one) => ({ item: one.item, before: beforeOf(one) })));
  if (sending.length === 0) return out;
  const send = sending[0]!.item.op === 'acl' ? sendAcls : sendTogether;
  return [...out, ...(await send(client, sending))];
}
