import { isReadable } from '@/lib/base/readable';
import { decodeText, encodeText } from './bytes';
import type { Encoding } from './decoded-value';

/** Decodes and encodes text in other encodings than UTF-8, with the tables of the browser or Node. */

/** Returns null for invalid bytes, unless `lossy` is set. */
export function decodeAs(bytes: Uint8Array, encoding: Encoding, lossy = false): string | null {
  if (encoding === 'utf-8' && !lossy) return decodeText(bytes);
  if (encoding === 'windows-1252') return decodeLatin(bytes);
  try {
    return new TextDecoder(encoding, { fatal: !lossy, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The Windows-1252 characters for 0x80 to 0x9f. Node decodes these bytes as the control characters of ISO 8859-1. */
const windowsMarks = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

function decodeLatin(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += 8192)
    parts.push(String.fromCharCode(...bytes.subarray(at, at + 8192)));
  return parts.join('').replace(/[\u0080-\u009f]/g, (mark) => windowsMarks[mark.charCodeAt(0) - 0x80]!);
}

/** Returns null if the encoding lacks a character. */
export function encodeAs(text: string, encoding: Encoding): Uint8Array | null {
  if (encoding === 'utf-8') return encodeText(text);
  if (encoding === 'utf-16le' || encoding === 'utf-16be') {
    const view = new DataView(new ArrayBuffer(2 * text.length));
    for (let index = 0; index < text.length; index += 1)
      view.setUint16(2 * index, text.charCodeAt(index), encoding === 'utf-16le');
    return new Uint8Array(view.buffer);
  }
  const table = tableOf(encoding);
  const bytes: number[] = [];
  for (const character of text) {
    const code = table.get(character);
    if (code === undefined) return null;
    if (code > 0xff) bytes.push(code >> 8);
    bytes.push(code & 0xff);
  }
  return Uint8Array.from(bytes);
}

const tables = new Map<Encoding, ReadonlyMap<string, number>>();

/** Builds the encoding table by decoding every sequence of one and two bytes. */
function tableOf(encoding: Encoding): ReadonlyMap<string, number> {
  const known = tables.get(encoding);
  if (known !== undefined) return known;
  const table = new Map<string, number>();
  const add = (code: number, ...bytes: number[]): void => {
    const character = decodeAs(Uint8Array.from(bytes), encoding, true) ?? '';
    if (character === '\ufffd' || [...character].length !== 1 || table.has(character)) return;
    table.set(character, code);
  };
  for (let byte = 0; byte < 256; byte += 1) add(byte, byte);
  if (!encoding.startsWith('windows-'))
    for (let lead = 0x81; lead < 0xff; lead += 1)
      for (let trail = 0x40; trail < 0xff; trail += 1) add(lead * 256 + trail, lead, trail);
  tables.set(encoding, table);
  return table;
}

/** IPA, combining marks and letters of ancient Greek. */
const rareLetters = /^[\u0250-\u0377\u03cf-\u03ff]{2,}$/;

/**
 * Some Chinese words in GBK are also valid UTF-8: 系统 ("system") decodes as ϵͳ. Returns whether all non-ASCII words look
 * like that: they have only rare letters, whose second bytes are in the range of common GBK characters.
 */
export function isMisreadGbk(text: string): boolean {
  const words = text.match(/[^\0-\x7f]+/g) ?? [];
  const isMisread = (word: string): boolean =>
    rareLetters.test(word) && [...word].every((letter) => (letter.charCodeAt(0) & 63) > 32);
  return words.length > 0 && words.every(isMisread);
}

/** For bytes that are known to be text. Returns null if no encoding fits. */
export function textEncodingOf(bytes: Uint8Array): Encoding | null {
  const text = decodeText(bytes);
  if (text === null) return mayHaveEncoding(bytes) ? guessEncoding(bytes) : null;
  return isMisreadGbk(text) ? 'gb18030' : 'utf-8';
}

const names: Partial<Record<Encoding, string>> = { gb18030: 'GBK', 'windows-1252': 'Latin-1' };

export const encodingName = (encoding: Encoding): string => names[encoding] ?? encoding.toUpperCase();

/** Returns null if no encoding fits. If several fit a short text, the most common one wins. */
export function guessEncoding(bytes: Uint8Array): Encoding | null {
  return guessUtf16(bytes) ?? guessLegacy(bytes);
}

/** A quick check: false only if `guessEncoding` finds none. Only in UTF-16 can text have the bytes of control characters. */
export function mayHaveEncoding(bytes: Uint8Array): boolean {
  let zeros = 0;
  let hasControl = false;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at]!;
    if (byte === 0) zeros += 1;
    if (byte < 9) hasControl = true;
  }
  const hasByteOrderMark = bytes[0]! >= 0xfe && bytes[1]! >= 0xfe;
  return !hasControl || hasByteOrderMark || (zeros >= bytes.length * 0.3 && zeros <= bytes.length / 2);
}

function readable(bytes: Uint8Array, encoding: Encoding): boolean {
  const text = decodeAs(bytes, encoding);
  return text !== null && isReadable(text) && !/[\u0080-\u009f\ufffe\uffff]/.test(text);
}

/** Detects UTF-16 by its byte order mark, or by the zero bytes in Latin text. */
function guessUtf16(bytes: Uint8Array): Encoding | null {
  if (bytes.length < 4 || bytes.length % 2 === 1) return null;
  const [first, second] = bytes;
  const zeros = [0, 0];
  bytes.forEach((byte, index) => {
    if (byte === 0) zeros[index % 2]! += 1;
  });
  const most = (bytes.length / 2) * 0.6;
  const isLittle = (first === 0xff && second === 0xfe) || (zeros[1]! >= most && zeros[0] === 0);
  const isBig = (first === 0xfe && second === 0xff) || (zeros[0]! >= most && zeros[1] === 0);
  if (isLittle && readable(bytes, 'utf-16le')) return 'utf-16le';
  return isBig && readable(bytes, 'utf-16be') ? 'utf-16be' : null;
}

interface Pairs {
  /** The number of two-byte characters. */
  readonly count: number;
  /** The fraction whose first byte is in the range, and whose second byte is at least 0xa1. */
  readonly share: (from: number, to: number) => number;
}

/** Counts two-byte characters as in East Asian encodings: a first byte above 0x80, followed by any byte. */
function pairsOf(bytes: Uint8Array): Pairs {
  const leads = new Uint32Array(256);
  let count = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    if (bytes[at]! < 0x81) continue;
    count += 1;
    if ((bytes[at + 1] ?? 0) >= 0xa1) leads[bytes[at]!]! += 1;
    at += 1;
  }
  return {
    count,
    share: (from, to) => leads.subarray(from, to + 1).reduce((sum, one) => sum + one, 0) / Math.max(1, count),
  };
}

