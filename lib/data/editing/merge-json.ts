import { canonical, type Field } from '@/lib/data/formats/field';
import { readJson } from '@/lib/data/formats/read/json';
import { changedSide, chooseSide, mapSides, type Resolve, type Sides } from './edit';
import { originsOf } from './hunks';
import { chosenItems, mergeSequence } from './merge-sequence';
import { editTestFor } from './same-item';

/** Merges JSON field by field. The result consists of pieces of the three texts, so numbers, escapes and white space keep their spelling. Pure. */

/** A field with the text that its spans refer to. */
interface Part {
  readonly field: Field;
  readonly source: string;
}

const depthMax = 200;

const valueOf = ({ field, source }: Part): string => source.slice(...field.value!);
const entryOf = ({ field, source }: Part): string => source.slice(...field.entry!);
const meaningOf = (part: Part | undefined): string | null =>
  part === undefined ? null : canonical(part.field);
const childrenOf = ({ field, source }: Part): Part[] =>
  field.children.map((child) => ({ field: child, source }));
const isWithin = (depth: number, { children }: Field): boolean =>
  depth > 0 && children.every((child) => isWithin(depth - 1, child));

/** Comments belong to no field, so JSON with comments is left to the merge by line. */
function rootOf(source: string): Part | null {
  try {
    const read = readJson(source);
    return read?.dialect === 'JSON' && isWithin(depthMax, read.documents[0]!)
      ? { field: read.documents[0]!, source }
      : null;
  } catch {
    // The text repeats a key, or is nested deeper than the stack.
    return null;
  }
}

/** Returns null unless all sides are JSON objects or arrays. */
export function mergeJson(sides: Sides<string>, resolve: Resolve): string | null {
  const { base, mine, theirs } = mapSides(sides, rootOf);
  if (base === null || mine === null || theirs === null) return null;
  const roots = { base, mine, theirs };
  const before = mapSides(roots, ({ field, source }) => source.slice(0, field.value![0]));
  const after = mapSides(roots, ({ field, source }) => source.slice(field.value![1]));
  return (
    before[changedSide(before) ?? 'theirs'] +
    mergeValue(roots, '', resolve) +
    after[changedSide(after) ?? 'theirs']
  );
}

function mergeValue(parts: Sides<Part>, place: string, resolve: Resolve): string {
  const texts = mapSides(parts, valueOf);
  const side = changedSide(texts);
  if (side !== null) return texts[side];
  const { kind } = parts.base.field;
  if (kind !== 'scalar' && parts.mine.field.kind === kind && parts.theirs.field.kind === kind)
    return (kind === 'map' ? mergeObject : mergeArray)(parts, place, resolve);
  const overlap = { kind: place === '' ? 'whole' : 'field', place, ...texts } as const;
  return texts[changedSide(mapSides(parts, meaningOf)) ?? chooseSide(resolve, overlap)];
}

function mergeObject(parts: Sides<Part>, parent: string, resolve: Resolve): string {
  const byName = mapSides(
    parts,
    (part) => new Map(childrenOf(part).map((child) => [child.field.name, child])),
  );
  const names = mapSides(byName, (side) => [...side.keys()]);
  const isShared = (name: string): boolean =>
    byName.base.has(name) && byName.mine.has(name) && byName.theirs.has(name);
  const isMyOrder = changedSide(mapSides(names, (side) => JSON.stringify(side.filter(isShared)))) === 'mine';
  const style = styleSide(parts);
  const entries = new Map<string, string>();
  for (const name of isMyOrder
    ? interleave(names.mine, names.theirs)
    : interleave(names.theirs, names.mine)) {
    const place = parent === '' ? name : `${parent}.${name}`;
    const children = mapSides(byName, (side) => side.get(name));
    const { base, mine, theirs } = children;
    if (base !== undefined && mine !== undefined && theirs !== undefined) {
      const { field, source } = children[style]!;
      entries.set(
        name,
        source.slice(field.entry![0], field.value![0]) + mergeValue({ base, mine, theirs }, place, resolve),
      );
      continue;
    }
    const texts = mapSides(children, (child) => (child === undefined ? null : valueOf(child)));
    const kept =
      children[
        changedSide(mapSides(children, meaningOf)) ?? chooseSide(resolve, { kind: 'field', place, ...texts })
      ];
    if (kept !== undefined) entries.set(name, entryOf(kept));
  }
  return enclose(parts, [...entries.values()], originsOf(names[style], [...entries.keys()]));
}

