import type { Substitution } from '@/lib/api/comparisons';
import { applyEdits, sortEdits, type Edit } from './edits';
import type { Field, Span } from './field';
import { isMentioned, escapeRegExp, select } from './field-pattern';
import type { FieldReplacement, Replacement, ValueRules } from './rules';
import { structureOf } from './structure';

/** Applies the substitution rules to a value of the left side, and reports each replacement. Pure. */

export interface Substituted {
  readonly text: string;
  readonly substitutions: readonly Substitution[];
}

/** A rule may make a value longer by this many characters. */
const growthMax = 1_048_576;

/** A rule never matches a part of a longer number: `5` is not in `15` or `2.5.1`, and `db1` is not in `db10`. */
function expressionOf(from: string): string {
  if (/^\d+$/.test(from)) return String.raw`(?<!\d\.?)${from}(?!\.?\d)`;
  return `${/^\d/.test(from) ? '(?<!\\d)' : ''}${escapeRegExp(from)}${/\d$/.test(from) ? '(?!\\d)' : ''}`;
}

/** Finds all words at once, the longest first, so that no replacement is replaced again. */
export function replacementsIn(
  source: string,
  rules: readonly Replacement[],
  [start, end]: Span = [0, source.length],
): Edit[] {
  if (rules.length === 0) return [];
  const targets = new Map(rules.map(({ from, to }) => [from, to]));
  const words = [...targets.keys()].sort((one, other) => other.length - one.length);
  const found = source.slice(start, end).matchAll(new RegExp(words.map(expressionOf).join('|'), 'g'));
  return Array.from(found, ({ 0: word, index }) => ({
    span: [start + index, start + index + word.length],
    text: targets.get(word)!,
  }));
}

/** Null if a field cannot be changed alone. */
function editsInFields(source: string, rules: readonly FieldReplacement[]): Edit[] | null {
  if (rules.length === 0) return [];
  const root = structureOf(source)?.root;
  if (root === undefined) {
    const isExpected = (rule: FieldReplacement): boolean => rule.isForOneZnode || isMentioned(rule, source);
    return replacementsIn(source, rules.filter(isExpected)).length === 0 ? [] : null;
  }
  const { fields, above } = select(root, rules);
  const edits: Edit[] = [];
  const visit = (field: Field, inherited: readonly Replacement[], isInShared: boolean): boolean => {
    const own = [...inherited, ...(fields.get(field) ?? [])];
    const isShared = isInShared || field.isShared === true;
    if (own.length === 0 && !above.has(field)) return true;
    if (field.kind !== 'scalar') return field.children.every((child) => visit(child, own, isShared));
    const wanted = replacementsIn(field.text, own).length;
    if (wanted === 0) return true;
    if (isShared || field.value === null) return false;
    const found = replacementsIn(source, own, field.value);
    for (const edit of found) edits.push(edit);
    // The counts differ if an escape or a line break is inside a word.
    return found.length === wanted;
  };
  return visit(root, [], false) ? sortEdits(edits) : null;
}

/** A rule for a field wins over a rule for all values. */
function merged(inFields: readonly Edit[], everywhere: readonly Edit[]): Edit[] {
  let next = 0;
  const free = everywhere.filter(({ span: [start, end] }) => {
    while (next < inFields.length && inFields[next]!.span[1] <= start) next += 1;
    return next === inFields.length || inFields[next]!.span[0] >= end;
  });
  return sortEdits([...inFields, ...free]);
}

/** Null if the rules cannot be applied exactly. */
export function substituted(source: string, rules: ValueRules): Substituted | null {
  const inFields = editsInFields(source, rules.inFields);
  if (inFields === null) return null;
  const edits = merged(inFields, replacementsIn(source, rules.everywhere));
  let growth = 0;
  const substitutions = edits.map(({ span, text: to }): Substitution => {
    const at = span[0] + growth;
    growth += to.length - (span[1] - span[0]);
    return { at, from: source.slice(...span), to };
  });
  return growth > growthMax ? null : { text: applyEdits(source, edits), substitutions };
}
