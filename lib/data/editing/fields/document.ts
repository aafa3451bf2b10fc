import { AmbiguousText, DuplicateKey, type Documents, type Field } from '@/lib/data/compare/field';
import { jsonCharsMax, rootOf, slowCharsMax } from '@/lib/data/compare/root';
import { looksLikeEnvFile } from '@/lib/data/text/shape';

/** A text and the fields in it. Pure. */

export type { Field };
export type FieldShape = 'json' | 'yaml' | 'properties';

export interface Format {
  readonly shape: FieldShape;
  readonly read: (text: string, isLiteral?: boolean) => Documents | null;
  /** The values have no escapes, as in a `.env` file. */
  readonly isLiteral?: boolean;
}

export interface FieldDocument {
  readonly format: Format;
  readonly text: string;
  readonly dialect: string;
  /** The list of documents. Only YAML can have several. */
  readonly root: Field;
  /** Whether new characters outside ASCII are written as `\uXXXX`. */
  readonly escapesUnicode: boolean;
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

/** Each parser is loaded on demand. */
export async function loadFormat(shape: FieldShape): Promise<Format> {
  if (shape === 'json') return { shape, read: (await import('@/lib/data/compare/formats/json')).readJson };
  if (shape === 'yaml') return { shape, read: (await import('@/lib/data/compare/formats/yaml')).readYaml };
  return { shape, read: (await import('@/lib/data/compare/formats/properties')).readKnownProperties };
}

/** Chosen when a text is opened, so that an edit does not change how the other fields are read. */
export const formatFor = (format: Format, text: string): Format =>
  format.shape === 'properties' && /^[ \t\ufeff]*[^\s#]/m.test(text) && looksLikeEnvFile(text)
    ? { ...format, isLiteral: true }
    : format;

/** Java may read properties as ISO-8859-1, so they stay ASCII if they are. */
const escapesUnicode = (shape: FieldShape, text: string): boolean =>
  !/[\u0080-\uffff]/.test(text) && (shape === 'properties' || /\\u(?!00[0-7])[\da-f]{4}/i.test(text));

export function readDocument(format: Format, text: string): FieldDocument | Unreadable {
  const limit = lengthsMax[format.shape];
  if (text.length > limit) return { reason: 'tooLarge', limit };
  try {
    const found = format.read(text, format.isLiteral);
    if (found === null) return { reason: 'noFields' };
    const root = rootOf(found);
    if (root === null) return { reason: 'tooDeep' };
    return { format, text, dialect: found.dialect, root, escapesUnicode: escapesUnicode(format.shape, text) };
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

/** Unlike in a sync, the order of keys counts. */
export const isSameField = (one: Field, other: Field): boolean =>
  one.kind === other.kind &&
  one.meaning === other.meaning &&
  one.children.length === other.children.length &&
  one.children.every((child, index) => {
    const twin = other.children[index]!;
    return (one.kind === 'list' || child.id === twin.id) && isSameField(child, twin);
  });
