/** The tree that every format is parsed into: the meaning of each field, and its position in the text. Pure. */

export type TextSpan = readonly [start: number, end: number];

export interface Field {
  /** A key, a list index, or an XML name such as `host`, `@id` or `#text`. */
  readonly name: string;
  /** Unique among its siblings. */
  readonly id: string;
  /** The order of children counts in a list, and in an element except for its attributes. */
  readonly kind: 'scalar' | 'map' | 'list' | 'element';
  /** Equal only if all parsers read the same, so `1.10`, `1.1` and `"1.1"` have three meanings. A collection has its YAML tag here. */
  readonly meaning: string;
  /** A scalar without quotes and escapes. */
  readonly text: string;
  readonly children: readonly Field[];
  /** The text of the field with its key. Null if the text is elsewhere, as below a YAML alias. */
  readonly entry: TextSpan | null;
  /** Where the key ends. It starts with the entry. */
  readonly keyEnd?: number;
  /** The text of the value alone. */
  readonly value: TextSpan | null;
  /** The text between two children. Without it, children cannot be added. */
  readonly separator?: string;
  /** The index of an XML element among its siblings of the same name. */
  readonly position?: number;
  /** A YAML anchor or alias: other fields have the same text. */
  readonly isShared?: boolean;
  /** The key has a YAML anchor or tag, which is not a part of the entry. */
  readonly hasAnnotatedKey?: boolean;
  /** A YAML merge key, whose children count as children of its parent. */
  readonly isMerge?: boolean;
}

/** The result of a format's parser. Only YAML can have several documents. */
export interface Documents {
  /** Values of different dialects are never equal, because a program may read only one of them. */
  readonly dialect: string;
  readonly documents: readonly Field[];
}

/** Parsers disagree about the text, so it is compared byte by byte. */
export class AmbiguousText extends Error {
  override readonly name = 'AmbiguousText';
}

export class DuplicateKey extends AmbiguousText {
  constructor(readonly key: string) {
    super();
  }
}

export const noChildren: readonly Field[] = [];

export const lineEndOf = (text: string): string => /\r\n|\n|\r/.exec(text)?.[0] ?? '\n';

/** The indentation before an offset, or null if its line has other text before it. */
export function indentAt(text: string, offset: number): string | null {
  let start = offset;
  while (text[start - 1] === ' ' || text[start - 1] === '\t') start -= 1;
  return start === 0 || /[\r\n]/.test(text[start - 1]!) ? text.slice(start, offset) : null;
}

export const isBeforeComment = (text: string, offset: number): boolean => /^[ \t]+#/.test(text.slice(offset));

/** Some parsers take the first of two equal keys, some the last, and some fail. */
export function withUniqueNames(children: readonly Field[]): readonly Field[] {
  const names = new Set<string>();
  for (const { name } of children) {
    if (names.has(name)) throw new DuplicateKey(name);
    names.add(name);
  }
  return children;
}

/** The document of a format that has only keys and values. */
export const mapOf = (children: readonly Field[], separator: string): Field => ({
  name: '0',
  id: '0',
  kind: 'map',
  meaning: '',
  text: '',
  children: withUniqueNames(children),
  entry: null,
  value: null,
  separator,
});

/** Names a field below its parent, as in `routes[40].to`. */
export const childName = (name: string, parent: Field, child: Field): string =>
  parent.kind === 'list' ? `${name}[${child.name}]` : `${name}${name === '' ? '' : '.'}${child.name}`;

export type Skipped = Pick<ReadonlySet<Field>, 'has'>;
const nothing: Skipped = new Set();

export const isAttribute = ({ id }: Field): boolean => id.startsWith('@');

/** A text that is equal for fields with the same meaning. */
export function canonical(field: Field, skipped: Skipped = nothing): string {
  const { kind, meaning, children } = field;
  if (kind === 'scalar') return `${meaning.length}:${meaning}`;
  const unordered: string[] = [];
  const ordered: string[] = [];
  for (const child of children) {
    if (skipped.has(child)) continue;
    const isUnordered = kind === 'map' || (kind === 'element' && isAttribute(child));
    (isUnordered ? unordered : ordered).push(`${child.id.length}:${child.id}${canonical(child, skipped)}`);
  }
  return `${kind}${meaning.length}:${meaning}(${unordered.sort().join('')}${ordered.join('')})`;
}
