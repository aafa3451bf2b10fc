import { parseTree, type Node, type ParseError, type ParseOptions } from 'jsonc-parser';
import {
  indentAt,
  lineEndOf,
  noChildren,
  withUniqueNames,
  type Documents,
  type Field,
  type Span,
} from '../field';

/** JSON, also with comments or trailing commas. Numbers stay text, so 64-bit ids keep their digits. Pure. */

const dialects: readonly (readonly [name: string, options: ParseOptions])[] = [
  ['JSON', { disallowComments: true }],
  ['JSON with comments', {}],
  ['JSON with trailing commas', { disallowComments: true, allowTrailingComma: true }],
  ['JSON with comments and trailing commas', { allowTrailingComma: true }],
];

const spanOf = ({ offset, length }: Node): Span => [offset, offset + length];

function documentOf(root: Node, source: string): Field {
  const lineEnd = lineEndOf(source);
  const fieldOf = (node: Node, name: string, entry: Span, keyEnd?: number): Field => {
    const value = spanOf(node);
    if (node.type !== 'object' && node.type !== 'array') {
      const text = node.type === 'string' ? String(node.value) : source.slice(...value);
      const meaning = node.type === 'string' ? JSON.stringify(text) : text;
      return { name, id: name, kind: 'scalar', meaning, text, children: noChildren, entry, keyEnd, value };
    }
    const items = node.children ?? [];
    const isList = node.type === 'array';
    const children = isList
      ? items.map((item, index) => fieldOf(item, String(index), spanOf(item)))
      : withUniqueNames(
          items.map((pair) => {
            const [key, item] = pair.children as [Node, Node];
            return fieldOf(item, String(key.value), spanOf(pair), key.offset + key.length);
          }),
        );
    const indent = items.length === 0 ? null : indentAt(source, items.at(-1)!.offset);
    const separator = indent === null ? ', ' : `,${lineEnd}${indent}`;
    const kind = isList ? 'list' : 'map';
    return { name, id: name, kind, meaning: '', text: '', children, entry, keyEnd, value, separator };
  };
  return fieldOf(root, '0', spanOf(root));
}

/** Null unless the text is a JSON object or array. */
export function readJson(source: string): Documents | null {
  if (!/^\s*[[{/]/.test(source)) return null;
  for (const [dialect, options] of dialects) {
    const errors: ParseError[] = [];
    const root = parseTree(source, errors, options);
    if (errors.length === 0 && (root?.type === 'object' || root?.type === 'array'))
      return { dialect, documents: [documentOf(root, source)] };
  }
  return null;
}
