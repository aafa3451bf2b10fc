import type { NodeImage } from '@/lib/api/changes';
import type { LostReason } from '@/lib/api/znodes';
import { hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { parseSessionId } from '@/lib/protocol/session-id';
import { parseZxid } from '@/lib/protocol/zxid';

/**
 * Whether a change of which no answer came was made, by what its znode was before and is now. Replies, jobs and the history all ask
 * here. Two changes that leave exactly the same cannot be told apart, so an equal one of somebody else counts as this one.
 */

/** Where a create was sent, which tells later whether a child was created there and is gone again. */
export interface Birthplace {
  readonly isSequential: boolean;
  /** The session that an ephemeral belongs to. */
  readonly owner: string | null;
  /** The newest zxid that was seen before. */
  readonly since: string;
  /** The nearest znode above that existed, with the number of children ever created in it; null where it may not be read. */
  readonly above: { readonly path: string; readonly births: number } | null;
}

/** What a change is to leave: hashes of the value and the ACL. */
export interface Intended extends Pick<NodeImage, 'dataHash' | 'aclHash'> {
  /** Of a create. Entries of earlier versions lack it. */
  readonly birthplace?: Birthplace;
}

/** What a znode is recognised by. */
type Marks = Pick<NodeImage, 'czxid' | 'version' | 'aversion' | 'dataHash'>;

export function marksOf(image: NodeImage | null): Marks | null {
  if (image === null) return null;
  const { czxid, version, aversion, dataHash } = image;
  return { czxid, version, aversion, dataHash };
}

export interface SentChange {
  readonly kind: 'create' | 'set' | 'acl' | 'delete' | 'reconfig';
  readonly path: string;
  /** The znode with the versions that the change named; null where there was none. */
  readonly before: Marks | null;
  readonly intended: Intended;
}

export interface Seen {
  readonly path: string;
  readonly image: NodeImage;
  /** What no hash tells: the members of an ensemble are as asked for, a znode was created together with its parents. */
  readonly isAsAsked?: boolean;
}

export interface Now<Node extends Seen = Seen> {
  /** What is at the path; of a sequential create, the newest children of its name. */
  readonly nodes: readonly Node[];
  /** Of a create: children ever created in the znode of `birthplace.above`, read last; null where that is not known. */
  readonly births: number | null;
}

export interface Outcome<Node extends Seen = Seen> {
  readonly found: 'applied' | 'notApplied' | 'unclear';
  readonly why: LostReason;
  /** The znode that tells it. */
  readonly node: Node | null;
}

export function outcomeOf<Node extends Seen>(change: SentChange, now: Now<Node>): Outcome<Node> {
  const node = now.nodes[0] ?? null;
  switch (change.kind) {
    case 'create':
      return change.intended.birthplace?.isSequential === true
        ? ofSequential(change, now)
        : ofCreate(change, now);
    case 'delete':
      return ofDelete(change, node);
    case 'reconfig':
      return ofReconfig(change, node);
    default:
      return ofWrite(change, node);
  }
}

/** Whether a znode is as a change was to leave it; null where its value may not be read, so that nobody can tell. */
export function isAsIntended(image: NodeImage, intended: Intended): boolean | null {
  if (hasIntendedAcl(image, intended) === false) return false;
  return image.dataOmitted === 'noAuth' ? null : image.dataHash === intended.dataHash;
}

/** Null where the ACL was for whoever asks (auth), may not be read, or is shown without its digests. */
function hasIntendedAcl({ acl, aclHash }: NodeImage, intended: Intended): boolean | null {
  if (aclHash === null || intended.aclHash === null) return null;
  if (aclHash === intended.aclHash) return true;
  return acl === null || hiddenDigest(acl) !== null ? null : false;
}

/** Whether a znode that is newer than a create came from it; `changed` and `hidden` ones may have. */
function makerOf({ image, isAsAsked }: Seen, intended: Intended): 'ours' | 'others' | 'changed' | 'hidden' {
  if (isAsAsked === false) return 'others';
  if (image.czxid === null) return 'hidden';
  const session = intended.birthplace?.owner ?? null;
  const owner = parseSessionId(image.ephemeralOwner ?? '0x0') ?? 0n;
  // Members do not tell containers and znodes with a TTL from persistent ones.
  if (session === null ? isEphemeral(owner) : owner !== parseSessionId(session)) return 'others';
  const isIt = isAsIntended(image, intended);
  if (isIt === null) return session === null ? 'hidden' : 'ours';
  if (isIt) return 'ours';
  return (image.version ?? 0) > 0 || (image.aversion ?? 0) > 0 ? 'changed' : 'others';
}

function isNewer({ czxid }: NodeImage, { birthplace }: Intended): boolean {
  if (czxid === null || birthplace === undefined) return true;
  return (parseZxid(czxid) ?? 0n) > (parseZxid(birthplace.since) ?? 0n);
}

/** Whether each child that was created since is among those seen: none was created and is gone again. */
function seesAll({ path, intended }: SentChange, { nodes, births }: Now): boolean {
  const above = intended.birthplace?.above ?? null;
  if (above === null || births === null) return false;
  const isParent = above.path === parentPath(path);
  const seen = isParent ? nodes.filter(({ image }) => isNewer(image, intended)).length : 0;
  return births - above.births === seen;
}

function ofCreate<Node extends Seen>(change: SentChange, now: Now<Node>): Outcome<Node> {
  const [node] = now.nodes;
  if (node === undefined) return ofNone(change, now);
  if (!isNewer(node.image, change.intended)) return { found: 'notApplied', why: 'existed', node };
  const maker = makerOf(node, change.intended);
  if (maker === 'ours') return { found: 'applied', why: 'created', node };
  if (maker !== 'others') return { found: 'unclear', why: maker, node };
  return seesAll(change, now)
    ? { found: 'notApplied', why: 'existed', node }
    : { found: 'unclear', why: 'replaced', node };
}

function ofSequential<Node extends Seen>(change: SentChange, now: Now<Node>): Outcome<Node> {
  const { intended } = change;
  const candidates = now.nodes.flatMap((node) => {
    const maker = isNewer(node.image, intended) ? makerOf(node, intended) : 'others';
    return maker === 'others' ? [] : [{ node, maker }];
  });
  const [first] = candidates;
  if (first === undefined) return ofNone(change, now);
  const { node, maker } = first;
  if (candidates.length > 1) return { found: 'unclear', why: 'alike', node };
  return maker === 'ours'
    ? { found: 'applied', why: 'created', node }
    : { found: 'unclear', why: maker, node };
}

function ofNone<Node extends Seen>(change: SentChange, now: Now<Node>): Outcome<Node> {
  return seesAll(change, now)
    ? { found: 'notApplied', why: 'notCreated', node: null }
    : { found: 'unclear', why: 'absent', node: null };
}

function ofDelete<Node extends Seen>({ before }: SentChange, node: Node | null): Outcome<Node> {
  if (node === null) return { found: 'applied', why: 'deleted', node };
  const { czxid } = node.image;
  if (czxid === null || (before?.czxid ?? null) === null) return { found: 'unclear', why: 'hidden', node };
  return czxid === before?.czxid
    ? { found: 'notApplied', why: 'notDeleted', node }
    : { found: 'applied', why: 'deleted', node };
}

/** A value or an ACL: each write of it counts its version up by one. */
function ofWrite<Node extends Seen>(change: SentChange, node: Node | null): Outcome<Node> {
  const { kind, before, intended } = change;
  if (node === null) return { found: 'unclear', why: 'gone', node };
  const { image } = node;
  const field = kind === 'acl' ? 'aversion' : 'version';
  const [was, is] = [before?.[field] ?? null, image[field]];
  if (was === null || is === null) return { found: 'unclear', why: 'hidden', node };
  if (image.czxid !== before?.czxid) return { found: 'unclear', why: 'replaced', node };
  if (is === was) return { found: 'notApplied', why: 'notSaved', node };
  if (is !== ((was + 1) | 0)) return { found: 'unclear', why: 'changed', node };
  const ours =
    kind === 'acl' ? hasIntendedAcl(image, intended) : isAsIntended(image, { ...intended, aclHash: null });
  if (ours === null) return { found: 'unclear', why: 'hidden', node };
  return ours ? { found: 'applied', why: 'saved', node } : { found: 'notApplied', why: 'overtaken', node };
}

/** Each configuration has the zxid of its change in its text. */
function ofReconfig<Node extends Seen>({ before }: SentChange, node: Node | null): Outcome<Node> {
  if (node === null || before === null) return { found: 'unclear', why: 'hidden', node };
  if (node.image.dataHash === before.dataHash) return { found: 'notApplied', why: 'notSaved', node };
  return node.isAsAsked === true
    ? { found: 'applied', why: 'saved', node }
    : { found: 'unclear', why: 'changed', node };
}
