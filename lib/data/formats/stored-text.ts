import { showEscaped } from '@/lib/data/values/layout';
import { formatOf, type Format, type KeyValueFormat } from './detect';
import { escapesOf, scalarsIn, type Scalar } from './scalars';
import { countWhile, TextView, type Escape, type Range } from './text-view';
import { urlEscapesIn } from './url-text';

/** Finds a pattern in each way that a user can see a text: in Fields, in the editor, as it is stored, and in a decoded URL. Pure. */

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

export interface StoredTextOptions {
  /** The znode's path, whose name can decide the format. */
  readonly path?: string;
  /** What a `keyValue` text is. */
  readonly keyValueFormat?: KeyValueFormat;
  /** The editor's view of compact JSON has a space after each key. */
  readonly isIndented?: boolean;
  readonly decodesUrls?: boolean;
}

export class StoredText {
  readonly stored: TextView;
  readonly inEditor: TextView;
  readonly inFields: TextView;
  /** As in Fields, but with the URL-encoded parts decoded. */
  readonly inUrl: TextView;
  private found: { readonly format: Format | null; readonly scalars: readonly Scalar[] } | undefined;

  constructor(
    readonly source: string,
    private readonly options: StoredTextOptions = {},
  ) {
    const { isIndented = false, decodesUrls = false } = options;
    this.inUrl = this.inFields = this.inEditor = this.stored = new TextView(source, []);
    const view = (...lists: (readonly Escape[])[]): TextView =>
      new TextView(
        source,
        lists.flat().sort((one, other) => one.start - other.start),
      );
    const mayDiffer =
      source.includes('\\') || (jsonStart.test(source) ? isIndented : yamlSpelling.test(source));
    const format = mayDiffer ? this.format : null;
    if (format !== null) {
      const escapes = this.scalars.flatMap((scalar) => escapesOf(format, source, scalar));
      const isShown = ({ start, end, text }: Escape): boolean =>
        showEscaped(source.slice(start, end)) === text;
      const letters = format === 'yaml' ? [] : escapes.filter(isShown);
      const spaces = isIndented && format === 'json' ? this.spacesAfterKeys() : [];
      if (letters.length + spaces.length > 0) this.inEditor = view(letters, spaces);
      this.inUrl = this.inFields = letters.length === escapes.length ? this.inEditor : view(escapes, spaces);
    }
    if (!decodesUrls) return;
    const encoded = urlEscapesIn(source).filter((one) => this.inFields.escapesIn(one).length === 0);
    if (encoded.length > 0) this.inUrl = view(this.inFields.escapes, encoded);
  }

  /** A search of a text without escapes needs neither its format nor its scalars. */
  private scanned(): NonNullable<StoredText['found']> {
    if (this.found !== undefined) return this.found;
    const detected = formatOf(this.source, this.options.path);
    const format = detected === 'keyValue' ? (this.options.keyValueFormat ?? detected) : detected;
    return (this.found = { format, scalars: format === null ? [] : scalarsIn(format, this.source) });
  }

  get format(): Format | null {
    return this.scanned().format;
  }

  private get scalars(): readonly Scalar[] {
    return this.scanned().scalars;
  }

  get hasEscapes(): boolean {
    return this.inUrl !== this.stored;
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
    return this.inUrl
      .escapesIn(match)
      .some(({ start, end }) => (start < match.start || end > match.end) && /\S/.test(this.source[start]!));
  }

  has(pattern: RegExp): boolean {
    // Most values end here, without the cost of an iterator.
    if (!this.hasEscapes && this.source.search(pattern) < 0) return false;
    return this.matches(pattern).next().done !== true;
  }

  /** Of two that overlap, the earlier one wins, then the longer one, then the more decoded one, unless that is a URL. */
  matches(pattern: RegExp, within?: Range): Generator<TextMatch, undefined> {
    return this.hasEscapes ? this.mergedMatches(pattern, within) : matchesIn(this.stored, pattern, within);
  }

  private *mergedMatches(pattern: RegExp, within?: Range): Generator<TextMatch, undefined> {
    const lists = [...new Set([this.inFields, this.inEditor, this.stored, this.inUrl])].map((view) =>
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
