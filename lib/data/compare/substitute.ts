import type { Substitution } from '@/lib/api/comparisons';
import { applyEdits } from '@/lib/data/formats/edits';
import type { Field, TextSpan } from '@/lib/data/formats/field';
import { StoredText } from '@/lib/data/formats/stored-text';
import { structureOf } from '@/lib/data/formats/structure';
import type { Misread } from '@/lib/data/formats/write/misread';
import type { Insertion } from '@/lib/data/formats/write/parts';
import { writeMatches } from '@/lib/data/formats/write/write-matches';
import { isMentioned, select } from './field-pattern';
import type { FieldReplacement, Replacement, ValueRules } from './rules';

/** Applies the substitution rules to a value of the left side, and reports each replacement. Pure. */

export interface Substituted {
  readonly text: string;
  readonly substitutions: readonly Substitution[];
  readonly misread: Misread | null;
}

/** A rule may make a value longer by this many characters. */
const growthMax = 1_048_576;

/** A rule never matches a part of a longer number: `5` is not in `15` or `2.5.1`, and `db1` is not in `db10`. */
function expressionOf(from: string): string {
  if (/^\d+$/.test(from)) return String.raw`(?<!\d\.?)${from}(?!\.?\d)`;
  return `${/^\d/.test(from) ? '(?<!\\d)' : ''}${RegExp.escape(from)}${/\d$/.test(from) ? '(?!\\d)' : ''}`;
}

/** Finds all words at once, the longest first, so that no replacement is replaced again. */
export function patternFor(rules: readonly Replacement[]): RegExp {
  const words = rules.map(({ from }) => from).sort((one, other) => other.length - one.length);
  return new RegExp(words.map(expressionOf).join('|') || '(?!)', 'g');
}

const targetOf = (rules: readonly Replacement[], word: string): string =>
  rules.findLast(({ from }) => from === word)!.to;

/** For the text of a field, which has no escapes. */
export const replaceWords = (text: string, rules: readonly Replacement[]): string =>
  text.replace(patternFor(rules), (word) => targetOf(rules, word));

function find(
  stored: StoredText,
  rules: readonly Replacement[],
  [start, end]: TextSpan = [0, stored.source.length],
): Insertion[] {
  if (rules.length === 0) return [];
  return Array.from(stored.matches(patternFor(rules), { start, end }), (match) => ({
    match,
    text: targetOf(rules, match.found[0]),
  }));
}

const inOrder = (insertions: readonly Insertion[]): Insertion[] =>
  insertions.toSorted((one, other) => one.match.start - other.match.start);

/** Null if a field cannot be changed alone. */
function findInFields(stored: StoredText, rules: readonly FieldReplacement[]): Insertion[] | null {
  if (rules.length === 0) return [];
  const root = structureOf(stored.source, stored.format)?.root;
  if (root === undefined) {
    const isExpected = (rule: FieldReplacement): boolean =>
      rule.isForOneZnode || isMentioned(rule, stored.source);
    return find(stored, rules.filter(isExpected)).length === 0 ? [] : null;
  }
  const { fields, above } = select(root, rules);
  const insertions: Insertion[] = [];
  const visit = (field: Field, inherited: readonly Replacement[], isInShared: boolean): boolean => {
    const own = [...inherited, ...(fields.get(field) ?? [])];
    const isShared = isInShared || field.isShared === true;
    if (own.length === 0 && !above.has(field)) return true;
    if (field.kind !== 'scalar') return field.children.every((child) => visit(child, own, isShared));
    const wanted = field.text.match(patternFor(own))?.length ?? 0;
    if (wanted === 0) return true;
    if (isShared || field.value === null) return false;
    const found = find(stored, own, field.value);
    for (const insertion of found) insertions.push(insertion);
    // The counts differ if an XML entity is inside a word.
    return found.length === wanted;
  };
  return visit(root, [], false) ? inOrder(insertions) : null;
}

/** A rule for a field wins over a rule for all values. */
function merged(inFields: readonly Insertion[], everywhere: readonly Insertion[]): Insertion[] {
  let next = 0;
  const free = everywhere.filter(({ match: { start, end } }) => {
    while (next < inFields.length && inFields[next]!.match.end <= start) next += 1;
    return next === inFields.length || inFields[next]!.match.start >= end;
  });
  return inOrder([...inFields, ...free]);
}

/** Released rules wrote Java's escapes unless all names were in capitals. That stays the default if nobody names the format. */
const hasOnlyCapitals = (text: string): boolean =>
  text.split(/[\r\n]/).every((line) => /^\s*(?:$|#|[A-Z_][A-Z\d_]*=)/.test(line));

/** Null if the rules cannot be applied exactly. */
export function substituted(source: string, rules: ValueRules): Substituted | null {
  const { path, escapes, keyValueFormat } = rules;
  const stored = new StoredText(rules.inFields.length + rules.everywhere.length === 0 ? '' : source, {
    path,
    keyValueFormat,
  });
  const inFields = findInFields(stored, rules.inFields);
  if (inFields === null) return null;
  const words = merged(inFields, find(stored, rules.everywhere));
  if (words.length === 0) return { text: source, substitutions: [], misread: null };
  if (words.reduce((sum, { match, text }) => sum + text.length - (match.end - match.start), 0) > growthMax)
    return null;
  const assumesJava = stored.format === 'keyValue' && !hasOnlyCapitals(source);
  const written = writeMatches(stored, words, { escapes, assumesJava });
  if (written === null) return null;
  let growth = 0;
  const substitutions = written.edits.map(({ span, text: to }): Substitution => {
    const at = span[0] + growth;
    growth += to.length - (span[1] - span[0]);
    return { at, from: source.slice(...span), to };
  });
  return { text: applyEdits(source, written.edits), substitutions, misread: written.misread };
}
