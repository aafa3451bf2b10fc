/** Shortens the package of a dotted name at its dots, as an IDE does: `c.e.m.order.a.s.OrderQueryService`. Pure. */

import type { TextRange } from './word-ranges';

export interface DottedName {
  /** At least two, so that the extension of `application.properties` does not count as its name. */
  readonly parts: readonly string[];
  /** It can have dots of its own, as in `OrderService:1.0.0:gray.configurators`. */
  readonly last: string;
}

/** An IP address has no package. Nor do parts with hyphens, as in host names and files, unless a class follows. */
const packageAtStart = /^(?:(?:[a-z][a-z\d_-]*\.){2,32}(?=[A-Z])|(?:[a-z][a-z\d_]*\.){2,32}(?=.))/s;

export function dottedOf(name: string): DottedName | null {
  const start = packageAtStart.exec(name)?.[0];
  return start === undefined
    ? null
    : { parts: start.split('.').slice(0, -1), last: name.slice(start.length) };
}

/** Returns the length of the package in a whole or shortened class name, and 0 for other names. */
export const classNameAt = (text: string): number =>
  /^(?:…(?:[a-z][a-z\d_-]*\.)*|(?:[a-z][a-z\d_-]*\.){2,})(?=[A-Z])/.exec(text)?.[0].length ?? 0;

export interface PackageOptions {
  /** These ranges of the name are shortened last. */
  readonly keep?: readonly TextRange[] | undefined;
  /** Shortens all parts that the rivals share in one step, so that a list of classes looks uniform. */
  readonly isCompact?: boolean | undefined;
}

/** Whether a reader could take these last parts of a package for those of `other`. */
function couldBe(shown: readonly string[], isComplete: boolean, other: readonly string[]): boolean {
  const offset = other.length - shown.length;
  if (isComplete ? offset !== 0 : offset < 0) return false;
  return shown.every((part, at) => part === other[offset + at] || part === other[offset + at]![0]);
}

/** Returns the parts at which the packages of rivals leave this one. */
function forksOf({ parts, last }: DottedName, rivals: readonly DottedName[]): Set<number> {
  return new Set(
    rivals.flatMap((rival) => {
      const at = parts.findIndex((part, index) => part !== rival.parts[index]);
      return at > 0 || (at === 0 && rival.last === last) ? [at] : [];
    }),
  );
}

function keptParts(parts: readonly string[], ranges: readonly TextRange[]): number[] {
  let end = 0;
  return parts.flatMap((part, at) => {
    end += part.length + 1;
    return ranges.some(([from, to]) => end - 1 > from && end - part.length - 1 < to) ? [at] : [];
  });
}

/**
 * Yields ever shorter forms of the name, each with its last part whole, and none that a rival could also have. A part
 * with a digit, such as `v2` or `broker-12`, has no initial that stands for it.
 */
export function* packageForms(
  name: DottedName,
  rivals: readonly DottedName[],
  { keep = [], isCompact = false }: PackageOptions = {},
): Generator<string> {
  const namesakes = rivals.filter(({ last }) => last === name.last);
  const isClear = (parts: readonly string[], isComplete: boolean): boolean =>
    !namesakes.some((other) => couldBe(parts, isComplete, other.parts));
  const forks = forksOf(name, rivals);
  const kept = keptParts(name.parts, keep);
  const levels = [...name.parts.keys()].filter((at) => !/\d/.test(name.parts[at]!) && !kept.includes(at));
  const shared = levels.filter((at) => !forks.has(at));
  const steps = [
    ...(isCompact && /^[A-Z]/.test(name.last) ? [shared] : shared.map((at) => [at])),
    ...levels.filter((at) => forks.has(at)).map((at) => [at]),
  ];
  let parts = name.parts;
  for (const step of steps) {
    for (const at of step) {
      const shorter = parts.map((part, index) => (index === at ? part[0]! : part));
      if (isClear(shorter, true)) parts = shorter;
    }
    yield [...parts, name.last].join('.');
  }
  for (let from = 1; from <= parts.length && isClear(parts.slice(from), false); from += 1)
    yield `…${[...parts.slice(from), name.last].join('.')}`;
}

/** Returns the name with all parts of its package reduced to initials, except where it differs from the rivals. */
export function compactForm(name: DottedName, rivals: readonly DottedName[]): string {
  const [first] = packageForms(name, rivals, { isCompact: true });
  return first!;
}
