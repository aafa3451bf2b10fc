import { expect } from 'vitest';
import {
  loadFormat,
  readDocument,
  type FieldNode,
  type FieldShape,
} from '@/lib/data/editing/fields/document';
import { lockOf } from '@/lib/data/editing/fields/entry-edits';
import { addTo, editTree, formOf, setKey, setValue, type FieldForm } from '@/lib/data/editing/fields/form';
import { rowsOf, type Row } from '@/lib/data/editing/fields/rows';
import { removeField } from '@/lib/data/editing/fields/tree-edits';
import { Random } from '../../../../sim/random';
import type { Reader } from '../../compare/generated/readers';
import { randomSettings } from '../../compare/generated/settings';
import { written } from '../../compare/generated/writers';
import { randomText, seeds } from './texts';

/** Checks random edits with parsers that the product does not use. */

type Leaves = Record<string, string>;
const leavesOf = (read: Reader, text: string): Leaves =>
  Object.fromEntries(read(text).map((leaf) => [leaf.id, `${leaf.type} ${leaf.text}`]));

function idOf(form: FieldForm, { field, parent }: FieldNode): string {
  if (parent!.parent === null) return form.document.format.shape === 'yaml' ? field.name : '';
  return `${idOf(form, parent!)}/${(parent!.field.kind === 'map' && form.inputs.get(field)?.writtenKey) || field.name}`;
}

/** Moves a subtree, or removes it if `to` is null. */
const moved = (leaves: Leaves, from: string, to: string | null): Leaves =>
  Object.fromEntries(
    Object.entries(leaves).flatMap(([id, leaf]) =>
      !`${id}/`.startsWith(`${from}/`)
        ? [[id, leaf]]
        : to === null
          ? []
          : [[to + id.slice(from.length), leaf]],
    ),
  );

function isSubsequence(short: string, long: string): boolean {
  let at = 0;
  return short.split('').every((unit) => (at = long.indexOf(unit, at) + 1) > 0);
}

type Step = (
  form: FieldForm,
  row: Row,
  random: Random,
) => [next: FieldForm, expected: (before: Leaves, after: Leaves) => Leaves];

const typeValue: Step = (form, row, random) => {
  if (row.field.kind !== 'scalar') return [form, (before) => before];
  const value =
    random.pick(['', row.field.text]) + randomText(random) + random.pick(['', '', row.field.text]);
  const next = setValue(form, row, value);
  const { type, wanted, isValueRefused } = next.inputs.get(row.field)!;
  expect(isValueRefused, value).toBe(false);
  if (wanted === 'text') expect(type).toBe('text');
  const id = idOf(form, row);
  const { text } = form.document;
  const alone = setValue(formOf(form.document), row, value).text;
  expect(
    alone.startsWith(text.slice(0, row.field.value![0])) && alone.endsWith(text.slice(row.field.value![1])),
  ).toBe(true);
  const leaf = type === 'text' ? `string ${value}` : /^(12|0|true)$/.test(value) ? `${type} ${value}` : null;
  return [next, (before, after) => ({ ...before, [id]: leaf ?? after[id]! })];
};

const typeKey: Step = (form, row, random) => {
  const next = row.parent.field.kind === 'map' ? setKey(form, row, randomText(random)) : form;
  expect(next.inputs.get(row.field)?.keyProblem, next.inputs.get(row.field)?.key).not.toBe('inexact');
  return [next, (before) => moved(before, idOf(form, row), idOf(next, row))];
};

const remove: Step = (form, row) => {
  const next = editTree(form, row, removeField)!;
  expect(next).not.toBeNull();
  const { kind, children } = row.parent.field;
  if (children.length > 1) expect(isSubsequence(next.text, form.text)).toBe(true);
  const comments = /# checked|# ours|# a=1|! old|\/\* keep/g;
  if (row.field.kind === 'scalar') expect(next.text.match(comments)).toEqual(form.text.match(comments));
  const later = kind === 'list' ? children.slice(row.index + 1) : [];
  const list = idOf(form, row.parent);
  return [
    next,
    (before) =>
      later.reduce(
        (leaves, { name }) => moved(leaves, `${list}/${name}`, `${list}/${Number(name) - 1}`),
        moved(before, idOf(form, row), null),
      ),
  ];
};

const add: Step = (form, row) => {
  const parent = row.field.kind === 'scalar' ? row.parent : row;
  const result = addTo(form, parent)!;
  // Nothing can follow a block scalar that lacks its final line break.
  if (result === null && /\|\+?\s[^]*[^\n]$/.test(form.text)) return [form, (before) => before];
  expect(result).not.toBeNull();
  expect(isSubsequence(form.text, result.form.text)).toBe(true);
  const id = `${idOf(form, parent)}/${result.added.name}`;
  return [
    result.form,
    (before, after) => {
      expect(moved(after, id, null)).toEqual(before);
      return { ...after, [id]: after[id] ?? 'missing' };
    },
  ];
};

export async function checkFieldEdits(
  shape: FieldShape,
  judgesOf: (dialect: string) => readonly Reader[],
): Promise<void> {
  const format = await loadFormat(shape);
  for (const seed of seeds) {
    const random = new Random(seed);
    const settings = Array.from({ length: random.int(1, 2) }, () => randomSettings(random));
    const document = readDocument(format, written(shape, settings, random, random).replace(/^\ufeff/, ''));
    if ('reason' in document) throw new Error(`FIELD_SEEDS=${seed}: ${document.reason}`);
    let form = formOf(document);
    for (let count = 0; count < 6; count += 1) {
      const rows = rowsOf(form.document).filter(
        (row) => row.parent.parent !== null && lockOf(form.document, row) === null,
      );
      if (rows.length === 0) break;
      const row = random.pick(rows);
      const step = random.pick([typeValue, typeValue, typeKey, remove, add]);
      const { text } = form;
      try {
        const [next, expected] = step(form, row, random);
        form = next;
        for (const read of judgesOf(document.dialect)) {
          const after = leavesOf(read, next.text);
          expect(after).toEqual(expected(leavesOf(read, text), after));
        }
      } catch (cause) {
        throw new Error(
          `FIELD_SEEDS=${seed}: ${step.name} ${row.name}\n${JSON.stringify(text)}\n${JSON.stringify(form.text)}`,
          { cause },
        );
      }
    }
  }
}
