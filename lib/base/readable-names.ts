/** Makes znode names readable: percent-encoded URLs (Dubbo), HBase's server names, and epoch milliseconds. */

import { percentDecoded, urlOfName, urlSummary } from './url-names';
import { visibleName } from './visible-name';

/** Formats a time in the user's zone. */
export type Clock = (at: number) => string;

/** `2026-12-23 13:31:04`, in UTC. */
export const utcClock: Clock = (at) => new Date(at).toISOString().slice(0, 19).replace('T', ' ');

const percent = /%[0-9a-f]{2}/i;
/** Milliseconds from 2001 to 2096; sequence numbers have ten digits. */
const time = /(?<![\d.])[123]\d{12}(?![\d.])/g;
const hbaseServer = /^([\w.-]+),(\d{1,5}),(?=\d{13}(?!\d))/;

/** Decodes the whole name. Returns it unchanged if there is nothing to decode. */
export function readableName(name: string, clock: Clock = utcClock): string {
  const whole = percent.test(name) ? decoded(name) : name;
  if (!/\d{13}/.test(whole)) return whole;
  return whole.replace(hbaseServer, '$1:$2 ').replace(time, (digits) => timeOf(digits, clock));
}

const timeOf = (digits: string, clock: Clock): string =>
  clock(Number(digits)) + (digits.endsWith('000') ? '' : `.${digits.slice(-3)}`);

const address = /^[a-z][a-z\d+.-]*:\/\//i;

/** Leaves the name encoded if the decoded text could be mistaken for another name or a path. */
function decoded(name: string): string {
  const text = percentDecoded(name) ?? name;
  const misleads = /[\p{Cc}\p{Cf}]/u.test(text) || (text.includes('/') && !address.test(text));
  return misleads ? name : text;
}

/** Encoded names are shortened to this length. */
const shortLengthMax = 64;

/** Matches the checksum that ends a shortened name. */
export const checksumAtEnd = / #[\da-f]{6}$/;

/**
 * Returns the name as every page shows it. A name that loses information ends in a checksum of the stored name, so that
 * it differs from other names even where they are not known.
 */
function shortName(name: string, clock: Clock = utcClock): string {
  const whole = readableName(name, clock);
  if (!percent.test(name)) return whole;
  if (whole.length <= shortLengthMax) {
    // Many spellings, such as %41 and A, decode to one text. Only the usual one goes without a checksum.
    const isUsual = whole === name || encodeURIComponent(decoded(name)) === name;
    return isUsual ? whole : `${whole} #${checksumOf(name)}`;
  }
  const url = urlOfName(name);
  return `${clipped(url === null ? whole : urlSummary(url))} #${checksumOf(name)}`;
}

function clipped(text: string): string {
  const characters = [...text];
  if (characters.length <= shortLengthMax) return text;
  return `${characters.slice(0, shortLengthMax - 16).join('')}…${characters.slice(-15).join('')}`;
}

/** FNV-1a, folded to 24 bits. */
function checksumOf(name: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at += 1) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  return (((hash >>> 24) ^ hash) & 0xffffff).toString(16).padStart(6, '0');
}

/** Shortens each name of a path. It also accepts a relative path or a single name. */
export function shortPath(path: string, clock: Clock = utcClock): string {
  if (!/%|\d{13}/.test(path)) return path;
  return path
    .split('/')
    .map((name) => shortName(name, clock))
    .join('/');
}

/** Returns a path or a name for a plain text, such as a title: short, and with its hidden characters visible. */
export const readablePath = (path: string, clock: Clock = utcClock): string =>
  visibleName(shortPath(path, clock));

/** A final period belongs to the sentence. */
const urlInText = /(?<![\w%.+-])[a-z][a-z\d+.-]*%3A%2F%2F[\w%.*+~-]*[\w%*+~-]/gi;

/** Shortens the encoded URLs in a sentence whose paths are not known separately, such as a message of the server. */
export const shortenUrls = (text: string, clock: Clock = utcClock): string =>
  text.replace(urlInText, (name) => shortName(name, clock));

/** Returns the short form, or the stored one if another path or name in the list would look the same. */
export function distinctName(name: string, siblings: readonly string[], clock: Clock = utcClock): string {
  const shown = shortPath(name, clock);
  if (shown === name) return name;
  return siblings.some((other) => other !== name && shortPath(other, clock) === shown) ? name : shown;
}

/** Whether the stored, the decoded or the short name contains `wanted`, which must be in lower case. */
export function nameHas(name: string, wanted: string, clock: Clock = utcClock): boolean {
  const has = (text: string): boolean => text.toLowerCase().includes(wanted);
  return has(name) || has(readableName(name, clock)) || (percent.test(name) && has(shortName(name, clock)));
}

/** Whether the stored or the short path contains `wanted`, which must be in lower case. */
export const pathHas = (path: string, wanted: string, clock: Clock = utcClock): boolean =>
  path.toLowerCase().includes(wanted) || shortPath(path, clock).toLowerCase().includes(wanted);

/** The first and the last offset at which a name diverges from neighbours with a common prefix. */
export interface Difference {
  readonly first: number;
  readonly last: number;
}

/** Shorter names are shown in full. */
const shortNameMax = 16;

/** Whether the way a name is shown depends on its siblings: it may be truncated, or decoded. */
export const dependsOnSiblings = (name: string): boolean =>
  name.length > shortNameMax || readableName(name) !== name;

/** The minimum length of a common prefix. Other names can be distinguished by their start. */
const prefixMin = 8;

/** Returns null if no other name has a common prefix. */
export function differenceOf(name: string, others: readonly string[]): Difference | null {
  let first = name.length;
  let last = -1;
  for (const other of others) {
    if (other === name) continue;
    let at = 0;
    while (at < name.length && name[at] === other[at]) at += 1;
    if (at < prefixMin) continue;
    first = Math.min(first, at);
    last = Math.max(last, at);
  }
  return last < 0 ? null : { first: wordStart(name, first), last: wordStart(name, last) };
}

/** Returns the start of the word that contains `at`, if it is close. */
function wordStart(name: string, at: number): number {
  const before = name.slice(Math.max(0, at - 12), at);
  const word = /[^/?&=,:;@_ -]*$/.exec(before)![0];
  return at - (word.length < before.length || at === word.length ? word.length : Math.min(3, at));
}
