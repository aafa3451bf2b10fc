import { appendEdit, applyEdits, removalEdits, sortEdits, type Edit } from '@/lib/data/formats/edits';
import { indentAt, lineEndOf, noChildren, type TextSpan } from '@/lib/data/formats/field';
import {
  isBracketed,
  isSameField,
  readDocument,
  type Field,
  type FieldDocument,
  type FieldNode,
} from './document';
import { isShared, keySource, replacement } from './entry-edits';
import { typeOf } from './scalar-type';

/** Adds and removes fields. Each function parses its result again, and returns null if anything else has changed. Pure. */

const comments = /\/\*[^]*?\*\/|(?:\/\/|#).*/g;
const isBareGap = (gap: string): boolean => /^[\s,]*$/.test(gap);
const deletion = (...span: TextSpan): Edit => ({ span, text: '' });
const insertion = (at: number, text: string): Edit => ({ span: [at, at], text });
const emptyOf = (kind: Field['kind']): string => (kind === 'map' ? '{}' : '[]');

function lineAround(text: string, offset: number): TextSpan {
  let start = offset;
  let end = offset;
  while (start > 0 && !'\r\n'.includes(text[start - 1]!)) start -= 1;
  while (end < text.length && !'\r\n'.includes(text[end]!)) end += 1;
  return [start, end];
}

function rootWith({ parent, index }: FieldNode, field: Field): Field {
  if (parent === null) return field;
  const children = parent.field.children.map((child, at) => (at === index ? field : child));
  return rootWith(parent, { ...parent.field, children });
}

/** Parsers disagree about whether such a scalar ends with a line break. */
function endsWithinBlockScalar({ format, root, text }: FieldDocument): boolean {
  let last = root;
  while (last.children.length > 0) last = last.children.at(-1)!;
  return (
    format.shape === 'yaml' &&
    last.value?.[1] === text.length &&
    /^[|>](?!\d?-)/.test(text.slice(last.value[0]))
  );
}

function verified(
  document: FieldDocument,
  edits: readonly Edit[],
  node: FieldNode,
  expected: Field,
): FieldDocument | null {
  const result = readDocument(document.format, applyEdits(document.text, sortEdits(edits)));
  if ('reason' in result || (document.dialect === 'JSON' && result.dialect !== 'JSON')) return null;
  if (!isSameField(result.root, rootWith(node, expected))) return null;
  const lostLineEnd =
    edits.some(({ span }) => span[1] === document.text.length) && endsWithinBlockScalar(result);
  return lostLineEnd ? { ...result, text: result.text + lineEndOf(document.text) } : result;
}

/** Removes whole lines. A text without a final line break does not gain one. */
function lineRemoval(text: string, from: number, to: number): Edit {
  const [start] = lineAround(text, from);
  const [, end] = lineAround(text, to);
  if (end < text.length) return deletion(start, end + (text.startsWith('\r\n', end) ? 2 : 1));
  return deletion(Math.max(0, start - (text.endsWith('\r\n', start) ? 2 : 1)), end);
}

/** The offset of a mark between two fields, outside comments. */
function markIn(text: string, [from, to]: TextSpan, mark: string): number | null {
  const at = text
    .slice(from, to)
    .replace(comments, (one) => ' '.repeat(one.length))
    .indexOf(mark);
  return at < 0 ? null : from + at;
}

function bracketedRemoval(text: string, parent: Field, index: number): Edit[] {
  const { children, value } = parent;
  const [start, end] = children[index]!.entry!;
  const before: TextSpan = [children[index - 1]?.entry![1] ?? value![0] + 1, start];
  const after: TextSpan = [end, children[index + 1]?.entry![0] ?? value![1] - 1];
  if (isBareGap(text.slice(...before) + text.slice(...after)))
    return children.length === 1
      ? [deletion(before[0], after[1])]
      : removalEdits(parent, new Set([children[index]!]));
  const comma = markIn(text, after, ',') ?? markIn(text, before, ',');
  const hasOwnLines =
    indentAt(text, start) !== null && /^[ \t,]*(?:$|\/\/|#)/.test(text.slice(end, lineAround(text, end)[1]));
  const entry = hasOwnLines ? lineRemoval(text, start, end) : deletion(start, end);
  return comma === null || (comma >= start && comma < entry.span[1])
    ? [entry]
    : [entry, deletion(comma, comma + 1)];
}

/** Where a child of a block starts: at its dash, if it is a list item. */
function blockStart(text: string, { kind, children, value }: Field, index: number): number {
  const [start] = children[index]!.entry!;
  return kind === 'map'
    ? start
    : (markIn(text, [children[index - 1]?.entry![1] ?? value![0], start], '-') ?? start);
}

function blockRemoval({ text, format }: FieldDocument, parent: Field, index: number): Edit {
  const { children, keyEnd, kind } = parent;
  const start = blockStart(text, parent, index);
  const end = children[index]!.entry![1];
  if (format.shape === 'yaml' && children.length === 1) {
    // A YAML parent without children would be read as null, so its last child is replaced with `{}` or `[]`.
    const [, lineEnd] = lineAround(text, end);
    if (keyEnd !== undefined && /^:\s*$/.test(text.slice(keyEnd, start)))
      return { span: [keyEnd, lineEnd], text: `: ${emptyOf(kind)}` };
    return {
      span: [start, lineEnd],
      text: (kind === 'list' && keyEnd !== undefined ? '  ' : '') + emptyOf(kind),
    };
  }
  if (index > 0 || format.shape === 'properties' || indentAt(text, start) !== null)
    return lineRemoval(text, start, end);
  // The first child shares its line with the parent's list dash, so the next child moves up behind that dash.
  const next = blockStart(text, parent, 1);
  const [, lineEnd] = lineAround(text, end);
  return deletion(start, isBareGap(text.slice(lineEnd, next)) ? next : lineEnd);
}

export const canAddTo = (node: FieldNode): boolean => node.field.separator !== undefined && !isShared(node);

/** A comment on the field's own line is removed with it. All other comments stay. */
export function removeField(document: FieldDocument, { parent, index }: FieldNode): FieldDocument | null {
  if (parent === null || !canAddTo(parent)) return null;
  const { field } = parent;
  const edits = isBracketed(field)
    ? bracketedRemoval(document.text, field, index)
    : [blockRemoval(document, field, index)];
  return verified(document, edits, parent, {
    ...field,
    children: field.children.filter((_, at) => at !== index),
  });
}

function firstEntry({ text, format }: FieldDocument, parent: Field, entry: string): Edit {
  const lineEnd = lineEndOf(text);
  if (parent.value === null)
    return insertion(text.length, /[^\r\n]$/.test(text) ? lineEnd + entry : entry + lineEnd);
  const [start, end] = parent.value;
  const indent = indentAt(text, parent.entry![0]);
  const step = /[\r\n]([ \t]+)\S/.exec(text)?.[1];
  if (
    format.shape !== 'json' ||
    indent === null ||
    step === undefined ||
    !isBareGap(text.slice(start + 1, end - 1))
  )
    return appendEdit(parent, [entry], false)!;
  return { span: [start + 1, end - 1], text: lineEnd + indent + step + entry + lineEnd + indent };
}

function separatorOf({ text, format }: FieldDocument, parent: Field): string {
  const previous = parent.children.at(-2);
  const last = parent.children.at(-1)!;
  const indent = indentAt(text, last.entry![0]);
  if (format.shape === 'properties') return parent.separator + (indent ?? '');
  if (!isBracketed(parent)) {
    const dash = text.slice(blockStart(text, parent, parent.children.length - 1), last.entry![0]);
    return /^-\s+$/.test(dash) ? parent.separator!.slice(0, -2) + dash : parent.separator!;
  }
  if (indent !== null) return `,${lineEndOf(text)}${indent}`;
  if (previous === undefined) return colonOf(text, last) === ':' ? ',' : ', ';
  const gap = text.slice(previous.entry![1], last.entry![0]);
  return isBareGap(gap) ? gap : ', ';
}

function appending(document: FieldDocument, parent: Field, entry: string): Edit[] {
  if (parent.children.length === 0) return [firstEntry(document, parent, entry)];
  const separator = separatorOf(document, parent);
  const edit = appendEdit({ ...parent, separator }, [entry], true)!;
  // A comment stays on the line of its field.
  const [at] = edit.span;
  const [, lineEnd] = lineAround(document.text, at);
  if (!isBracketed(parent)) return [insertion(lineEnd, edit.text)];
  const rest = /^\s*(,\s*)?(?:\/\/|#|\/\*.*\*\/$)/.exec(document.text.slice(at, lineEnd));
  if (rest === null || !/^,[\r\n]/.test(separator)) return [edit];
  const line = edit.text.slice(1);
  return rest[1] === undefined
    ? [insertion(at, ','), insertion(lineEnd, line)]
    : [insertion(lineEnd, `${line},`)];
}

function colonOf(text: string, field: Field | undefined): string | undefined {
  if (field?.keyEnd === undefined) return undefined;
  const gap = text.slice(field.keyEnd, field.value![0]);
  // Repeated spaces are collapsed, because they align the values, and would be wrong for a key of another length.
  return /^[ \t]*[:=][ \t]*$/.test(gap) ? gap.replace(/ +/g, ' ') : undefined;
}

function newEntry(document: FieldDocument, parent: Field): { entry: string; field: Field } {
  const { text, format } = document;
  const last = parent.children.at(-1);
  if (
    parent.kind === 'list' &&
    last !== undefined &&
    (last.kind !== 'scalar' || typeOf(document, last) !== 'text')
  )
    return { entry: text.slice(...last.entry!), field: last };
  const names = new Set(parent.children.map(({ name }) => name));
  let name = 'key';
  for (let count = 2; names.has(name); count += 1) name = `key${count}`;
  const [colon, meaning] = format.shape === 'properties' ? ['=', ''] : [': ', '""'];
  const field: Field = {
    name,
    id: name,
    kind: 'scalar',
    meaning,
    text: '',
    children: noChildren,
    entry: null,
    value: null,
  };
  if (parent.kind === 'list') return { entry: meaning, field };
  const model = parent.children.findLast(({ value }) => value![0] < value![1]) ?? parent;
  return {
    entry: `${keySource(document, parent, last, name)}${colonOf(text, model) ?? colon}${meaning}`,
    field,
  };
}

/**
 * Appends a field with an empty string.
 * If a list ends with another type, it gets a copy of its last item, so that its items keep one type.
 */
export function addField(document: FieldDocument, parent: FieldNode): FieldDocument | null {
  if (!canAddTo(parent)) return null;
  if (parent.field.value?.[1] === document.text.length && endsWithinBlockScalar(document)) return null;
  const { entry, field } = newEntry(document, parent.field);
  const children = [...parent.field.children, field];
  return verified(document, appending(document, parent.field, entry), parent, { ...parent.field, children });
}

/** Replaces a scalar with an empty collection. */
export function makeCollection(
  document: FieldDocument,
  node: FieldNode,
  kind: 'map' | 'list',
): FieldDocument | null {
  if (isShared(node)) return null;
  return verified(document, [replacement(document, node.field, emptyOf(kind))], node, {
    ...node.field,
    kind,
    meaning: '',
  });
}
