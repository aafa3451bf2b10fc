import { isContinued } from '@/lib/base/properties';
import { isReadable } from '@/lib/base/readable';

export const shapes = ['text', 'json', 'xml', 'yaml', 'properties', 'hex', 'base64'] as const;
export type Shape = (typeof shapes)[number];

/** Detects the shape of a text. Returns hex for null (not UTF-8) and for unreadable text. */
export function shapeOf(text: string | null): Shape {
  if (text === null || !isReadable(text)) return 'hex';
  const body = text.replace(/^\uFEFF/, '').trim();
  if (/^[{["]/.test(body) && isJson(body)) return 'json';
  if (/^<(\?xml|!DOCTYPE|!--|[A-Za-z_])/.test(body) && body.endsWith('>')) return 'xml';
  if (looksLikeYaml(body)) return 'yaml';
  if (looksLikeProperties(body)) return 'properties';
  return 'text';
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** A comment, a directive, the start or end of a document, or its tag, which SnakeYAML writes for a Java class. */
const yamlMarker = /^(?:%(?:YAML|TAG) .*|(?:---|\.\.\.)(?: .*)?|![\w!<]\S*)?\s*(?:#.*)?$/;

/** Every line must be a mapping, a list item, a marker or indented. A single `key: value` is more likely a sentence. */
export function looksLikeYaml(text: string, linesMin = 2): boolean {
  if (/^(?:---(?:\s|$)|%YAML |!![\w.$]+\s+[{[])/.test(text)) return true;
  const contentLines = text.split(/\r\n|\r|\n/).filter((line) => !yamlMarker.test(line));
  if (contentLines.length < (/^(?:---|\.\.\.|!!\S+)$/m.test(text) ? 1 : linesMin)) return false;
  const structural = /^\s*(- |-$|("[^"]*"|'[^']*'|[^\s:=#][^:=]*(?::[^\s:=]+)*):(\s|$))/;
  const nested = /^\s+\S|^[\]}]\s*$/;
  return (
    structural.test(contentLines[0] as string) &&
    contentLines.every((line) => structural.test(line) || nested.test(line))
  );
}

/** Whether all lines except blanks and comments look like `name=…`. With four or more lines, 80% are enough. */
export function looksLikeProperties(text: string): boolean {
  const contentLines = text
    .split(/\r\n|\r|\n/)
    .filter(
      (line, index, lines) =>
        !isContinued(lines[index - 1] ?? '') && line.trim() !== '' && !/^\s*[#!]/.test(line),
    );
  if (contentLines.length === 0) return false;
  const named = contentLines.filter((line) => /^\s*(?:[\w.\-/[\]]|\\[u :=.])+\s*=/.test(line));
  return (
    // Java also accepts a colon.
    named.length +
      (named.length < 2 ? 0 : contentLines.filter((line) => /^[\w.-]+\s*:/.test(line)).length) ===
      contentLines.length ||
    (contentLines.length >= 4 && named.length >= contentLines.length * 0.8)
  );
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

/** Whether properties are more likely a `.env` file, whose readers do not know Java's escapes. */
export const looksLikeEnvFile = (text: string): boolean =>
  !/\\(?:u[\da-f]{4}|[:=])/i.test(text) &&
  text.split(/[\r\n]/).every((line) => /^\s*(?:$|#|(?:export )?[A-Z_][A-Z\d_]*=)/.test(line));
