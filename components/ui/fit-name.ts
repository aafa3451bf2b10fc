/** Shortens a name to the room that it has. The result has at most one ellipsis, and no rival can look the same. Pure. */

import { dottedOf, packageForms, type PackageOptions } from '@/lib/base/dotted-names';
import { checksumAtEnd, checksumOf } from '@/lib/base/name-checksum';

export type Fits = (text: string) => boolean;

/** No screen has room for more characters. */
const charactersMax = 400;
/** A difference is easier to see with this many of its characters. */
const differenceShown = 4;
const protocol = /^[a-z][a-z\d+.-]*:\/\/(?=.)/is;

/** Returns what is left to cut: a URL without its protocol, or a dotted name without its package. */
function stemOf(name: string): string {
  return dottedOf(name)?.last ?? name.replace(protocol, '');
}

export function commonLength(one: ArrayLike<string>, other: ArrayLike<string>): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  return at;
}

/** Returns the highest number of characters that fits, and at least 1. */
export function longestFitting(max: number, isFitting: (length: number) => boolean): number {
  let low = 1;
  let high = Math.min(max, charactersMax);
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (isFitting(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** A URL keeps its address, and a name with dots what follows the last one. Otherwise both ends get half. */
function headOf(characters: readonly string[], length: number, isUrl: boolean): number {
  const half = Math.floor(length / 2);
  const address = characters.indexOf(' ');
  if (isUrl) return address < 0 ? length : Math.min(length, Math.max(half, address));
  const last = characters.length - characters.lastIndexOf('.') - 1;
  return last <= length && last < characters.length - 1 ? Math.min(half, length - last) : half;
}

/** Replaces one run of characters with an ellipsis. Returns null if each such text could also be a rival's. */
function cut(stem: string, rivals: readonly string[], fits: Fits, isUrl: boolean): string | null {
  if (rivals.includes(stem)) return null;
  if (fits(stem)) return stem;
  const characters = [...stem];
  const textOf = (head: number, length: number): string =>
    `${characters.slice(0, head).join('')}…${characters.slice(characters.length - length + head).join('')}`;
  const length = longestFitting(characters.length - 1, (one) =>
    fits(textOf(headOf(characters, one, isUrl), one)),
  );
  const reversed = [...characters].reverse();
  const common = rivals.map((rival) => {
    const other = [...rival];
    return { start: commonLength(characters, other), end: commonLength(reversed, other.reverse()) };
  });
  const usual = headOf(characters, length, isUrl);
  const heads = Array.from({ length: length + 1 }, (_, head) => head).sort(
    (one, other) => Math.abs(one - usual) - Math.abs(other - usual),
  );
  const differs = (head: number, by: number): boolean =>
    common.every(({ start, end }) => head >= start + by || length - head >= end + by);
  const isUsable = (head: number, by: number): boolean =>
    differs(head, by) && (head === usual || fits(textOf(head, length)));
  const head =
    (isUsable(usual, 1) ? usual : undefined) ??
    heads.find((one) => isUsable(one, differenceShown)) ??
    heads.find((one) => isUsable(one, 1));
  return head === undefined ? null : textOf(head, length);
}

function shortened(
  name: string,
  rivals: readonly string[],
  fits: Fits,
  options: PackageOptions,
): string | null {
  if (fits(name)) return name;
  const dotted = dottedOf(name);
  if (dotted !== null) {
    const others = rivals.flatMap((rival) => dottedOf(rival) ?? []);
    for (const form of packageForms(dotted, others, options)) if (fits(form)) return form;
  }
  return cut(stemOf(name), rivals.map(stemOf), fits, protocol.test(name));
}

/**
 * A dotted name loses its package first, and a URL its protocol. If no cut with one ellipsis shows how the name differs
 * from a rival, it gets a checksum.
 */
export function fitName(
  name: string,
  rivals: readonly string[],
  fits: Fits,
  options: PackageOptions = {},
): string {
  if (fits(name)) return name;
  const own = checksumAtEnd.exec(name)?.[0];
  const others = rivals.filter((rival) => rival !== name);
  const plain = own === undefined ? shortened(name, others, fits, options) : null;
  if (plain !== null) return plain;
  const checksum = own ?? checksumOf(name);
  const start = own === undefined ? name : name.slice(0, -own.length);
  return shortened(start, [], (text) => fits(text + checksum), options)! + checksum;
}
