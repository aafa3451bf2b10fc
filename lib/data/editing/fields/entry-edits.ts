import type { Edit } from '@/lib/data/formats/edits';
import { isBeforeComment, type TextSpan } from '@/lib/data/formats/field';
import { isBracketed, readDocument, type Field, type FieldDocument, type FieldNode } from './document';
import { isReadDifferently } from './two-readings';
import { typeOf, type ScalarType } from './scalar-type';
import { blockCommentOf, spellingsOf } from '@/lib/data/formats/write/spellings';

/**
 * Changes the key or the value of one field. Each edit is read again with the syntax around it, but without the other fields, so its cost
 * does not depend on the size of the text. Pure.
 */

export type Lock = 'shared' | 'twoReadings' | 'tagged' | 'tooLong' | 'carriageReturn';

export const inputLengthMax = 20_000;

export const isShared = ({ field, parent }: FieldNode): boolean =>
  field.isShared === true || field.isMerge === true || (parent !== null && isShared(parent));

/** Why the value of a field can only be changed in the text. */
export function lockOf({ format }: FieldDocument, node: FieldNode): Lock | null {
  const { kind, meaning, text } = node.field;
  if (isShared(node)) return 'shared';
  if (kind !== 'scalar') return null;
  if (format.shape === 'yaml' && /^(?:!|tag:)/.test(meaning)) return 'tagged';
  if (format.name === 'keyValue' && isReadDifferently(meaning)) return 'twoReadings';
  if (text.length > inputLengthMax) return 'tooLong';
  // A browser's text field converts it to a line feed.
  return text.includes('\r') ? 'carriageReturn' : null;
}

/** Reads an entry as the only child of a collection in the style of its parent. */
function readEntry({ format }: FieldDocument, parent: Field, entry: string): Field | null {
  const bracketed = parent.kind === 'map' ? `{${entry}}` : `[${entry}]`;
  const read = readDocument(format, isBracketed(parent) ? bracketed : parent.separator + entry);
  if ('reason' in read || read.root.children.length !== 1) return null;
  const { kind, children } = read.root.children[0]!;
  return kind === parent.kind && children.length === 1 ? children[0]! : null;
}

/** The comments and blank lines after a YAML value, which a block scalar could absorb. */
function trailerAt(text: string, offset: number): string {
  const trailer = /(?:\s|#.*)*/y;
  trailer.lastIndex = offset;
  return trailer.exec(text)![0].replace(/\n +$/, '\n');
}

/** Returns the edit that replaces a value. For an empty value, it adds a missing separator, and a space before a comment. */
export function replacement({ format, text }: FieldDocument, field: Field, source: string): Edit {
  const span = field.value!;
  if (span[0] < span[1]) return { span, text: source };
  if (format.shape === 'properties') return { span, text: field.keyEnd === span[0] ? `=${source}` : source };
  return {
    span,
    text: `${/\s/.test(text[span[0] - 1]!) ? '' : ' '}${source}${text[span[1]] === '#' ? ' ' : ''}`,
  };
}

/** Null if no spelling reads back as this text and type. `style` is a source whose quotes are used instead of the field's own. */
export function valueEdit(
  document: FieldDocument,
  node: FieldNode,
  text: string,
  type: ScalarType,
  style?: string,
): Edit | null {
  if (lockOf(document, node) !== null) return null;
  const field = node.field;
  const parent = node.parent!.field;
  const span = field.value!;
  const source = document.text.slice(...span);
  if (text === field.text && type === typeOf(document, field)) return { span, text: source };
  const head = document.text.slice(field.entry![0], span[0]);
  const trailer =
    document.format.shape === 'yaml' && !isBracketed(parent) ? trailerAt(document.text, span[1]) : '';
  const spellings =
    type === 'text'
      ? spellingsOf(
          document.escaping,
          {
            source: style ?? source,
            text: field.text,
            isInBrackets: isBracketed(parent),
            isBeforeComment: isBeforeComment(document.text, span[1]),
          },
          text,
          'value',
        )
      : [text + blockCommentOf(source)];
  const isExact = (edit: Edit): boolean => {
    const read = readEntry(document, parent, head + edit.text + trailer);
    return read?.kind === 'scalar' && read.text === text && typeOf(document, read) === type;
  };
  return spellings.map((one) => replacement(document, field, one)).find(isExact) ?? null;
}

/** Spells a key in the style of `model`, which is a child of the same parent. */
export function keySource(
  document: FieldDocument,
  parent: Field,
  model: Field | undefined,
  key: string,
): string | undefined {
  const source = model === undefined ? '' : document.text.slice(model.entry![0], model.keyEnd);
  if (key === model?.name) return source;
  const spellings = spellingsOf(
    document.escaping,
    { source, text: model?.name ?? '', isInBrackets: isBracketed(parent) },
    key,
    'key',
  );
  // The key `404` stays a number.
  if (document.format.shape === 'yaml' && [source, key].every((one) => /^(?:0|[1-9]\d*)$/.test(one)))
    return key;
  return spellings.find(
    (one) => readEntry(document, parent, one + (document.format.name === 'env' ? '=0' : ': 0'))?.name === key,
  );
}

export function keyEdit(document: FieldDocument, node: FieldNode, key: string): Edit | null {
  if (isShared(node) || node.field.hasAnnotatedKey === true) return null;
  const span: TextSpan = [node.field.entry![0], node.field.keyEnd!];
  const text = keySource(document, node.parent!.field, node.field, key);
  return text === undefined ? null : { span, text };
}
