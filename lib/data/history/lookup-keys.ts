import { parentPath } from '@/lib/protocol/path';
import type { StoredChange } from './changes';

/**
 * The keys by which changes are looked up. A block stores the hashed keys of its changes in its `places` column. Hashes
 * can collide, so a reader checks each change again.
 */

/** The key for a change of the znode itself. */
export const ownLookupKey = (path: string): number => hashKey(`=${path}`);
/** The key for a change of any descendant. */
export const descendantLookupKey = (path: string): number => hashKey(`/${path}`);
/** The key for a child that was created or deleted. */
export const childrenLookupKey = (path: string): number => hashKey(`*${path}`);
export const sessionLookupKey = (session: bigint): number => hashKey(`@${session.toString(16)}`);

/** Hashes to 52 bits, which a number holds exactly. */
function hashKey(text: string): number {
  let high = 0x2c1b3c6d;
  let low = 0x297a2d39;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    high = Math.imul(high ^ unit, 0x7feb352d);
    low = Math.imul(low ^ unit, 0x846ca68b);
    high ^= high >>> 15;
    low ^= low >>> 13;
  }
  return ((high >>> 0) & 0xfffff) * 0x1_0000_0000 + (low >>> 0);
}

export function lookupKeysOf(changes: readonly Pick<StoredChange, 'path' | 'kind' | 'session'>[]): number[] {
  const own = new Set<string>();
  const parents = new Set<string>();
  const sessions = new Set<bigint>();
  for (const { path, kind, session } of changes) {
    own.add(path);
    sessions.add(session);
    if (kind !== 'set' && kind !== 'acl' && path !== '/') parents.add(parentPath(path));
  }
  const ancestors = new Set<string>();
  for (const path of own)
    for (let up = path; up !== '/';) {
      up = parentPath(up);
      // The higher ancestors were already added.
      if (ancestors.has(up)) break;
      ancestors.add(up);
    }
  return [
    ...[...own].map(ownLookupKey),
    ...[...ancestors].map(descendantLookupKey),
    ...[...parents].map(childrenLookupKey),
    ...[...sessions].map(sessionLookupKey),
  ];
}