/** Guesses from the byte ranges in which each encoding has its language's common characters. */
function guessLegacy(bytes: Uint8Array): Encoding | null {
  const others = bytes.filter((byte) => byte > 0x7f);
  // Alone, 0xff is a marker or a separator far more often than the letter ÿ.
  if (others.every((byte) => byte === 0xff)) return null;
  const hasRun = (length: number): boolean => new RegExp(`[^\\0-\\x7f]{${length}}`).test(decodeLatin(bytes));
  // A long run of few distinct bytes is padding, not text.
  if (new Set(others).size < 6 && hasRun(17)) return null;
  const { count, share } = pairsOf(bytes);
  const kana = (text: string | null) => (text?.match(/[\u3041-\u30fe]/g)?.length ?? 0) / count;
  if (readable(bytes, 'shift_jis') && kana(decodeAs(bytes, 'shift_jis')) > 0.2) return 'shift_jis';
  if (share(0xa4, 0xa5) > 0.2 && readable(bytes, 'euc-jp')) return 'euc-jp';
  const lowerCase = others.filter((byte) => byte >= 0xe0).length / others.length;
  if (lowerCase > 0.6 && isLetters(bytes, 'windows-1251')) return 'windows-1251';
  const symbols = share(0xa1, 0xa3);
  if (count >= 6 && share(0xb0, 0xc8) + symbols > 0.99 && isKorean(bytes)) return 'euc-kr';
  if (share(0xb0, 0xd7) + symbols > 0.8 && readable(bytes, 'gb18030')) return 'gb18030';
  const isLatin = isLetters(bytes, 'windows-1252');
  // Big5 would read `Än` as one character.
  if (isLatin && share(0x81, 0xfe) === 0) return 'windows-1252';
  if (count >= 2 && readable(bytes, 'big5') && isBig5(bytes)) return 'big5';
  // Names such as 深圳 have rare characters. Latin words do not have four accents in a row.
  if (share(0xb0, 0xd7) + symbols >= 0.4 && hasRun(4) && readable(bytes, 'gb18030')) return 'gb18030';
  return isLatin ? 'windows-1252' : null;
}

const commonSyllables =
  /[이다는의에을를하가고지한로서기사은도리시자대니어스정수인일으있적해나아부보전상제구주라성장용그들과만여요터트비드버데설연결동입습합중원화소계개경신문세우없것관명값포호크프]/g;

/** Most common Chinese characters in GBK are also Korean syllables, but rare ones. */
function isKorean(bytes: Uint8Array): boolean {
  const text = readable(bytes, 'euc-kr') ? decodeAs(bytes, 'euc-kr')! : '';
  return (text.match(commonSyllables)?.length ?? 0) > 0.25 * (text.match(/[가-힣]/g)?.length ?? 0);
}

/** Common Chinese characters have a first byte of at most 0xc6. */
function isBig5(bytes: Uint8Array): boolean {
  const text = decodeAs(bytes, 'big5') ?? '';
  const wide = text.match(/\P{ASCII}/gu)?.length ?? 0;
  let common = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    if (bytes[at]! < 0x81) continue;
    if (bytes[at]! >= 0xa1 && bytes[at]! <= 0xc6) common += 1;
    at += 1;
  }
  return common / Math.max(1, wide) > 0.9;
}

/** Within a word, these bytes are letters of other encodings. */
const latinSymbols =
  /(?<=^|[^\p{L}\x80-\uffff])[©®£±²·×½¿¡](?!\P{ASCII})|(?<=[A-Za-z])[©®²](?![\p{L}\x80-\uffff])/gu;

/** Whether the text looks like words: non-ASCII characters are letters or punctuation, and appear among other letters. */
function isLetters(bytes: Uint8Array, encoding: 'windows-1251' | 'windows-1252'): boolean {
  if (!readable(bytes, encoding)) return false;
  const text = decodeAs(bytes, encoding) ?? '';
  const others = text.match(/\P{ASCII}/gu) ?? [];
  const letters = others.filter((character) => /[\p{L}’‘“”–—…€°§«»№\xa0]/u.test(character)).length;
  const share = others.length / text.length;
  if (letters + (text.match(latinSymbols)?.length ?? 0) < others.length * 0.95) return false;
  const isMixed = /[a-z][\u0400-\u04ff]|[\u0400-\u04ff][a-z]/i.test(text);
  return encoding === 'windows-1251'
    ? others.length >= 3 && !isMixed
    : share < 0.35 && /[A-Za-z]{2}/.test(text);
}
