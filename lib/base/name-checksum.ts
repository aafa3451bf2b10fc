/** A checksum ends a name that would otherwise look like one of its neighbours. */

export const checksumAtEnd = / #[\da-f]{6}$/;

/** FNV-1a, with 32 bits. */
export function nameHash(name: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at += 1) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** Returns the text to append, such as ` #3f2a1c`: the hash, folded to 24 bits. */
export function checksumOf(name: string): string {
  const hash = nameHash(name);
  return ` #${(((hash >>> 24) ^ hash) & 0xffffff).toString(16).padStart(6, '0')}`;
}
