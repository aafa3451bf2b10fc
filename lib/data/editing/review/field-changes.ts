import { boundedDiff, type SequenceDiff } from '@/lib/base/sequence-diff';
import { canonical, childName } from '@/lib/data/formats/field';
import {
  formatFor,
  isSameField,
  loadFormat,
  readDocument,
  type Field,
  type FieldShape,
} from '../fields/document';

/** Lists the fields that differ between two texts. Pure. */

/** A field or a line, uncut. A side that lacks it is undefined. */
export interface ChangedText {
  readonly field?: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

type Pair = readonly [before: Field | undefined, after: Field | undefined];

/** Limits the search for the item that an edited item was. */
const candidatesMax = 20;

function textOf({ kind, meaning, children }: Field): string {
  if (kind === 'scalar') return meaning === '' ? 'null' : meaning;
  const inner = children
    .map((child) => `${kind === 'map' ? `${child.name}: ` : ''}${textOf(child)}`)
    .join(', ');
  return `${meaning} ${kind === 'map' ? `{${inner}}` : `[${inner}]`}`.trimStart();
}

function pairsByKey(before: Field, after: Field): Pair[] {
  const old = new Map(before.children.map((child) => [child.id, child]));
  const pairs = after.children.map((child): Pair => [old.get(child.id), child]);
  for (const { id } of after.children) old.delete(id);
  return pairs.concat(Array.from(old.values(), (child): Pair => [child, undefined]));
}

const likeness = (one: Field, other: Field): number =>
  pairsByKey(one, other).filter(
    ([old, now]) => old !== undefined && now !== undefined && isSameField(old, now),
  ).length;

/** Pairs each item of the shorter run with the most similar one of the longer run, in order. */
function pairsByLikeness(before: readonly Field[], after: readonly Field[]): Pair[] {
  if (before.length > after.length) return pairsByLikeness(after, before).map(([now, old]) => [old, now]);
  const pairs = after.map((item): Pair => [undefined, item]);
  let next = 0;
  before.forEach((item, index) => {
    const candidates = after.slice(
      next,
      Math.min(next + candidatesMax, after.length - before.length + index + 1),
    );
    const scores = candidates.length === 1 ? [0] : candidates.map((other) => likeness(item, other));
    next += scores.indexOf(Math.max(...scores));
    pairs[next] = [item, after[next]];
    next += 1;
  });
  return pairs;
}

function pairsOfItems(before: Field, after: Field, diff: SequenceDiff): Pair[] {
  const old = before.children.map((item) => canonical(item));
  const now = after.children.map((item) => canonical(item));
  const aligned = diff(old, now).flatMap(([fromA, toA, fromB, toB]) =>
    pairsByLikeness(before.children.slice(fromA, toA), after.children.slice(fromB, toB)),
  );
  if (old.length !== now.length) return aligned;
  // Among equal items, a diff can take one replacement for an insertion and a removal.
  const inPlace = pairsByKey(before, after).filter((_, index) => old[index] !== now[index]);
  return inPlace.length <= aligned.length ? inPlace : aligned;
}

function changedText(shape: FieldShape, name: string, pair: Pair): ChangedText {
  const part = pair[0]?.text === pair[1]?.text ? 'meaning' : 'text';
  const [before, after] = pair.map(
    (field) => field && (shape === 'properties' ? field[part] : textOf(field)),
  );
  return { field: name, before, after };
}

/** Null unless both texts have fields. A removed list item has its old index, and all others have their new one. */
export async function fieldChanges(
  shape: FieldShape,
  before: string,
  after: string,
): Promise<ChangedText[] | null> {
  const format = formatFor(await loadFormat(shape), before);
  const read = (text: string) => readDocument(format, text.replace(/^\uFEFF/, ''));
  const one = read(before);
  const other = read(after);
  if ('reason' in one || 'reason' in other) return null;
  const diff = boundedDiff();
  const changes: ChangedText[] = [];
  const compare = (name: string, [old, now]: Pair): void => {
    if (old === undefined || now === undefined || old.kind !== now.kind || old.meaning !== now.meaning)
      changes.push(changedText(shape, name, [old, now]));
    else if (!isSameField(old, now))
      for (const pair of now.kind === 'map' ? pairsByKey(old, now) : pairsOfItems(old, now, diff))
        compare(childName(name, now, (pair[1] ?? pair[0])!), pair);
  };
  const isSingle = one.root.children.length === 1 && other.root.children.length === 1;
  compare('', isSingle ? [one.root.children[0], other.root.children[0]] : [one.root, other.root]);
  return changes;
}
