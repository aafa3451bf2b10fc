import { showEscaped } from '@/lib/data/values/layout';
import type { Syntax } from './escapes';
import { escapesOf, scalarsIn, syntaxOf, type Scalar } from './scalars';
import { countWhile, TextView, type Escape, type Range } from './text-view';

/** Finds a pattern in each way that a user can see a text: in Fields, in the editor, and as it is stored. Pure. */

/** The range is that of the stored text. */
export interface TextMatch extends Range {
  readonly view: TextView;
  /** The match in the view's text. */
  readonly found: RegExpExecArray;
}

/** Also matches an indented line that is no entry of YAML, and so may continue a value. */
const yamlSpelling = /''|>[-+]?\r?\n|\n +(?![\s#]|- |[\w.-]+:(?:\s|$))/;
const jsonStart = /^\s*[[{]/;

/** An empty match is no match: there would be nothing to show. */
export function* matchesIn(view: TextView, pattern: RegExp, within?: Range): Generator<TextMatch, undefined> {
  const offset = within === undefined ? 0 : view.indexAt(within.start);
  for (const found of view.text.slice(offset, within && view.indexAt(within.end)).matchAll(pattern)) {
    if (found[0] === '') continue;
    found.index += offset;
    const { start } = view.storedAt(found.index);
    const { end } = view.storedAt(found.index + found[0].length - 1);
    if (start < end) yield { view, found, start, end };
  }
}

export class StoredText {
  /** Null if there is nothing to decode. */
  readonly syntax: Syntax | null;
  readonly stored: TextView;
  readonly inEditor: TextView;
  readonly inFields: TextView;
  private readonly scalars: readonly Scalar[];

  /** With `isIndented`, the editor's view of compact JSON has a space after each key. */
  constructor(
    readonly source: string,
    isIndented = false,
  ) {
    const mayDiffer =
      source.includes('\\') || (jsonStart.test(source) ? isIndented : yamlSpelling.test(source));
    this.syntax = mayDiffer ? syntaxOf(source) : null;
    this.inFields = this.inEditor = this.stored = new TextView(source, []);
    this.scalars = this.syntax === null ? [] : scalarsIn(this.syntax, source);
    if (this.syntax === null) return;
    const escapes = this.scalars.flatMap((scalar) => escapesOf(source, scalar));
    const isShown = ({ start, end, text }: Escape): boolean => showEscaped(source.slice(start, end)) === text;
    const letters = this.syntax === 'yaml' ? [] : escapes.filter(isShown);
    const spaces = isIndented && this.syntax === 'json' ? this.spacesAfterKeys() : [];
    const view = (some: readonly Escape[]): TextView =>
      new TextView(
        source,
        [...some, ...spaces].sort((one, other) => one.start - other.start),
      );
    if (letters.length + spaces.length > 0) this.inEditor = view(letters);
    this.inFields = letters.length === escapes.length ? this.inEditor : view(escapes);
  }

  private spacesAfterKeys(): Escape[] {
    return this.scalars
      .filter(({ end }) => /^":\S/.test(this.source.slice(end, end + 3)))
      .map(({ end }) => ({ start: end + 2, end: end + 2, text: ' ' }));
  }

  /** The key or value that contains the whole range. */
  scalarAround(range: Range): Scalar | undefined {
    const scalar = this.scalars[countWhile(this.scalars, ({ start }) => start <= range.start) - 1];
    return scalar !== undefined && range.end <= scalar.end ? scalar : undefined;
  }

  /** Such as the port 5355 in `\u5355`. White space that YAML folds can be cut anywhere. */
  private cutsEscape(match: Range): boolean {
    return this.inFields
      .escapesIn(match)
      .some(({ start, end }) => (start < match.start || end > match.end) && /\S/.test(this.source[start]!));
  }

  has(pattern: RegExp): boolean {
    // Most values end here, without the cost of an iterator.
    if (this.inFields === this.stored && this.source.search(pattern) < 0) return false;
    return this.matches(pattern).next().done !== true;
  }

  /** Of two that overlap, the earlier one wins, then the longer one, then the more decoded one. */
  matches(pattern: RegExp, within?: Range): Generator<TextMatch, undefined> {
    return this.inFields === this.stored
      ? matchesIn(this.stored, pattern, within)
      : this.mergedMatches(pattern, within);
  }

  private *mergedMatches(pattern: RegExp, within?: Range): Generator<TextMatch, undefined> {
    const lists = [...new Set([this.inFields, this.inEditor, this.stored])].map((view) =>
      matchesIn(view, pattern, within),
    );
    const heads = lists.map((list) => list.next().value);
    for (let done = 0; ;) {
      let best: TextMatch | undefined;
      for (const [at, list] of lists.entries()) {
        let head = heads[at];
        while (head !== undefined && (head.start < done || this.cutsEscape(head))) head = list.next().value;
        heads[at] = head;
        if (
          head !== undefined &&
          (best === undefined || (head.start - best.start || best.end - head.end) < 0)
        )
          best = head;
      }
      if (best === undefined) return;
      yield best;
      done = best.end;
    }
  }
}
