/** Decides which names a name must differ from, and separates those that decoding has made equal. Pure. */

import { groupBy } from '@/lib/base/group-by';
import { checksumOf } from '@/lib/base/name-checksum';
import { readableName } from '@/lib/base/readable-names';

/** Shorter names are shown in full. */
const shortNameMax = 12;
/** On each side: more than a screen. */
const nearMax = 40;
const indexedMax = 20_000;

/** Whether the way a name is shown depends on its siblings: it may be shortened, or decoded. */
export const dependsOnSiblings = (name: string): boolean =>
  name.length > shortNameMax || readableName(name) !== name;

const lastPartOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
const indexes = new WeakMap<readonly string[], ReadonlyMap<string, readonly string[]>>();

/** Classes of one name in different packages are far apart in a sorted list. */
function namesakesOf(names: readonly string[], name: string): readonly string[] {
  if (names.length > indexedMax || !/^[A-Z]/.test(lastPartOf(name))) return [];
  if (!indexes.has(names)) indexes.set(names, groupBy(names, lastPartOf));
  return indexes.get(names)!.get(lastPartOf(name))?.slice(0, nearMax) ?? [];
}

/** Returns the siblings that could be mistaken for this one, and a sample of the others, which shows what they all share. */
export function neighboursOf(names: readonly string[], index: number): string[] {
  const name = names[index];
  if (name === undefined) return [];
  const near = names.slice(Math.max(0, index - nearMax), index + nearMax + 1);
  if (near.length === names.length) return near;
  const sample = Array.from(
    { length: 17 },
    (_, step) => names[Math.round((step * (names.length - 1)) / 16)]!,
  );
  return [...new Set([...near, ...sample, ...namesakesOf(names, name)])];
}

/** A path, a relative path or a name, split at its slashes. A decoded name can have slashes of its own. */
export interface ShownPath {
  readonly path: string;
  readonly stored: readonly string[];
  readonly shown: readonly string[];
}

const storedShownMax = 40;

/** Returns the shown names. If decoding makes one look like another in its folder, it stays as stored, or a long one gets a checksum. */
export function distinctNames({ stored, shown }: ShownPath, others: readonly ShownPath[]): string[] {
  const collides = (level: number, other: ShownPath): boolean =>
    other.shown[level] === shown[level] &&
    other.stored[level] !== stored[level] &&
    stored.slice(0, level).every((name, above) => name === other.stored[above]);
  return shown.map((name, level) => {
    const own = stored[level]!;
    if (name === own || !others.some((other) => collides(level, other))) return name;
    return own.length <= storedShownMax ? own : name + checksumOf(own);
  });
}
