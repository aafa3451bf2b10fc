import { isContinued, parseProperties, PropertiesError } from '@/lib/base/properties';

/** Lists the leaves of JSON and properties in one pass. Pure. */

export const depthMax = 32;
export const fieldLengthMax = 1_000;

/** Leaves by a key that is unique, unlike their names. */
export type Fields = Map<string, { readonly name: string; readonly value: string }>;

interface Level {
  readonly key: string;
  readonly name: string;
  /** The index in an array, or the quoted name in an object. Null while a name is expected. */
  step: number | string | null;
}

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],]|[^\s{}[\],:"]+/g;

/** Names a list item or a key below its parent, as in `routes[40].to`. */
export const fieldName = (parent: string, step: number | string): string =>
  typeof step === 'number' ? `${parent}[${step}]` : `${parent}${parent === '' ? '' : '.'}${step}`;

function fieldAt(level: Level | undefined): { key: string; name: string } {
  if (level === undefined) return { key: '', name: '' };
  const { key, name, step } = level;
  if (typeof step !== 'string') return { key: `${key}[${step}]`, name: fieldName(name, step ?? 0) };
  return { key: key + step, name: fieldName(name, step.slice(1, -1)) };
}

function isJsonTree(text: string): boolean {
  try {
    return /^\s*[[{]/.test(text) && JSON.parse(text) !== null;
  } catch {
    return false;
  }
}

/** Reads the tokens itself, because `JSON.parse` rounds 64-bit numbers. */
export function jsonFields(text: string): Fields | null {
  if (!isJsonTree(text)) return null;
  const fields: Fields = new Map();
  const levels: Level[] = [];
  for (const [token] of text.matchAll(tokens)) {
    const level = levels.at(-1);
    if (token === '}' || token === ']') levels.pop();
    else if (token === ',') level!.step = typeof level!.step === 'number' ? level!.step + 1 : null;
    else if (level?.step === null) level.step = token;
    else {
      const { key, name } = fieldAt(level);
      if (levels.length > depthMax || key.length > fieldLengthMax) return null;
      if (token === '{' || token === '[') levels.push({ key, name, step: token === '[' ? 0 : null });
      else if (level !== undefined) fields.set(key, { name, value: token });
    }
  }
  return fields;
}

/** Java accepts any text as properties, so each line must look like `name=value`. */
export function propertyFields(text: string): Fields | null {
  const lines = text
    .split(/\r?\n/)
    .filter((line, at, all) => !/^\s*([#!]|$)/.test(line) && !isContinued(all[at - 1] ?? ''));
  // Without any `=`, lines with colons are YAML or prose.
  const separators = lines.map((line) => /^\s*(?:[^\s=:<>{}"\\]|\\.)+\s*([=:])/.exec(line)?.[1]);
  if (lines.length < 2 || separators.includes(undefined) || !separators.includes('=')) return null;
  try {
    return new Map([...parseProperties(text)].map(([name, value]) => [name, { name, value }]));
  } catch (error) {
    if (error instanceof PropertiesError) return null;
    throw error;
  }
}
