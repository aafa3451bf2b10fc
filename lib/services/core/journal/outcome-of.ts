import type { NodeImage } from '@/lib/api/changes';
import type { OutcomeEvidence } from '@/lib/api/znodes';
import { hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { parseSessionId } from '@/lib/protocol/session-id';
import { parseZxid } from '@/lib/protocol/zxid';

/**
 * Decides whether a change with a lost reply was applied, by comparing its znode before and now. Used by responses
 * and the history. An identical change by another client cannot be distinguished, so it counts as this one.
 */

/** The state before a create. It later shows whether a child was created and deleted again. */
export interface CreateContext {
  readonly isSequential: boolean;
  /** The session that will own an ephemeral. */
  readonly owner: string | null;
  /** The newest zxid seen before the create. */
  readonly since: string;
  /** The nearest existing ancestor and the number of children ever created in it, or null if it is unreadable. */
  readonly above: { readonly path: string; readonly births: number } | null;
}

/** The intended result of a change, as hashes of the value and the ACL. */
export interface IntendedResult extends Pick<NodeImage, 'dataHash' | 'aclHash'> {
  /** Only for a create. The journal stores it under this name, and entries from earlier versions lack it. */
  readonly birthplace?: CreateContext;
}

/** The fields that identify a state of a znode. */
type Fingerprint = Pick<NodeImage, 'czxid' | 'version' | 'aversion' | 'dataHash'>;

export interface SentChange {
  readonly kind: 'create' | 'set' | 'acl' | 'delete' | 'reconfig';
  readonly path: string;
  /** The state that the change expected, or null if the znode did not exist. */
  readonly before: Fingerprint | null;
  readonly intended: IntendedResult;
}

export interface ObservedNode {
  readonly path: string;
  readonly image: NodeImage;
  /**
   * For checks that hashes cannot express: the ensemble has the requested members, or a znode was created in the same
   * transaction as its parents.
   */
  readonly isAsRequested?: boolean;
}

export interface ObservedState<Node extends ObservedNode = ObservedNode> {
  /** The znode at the path or, for a sequential create, the newest children with its prefix. */
  readonly nodes: readonly Node[];
  /** For a create: the number of children ever created in `birthplace.above`, read last. Null if unknown. */
  readonly births: number | null;
}

export interface Outcome<Node extends ObservedNode = ObservedNode> {
  readonly found: 'applied' | 'notApplied' | 'unclear';
  readonly why: OutcomeEvidence;
  /** The znode that shows the outcome. */
  readonly node: Node | null;
}

export function outcomeOf<Node extends ObservedNode>(
  change: SentChange,
  now: ObservedState<Node>,
): Outcome<Node> {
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

/** Whether a znode matches the intended result. Returns null if its value is unreadable. */
export function isAsIntended(image: NodeImage, intended: IntendedResult): boolean | null {
  if (hasIntendedAcl(image, intended) === false) return false;
  return image.dataOmitted === 'noAuth' ? null : image.dataHash === intended.dataHash;
}

/** Returns null if the ACL used the `auth` scheme, is unreadable, or has masked digests. */
function hasIntendedAcl({ acl, aclHash }: NodeImage, intended: IntendedResult): boolean | null {
  if (aclHash === null || intended.aclHash === null) return null;
  if (aclHash === intended.aclHash) return true;
  return acl === null || hiddenDigest(acl) !== null ? null : false;
}

/** Decides whether a create made this newer znode. `changed` and `hidden` mean that it may have. */
function creatorOf(
  { image, isAsRequested }: ObservedNode,
  intended: IntendedResult,
): 'ours' | 'others' | 'changed' | 'hidden' {
  if (isAsRequested === false) return 'others';
  if (image.czxid === null) return 'hidden';
  const session = intended.birthplace?.owner ?? null;
  const owner = parseSessionId(image.ephemeralOwner ?? '0x0') ?? 0n;
  // Members report containers and TTL znodes as persistent ones.
  if (session === null ? isEphemeral(owner) : owner !== parseSessionId(session)) return 'others';
  const matches = isAsIntended(image, intended);
  if (matches === null) return session === null ? 'hidden' : 'ours';
  if (matches) return 'ours';
  return (image.version ?? 0) > 0 || (image.aversion ?? 0) > 0 ? 'changed' : 'others';
}

function isNewer({ czxid }: NodeImage, { birthplace: createContext }: IntendedResult): boolean {
  if (czxid === null || createContext === undefined) return true;
  return (parseZxid(czxid) ?? 0n) > (parseZxid(createContext.since) ?? 0n);
}

/** Whether every child created since then was observed, so that none was created and deleted again. */
function seesAll({ path, intended }: SentChange, { nodes, births }: ObservedState): boolean {
  const above = intended.birthplace?.above ?? null;
  if (above === null || births === null) return false;
  const isParent = above.path === parentPath(path);
  const seen = isParent ? nodes.filter(({ image }) => isNewer(image, intended)).length : 0;
  return births - above.births === seen;
}

function ofCreate<Node extends ObservedNode>(change: SentChange, now: ObservedState<Node>): Outcome<Node> {
  const [node] = now.nodes;
  if (node === undefined) return ofNone(change, now);
  if (!isNewer(node.image, change.intended)) return { found: 'notApplied', why: 'existed', node };
  const creator = creatorOf(node, change.intended);
  if (creator === 'ours') return { found: 'applied', why: 'created', node };
  if (creator !== 'others') return { found: 'unclear', why: creator, node };
  return seesAll(change, now)
    ? { found: 'notApplied', why: 'existed', node }
    : { found: 'unclear', why: 'replaced', node };
}

function ofSequential<Node extends ObservedNode>(
  change: SentChange,
  now: ObservedState<Node>,
): Outcome<Node> {
  const { intended } = change;
  const candidates = now.nodes.flatMap((node) => {
    const creator = isNewer(node.image, intended) ? creatorOf(node, intended) : 'others';
    return creator === 'others' ? [] : [{ node, maker: creator }];
  });
  const [first] = candidates;
  if (first === undefined) return ofNone(change, now);
  const { node, maker: creator } = first;
  if (candidates.length > 1) return { found: 'unclear', why: 'alike', node };
  return creator === 'ours'
    ? { found: 'applied', why: 'created', node }
    : { found: 'unclear', why: creator, node };
}

function ofNone<Node extends ObservedNode>(change: SentChange, now: ObservedState<Node>): Outcome<Node> {
  return seesAll(change, now)
    ? { found: 'notApplied', why: 'notCreated', node: null }
    : { found: 'unclear', why: 'absent', node: null };
}

function ofDelete<Node extends ObservedNode>({ before }: SentChange, node: Node | null): Outcome<Node> {
  if (node === null) return { found: 'applied', why: 'deleted', node };
  const { czxid } = node.image;
  if (czxid === null || (before?.czxid ?? null) === null) return { found: 'unclear', why: 'hidden', node };
  return czxid === before?.czxid
    ? { found: 'notApplied', why: 'notDeleted', node }
    : { found: 'applied', why: 'deleted', node };
}

/** For a write of the value or the ACL, which increments its version by one. */
function ofWrite<Node extends ObservedNode>(change: SentChange, node: Node | null): Outcome<Node> {
  const { kind, before, intended } = change;
  if (node === null) return { found: 'unclear', why: 'gone', node };
  const { image } = node;
  const field = kind === 'acl' ? 'aversion' : 'version';
  const was = before?.[field] ?? null;
  const is = image[field];
  if (was === null || is === null) return { found: 'unclear', why: 'hidden', node };
  if (image.czxid !== before?.czxid) return { found: 'unclear', why: 'replaced', node };
  if (is === was) return { found: 'notApplied', why: 'notSaved', node };
  if (is !== ((was + 1) | 0)) return { found: 'unclear', why: 'changed', node };
  const ours =
    kind === 'acl' ? hasIntendedAcl(image, intended) : isAsIntended(image, { ...intended, aclHash: null });
  if (ours === null) return { found: 'unclear', why: 'hidden', node };
  return ours ? { found: 'applied', why: 'saved', node } : { found: 'notApplied', why: 'overtaken', node };
}

/** A configuration's text contains the zxid of its change, so every reconfig changes the hash. */
function ofReconfig<Node extends ObservedNode>({ before }: SentChange, node: Node | null): Outcome<Node> {
  if (node === null || before === null) return { found: 'unclear', why: 'hidden', node };
  if (node.image.dataHash === before.dataHash) return { found: 'notApplied', why: 'notSaved', node };
  return node.isAsRequested === true
    ? { found: 'applied', why: 'saved', node }
    : { found: 'unclear', why: 'changed', node };
}
