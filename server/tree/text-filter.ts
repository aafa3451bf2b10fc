import { storedWords, unencodedWords } from '@/lib/base/search-pattern';
import { isWholeBlock } from '@/lib/base/snappy-block';
import type { TextFilter } from '@/lib/protocol/tree-copy';

/**
 * Rules out znodes that cannot match a search, without decoding or allocating. It may pass any znode, because the
 * console decides (lib/data/parser-process/match.ts), and it passes all that the console would decode.
 */

const notPlain = 1;
const notBase64 = 2;
const hasPercent = 4;
const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const padding = 0x3d;
const backslash = 0x5c;
const percent = 0x25;

const isControl = (byte: number): boolean =>
  byte < 9 || (byte > 13 && byte < 32 && byte !== 27) || byte === 127;
const table = (valueOf: (byte: number) => number) =>
  Uint8Array.from({ length: 256 }, (_, byte) => valueOf(byte));
const digitValues = table((byte) => Math.max(0, digits.indexOf(String.fromCharCode(byte))));
const controls = table((byte) => Number(isControl(byte)));
const kinds = table((byte) => {
  if (byte > 127 || byte === backslash || isControl(byte)) return notPlain;
  if (byte === percent) return hasPercent;
  return byte === padding || digits.includes(String.fromCharCode(byte)) ? 0 : notBase64;
});

/** The first two bytes of gzip, Zstandard, zip, Pulsar, a queue item, LZ4 (twice), Java, and Snappy (twice). */
const packings = new Set([0x1f8b, 0x28b5, 0x504b, 0x4778, 0x0001, 0x0422, 0x4c5a, 0xaced, 0xff06, 0x8253]);
const lz4Block = 0x4c5a;
const base64BytesMax = 4_096;
/** A regular expression could take long on a longer path. */
const pathLengthMax = 4_096;

function kindOf(value: Uint8Array): number {
  const { length } = value;
  let kind = 0;
  let at = 0;
  for (; at + 4 <= length; at += 4)
    kind |= kinds[value[at]!]! | kinds[value[at + 1]!]! | kinds[value[at + 2]!]! | kinds[value[at + 3]!]!;
  for (; at < length; at += 1) kind |= kinds[value[at]!]!;
  return kind;
}

/** Checks only that each character has its number of continuation bytes. */
function mayBeUtf8(bytes: Uint8Array): boolean {
  let missing = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at]!;
    const continues = (byte & 0xc0) === 0x80;
    if (continues !== missing > 0) return false;
    missing = continues ? missing - 1 : Math.max(0, Math.clz32(~byte << 24) - 1);
  }
  return missing === 0;
}

class Word {
  private readonly needle: Uint8Array;
  private readonly folded: Uint8Array;
  private readonly shifts: Uint8Array;

  constructor(text: string, matchCase: boolean) {
    this.needle = Buffer.from(text);
    this.folded = table((byte) => (!matchCase && byte >= 65 && byte <= 90 ? byte + 32 : byte));
    const start = this.needle.subarray(0, -1);
    this.shifts = table((byte) => Math.min(255, start.length - start.lastIndexOf(this.folded[byte]!)));
  }

  /** Horspool's search. It gives up on a long needle in a repetitive value, which would take quadratic time. */
  mayBeIn(value: Uint8Array): boolean {
    const { needle, folded, shifts } = this;
    const last = needle.length - 1;
    let budget = 4 * value.length;
    for (let at = last; at < value.length; at += shifts[value[at]!]!) {
      let same = 0;
      while (same <= last && folded[value[at - same]!] === needle[last - same]) same += 1;
      budget -= same;
      if (same > last || budget < 0) return true;
    }
    return false;
  }
}

export class ZnodeFilter {
  private readonly kept: RegExp | null;
  private readonly names: RegExp | null;
  private readonly words: readonly Word[];
  private readonly urlWords: readonly Word[] | undefined;
  /** Reused while values have the same length. */
  private decoded = new Uint8Array(0);
  private readonly scratch = new Uint8Array(base64BytesMax);

  constructor(private readonly filter: TextFilter) {
    const { matchCase, kept, inName, inPath } = filter;
    const text = matchCase ? filter.text : filter.text.toLowerCase();
    this.kept = kept.length === 0 ? null : new RegExp(kept.join('|'));
    // The console also matches names as it shows them: with escapes and times decoded.
    const wanted = `${RegExp.escape(text)}|[^ -$&-~]|\\d{13}`;
    this.names = inName || inPath ? new RegExp(wanted, matchCase ? 'g' : 'gi') : null;
    this.words = storedWords(text).map((word) => new Word(word, matchCase));
    this.urlWords = unencodedWords(text)?.map((word) => new Word(word, matchCase));
  }

  isKept(path: string): boolean {
    return this.kept !== null && this.kept.test(path);
  }

  mayMatchName(path: string, nameStart: number): boolean {
    const { names } = this;
    if (names === null) return false;
    if (path.length > pathLengthMax) return true;
    names.lastIndex = this.filter.inPath ? 0 : nameStart;
    return names.test(path);
  }

  private mayContainWords(value: Uint8Array): boolean {
    for (const word of this.words) if (!word.mayBeIn(value)) return false;
    return true;
  }

  mayMatchValue(value: Uint8Array): boolean {
    if (this.mayContainWords(value)) return true;
    const { length } = value;
    const kind = kindOf(value);
    if ((kind & notPlain) !== 0 || (length > 8 && (value[0]! << 8) + value[1]! === lz4Block)) return true;
    if ((kind & hasPercent) !== 0) return this.urlWords?.every((word) => word.mayBeIn(value)) === true;
    return kind === 0 && length >= 16 && length % 4 === 0 && this.mayContainText(value);
  }

  /** Hex digits and many words are valid base64 too, but they decode to neither text nor packed data. */
  private mayContainText(base64: Uint8Array): boolean {
    if (base64.length > base64BytesMax || base64[base64.length - 1] === padding) return true;
    const length = (base64.length / 4) * 3;
    if (this.decoded.length !== length) this.decoded = this.scratch.subarray(0, length);
    const { decoded } = this;
    let hasControl = 0;
    for (let from = 0, at = 0; at < length; from += 4, at += 3) {
      const upper = (digitValues[base64[from]!]! << 6) | digitValues[base64[from + 1]!]!;
      const bits = (upper << 12) | (digitValues[base64[from + 2]!]! << 6) | digitValues[base64[from + 3]!]!;
      decoded[at] = bits >> 16;
      decoded[at + 1] = bits >> 8;
      decoded[at + 2] = bits;
      hasControl |= controls[bits >> 16]! | controls[(bits >> 8) & 255]! | controls[bits & 255]!;
    }
    const start = (decoded[0]! << 8) | decoded[1]!;
    const isZlib = (start & 0x8f00) === 0x0800 && start % 31 === 0;
    return isZlib || packings.has(start) || (hasControl === 0 && mayBeUtf8(decoded)) || isWholeBlock(decoded);
  }
}
