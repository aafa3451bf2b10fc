/** Shortens each package of a folder's classes once for all of them, so that the class names line up. Pure. */

import { dottedOf, packageForms, type DottedName } from '@/lib/base/dotted-names';
import { groupBy } from '@/lib/base/group-by';
import { wordsOf } from '@/lib/base/matches-words';
import { rangesOf } from '@/lib/base/word-ranges';

interface SiblingClass extends DottedName {
  /** The package, with its last dot. */
  readonly start: string;
}

interface ClassIndex {
  readonly byPackage: ReadonlyMap<string, readonly SiblingClass[]>;
  readonly byLast: ReadonlyMap<string, readonly SiblingClass[]>;
  /** The length of the longest name of each owner. */
  readonly longest: ReadonlyMap<string, number>;
}

/** `match` is a filter's text. Returns undefined for a name that is not one of the classes, or that is too long anyway. */
export type PackageShortener = (name: string, match: string) => string | undefined;

function classOf(name: string): SiblingClass | null {
  const dotted = dottedOf(name);
  if (dotted === null || !/^[A-Z]/.test(dotted.last)) return null;
  return { ...dotted, start: name.slice(0, -dotted.last.length) };
}

/** Such as `com.example`. */
const ownerOf = ({ parts }: DottedName): string => `${parts[0]}.${parts[1]}`;

const indexes = new WeakMap<readonly string[], ClassIndex>();

function indexOf(names: readonly string[]): ClassIndex {
  const known = indexes.get(names);
  if (known !== undefined) return known;
  const classes = names.flatMap((name) => classOf(name) ?? []);
  const longest = new Map<string, number>();
  for (const one of classes)
    longest.set(ownerOf(one), Math.max(longest.get(ownerOf(one)) ?? 0, one.start.length + one.last.length));
  const byPackage = groupBy(classes, ({ start }) => start);
  const index = { byPackage, byLast: groupBy(classes, ({ last }) => last), longest };
  indexes.set(names, index);
  return index;
}

const clippedLeast = 3;

/** Cuts the parts that a form has kept whole, as far as they still differ from those of the rivals: `…ser.a.` */
function clipped(form: string, rivals: readonly DottedName[]): string {
  return form.replace(/(?<=^|[.…])[a-z]+(?=\.)/g, (part, at: number) => {
    const fromEnd = form.slice(at).split('.').length - 1;
    const others = rivals.map(({ parts }) => parts.at(-fromEnd) ?? '').filter((other) => other !== part);
    let length = clippedLeast;
    while (length < part.length && others.some((other) => other.startsWith(part.slice(0, length))))
      length += 1;
    return part.slice(0, length);
  });
}

/** Returns ever shorter forms of the package. None could be taken for another package that has one of its classes too. */
function formsOf({ byPackage, byLast }: ClassIndex, { parts, start }: SiblingClass, match: string): string[] {
  const namesakes = new Set(
    byPackage.get(start)!.flatMap(({ last }) => byLast.get(last)!.map((other) => other.start)),
  );
  // The class `A` stands for all classes of this package.
  const rivals = [...byPackage].flatMap(([other, [first]]) =>
    other === start ? [] : [{ parts: first!.parts, last: namesakes.has(other) ? 'A' : 'B' }],
  );
  const options = { isCompact: true, keep: rangesOf(start, wordsOf(match)) };
  const forms = [...packageForms({ parts, last: 'A' }, rivals, options)].map((form) => form.slice(0, -1));
  const others = rivals.filter(({ last }) => last === 'A');
  return match === '' ? [...forms, clipped(forms.at(-1)!, others)] : forms;
}

/** Returns the longest form with which all classes fit, apart from those that fit with none. */
function shortPackage(index: ClassIndex, one: SiblingClass, match: string, columns: number): string {
  // Packages of one owner are all whole, or none is.
  if (index.longest.get(ownerOf(one))! <= columns) return one.start;
  const forms = formsOf(index, one, match);
  const room = columns - forms.at(-1)!.length;
  const longest = index.byPackage
    .get(one.start)!
    .reduce((most, { last }) => (last.length <= room ? Math.max(most, last.length) : most), 0);
  return forms.find((form) => form.length + longest <= columns) ?? forms.at(-1)!;
}

/** Each name has room for `columns` characters. A package is only shortened when one of its classes is requested. */
export function packageShortener(names: readonly string[], columns: number): PackageShortener {
  const index = indexOf(names);
  const packages = new Map<string, string>();
  return (name, match) => {
    const one = classOf(name);
    if (one === null || !index.byPackage.has(one.start)) return undefined;
    const key = `${one.start} ${match}`;
    if (!packages.has(key)) packages.set(key, shortPackage(index, one, match, columns));
    const short = packages.get(key)! + one.last;
    return short.length <= columns ? short : undefined;
  };
}
