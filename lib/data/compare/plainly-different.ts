import { hasControlCharacter } from './value-text';

/**
 * Proves without a parser that two values differ. Layout and the order of fields do not change the words of a text, so
 * values with other words differ in every format. Pure.
 */

const separator = 0;
const letter = 1;
const special = 2;
const control = 3;
/** Unless they are inside a word, these can begin comments, anchors, tags, directives, indentations of YAML, or XML. */
const specials = '#!&*%|><';
const classes = Uint8Array.from({ length: 256 }, (_, byte) => {
  const character = String.fromCharCode(byte);
  if (/[A-Za-z0-9]/.test(character)) return letter;
  if (specials.includes(character)) return special;
  return hasControlCharacter(character) ? control : separator;
});
const [slash, backslash, quote] = [...'/\\"'].map((character) => character.charCodeAt(0));

interface Words {
  /** The same for the same words in any order. */
  readonly hash: number;
  /** Whether a word may be syntax, an escape or a comment. */
  readonly hasSyntax: boolean;
  readonly isBinary: boolean;
}

function wordsOf(bytes: Uint8Array): Words {
  let hash = 0;
  let word = 0;
  let hasSyntax = false;
  let before = 0;
  let isQuoted = false;
  const mayBeJson = classes[bytes[0] ?? 0] !== letter;
  for (let at = 0; at <= bytes.length; at += 1) {
    const byte = at < bytes.length ? bytes[at]! : 32;
    const kind = classes[byte];
    if (kind === letter) word = Math.imul(word ^ byte, 0x01000193);
    else if (kind === control) return { hash, hasSyntax, isBinary: true };
    else {
      hash = (hash + (word ^ (word >>> 15))) | 0;
      word = 0;
      if (byte === quote) isQuoted = !isQuoted;
      const isJsonComment = byte === slash && before === slash && mayBeJson && !isQuoted;
      if (isJsonComment || byte === backslash || (kind === special && classes[before] !== letter))
        hasSyntax = true;
    }
    before = byte;
  }
  return { hash, hasSyntax, isBinary: false };
}

/** For values with different bytes, to which no rule applies. False means that only a parser can decide. */
export function isPlainlyDifferent(left: Uint8Array, right: Uint8Array): boolean {
  const one = wordsOf(left);
  const other = wordsOf(right);
  if (one.isBinary || other.isBinary) return true;
  return !one.hasSyntax && !other.hasSyntax && one.hash !== other.hash;
}

/** Rewrites strict JSON without its optional escapes. Null for other texts. */
function normalJsonOf(text: string): Buffer | null {
  if (!/^\s*[[{]/.test(text)) return null;
  try {
    return Buffer.from(JSON.stringify(JSON.parse(text)));
  } catch {
    return null;
  }
}

/** The same for texts, and also decides for JSON with escapes or special characters in its strings. */
export function isPlainlyDifferentText(left: string, right: string): boolean {
  if (isPlainlyDifferent(Buffer.from(left), Buffer.from(right))) return true;
  const one = normalJsonOf(left);
  const other = one && normalJsonOf(right);
  return one !== null && other !== null && wordsOf(one).hash !== wordsOf(other).hash;
}
