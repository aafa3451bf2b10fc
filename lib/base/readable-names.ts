/** Makes znode names readable: percent-encoded URLs (Dubbo), HBase's server names, and epoch milliseconds. */

import { checksumOf } from './name-checksum';
import { percentDecoded, urlOfName, urlSummary } from './url-names';
import { visibleName } from './visible-name';

/** Formats a time in the user's zone. */
export type Clock = (at: number) => string;

/** `2026-12-23 13:31:04`, in UTC. */
export const utcClock: Clock = (at) => new Date(at).toISOString().slice(0, 19).replace('T', ' ');

const percent = /%[0-9a-f]{2}/i;
/** Milliseconds from 2001 to 2096; sequence numbers have ten digits. A hex id is skipped, because it can have as many by chance. */
const time = /[\da-f]{24,}|(?<![\d.])([123]\d{12})(?![\d.])/gi;
const hbaseServer = /^([\w.-]+),(\d{1,5}),(?=\d{13}(?!\d))/;

/** Decodes the whole name. Returns it unchanged if there is nothing to decode. */
export function readableName(name: string, clock: Clock = utcClock): string {
  const whole = percent.test(name) ? decoded(name) : name;
  if (!/\d{13}/.test(whole)) return whole;
  return whole
    .replace(hbaseServer, '$1:$2 ')
    .replace(time, (found, digits?: string) => (digits === undefined ? found : timeOf(digits, clock)));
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

/** Returns the decoded name, or a long URL's summary. Several names can have the same one. */
export function summaryName(name: string, clock: Clock = utcClock): string {
  const whole = readableName(name, clock);
  const url = whole.length > shortLengthMax ? urlOfName(name) : null;
  return url === null ? whole : urlSummary(url);
}

/** Returns the name for a text that is not fitted to its room. */
const shortName = (name: string, clock: Clock): string =>
  percent.test(name) ? clipped(summaryName(name, clock)) : readableName(name, clock);

function clipped(text: string): string {
  const characters = [...text];
  if (characters.length <= shortLengthMax) return text;
  return `${characters.slice(0, shortLengthMax - 16).join('')}…${characters.slice(-15).join('')}`;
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

/** Whether the stored, the decoded or the short name contains `wanted`, which must be in lower case. */
export function nameHas(name: string, wanted: string, clock: Clock = utcClock): boolean {
  const has = (text: string): boolean => text.toLowerCase().includes(wanted);
  if (has(name) || has(readableName(name, clock))) return true;
  // Most rows show no checksum, so its digits alone must not match.
  return percent.test(name) && has(shortName(name, clock) + (wanted.includes('#') ? checksumOf(name) : ''));
}

/** A URL has so many parameters that it would match most words. So several must be in the part that its row shows. */
export function nameHasWords(name: string, words: readonly string[], clock: Clock = utcClock): boolean {
  if (!words.every((word) => nameHas(name, word, clock))) return false;
  const shown = words.length > 1 && urlOfName(name) !== null ? shortName(name, clock).toLowerCase() : null;
  return shown === null || words.every((word) => shown.includes(word));
}

/** Whether the stored or the short path contains `wanted`, which must be in lower case. */
export function pathHas(path: string, wanted: string, clock: Clock = utcClock): boolean {
  const checksum = wanted.includes('#') && percent.test(path) ? checksumOf(path.split('/').at(-1)!) : '';
  return [path, shortPath(path, clock) + checksum].some((text) => text.toLowerCase().includes(wanted));
}