/** Inserts the names that only `other` has before the name that follows them there. */
function interleave(leading: readonly string[], other: readonly string[]): string[] {
  const before = new Map(leading.map((name): [string, string[]] => [name, []]));
  let added: string[] = [];
  for (const name of other) {
    if (before.has(name)) {
      before.set(name, added);
      added = [];
    } else added.push(name);
  }
  return [...leading.flatMap((name) => [...before.get(name)!, name]), ...added];
}

function mergeArray(parts: Sides<Part>, parent: string, resolve: Resolve): string {
  const items = mapSides(parts, childrenOf);
  const isEdit = editTestFor(parts.base.field.children);
  const isEditOf = (base: Part, changed: Part): boolean => isEdit(base.field, changed.field);
  const keyOf = ({ field }: Part): string => canonical(field);
  const textOf = respelled(items, keyOf);
  const merged = mergeSequence(items, { keyOf, isEditOf, isNested: false }).flatMap((region) => {
    if ('merged' in region) return region.merged.map(textOf);
    const { overlap, at } = region;
    const place = `${parent}[${at}]`;
    const { base, mine, theirs } = mapSides(overlap, (side) => (side.length === 1 ? side[0] : undefined));
    if (base && mine && theirs && isEditOf(base, mine) && isEditOf(base, theirs))
      return [mergeValue({ base, mine, theirs }, place, resolve)];
    const texts = mapSides(overlap, (side) => (side.length === 0 ? null : side.map(valueOf).join(',\n')));
    return chosenItems(
      overlap,
      resolve({ kind: 'field', place, ...texts, allowsBoth: texts.base === null }),
    ).map(textOf);
  });
  return enclose(parts, merged, originsOf(items[styleSide(parts)].map(valueOf), merged));
}

/** Returns a function that gives an item's text. If one side only reformatted an item of the base, that side's text is used. */
function respelled(items: Sides<readonly Part[]>, keyOf: (item: Part) => string): (item: Part) => string {
  const keys = mapSides(items, (side) => side.map(keyOf));
  const texts = new Map<Part, string>();
  for (const side of ['mine', 'theirs'] as const) {
    for (const [index, origin] of originsOf(keys.base, keys[side]).entries()) {
      const text = valueOf(items[side][index]!);
      if (keys.base[origin] === keys[side][index] && text !== valueOf(items.base[origin]!))
        texts.set(items.base[origin]!, text);
    }
  }
  return (item) => texts.get(item) ?? valueOf(item);
}

/** The texts before, between and after the children, with the brackets and commas. */
function gapsOf({ field: { value, children }, source }: Part): string[] {
  const starts = [value![0], ...children.map(({ entry }) => entry![1])];
  return starts.map((start, index) => source.slice(start, children[index]?.entry![0] ?? value![1]));
}

/** The side whose white space the merged object or array gets. */
function styleSide(parts: Sides<Part>): 'mine' | 'theirs' {
  if (parts.mine.field.children.length === 0) return 'theirs';
  if (parts.theirs.field.children.length === 0) return 'mine';
  return changedSide(mapSides(parts, (part) => gapsOf(part)[0])) ?? 'theirs';
}

/**
 * Joins the merged entries with brackets, commas and white space.
 * `origins` has each entry's index on the `styleSide`, or -1.
 */
function enclose(parts: Sides<Part>, entries: readonly string[], origins: Int32Array): string {
  if (entries.length === 0) return parts.base.field.kind === 'map' ? '{}' : '[]';
  const gaps = gapsOf(parts[styleSide(parts)]);
  const opening = gaps[0]!;
  const sample = [gaps, gapsOf(parts.mine), gapsOf(parts.base)].find(({ length }) => length > 2);
  const usual = sample?.[1] ?? `,${opening.slice(1)}`;
  const gapBefore = (index: number): string => (origins[index]! > 0 ? gaps[origins[index]!]! : usual);
  return (
    entries.map((entry, index) => (index === 0 ? opening : gapBefore(index)) + entry).join('') + gaps.at(-1)!
  );
}
