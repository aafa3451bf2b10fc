import { isReadable } from '@/lib/base/readable';
import { formatOf, type Format } from './detect';
import { isJson, withoutJsonExtras } from './json-text';

/** How the editor shows a format, and which syntax it checks. Pure. */

export const shapes = ['text', 'json', 'xml', 'yaml', 'properties', 'hex', 'base64'] as const;
export type Shape = (typeof shapes)[number];

const shapeFor = (format: Format | null): Shape =>
  format === 'env' || format === 'keyValue' ? 'properties' : (format ?? 'text');

const isLenientJson = (text: string): boolean => isJson(text) || isJson(withoutJsonExtras(text).text);

/** Hex for null (not UTF-8) and for unreadable text. Invalid JSON is stored on purpose, as lines of JSON are, and opens without an error. */
export function shapeOf(text: string | null, path = ''): Shape {
  if (text === null || !isReadable(text)) return 'hex';
  const format = formatOf(text, path);
  return format === 'json' && !isLenientJson(text.trim()) ? 'text' : shapeFor(format);
}

/** Returns the shape that a new text is meant to have, also if it is broken. */
export function intendedShape(text: string, old: string | null = null): Shape {
  if (/^\s*(\[\s*)*(\{\s*"|\[\s*")/.test(text) && !looksLikeJsonLines(text)) return 'json';
  const shape = shapeOf(old);
  return shape === 'text' || shape === 'hex' ? shapeOf(text) : shape;
}

function looksLikeJsonLines(text: string): boolean {
  const lines = text.trim().split('\n');
  return lines.length > 1 && lines.every(isJson);
}

/** What a text that replaces `old` must follow. Comments in JSON are no error if it had some, and `.env` has no rules of Java. */
export function syntaxFor(shape: Shape, old: string, path = ''): Shape | 'jsonc' {
  if (shape === 'properties') return formatOf(old, path) === 'env' ? 'text' : shape;
  return shape === 'json' && !isJson(old.trim()) && isLenientJson(old.trim()) ? 'jsonc' : shape;
}
