import type { AclEntry, PermissionName } from '@/lib/api/common';

export const schemes = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'] as const;
export type Scheme = (typeof schemes)[number];

export const allPermissions: readonly PermissionName[] = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'];

/** Each value has a message in the catalogue. */
export type AclEntryError =
  | 'worldId'
  | 'digestShape'
  | 'digestHash'
  | 'ipAddress'
  | 'ipBits'
  | 'saslEmpty'
  | 'x509Empty'
  | 'idEmpty'
  | 'schemeEmpty'
  | 'noPermissions'
  | 'duplicate';

export function isScheme(scheme: string): scheme is Scheme {
  return (schemes as readonly string[]).includes(scheme);
}

/** Validates an id for its scheme. Ids of custom schemes only have to be non-empty: the member validates them. */
export function aclIdError(scheme: string, id: string): AclEntryError | null {
  switch (scheme) {
    case '':
      return 'schemeEmpty';
    case 'world':
      return id === 'anyone' ? null : 'worldId';
    case 'auth':
      return null;
    case 'digest':
      return digestError(id);
    case 'ip':
      return ipError(id);
    case 'sasl':
      return id.trim() === '' ? 'saslEmpty' : null;
    case 'x509':
      return id.trim() === '' ? 'x509Empty' : null;
    default:
      return id === '' ? 'idEmpty' : null;
  }
}

/** The format is `user:base64(sha1(user:password))`, so 28 base64 characters follow the only colon. */
function digestError(id: string): AclEntryError | null {
  const parts = id.split(':');
  if (parts.length !== 2 || parts[0] === '') return 'digestShape';
  return /^[A-Za-z0-9+/]{27}=$/.test(parts[1] as string) ? null : 'digestHash';
}

function ipError(id: string): AclEntryError | null {
  const [address = '', bits, ...rest] = id.split('/');
  if (rest.length > 0) return 'ipBits';
  const isV4 = isIpv4(address);
  if (!isV4 && !isIpv6(address)) return 'ipAddress';
  if (bits === undefined) return null;
  return /^\d{1,3}$/.test(bits) && Number(bits) <= (isV4 ? 32 : 128) ? null : 'ipBits';
}

function isIpv4(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255);
}

function isIpv6(text: string): boolean {
  if (!/^[0-9a-fA-F:]+$/.test(text)) return false;
  const halves = text.split('::');
  if (halves.length > 2) return false;
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  if (!groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return false;
  return halves.length === 2 ? groups.length < 8 : groups.length === 8;
}

/** Returns the first error of each entry, in list order. */
export function aclEntryErrors(acl: readonly AclEntry[]): (AclEntryError | null)[] {
  return acl.map((entry, index) => {
    if (entry.permissions.length === 0) return 'noPermissions';
    const error = aclIdError(entry.scheme, entry.id);
    if (error !== null) return error;
    const same = (other: AclEntry): boolean => identity(other) === identity(entry);
    return acl.findIndex(same) < index ? 'duplicate' : null;
  });
}

function identity(entry: AclEntry): string {
  return `${entry.scheme}:${entry.scheme === 'auth' ? '' : entry.id}`;
}

export function samePermissions(left: readonly PermissionName[], right: readonly PermissionName[]): boolean {
  return left.length === right.length && left.every((permission) => right.includes(permission));
}

export function sameAcl(left: readonly AclEntry[], right: readonly AclEntry[]): boolean {
  return left.length === right.length && diffAcl(left, right).every((change) => change.kind === 'same');
}

export interface AclChange {
  readonly kind: 'same' | 'added' | 'removed' | 'changed';
  readonly scheme: string;
  readonly id: string;
  readonly before: readonly PermissionName[];
  readonly after: readonly PermissionName[];
}

/** Members add up the entries of one identity. */
function byIdentity(acl: readonly AclEntry[]): Map<string, AclEntry> {
  const entries = new Map<string, AclEntry>();
  for (const entry of acl) {
    const earlier = entries.get(identity(entry))?.permissions ?? [];
    const permissions = [...new Set([...earlier, ...entry.permissions])];
    entries.set(identity(entry), { ...entry, permissions });
  }
  return entries;
}

/** Matches entries by scheme and id. Returns the old entries in their order, then the added ones. */
export function diffAcl(before: readonly AclEntry[], after: readonly AclEntry[]): AclChange[] {
  const left = byIdentity(before);
  const right = byIdentity(after);
  const changes: AclChange[] = [];
  for (const [key, entry] of left) {
    const now = right.get(key);
    const kind =
      now === undefined
        ? 'removed'
        : samePermissions(entry.permissions, now.permissions)
          ? 'same'
          : 'changed';
    changes.push({
      kind,
      scheme: entry.scheme,
      id: entry.id,
      before: entry.permissions,
      after: now?.permissions ?? [],
    });
  }
  for (const [key, entry] of right) {
    if (left.has(key)) continue;
    changes.push({
      kind: 'added',
      scheme: entry.scheme,
      id: entry.id,
      before: [],
      after: entry.permissions,
    });
  }
  return changes;
}

/** A hash that only one side hides is not a change, so this hides it on both. */
export function withSameHashesHidden<Acl extends readonly AclEntry[] | null>(
  before: Acl,
  after: Acl,
): [Acl, Acl] {
  const ids = new Set([before, after].flatMap((acl) => acl?.map(({ id }) => id)));
  const hide = (acl: Acl): Acl =>
    (acl?.map((entry) => {
      const id = entry.id.replace(/:.*/, ':x');
      return entry.scheme === 'digest' && ids.has(id) ? { ...entry, id } : entry;
    }) ?? null) as Acl;
  return [hide(before), hide(after)];
}

/** `cdrwa` in ZooKeeper's order of letters. */
export function permissionLetters(permissions: readonly PermissionName[]): string {
  const letters: readonly (readonly [PermissionName, string])[] = [
    ['CREATE', 'c'],
    ['DELETE', 'd'],
    ['READ', 'r'],
    ['WRITE', 'w'],
    ['ADMIN', 'a'],
  ];
  return letters.map(([name, letter]) => (permissions.includes(name) ? letter : '-')).join('');
}

export const presetNames = ['open', 'readOnly', 'creatorAll', 'creatorAllWorldRead'] as const;
export type PresetName = (typeof presetNames)[number];

const world = (permissions: readonly PermissionName[]): AclEntry => ({
  scheme: 'world',
  id: 'anyone',
  permissions: [...permissions],
});
const creator: AclEntry = { scheme: 'auth', id: '', permissions: [...allPermissions] };

/** ZooKeeper's OPEN_ACL_UNSAFE, READ_ACL_UNSAFE and CREATOR_ALL_ACL, and a common fourth ACL. */
export const presets: Readonly<Record<PresetName, readonly AclEntry[]>> = {
  open: [world(allPermissions)],
  readOnly: [world(['READ'])],
  creatorAll: [creator],
  creatorAllWorldRead: [creator, world(['READ'])],
};
