/** Shortens a path to the room that it has, and keeps what distinguishes it from other paths. Pure. */

/** The names of a path, from the root down. */
export type Names = readonly string[];

export interface FittedPath {
  /** Begins and ends with a slash. An ellipsis replaces omitted names. */
  readonly parent: string;
  readonly name: string;
}

/** No screen has room for more names or characters. */
const namesMax = 64;
const charactersMax = 400;
const clippedMin = 4;

function commonLength(one: ArrayLike<string>, other: ArrayLike<string>): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  return at;
}

/** Keeps the last place where the name begins to differ from a rival, or else both of its ends. */
function clipper(name: string, rivals: Iterable<string>): (length: number) => string {
  const characters = [...name];
  let common = 0;
  for (const rival of rivals) if (rival !== name) common = Math.max(common, commonLength(name, rival));
  const differsAt = [...name.slice(0, common)].length;
  const part = (from: number, to?: number): string => characters.slice(from, to).join('');
  return (length) => {
    if (characters.length <= length) return name;
    const head = Math.floor((length - 1) / 2);
    if (differsAt < head) return `${part(0, head)}…${part(head + 1 - length)}`;
    const from = differsAt - Math.floor((length - 2) / 3);
    if (characters.length - from < length) return `…${part(1 - length)}`;
    return from <= 1 ? `${part(0, length - 1)}…` : `…${part(from, from + length - 2)}…`;
  };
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
 * Omits whole names above the znode, but none that distinguishes it from a path with the same last name. Names lose
 * characters only if those that must stay are too long.
 */
export function fitPath(names: Names, others: readonly Names[], fits: (text: string) => boolean): FittedPath {
  const last = names.length - 1;
  const isFitting = (kept: ReadonlyMap<number, string>): boolean => {
    const { parent, name } = joined(kept);
    return fits(parent + name);
  };
  const all = new Map(names.entries());
  if (isFitting(all)) return joined(all);
  const namesakes = others.filter((other) => other.at(-1) === names[last]);
  const needed = forksOf(names, namesakes).set(last, new Set(others.map((other) => other.at(-1)!)));
  const kept = new Map([...needed.keys()].map((level) => [level, names[level]!]));
  if (!isFitting(kept)) {
    const clippers = [...needed].map(([level, rivals]) => [level, clipper(names[level]!, rivals)] as const);
    const clipped = (length: number) => new Map(clippers.map(([level, clip]) => [level, clip(length)]));
    let [low, high] = [clippedMin, charactersMax];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (isFitting(clipped(middle))) low = middle;
      else high = middle - 1;
    }
    return joined(clipped(low));
  }
  const forks = [...forksOf(names, others).keys()].sort((one, other) => other - one);
  const wanted = [...new Set([...forks, last - 1, 0, ...[...all.keys()].reverse()])].slice(0, namesMax);
  // A name that needs a second ellipsis may fit once its neighbour is back.
  for (let size = 0; size < kept.size;) {
    size = kept.size;
    for (const level of wanted)
      if (all.has(level) && !kept.has(level) && !isFitting(kept.set(level, names[level]!)))
        kept.delete(level);
  }
  return joined(kept);
}
