import type { FieldDifferenceRow } from '@/lib/api/comparisons';
import { canonical, isAttribute, type Field } from '@/lib/data/formats/field';
import { fieldPatternText } from './field-pattern';
import { selectedIn, type SelectedText } from './keep-ignored';
import type { ValueRules } from './rules';
import { replaceWords, substituted } from './substitute';
import { suggestedWords } from './suggest';
import { valueText, type ValueText } from './value-text';

/** The fields in which two values differ, each with the rules that would make it equal. Pure. */

const rowsMax = 100;
const shownChars = 200;

interface FieldDifference {
  /** The first name is the index of the document. */
  readonly names: readonly string[];
  /** A sibling's key continues this one, as `log.level` continues `log`. */
  readonly isPrefix: boolean;
  readonly left: Field | undefined;
  readonly right: Field | undefined;
}

/** An element that has only text is shown as this text. */
function simplified(field: Field): Field {
  const [only, ...more] = field.children;
  return field.kind === 'element' && only?.name === '#text' && more.length === 0 ? only : field;
}

function differingFields(left: SelectedText, right: SelectedText): FieldDifference[] {
  const found: FieldDifference[] = [];
  const visit = (
    one: Field | undefined,
    other: Field | undefined,
    names: readonly string[],
    siblings: readonly Field[],
  ): void => {
    if (found.length >= rowsMax) return;
    const report = (): void => {
      const isPrefix = siblings.some(({ name }) =>
        ['.', '['].some((next) => name.startsWith(names.at(-1) + next)),
      );
      found.push({ names, isPrefix, left: one && simplified(one), right: other && simplified(other) });
    };
    if (one === undefined || other === undefined || one.kind !== other.kind || one.meaning !== other.meaning)
      return report();
    const ours = one.children.filter((child) => !left.fields.has(child));
    const theirs = other.children.filter((child) => !right.fields.has(child));
    const all = [...ours, ...theirs];
    if (all.length === 0) return;
    const isDifferent = (): boolean => canonical(one, left.fields) !== canonical(other, right.fields);
    if (one.kind === 'element' && all.every(({ id }) => id === '#text[0]'))
      return isDifferent() ? report() : undefined;
    const family = [...one.children, ...other.children];
    const repeated = new Set(family.filter(({ position = 0 }) => position > 0).map(({ name }) => name));
    const [ourIds, theirIds] = [ours, theirs].map((some) => new Map(some.map((child) => [child.id, child])));
    const before = found.length;
    for (const [id, { name, position, isMerge }] of new Map([...ourIds!, ...theirIds!])) {
      const own = isMerge === true ? [] : repeated.has(name) ? [name, String(position)] : [name];
      visit(ourIds!.get(id), theirIds!.get(id), [...names, ...own], family);
    }
    // Only the order of the elements can still differ.
    if (one.kind === 'element' && found.length === before && isDifferent()) report();
  };
  visit(left.root, right.root, [], []);
  return found;
}

function shown(field: Field | undefined, other: Field | undefined): string | null {
  if (field === undefined) return null;
  const { kind, meaning, text, children } = field;
  // Quotes and tags are shown if nothing else differs.
  if (kind === 'scalar') return (text.trim() === other?.text.trim() ? meaning : text).slice(0, shownChars);
  if (kind !== 'element') return `${meaning} ${kind === 'list' ? '[…]' : '{…}'}`.trim();
  const elements = children.filter((child) => !isAttribute(child)).map(({ name }) => `<${name}>`);
  return elements.join('').slice(0, shownChars);
}

/** Words whose substitution makes the two fields equal, and which can be written in any format as they are. */
function wordsFor({ left, right }: FieldDifference): readonly [string, string] | null {
  if (left?.kind !== 'scalar' || right?.kind !== 'scalar') return null;
  const words = suggestedWords(left.text, right.text);
  if (words === null || words.some((word) => word.length > shownChars || /["'\\<&\r\n]|^\s|\s$/.test(word)))
    return null;
  const [from, to] = words;
  return replaceWords(left.text, [{ from, to }]) === right.text ? words : null;
}

/** Numbers and words such as `true` appear in many unrelated fields. */
const isCommon = (word: string): boolean =>
  /^([-+]?[\d.]+[a-z%]{0,3}|true|false|yes|no|on|off|null|.)$/i.test(word) || !/\p{L}/u.test(word);

function rowOf(path: string, difference: FieldDifference, hasDocuments: boolean): FieldDifferenceRow {
  const {
    names: [index, ...names],
    isPrefix,
    left,
    right,
  } = difference;
  const document = hasDocuments ? String(Number(index) + 1) : '';
  const pattern = fieldPatternText(names, isPrefix);
  // A pattern cannot name a path that has these characters.
  const scope =
    pattern === null || names.length === 0 || /[#*]/.test(path) ? null : `${path}#${document}${pattern}`;
  const words = wordsFor(difference);
  return {
    place: document + (pattern ?? names.join('.')),
    left: shown(left, right),
    right: shown(right, left),
    ignore: scope,
    substitute:
      words === null || scope === null || left?.isShared === true ? null : `${scope}: ${words.join('=')}`,
    substituteAll: words === null || isCommon(words[0]) ? null : words.join('='),
    words: words && { from: words[0], to: words[1] },
  };
}

/** The left value is shown after substitutions. Null if a value has no structure. */
export function fieldDifferences(
  path: string,
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
): FieldDifferenceRow[] | null {
  const { encodings } = rules;
  const one = valueText(left, encodings.left);
  const other = valueText(right, encodings.right);
  if (one === null || other === null) return null;
  const first = selectedIn(substituted(one.text, rules)?.text ?? one.text, rules.ignored);
  const second = first && selectedIn(other.text, rules.ignored);
  if (first === null || second === null) return null;
  const hasDocuments = [first, second].some(({ root }) => root.children.length > 1);
  const rows = differingFields(first, second).map((difference) => rowOf(path, difference, hasDocuments));
  const formatOf = ({ dialect }: SelectedText, { mark }: ValueText): string =>
    dialect + (mark !== '' && encodings.left === encodings.right ? ' (BOM)' : '');
  const ours = formatOf(first, one);
  const theirs = formatOf(second, other);
  if (ours === theirs) return rows;
  const noRules = { ignore: null, substitute: null, substituteAll: null, words: null };
  return [{ place: '$', left: ours, right: theirs, ...noRules }, ...rows];
}
