import type { AclEntry } from '@/lib/api/common';
import { aclOf } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import type { NewItem } from '../items/item';

/**
 * Decides what became of changes whose reply was lost, from their znodes as they are now. A transaction is applied whole or
 * not at all, so one change that no other client has touched since decides for all. Pure.
 */

export interface SentItem {
  readonly item: Pick<NewItem, 'op' | 'args'>;
  /** The value that was sent. Undefined for a copy whose source has changed since. */
  readonly data: Uint8Array | null | undefined;
  readonly now: ImageParts | null;
}

export type SentOutcome = 'applied' | 'notApplied' | 'unknown';

/** `likely`: another client's identical change would look the same. `absent`: the znode may have been deleted again. */
type Evidence = 'applied' | 'likely' | 'unknown' | 'absent' | 'notApplied';

/** Members replace `auth` with the sender's identities, and hide digests from a client without ADMIN. */
function isStoredForm(stored: readonly Acl[], sent: readonly AclEntry[]): boolean {
  const matches = (entry: Acl, { scheme, id, perms }: Acl): boolean => {
    if (entry.perms !== perms) return false;
    if (scheme === 'auth') return entry.scheme !== 'world' && entry.scheme !== 'ip';
    const hidden = scheme === 'digest' && entry.id === `${id.split(':')[0]}:x`;
    return entry.scheme === scheme && (entry.id === id || hidden);
  };
  const wanted = aclOf(sent);
  return (
    stored.every((entry) => wanted.some((one) => matches(entry, one))) &&
    wanted.every((one) => stored.some((entry) => matches(entry, one)))
  );
}

/** Returns null if one of the two values is not known. */
function hasSentValue({ data, now }: SentItem): boolean | null {
  if (data === undefined) return null;
  if (now!.data === 'noAuth')
    return (now!.stat?.dataLength ?? data?.byteLength ?? 0) === (data?.byteLength ?? 0) && null;
  return Buffer.compare(data ?? Buffer.alloc(0), now!.data ?? Buffer.alloc(0)) === 0;
}

function ofCreate(sent: SentItem): Evidence {
  const { now, item } = sent;
  if (now === null || (now.stat !== null && isEphemeral(now.stat.ephemeralOwner))) return 'absent';
  const { version = 0, aversion = 0 } = now.stat ?? {};
  const { acl = [], temporaryAcl } = item.args;
  const hasAcl =
    now.acl === null ||
    (temporaryAcl === undefined ? isStoredForm(now.acl, acl) : isTemporaryAcl(now.acl, aclOf(acl)));
  const hasValue = hasSentValue(sent);
  if ((version === 0 && hasValue === false) || (aversion === 0 && !hasAcl)) return 'absent';
  if (version > 0 || aversion > 0) return 'unknown';
  return hasValue === null ? 'likely' : 'applied';
}

/** A write of the value or the ACL raises its version by one. */
function ofWrite(sent: SentItem): Evidence {
  const { now, item } = sent;
  const { czxid, version = 0, acl = [] } = item.args;
  if (now === null || isRecreated(czxid, now.stat)) return 'unknown';
  // The console could read the Stat just before, so a new ACL hides it.
  if (now.stat === null) return item.op === 'acl' ? 'likely' : 'unknown';
  const present = item.op === 'acl' ? now.stat.aversion : now.stat.version;
  if (present === version) return 'notApplied';
  if (present !== ((version + 1) | 0)) return 'unknown';
  const isSame = item.op === 'acl' ? now.acl && isStoredForm(now.acl, acl) : hasSentValue(sent);
  return isSame === null ? 'likely' : isSame ? 'applied' : 'notApplied';
}

function evidenceOf(sent: SentItem): Evidence {
  const { item, now } = sent;
  if (item.op === 'create') return ofCreate(sent);
  if (item.op !== 'delete') return ofWrite(sent);
  return now === null || isRecreated(item.args.czxid, now.stat) ? 'likely' : 'notApplied';
}

/** Returns null if each change must be judged alone. */
function ofTransaction(sent: readonly SentItem[], evidence: readonly Evidence[]): SentOutcome | null {
  if (evidence.includes('notApplied')) return 'notApplied';
  const creates = sent.filter(({ item }) => item.op === 'create').length;
  const found = sent.filter(({ item }, at) => item.op === 'create' && evidence[at] !== 'absent');
  // The sources of a move are gone. Without any copy, another client has deleted either the sources or the copies.
  if (creates > 0 && creates < sent.length) return found.length > 0 ? 'applied' : 'unknown';
  if (creates > 0 && found.length === 0) return 'notApplied';
  const births = found.flatMap(({ now }) => now!.stat?.czxid ?? []);
  if (new Set(births).size < births.length) return 'applied';
  // Another client may have created some of them, one at a time.
  if (found.length < creates && creates > 2) return null;
  return evidence.includes('applied') || evidence.includes('likely') ? 'applied' : null;
}

const outcomes = { applied: 'applied', likely: 'applied', unknown: 'unknown' } as const;

export function outcomesOf(sent: readonly SentItem[], isOneTransaction: boolean): SentOutcome[] {
  const evidence = sent.map(evidenceOf);
  const shared = isOneTransaction ? ofTransaction(sent, evidence) : null;
  return evidence.map(
    (one) => shared ?? (one === 'absent' || one === 'notApplied' ? 'notApplied' : outcomes[one]),
  );
}
