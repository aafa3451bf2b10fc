import type { Substitution } from '@/lib/api/comparisons';
import { Respeller } from '@/lib/data/text/respell';
import { StoredText } from '@/lib/data/text/stored-text';
import { applyEdits, sortEdits } from './edits';
import type { Field, Span } from './field';
import { isMentioned, escapeRegExp, select } from './field-pattern';
import type { FieldReplacement, Replacement, ValueRules } from './rules';
import { structureOf } from './structure';
import { withValueEscapes } from './value-escapes';
import { withYamlQuotes, type WordEdit } from './yaml-quotes';

/** Applies the substitution rules to a value of the left side, and reports each replacement. Pure. */

export interface Substituted {
  readonly text: string;
  /** Without the quotes and escapes that the format needs. A value that has this text also follows the rules. */
  readonly unquoted: string;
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
function patternFor(rules: readonly Replacement[]): RegExp {
  const words = rules.map(({ from }) => from).sort((one, other) => other.length - one.length);
  return new RegExp(words.map(expressionOf).join('|') || '(?!)', 'g');
}

const targetOf = (rules: readonly Replacement[], word: string): string =>
  rules.findLast(({ from }) => from === word)!.to;

/** For the text of a field, which has no escapes. */
export const replaceWords = (text: string, rules: readonly Replacement[]): string =>
  text.replace(patternFor(rules), (word) => targetOf(rules, word));

type FindEdits = (rules: readonly Replacement[], span?: Span) => WordEdit[] | null;

/** The function returns null if a replacement cannot be spelled exactly. */
function editFinder(source: string): FindEdits {
  const stored = new StoredText(source);
  const respeller = new Respeller(stored);
  return (rules, [start, end] = [0, source.length]) => {
    const edits: WordEdit[] = [];
    for (const match of rules.length === 0 ? [] : stored.matches(patternFor(rules), { start, end })) {
      const typed = targetOf(rules, match.found[0]);
      const text = respeller.write(match, typed);
      if (text === null) return null;
      const hasEscapes = stored.inFields.escapesIn(match).length > 0;
      edits.push({ span: [match.start, match.end], text, ...(!hasEscapes && { typed }) });
    }
    return edits;
  };
}

/** Null if a field cannot be changed alone. */
function editsInFields(
  source: string,
  rules: readonly FieldReplacement[],
  find: FindEdits,
): WordEdit[] | null {
  if (rules.length === 0) return [];
  const root = structureOf(source)?.root;
  if (root === undefined) {
    const isExpected = (rule: FieldReplacement): boolean => rule.isForOneZnode || isMentioned(rule, source);
    return find(rules.filter(isExpected))?.length === 0 ? [] : null;
  }
  const { fields, above } = select(root, rules);
  const edits: WordEdit[] = [];
  const visit = (field: Field, inherited: readonly Replacement[], isInShared: boolean): boolean => {
    const own = [...inherited, ...(fields.get(field) ?? [])];
    const isShared = isInShared || field.isShared === true;
    if (own.length === 0 && !above.has(field)) return true;
    if (field.kind !== 'scalar') return field.children.every((child) => visit(child, own, isShared));
    const wanted = field.text.match(patternFor(own))?.length ?? 0;
    if (wanted === 0) return true;
    if (isShared || field.value === null) return false;
    const found = find(own, field.value) ?? [];
    for (const edit of found) edits.push(edit);
    // The counts differ if an XML entity is inside a word.
    return found.length === wanted;
  };
  return visit(root, [], false) ? sortEdits(edits) : null;
}

/** A rule for a field wins over a rule for all values. */
function merged(inFields: readonly WordEdit[], everywhere: readonly WordEdit[]): WordEdit[] {
  let next = 0;
  const free = everywhere.filter(({ span: [start, end] }) => {
    while (next < inFields.length && inFields[next]!.span[1] <= start) next += 1;
    return next === inFields.length || inFields[next]!.span[0] >= end;
  });
  return sortEdits([...inFields, ...free]);
}

/** Null if the rules cannot be applied exactly. */
export function substituted(source: string, rules: ValueRules): Substituted | null {
  if (rules.inFields.length + rules.everywhere.length === 0)
    return { text: source, unquoted: source, substitutions: [] };
  const find = editFinder(source);
  const [inFields, everywhere] = [editsInFields(source, rules.inFields, find), find(rules.everywhere)];
  if (inFields === null || everywhere === null) return null;
  const words = merged(inFields, everywhere);
  if (words.reduce((sum, { span, text }) => sum + text.length - (span[1] - span[0]), 0) > growthMax)
    return null;
  const edits = withValueEscapes(source, words) ?? withYamlQuotes(source, words);
  if (edits === null) return null;
  let growth = 0;
  const substitutions = edits.map(({ span, text: to }): Substitution => {
    const at = span[0] + growth;
    growth += to.length - (span[1] - span[0]);
    return { at, from: source.slice(...span), to };
  });
  return { text: applyEdits(source, edits), unquoted: applyEdits(source, words), substitutions };
}
