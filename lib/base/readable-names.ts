/** Makes znode names readable: percent-encoded URLs (Dubbo), HBase's server names, and epoch milliseconds. */

/** Formats a time in the user's zone. */
export type Clock = (at: number) => string;

/** `2026-12-23 13:31:04`, in UTC. */
export const utcClock: Clock = (at) => new Date(at).toISOString().slice(0, 19).replace('T', ' ');

const percent = /%[0-9a-f]{2}/i;
/** Milliseconds from 2001 to 2096; sequence numbers have ten digits. */
const time = /(?<![\d.])[123]\d{12}(?![\d.])/g;
const hbaseServer = /^([\w.-]+),(\d{1,5}),(?=\d{13}(?!\d))/;

/** Returns the name unchanged if there is nothing to decode. */
export function readableName(name: string, clock: Clock = utcClock): string {
  const whole = percent.test(name) ? decoded(name) : name;
  if (!/\d{13}/.test(whole)) return whole;
  return whole.replace(hbaseServer, '$1:$2 ').replace(time, (digits) => clock(Number(digits)));
}

const address = /^[a-z][a-z\d+.-]*:\/\//i;

/** Leaves the name encoded if the decoded text could be mistaken for another name or a path. */
function decoded(name: string): string {
  try {
    const text = decodeURIComponent(name);
    const misleads = /[\p{Cc}\p{Cf}]/u.test(text) || (text.includes('/') && !address.test(text));
    return misleads ? name : text;
  } catch {
    return name;
  }
}

/** Returns the name as it is stored if a sibling would otherwise look the same. */
export function distinctName(name: string, siblings: readonly string[], clock: Clock = utcClock): string {
  const shown = readableName(name, clock);
  if (shown === name) return name;
  return siblings.some((other) => other !== name && readableName(other, clock) === shown) ? name : shown;
}

/** Whether the raw or the readable name contains `wanted`, which must be in lower case. */
export function nameHas(name: string, wanted: string, clock: Clock = utcClock): boolean {
  return name.toLowerCase().includes(wanted) || readableName(name, clock).toLowerCase().includes(wanted);
}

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
