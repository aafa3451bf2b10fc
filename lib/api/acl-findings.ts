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
] as const;
export type AclFindingKind = (typeof aclFindingKinds)[number];

/** Returns `scheme:id`, without the hash of a digest. */
export const identityText = ({ scheme, id }: AclIdentity): string =>
  `${scheme}:${scheme === 'digest' ? id.split(':')[0] : id}`;

/** Whether a filter's text is part of the identity, in any case. A digest also matches its whole id. */
export const matchesIdentity = (identity: AclIdentity, text: string): boolean =>
  identityText(identity).toLowerCase().includes(text.toLowerCase()) ||
  text === identity.id ||
  text === `${identity.scheme}:${identity.id}`;
