/**
 * Characters that can make one name look like another: invisible ones, unusual spaces, bidirectional overrides, and
 * spaces at either end. Joiners and tags are allowed, because scripts and emoji need them.
 */
export const hiddenCharacters =
  /^ +| +$|[\p{Cc}\p{Zl}\p{Zp}]|(?! )\p{Zs}|(?!\u200c|\u200d|[\u{e0020}-\u{e007f}])\p{Cf}/gu;

/** Returns a code such as `U+202E`, or one ␣ for each space. */
export function hiddenCode(found: string): string {
  if (found.startsWith(' ')) return '␣'.repeat(found.length);
  return `U+${found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Makes the hidden characters of a znode's name or path visible. */
export const visibleName = (text: string): string => text.replace(hiddenCharacters, hiddenCode);
