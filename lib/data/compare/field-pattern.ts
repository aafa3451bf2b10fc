import { parseJsonPath } from '@/lib/base/json-path';
import type { Field } from '@/lib/data/formats/field';

/** Patterns such as `$.servers[*].host`, and the fields that they select. A key `db.host` is the same field as `host` inside `db`. Pure. */

export interface FieldPattern {
  /** Null matches any name. */
  readonly names: readonly (string | null)[];
  /** The last name was quoted: `$['log']` does not select the key `log.level`, while `$.log` does. */
  readonly isExact: boolean;
  /** The index of the only YAML document that it applies to; null for all. */
  readonly document: number | null;
}

/** `brokers[0].host` has three names. */
function namesOfKey(key: string): string[] {
  const names = /[.[]/.test(key) ? key.split(/[.[\]]+/).filter((name) => name !== '') : [];
  return names.length === 0 ? [key] : names;
}

/** Null if the text is not a valid pattern. A number before the `$` is a document, counted from 1. */
export function parseFieldPattern(text: string): FieldPattern | null {
  const [number] = /^[1-9]\d*/.exec(text) ?? [''];
  const steps = parseJsonPath(text.slice(number.length));
  if (steps === null || steps.length === 0 || steps.some((step) => step.text === '')) return null;
  const names = steps.flatMap((step): (string | null)[] =>
    step.kind === 'quoted' ? namesOfKey(step.text) : [step.kind === 'wildcard' ? null : step.text],
  );
  return {
    names,
    isExact: steps.at(-1)!.kind === 'quoted',
    document: number === '' ? null : Number(number) - 1,
  };
}

/** The pattern for one field; null if a name cannot be written in a pattern. */
export function fieldPatternText(names: readonly string[], isExact: boolean): string | null {
  if (names.some((name) => name === '' || /['\r\n]/.test(name))) return null;
  const steps = names.map((name, index) => {
    if (/[.[\]*:\s]/.test(name) || (isExact && index === names.length - 1)) return `['${name}']`;
    return /^\d+$/.test(name) ? `[${name}]` : `.${name}`;
  });
  return `$${steps.join('')}`;
}

/** The last name of a pattern that a value must spell out, if it has one. */
export const mentionedName = ({ names }: FieldPattern): string | undefined =>
  names.findLast((one) => one !== null && !/^(\d+|#text)$/.test(one))?.replace(/^@/, '');

/** Whether unstructured text could still contain the pattern's field. `after` must follow the name. */
export function isMentioned(pattern: FieldPattern, text: string, after = '(?![a-z0-9])'): boolean {
  const name = mentionedName(pattern);
  if (name === undefined) return true;
  return new RegExp(`(?<![a-z0-9])${RegExp.escape(name)}${after}`, 'i').test(text);
}

/** A node of the prefix tree of all patterns, so that a value is walked once for any number of rules. */
interface State<Pattern> {
  readonly next: Map<string | null, State<Pattern>>;
  readonly ending: Pattern[];
  readonly continuing: Pattern[];
}

function prefixTree<Pattern extends FieldPattern>(patterns: readonly Pattern[]): State<Pattern> {
  const empty = (): State<Pattern> => ({ next: new Map(), ending: [], continuing: [] });
  const root = empty();
  for (const pattern of patterns) {
    let state = root;
    for (const name of pattern.names) {
      state.continuing.push(pattern);
      state = state.next.getOrInsertComputed(name, empty);
    }
    state.ending.push(pattern);
  }
  return root;
}

function step<Pattern>(states: readonly State<Pattern>[], name: string | null): State<Pattern>[] {
  const reached: State<Pattern>[] = [];
  for (const { next } of states) {
    const named = name === null ? undefined : next.get(name);
    const any = next.get(null);
    if (named !== undefined) reached.push(named);
    if (any !== undefined) reached.push(any);
  }
  return reached;
}

/** The states below a field, and the patterns that select it. */
function enter<Pattern extends FieldPattern>(
  before: readonly State<Pattern>[],
  { name, position, isMerge }: Field,
): [states: readonly State<Pattern>[], hits: Pattern[]] {
  if (isMerge === true) return [before, []];
  const names = namesOfKey(name);
  const hits: Pattern[] = [];
  let states = before;
  for (const [index, part] of names.entries()) {
    if (index > 0) for (const { ending } of states) hits.push(...ending.filter(({ isExact }) => !isExact));
    states = step(states, part);
  }
  if (names.length > 1) states = [...new Set([...states, ...step(before, null)])];
  // `$.db.host` also selects an attribute `host`, and `$.server` selects each `$.server[n]`.
  if (name.startsWith('@')) states = [...new Set([...states, ...step(before, name.slice(1))])];
  if (position !== undefined) states = [...new Set([...states, ...step(states, String(position))])];
  for (const { ending } of states) hits.push(...ending);
  return [states, hits];
}

export interface Selection<Pattern> {
  /** The selected fields with their patterns. */
  readonly fields: ReadonlyMap<Field, readonly Pattern[]>;
  /** Fields that are not selected but seem to contain a match, such as JSON in a string. A sync must not change them. */
  readonly opaque: ReadonlySet<Field>;
  /** The ancestors of both. */
  readonly above: ReadonlySet<Field>;
}

export function select<Pattern extends FieldPattern>(
  root: Field,
  patterns: readonly Pattern[],
): Selection<Pattern> {
  const fields = new Map<Field, Pattern[]>();
  const opaque = new Set<Field>();
  const above = new Set<Field>();
  const visit = (field: Field, states: readonly State<Pattern>[]): boolean => {
    const continuing = states.filter(({ next }) => next.size > 0);
    if (continuing.length === 0) return false;
    if (field.kind === 'scalar') {
      const isInside = (pattern: Pattern): boolean =>
        isMentioned(pattern, field.text, String.raw`[\\"']*\s*[:=>]`);
      if (/[:=>]/.test(field.text) && continuing.some((state) => state.continuing.some(isInside)))
        opaque.add(field);
      return opaque.has(field);
    }
    for (const child of field.children) {
      const [below, hits] = enter(continuing, child);
      if (hits.length > 0) fields.set(child, hits);
      // The text of an element is its value.
      const hasMore = visit(child, child.name === '#text' ? continuing : below);
      if (hasMore || hits.length > 0) above.add(field);
    }
    return above.has(field);
  };
  const forAll = prefixTree(patterns.filter(({ document }) => document === null));
  for (const [index, field] of root.children.entries()) {
    const forOne = prefixTree(patterns.filter(({ document }) => document === index));
    if (visit(field, [forAll, forOne])) above.add(root);
  }
  return { fields, opaque, above };
}
