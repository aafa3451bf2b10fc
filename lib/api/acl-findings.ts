import { narrowestMatch, parseIp, parseIpRange } from '@/lib/base/ip-range';
import type { AclIdentity } from './acl-change';

/** The parts of an ACL scan that browsers share with the server. */

/** In display order. */
export const aclFindingKinds = [
  'open',
  'openBelowProtected',
  'deletable',
  'credentials',
  'deletableOnceEmpty',
  'aclUnread',
  'childrenUnread',
  'parentUnread',
] as const;
export type AclFindingKind = (typeof aclFindingKinds)[number];

/** Returns `scheme:id`, without the hash of a digest. */
export const identityText = ({ scheme, id }: AclIdentity): string =>
  `${scheme}:${scheme === 'digest' ? id.split(':')[0] : id}`;

/** Whether a filter's text is an IP address within the identity's range. */
export function coversAddress({ scheme, id }: AclIdentity, text: string): boolean {
  const address = scheme === 'ip' ? parseIp(text.replace(/^ip:/i, '')) : null;
  const range = address && parseIpRange(id);
  return address !== null && range !== null && narrowestMatch([[range, true]])(address) !== null;
}

/** Enough to distinguish two passwords of a user. Whole hashes do not belong in a file that is passed around. */
const hashMarkLength = 3;

/** Returns the label of a digest's password, which is the same in summaries and plans. */
export const hashMarkOf = (digest: string): string =>
  `${(digest.split(':')[1] ?? '').slice(0, hashMarkLength)}…`;

/** Whether a filter's text is part of the identity, in any case. A digest also matches its whole id. */
export const matchesIdentity = (identity: AclIdentity, text: string): boolean =>
  identityText(identity).toLowerCase().includes(text.toLowerCase()) ||
  coversAddress(identity, text) ||
  text === identity.id ||
  text === `${identity.scheme}:${identity.id}`;
