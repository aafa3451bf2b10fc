import { AmbiguousText, DuplicateKey, type Documents, type Field } from '@/lib/data/formats/field';
import { jsonCharsMax, rootOf, slowCharsMax } from '@/lib/data/formats/root';
import { formatOf, type KeyValueFormat } from '@/lib/data/formats/detect';
import { escapingOf, type Escaping } from '@/lib/data/formats/write/escaping';
import { readEnv } from '@/lib/data/formats/read/env';
import { readKeyValues, readProperties } from '@/lib/data/formats/read/properties';

/** A text and the fields in it. Pure. */

export type { Field };
export type FieldShape = 'json' | 'yaml' | 'properties';

export interface Format {
  readonly shape: FieldShape;
  readonly name: FieldShape | 'env' | 'keyValue';
  readonly read: (text: string) => Documents | null;
}

export interface FieldDocument {
  readonly format: Format;
  readonly text: string;
  readonly dialect: string;
  /** The list of documents. Only YAML can have several. */
  readonly root: Field;
  readonly escaping: Escaping;
}

export type Unreadable =
  | { readonly reason: 'noFields' | 'ambiguous' | 'tooDeep' }
  | { readonly reason: 'duplicateKey'; readonly key: string }
  | { readonly reason: 'tooLarge'; readonly limit: number };

/** A field with its position in the tree. */
export interface FieldNode {
  readonly field: Field;
  readonly parent: FieldNode | null;
  readonly index: number;
}

const lengthsMax = { json: jsonCharsMax, yaml: slowCharsMax, properties: 1_048_576 };

const entryReaders = { properties: readProperties, keyValue: readKeyValues, env: readEnv };

export const entryFormat = (name: keyof typeof entryReaders): Format => ({
  shape: 'properties',
  name,
  read: entryReaders[name],
});

/** The larger parsers are loaded on demand. */
export async function loadFormat(shape: FieldShape): Promise<Format> {
  if (shape === 'properties') return entryFormat(shape);
  const read =
    shape === 'json'
      ? (await import('@/lib/data/formats/read/json')).readJson
      : (await import('@/lib/data/formats/read/yaml')).readYaml;
  return { shape, name: shape, read };
}

/** Chosen when a text is opened, so that an edit does not change how the other fields are read. */
export function formatFor(format: Format, text: string, path = '', chosen?: KeyValueFormat): Format {
  const name = format.shape === 'properties' ? formatOf(text, path) : null;
  return name === 'env' || name === 'keyValue'
    ? entryFormat(name === 'env' ? name : (chosen ?? name))
    : format;
}

export function readDocument(format: Format, text: string): FieldDocument | Unreadable {
  const limit = lengthsMax[format.shape];
  if (text.length > limit) return { reason: 'tooLarge', limit };
  try {
    const found = format.read(text);
    if (found === null) return { reason: 'noFields' };
    const root = rootOf(found);
    if (root === null) return { reason: 'tooDeep' };
    const escaping = escapingOf(format.name === 'keyValue' ? 'properties' : format.name, text);
    return { format, text, dialect: found.dialect, root, escaping };
  } catch (error) {
    if (error instanceof DuplicateKey) return { reason: 'duplicateKey', key: error.key };
    if (error instanceof RangeError) return { reason: 'tooDeep' };
    return { reason: error instanceof AmbiguousText ? 'ambiguous' : 'noFields' };
  }
}

export const pathOf = ({ parent, index }: FieldNode): number[] =>
  parent === null ? [] : [...pathOf(parent), index];

export const nodeAt = ({ root }: FieldDocument, path: readonly number[]): FieldNode =>
  path.reduce<FieldNode>((parent, index) => ({ field: parent.field.children[index]!, parent, index }), {
    field: root,
    parent: null,
    index: 0,
  });

/** The only document, or the list of several. */
export const topOf = (document: FieldDocument): FieldNode =>
  nodeAt(document, document.root.children.length === 1 ? [0] : []);

/** Whether a collection is in brackets, with commas between its children. */
export const isBracketed = ({ separator }: Field): boolean => separator?.startsWith(',') === true;

/** Whether two fields have the same content. The order of keys counts here, although a sync ignores it. */
export const isSameField = (one: Field, other: Field): boolean =>
  one.kind === other.kind &&
  one.meaning === other.meaning &&
  one.children.length === other.children.length &&
  one.children.every((child, index) => {
    const twin = other.children[index]!;
    return (one.kind === 'list' || child.id === twin.id) && isSameField(child, twin);
  });
