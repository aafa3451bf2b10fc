import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { checkPlannedWrite } from '@/lib/data/subtree/planned-write';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl, Stat } from '@/lib/protocol/data';
import type { ErrorName } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { aclHash, type ImageParts } from '@/lib/services/core/journal/image';
import { isRecreated, lostRace } from '@/lib/services/core/journal/recreated';
import { imageWithKind } from './images';
import type { JobItem, NewItem } from './item';

/** The states of one item while it is applied: prepared, checked against the znode, and sent or not. */

export interface ItemFailure {
  readonly code: string;
  readonly message: string;
}

export interface AppliedItem {
  readonly item: JobItem;
  /** A sent item has one only if it was applied to a recreated znode. */
  readonly fault: ItemFailure | null;
  /**
   * `stood`: the znode was already as planned. `gone`: another client deleted it first. `not`: see `fault`. `unknown`: it may
   * have been applied. `unsent`: its transaction was not applied, so it is still pending. `skipped`: the source of a copy is gone.
   */
  readonly how: 'sent' | 'stood' | 'gone' | 'not' | 'unknown' | 'unsent' | 'skipped';
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  /** Set on `stood` if it was the job's own write, whose reply was lost. */
  readonly wasSent?: true;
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
  /** For the delete of a move: the copy, which must still have this version in the same transaction. */
  readonly copy?: { readonly path: string; readonly version: number };
}

export interface CheckedChunk {
  readonly sending: PreparedItem[];
  readonly decided: AppliedItem[];
  /** The copies that are about to be made, with the current state of their sources. */
  readonly sources: Map<JobItem, ImageParts>;
}

export const sourceGoneFailure = (path: string): ItemFailure => ({
  code: 'SOURCE',
  message: `${path} is gone or can no longer be read.`,
});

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

export type ItemDecision = 'send' | 'done' | ItemFailure;

export function checkItem({
  item,
  now,
  data,
}: Omit<PreparedItem, 'item'> & { readonly item: NewItem }): ItemDecision {
  const { acl, version, aversion, czxid, mzxid } = item.args;
  const result = checkPlannedWrite({ op: item.op, data, acl, version, aversion, czxid, mzxid }, now);
  if (result === 'send' || result === 'done') return result;
  return result === 'CHANGED' ? changedFailure : failureForCode(result);
}

/** `from` is the current state of the znode that the item copies, if it has one. With `isLive`, its value may be newer than the plan. */
export function prepareItem(
  item: JobItem,
  now: ImageParts | null,
  from: ImageParts | null,
  isLive = false,
): PreparedItem | ItemFailure {
  const { acl = [], source } = item.args;
  const hidden = hiddenDigest(acl);
  if (hidden !== null)
    return {
      code: 'INVALIDACL',
      message: `Its ACL has ${hidden}, whose digest members hid from the console.`,
    };
  if (source === undefined) return { item, now, data: item.data ?? null };
  const stat = from?.stat ?? null;
  if (from === null || stat === null || from.data === 'noAuth') return sourceGoneFailure(source.path);
  const isSameZnode = formatZxid(stat.czxid) === source.czxid;
  const hasSameAcl =
    (isSameZnode && stat.aversion === source.aversion) ||
    (from.acl === null
      ? source.aversion === undefined
      : (isLive || source.aversion === undefined) &&
        aclHash(aclView(from.acl)) === (source.aclHash ?? aclHash(acl)));
  const hasSameValue = isSameZnode && formatZxid(stat.mzxid) === source.mzxid;
  if (isLive ? isEphemeral(stat.ephemeralOwner) : !hasSameValue || !hasSameAcl)
    return { code: 'SOURCE', message: `${source.path} was changed since the plan was made.` };
  if (!hasSameAcl)
    return { code: 'SOURCE', message: `The ACL of ${source.path} was changed since the plan was made.` };
  return { item, now, data: from.data === null ? null : Buffer.from(from.data) };
}

export function afterOf(
  { item, now, data }: Pick<PreparedItem, 'item' | 'now'> & Pick<ImageParts, 'data'>,
  stat: ImageParts['stat'],
): NodeImage | null {
  if (item.op === 'delete') return null;
  const acl: readonly Acl[] | null = item.args.acl === undefined ? (now?.acl ?? null) : aclOf(item.args.acl);
  return imageWithKind(item, {
    stat,
    data: item.op === 'acl' ? (now === null ? 'noAuth' : now.data) : data,
    acl,
  });
}

/** A znode that is in the way of a create does not have the item's kind. */
export const beforeOf = ({ item, now }: PreparedItem): NodeImage | null =>
  now && imageWithKind(item.op === 'delete' ? item : { args: {} }, now);

export function sent(one: PreparedItem, stat: Stat | null, place: JournaledWrite): AppliedItem {
  const before = beforeOf(one);
  const { item } = one;
  if (!isRecreated(before?.czxid, stat))
    return { item, how: 'sent', place, fault: null, before, after: afterOf(one, stat) };
  const unread: ImageParts = { stat: null, data: 'noAuth', acl: null };
  const after = afterOf({ ...one, now: unread }, stat);
  return { item, how: 'sent', place, fault: lostRace, before: null, after };
}

export function notDone(one: PreparedItem, fault: ItemFailure): AppliedItem {
  if (fault.code === 'NONODE' && one.item.args.isEphemeral === true)
    return { item: one.item, fault: null, how: 'gone', before: null, after: null };
  return { item: one.item, fault, how: 'not', before: beforeOf(one), after: null };
}

export function alreadyDone(one: PreparedItem): AppliedItem {
  return { item: one.item, fault: null, how: 'stood', before: null, after: beforeOf(one) };
}

export const unsent = (item: JobItem): AppliedItem => ({
  item,
  fault: null,
  how: 'unsent',
  before: null,
  after: null,
});

/** These errors concern the session or the member, not one item. */
export const sessionErrors: readonly ErrorName[] = [
  'NOTREADONLY',
  'SESSIONEXPIRED',
  'SESSIONMOVED',
  'THROTTLEDOP',
];

export function dependencyFailure(path: string): ItemFailure {
  return { code: 'DEPENDS', message: `It depends on ${path}, which failed.` };
}

export function copyFailure(path: string): ItemFailure {
  return {
    code: 'NO_COPY',
    message: `It was kept, because its copy ${path} is missing, unreadable or has another value.`,
  };
}
