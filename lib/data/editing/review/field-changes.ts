import { canonical } from '@/lib/data/compare/field';
import { excerpts, type ValuePreview } from '@/lib/data/values/change-preview';
import {
  formatFor,
  isSameField,
  loadFormat,
  readDocument,
  type Field,
  type FieldShape,
} from '../fields/document';
import { childName } from '../fields/rows';
import { boundedDiff } from './sequence-diff';

/** Lists the fields that differ between two texts. Pure. */

export interface FieldChanges {
  readonly changes: readonly ValuePreview[];
  /** The number of changes that are not listed. */
  readonly more: number;
}

type Pair = readonly [before: Field | undefined, after: Field | undefined];

export const listedMax = 8;
const summaryLength = 100;
const nameLengthMax = 120;
/** Values up to this length are shown from their start. */
export const wholeLengthMax = 60;
/** Limits the search for the item that an edited item was. */
const candidatesMax = 20;

function summaryOf({ kind, meaning, children }: Field): string {
  if (kind === 'scalar') return meaning === '' ? 'null' : meaning;
  let inner = '';
  for (const child of children) {
    if (inner.length > summaryLength) break;
    inner += `${inner === '' ? '' : ', '}${kind === 'map' ? `${child.name}: ` : ''}${summaryOf(child)}`;
  }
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

function pairsOfItems(before: Field, after: Field, diff: ReturnType<typeof boundedDiff>): Pair[] {
  const [old, now] = [
    before.children.map((item) => canonical(item)),
    after.children.map((item) => canonical(item)),
  ];
  const aligned = diff(old, now).flatMap(([fromA, toA, fromB, toB]) =>
    pairsByLikeness(before.children.slice(fromA, toA), after.children.slice(fromB, toB)),
  );
  if (old.length !== now.length) return aligned;
  // Among equal items, a diff can take one replacement for an insertion and a removal.
  const inPlace = pairsByKey(before, after).filter((_, index) => old[index] !== now[index]);
  return inPlace.length <= aligned.length ? inPlace : aligned;
}

function previewOf(shape: FieldShape, name: string, pair: Pair): ValuePreview {
  const part = pair[0]?.text === pair[1]?.text ? 'meaning' : 'text';
  const [before, after] = pair.map(
    (field) => field && (shape === 'properties' ? field[part] : summaryOf(field)),
  );
  const field = name.length > nameLengthMax ? `…${name.slice(-nameLengthMax)}` : name;
  return { field, ...excerpts(before, after, wholeLengthMax) };
}

/** Null unless both texts have fields. A removed list item has its old index, and all others have their new one. */
export async function fieldChanges(
  shape: FieldShape,
  before: string,
  after: string,
): Promise<FieldChanges | null> {
  const format = formatFor(await loadFormat(shape), before);
  const read = (text: string) => readDocument(format, text.replace(/^\uFEFF/, ''));
  const [one, other] = [read(before), read(after)];
  if ('reason' in one || 'reason' in other) return null;
  const diff = boundedDiff();
  const result = { changes: [] as ValuePreview[], more: 0 };
  const compare = (name: string, [old, now]: Pair): void => {
    if (old === undefined || now === undefined || old.kind !== now.kind || old.meaning !== now.meaning) {
      if (result.changes.length < listedMax) result.changes.push(previewOf(shape, name, [old, now]));
      else result.more += 1;
    } else if (!isSameField(old, now))
      for (const pair of now.kind === 'map' ? pairsByKey(old, now) : pairsOfItems(old, now, diff))
        compare(childName(name, now, (pair[1] ?? pair[0])!), pair);
  };
  const isSingle = one.root.children.length === 1 && other.root.children.length === 1;
  compare('', isSingle ? [one.root.children[0], other.root.children[0]] : [one.root, other.root]);
  return result;
}
