import { applyEdits, sortEdits, type Edit } from '@/lib/data/formats/edits';
import { nodeAt, pathOf, readDocument, type Field, type FieldDocument, type FieldNode } from './document';
import { keyEdit, replacement, valueEdit } from './entry-edits';
import { typeFor, typeOf, type ScalarType } from './scalar-type';
import { addField } from './tree-edits';
import { isWrittenDifferently } from './two-readings';

/**
 * A document with the input of its form. Input always applies to the text as it was read, so a half-typed value leaves no quotes behind,
 * and typing the old value restores its bytes. Pure.
 */

export interface FieldInput {
  readonly key: string;
  /** The key that is in the text. It differs from the typed `key` while that has a `keyProblem`. */
  readonly writtenKey: string;
  readonly keyProblem?: 'emptyKey' | 'takenKey' | 'inexact';
  readonly keyEdit?: Edit;
  readonly value: string;
  readonly type: ScalarType;
  /** The type that was stored or selected. The form shows a warning if `type` differs. */
  readonly wanted: ScalarType | 'auto';
  /** For a new YAML field, the quotes that its siblings use. Its value is written with them. */
  readonly style?: string;
  readonly isValueRefused?: boolean;
  /** Properties and `.env` spell the value differently, and the format is unknown. */
  readonly needsFormat?: boolean;
  readonly valueEdit?: Edit;
}

export interface FieldForm {
  readonly document: FieldDocument;
  readonly inputs: ReadonlyMap<Field, FieldInput>;
  readonly text: string;
}

export const formOf = (document: FieldDocument): FieldForm => ({
  document,
  inputs: new Map(),
  text: document.text,
});

export function storedInput(document: FieldDocument, field: Field): FieldInput {
  const type = typeOf(document, field);
  return { key: field.name, writtenKey: field.name, value: field.text, type, wanted: type };
}

const inputOf = ({ document, inputs }: FieldForm, field: Field): FieldInput =>
  inputs.get(field) ?? storedInput(document, field);

/** A field whose input is not in the text, or not yet in its final spelling. */
export const refusedField = ({ inputs }: FieldForm): Field | undefined =>
  [...inputs].find(
    ([, input]) =>
      input.keyProblem !== undefined || input.isValueRefused === true || input.needsFormat === true,
  )?.[0];

function withInput(form: FieldForm, field: Field, change: Partial<FieldInput>): FieldForm {
  const inputs = new Map(form.inputs).set(field, { ...inputOf(form, field), ...change });
  const edits = [...inputs.values()]
    .flatMap((input) => [input.keyEdit, input.valueEdit])
    .filter((edit) => edit !== undefined);
  return { document: form.document, inputs, text: applyEdits(form.document.text, sortEdits(edits)) };
}

/**
 * Writes the value exactly as typed, until the format is known.
 * Null if a line break or a final backslash would break the entry.
 */
const typedEdit = (document: FieldDocument, { field }: FieldNode, value: string): Edit | null =>
  /[\r\n]|\\$/.test(value) ? null : replacement(document, field, value);

export function setValue(form: FieldForm, node: FieldNode, value: string, selected?: ScalarType): FieldForm {
  const input = inputOf(form, node.field);
  const wanted = selected ?? input.wanted;
  const type = typeFor(form.document, node.field, value, wanted);
  const { format, escaping } = form.document;
  const { meaning: source, text } = node.field;
  const needsFormat =
    format.name === 'keyValue' && value !== text && isWrittenDifferently(escaping, { source, text }, value);
  const edit = needsFormat
    ? typedEdit(form.document, node, value)
    : valueEdit(form.document, node, value, type, input.style);
  return withInput(form, node.field, {
    value,
    wanted,
    needsFormat,
    isValueRefused: edit === null && !needsFormat,
    ...(edit !== null && { type, valueEdit: edit }),
  });
}

const defaults = { text: '', date: '', number: '0', boolean: 'false', null: 'null' };

export function setType(form: FieldForm, node: FieldNode, type: ScalarType): FieldForm {
  const input = inputOf(form, node.field);
  const isReplaced = input.value === '' || input.type === 'null' || type === 'null';
  return setValue(form, node, isReplaced ? defaults[type] : input.value, type);
}

export function setKey(form: FieldForm, node: FieldNode, key: string): FieldForm {
  const { field } = node;
  const hasKey = (other: Field): boolean =>
    other !== field && (form.inputs.get(other)?.writtenKey ?? other.name) === key;
  if (key === '' && field.name !== '') return withInput(form, field, { key, keyProblem: 'emptyKey' });
  if (node.parent!.field.children.some(hasKey))
    return withInput(form, field, { key, keyProblem: 'takenKey' });
  const edit = keyEdit(form.document, node, key);
  if (edit === null) return withInput(form, field, { key, keyProblem: 'inexact' });
  return withInput(form, field, { key, writtenKey: key, keyProblem: undefined, keyEdit: edit });
}

/** Types the input again into the same text, which is now read in another format. */
export function withDocument({ inputs }: FieldForm, document: FieldDocument): FieldForm {
  const { children } = document.root.children[0]!;
  let form = formOf(document);
  for (const [old, { key, value }] of inputs) {
    const index = children.findIndex(({ id }) => id === old.id);
    if (index < 0) continue;
    const node = nodeAt(document, [0, index]);
    if (key !== old.name) form = setKey(form, node, key);
    if (value !== old.text) form = setValue(form, node, value);
  }
  return form;
}

type TreeEdit = (document: FieldDocument, node: FieldNode) => FieldDocument | null;

/** Calls `visit` for each pair of corresponding fields in two trees. The trees must differ only in the field `changed`. */
export function eachTwin(
  old: Field,
  now: Field,
  changed: Field,
  visit: (old: Field, now: Field) => void,
): void {
  if (old.kind !== now.kind) return;
  visit(old, now);
  const kept =
    old.children.length > now.children.length
      ? old.children.filter((child) => child !== changed)
      : old.children;
  kept.forEach((child, index) => eachTwin(child, now.children[index]!, changed, visit));
}

/** Applies an edit of the tree. Refused input and warnings move to the new fields. Null if the edit cannot be exact. */
export function editTree(form: FieldForm, node: FieldNode, edit: TreeEdit): FieldForm | null {
  const current =
    form.text === form.document.text ? form.document : readDocument(form.document.format, form.text);
  const document = 'reason' in current ? null : edit(current, nodeAt(current, pathOf(node)));
  if (document === null) return null;
  const inputs = new Map<Field, FieldInput>();
  eachTwin(form.document.root, document.root, node.field, (old, now) => {
    const input = form.inputs.get(old);
    const style = now.text === '' ? input?.style : undefined;
    if (input !== undefined) inputs.set(now, { ...input, style, keyEdit: undefined, valueEdit: undefined });
  });
  return { document, inputs, text: document.text };
}

/** The type of a new key's value follows what is typed. */
export function addTo(form: FieldForm, parent: FieldNode): { form: FieldForm; added: Field } | null {
  const next = editTree(form, parent, addField);
  if (next === null) return null;
  const { document } = next;
  const { kind, children } = nodeAt(document, pathOf(parent)).field;
  const added = children.at(-1)!;
  const model = children.findLast((child) => child.text !== '' && typeOf(document, child) === 'text');
  const quote = model === undefined ? '' : document.text[model.value![0]]!;
  const style = document.format.shape === 'yaml' ? quote.replace(/[^"']/, '').repeat(2) : undefined;
  const wanted = kind === 'map' || children.length === 1 ? 'auto' : typeOf(document, added);
  return { form: withInput(next, added, { style, wanted }), added };
}
