import { isAscii } from 'node:buffer';
import { mayMatchDescendant, patternMatchesPath } from '@/lib/access/path-pattern';
import type { UnmatchedRule } from '@/lib/api/comparisons';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';
import { mentionedName } from './field-pattern';
import type { CompareRules, ListedRule } from './rules';
import type { StoredNode } from './store/records';
import type { Pair } from './store/sorted-side';

/** Finds the rules that match nothing. A rule that could match something unread or masked is never reported. Pure. */

/** A value that must be parsed, and the rules that it may match, as indexes of `CompareRules.listed`. */
export interface RuleProbe {
  readonly path: string;
  readonly data: Buffer;
  readonly encoding: Encoding;
  readonly rules: readonly number[];
}

export interface ReadExtent {
  /** The prefixes with which a user may have begun a rule by mistake. */
  readonly roots: readonly string[];
  /** Whether both sides listed all znodes of a subtree. */
  readonly isListed: (path: string) => boolean;
  /** False if values were skipped because they were known to be equal. */
  readonly hasValues: boolean;
}

/** Escapes, entities and binary data can hide a word. So can Base64 and hex, which have no punctuation of a format. */
// oxlint-disable-next-line no-control-regex -- text does not have these characters
const mayHideWords = /[\\&\0-\x08\x0e-\x1f]|^\s*[\w+/\r\n-]{8,}=*\s*$/;

/** Letters and digits that a plain text has if it matches the rule, whatever its quotes and line breaks. */
function needleOf({ field, replacement }: ListedRule): string {
  const word = replacement?.from ?? (field && mentionedName(field)) ?? '';
  const runs = word.toLowerCase().split(/[^a-z0-9]+/);
  return runs.reduce((longest, run) => (run.length > longest.length ? run : longest));
}

/** The subtree that contains all matches of a rule. */
function subtreeOf({ pattern }: ListedRule): string {
  const names = pattern?.names ?? [];
  const wildcard = names.indexOf(null);
  return `/${(wildcard < 0 ? names : names.slice(0, wildcard)).join('/')}`;
}

function withoutRoot({ text, pattern }: ListedRule, roots: readonly string[]): string | null {
  const [root] = roots
    .filter((one) => one !== '/' && `${pattern?.text}/`.startsWith(`${one}/`))
    .toSorted((one, other) => other.length - one.length);
  if (root === undefined) return null;
  const rest = text.slice(root.length);
  return rest.startsWith('/') ? rest : `/${rest}`;
}

export class RuleUsage {
  /** The rules without a match so far. */
  private open: { readonly at: number; readonly rule: ListedRule; readonly needle: string }[];

  constructor(
    private readonly rules: CompareRules,
    private readonly extent: ReadExtent,
  ) {
    this.open = rules.listed
      .map((rule, at) => ({ at, rule, needle: needleOf(rule) }))
      .filter(({ rule }) => extent.isListed(subtreeOf(rule)));
  }

  get isSettled(): boolean {
    return this.open.length === 0;
  }

  /** Must get every pair, also an ignored one. The caller reports the results of the probes to `noteMatched`. */
  see({ path, left, right }: Pair): RuleProbe[] {
    if (left?.isClosed || right?.isClosed) this.noteUnread(path);
    const here = this.open.filter(({ rule: { pattern } }) => !pattern || patternMatchesPath(pattern, path));
    if (here.length === 0) return [];
    const isHidden = (node: StoredNode | null): boolean =>
      node !== null && (node.isUnknown || node.isMasked || !this.extent.hasValues);
    const matched: number[] = [];
    const forValues = here.filter(({ at, rule: { field, replacement } }) => {
      const isMatched =
        (field === null && replacement === null) || isHidden(left) || (!replacement && isHidden(right));
      if (isMatched) matched.push(at);
      return !isMatched;
    });
    this.noteMatched(matched);
    const encodings = this.rules.encodingsAt(path);
    const probeOf = (node: StoredNode | null, encoding: Encoding, candidates: typeof here): RuleProbe[] => {
      if (node === null || node.dataLength <= 0 || candidates.length === 0) return [];
      const data = node.data!;
      const text = keepsAscii(encoding) && isAscii(data) ? data.toString('latin1').toLowerCase() : null;
      const isPlain = text !== null && !mayHideWords.test(text);
      const rules = candidates.filter(({ needle }) => !isPlain || text.includes(needle)).map(({ at }) => at);
      return rules.length === 0 ? [] : [{ path, data: Buffer.from(data), encoding, rules }];
    };
    // A substitution changes only the left side.
    const forRight = forValues.filter(({ rule }) => rule.replacement === null);
    const mayBeSame = left !== null && right !== null && encodings.left === encodings.right;
    const isSame = mayBeSame && forRight.length > 0 && left.hasSameData(right);
    return [
      ...probeOf(left, encodings.left, forValues),
      ...probeOf(isSame ? null : right, encodings.right, forRight),
    ];
  }

  /** Call this for a subtree that could not be read. */
  noteUnread(path: string): void {
    this.open = this.open.filter(
      ({ rule: { pattern } }) =>
        pattern !== null && !patternMatchesPath(pattern, path) && !mayMatchDescendant(pattern, path),
    );
  }

  noteMatched(rules: readonly number[]): void {
    if (rules.length > 0) this.open = this.open.filter(({ at }) => !rules.includes(at));
  }

  get unmatched(): UnmatchedRule[] {
    return this.open.map(({ rule }) => ({
      list: rule.list,
      index: rule.index,
      rule: rule.text,
      suggestion: withoutRoot(rule, this.extent.roots),
    }));
  }
}
