import { within, type Scope } from './names';

/** What the readers of the several syntaxes share. Each takes linear time, and accepts any text. */

export interface Range {
  readonly from: number;
  readonly to: number;
}

export interface SecretSpan extends Range {
  /** The field that has the secret. Empty if it is the znode's whole value. */
  readonly name: string;
  /** A number in JSON, whose placeholder needs quotes. */
  readonly isBare?: boolean;
}

export type Escaping = 'backslashes' | 'entities' | 'percent';

export interface Scan {
  readonly text: string;
  readonly scope: Scope;
  /** In a sentence, a secret ends with its word, and not with its line. */
  readonly isSentence: boolean;
  /** Notes the range if the scope makes it a secret, and returns whether it did. */
  judge(scope: Scope, range: Range): boolean;
  /** Notes a range that is a secret by its form. */
  add(name: string, range: Range): void;
  /** Reads the range as a text of its own. */
  descend(scope: Scope, range: Range, escaping: Escaping): void;
}

/** Returns the index of the next match of a global pattern, or the end of the text. */
export function nextIndex(text: string, pattern: RegExp, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(text)?.index ?? text.length;
}

/** Like `matchAll`, which copies its pattern. That dominates the time for many short texts without a match. */
export const matchesIn = (text: string, pattern: RegExp): Iterable<RegExpExecArray> =>
  text.search(pattern) < 0 ? [] : text.matchAll(pattern);

export function trimmed(text: string, { from, to }: Range): Range {
  const part = text.slice(from, to);
  const start = to - part.trimStart().length;
  return { from: start, to: Math.max(start, from + part.trimEnd().length) };
}

/** Returns the index of the quote that closes the one at `at`, or -1. */
export function closingQuote(text: string, at: number, isMultiline: boolean): number {
  const quote = text[at];
  for (let index = at + 1; index < text.length; index += 1) {
    const char = text[index];
    if (char === '\n' && !isMultiline) break;
    if (char === '\\' || (char === "'" && quote === "'" && text[index + 1] === "'")) index += 1;
    else if (char === quote) return index;
  }
  return -1;
}

/** Collects the two fields of a pair of name and value, which come in either order. */
export class Pair {
  private scope: Scope | undefined;
  private value: (() => Range) | undefined;

  constructor(
    private readonly scan: Scan,
    private readonly outer: Scope,
  ) {}

  setName(name: string): void {
    if (this.scope === undefined || this.scope.secrecy === 'none') this.scope = within(this.outer, name);
    this.settle();
  }

  setValue(value: () => Range): void {
    this.value = value;
    this.settle();
  }

  private settle(): void {
    const { scope, value } = this;
    if (scope === undefined || scope.secrecy === 'none' || value === undefined) return;
    this.scan.judge(scope, value());
    this.value = undefined;
  }
}
