/** Shortens a path to the room that it has, and keeps what distinguishes it from other paths. Pure. */

import { classNameAt, compactForm, dottedOf } from '@/lib/base/dotted-names';
import { commonLength, fitName, longestFitting, type Fits } from './fit-name';

/** The names of a path, from the root down. */
export type Names = readonly string[];

export interface FittedPath {
  /** Begins and ends with a slash. An ellipsis replaces omitted names. */
  readonly parent: string;
  readonly name: string;
}

/** No screen has room for more names. */
const namesMax = 64;
const clippedMin = 4;

const namesAt = (level: number, others: readonly Names[]): string[] =>
  others.flatMap((other) => other[level] ?? []);

/** Returns a class with the parts of its package that say nothing reduced to initials. */
function compactClass(name: string, rivals: readonly string[]): string {
  const dotted = classNameAt(name) > 0 ? dottedOf(name) : null;
  if (dotted === null) return name;
  const others = rivals.flatMap((rival) => (rival === name ? [] : (dottedOf(rival) ?? [])));
  return compactForm(dotted, others);
}

/** Returns the names that the others have where they leave this path, by level. */
function forksOf(names: Names, others: readonly Names[]): Map<number, Set<string>> {
  const forks = new Map<number, Set<string>>();
  for (const other of others) {
    const level = Math.min(commonLength(names, other), names.length - 1, other.length - 1);
    forks.set(level, (forks.get(level) ?? new Set<string>()).add(other[level]!));
  }
  return forks;
}

function joined(kept: ReadonlyMap<number, string>): FittedPath {
  const levels = [...kept.keys()].sort((one, other) => one - other);
  const parts = levels.flatMap((level, index) =>
    level > (levels[index - 1] ?? -1) + 1 ? ['…', kept.get(level)!] : [kept.get(level)!],
  );
  const name = parts.pop()!;
  return { parent: ['', ...parts, ''].join('/'), name };
}

/**
 * Shortens the packages of classes, and then omits whole names above the znode, but no class, and none that distinguishes it
 * from a path with the same last name. Other names lose characters only if those that must stay are too long.
 */
export function fitPath(names: Names, others: readonly Names[], fits: Fits): FittedPath {
  const last = names.length - 1;
  const isFitting = (kept: ReadonlyMap<number, string>): boolean => {
    const { parent, name } = joined(kept);
    return fits(parent + name);
  };
  const all = new Map(names.entries());
  if (isFitting(all)) return joined(all);
  // A name without a path can use all its room.
  if (last > 0) for (const [level, name] of all) all.set(level, compactClass(name, namesAt(level, others)));
  if (isFitting(all)) return joined(all);
  const namesakes = others.filter((other) => other.at(-1) === names[last]);
  const needed = forksOf(names, namesakes).set(last, new Set(others.map((other) => other.at(-1)!)));
  // Dubbo's paths all end alike, and only the class says which service they belong to.
  const service = names.findLastIndex((name) => classNameAt(name) > 0);
  if (service >= 0 && !needed.has(service)) needed.set(service, new Set(namesAt(service, others)));
  const kept = new Map([...needed.keys()].map((level) => [level, all.get(level)!]));
  if (!isFitting(kept)) {
    const clipped = (extra: number): Map<number, string> => {
      const isShort: Fits = (text) => [...text].length < clippedMin + extra;
      return new Map(
        [...needed].map(([level, rivals]) => [level, fitName(names[level]!, [...rivals], isShort)]),
      );
    };
    const longest = Math.max(...[...kept.values()].map((name) => name.length));
    return joined(clipped(longestFitting(longest, (extra) => isFitting(clipped(extra)))));
  }
  const forks = [...forksOf(names, others).keys()].sort((one, other) => other - one);
  const wanted = [...new Set([...forks, last - 1, 0, ...[...all.keys()].reverse()])].slice(0, namesMax);
  // A name that needs a second ellipsis may fit once its neighbour is back.
  for (let size = 0; size < kept.size;) {
    size = kept.size;
    for (const level of wanted)
      if (all.has(level) && !kept.has(level) && !isFitting(kept.set(level, all.get(level)!)))
        kept.delete(level);
  }
  return joined(kept);
}
