import { changeOf } from './change';
import { escapeNonAscii, escapeSpecial, type Syntax } from './escapes';
import type { Scalar } from './scalars';
import type { StoredText, TextMatch } from './stored-text';
import type { Escape, Range } from './text-view';

/**
 * Writes the replacement of a match with the escapes of the stored text. If the match was decoded within one key or value, the replacement
 * is text, and all that needs an escape gets one. Otherwise its quotes and backslashes are syntax. Pure.
 */

const isLetter = ({ text }: Escape): boolean => text > '\u00a0';
/** Characters that some writers escape without need, such as Java's `Properties`, Gson and PHP. */
const optional = /[:=#!/<>&']/g;

export class Respeller {
  private readonly habits = new Map<string, string>();
  private readonly escapesLetters: boolean;
  private readonly isUpperCase: boolean;

  constructor(private readonly text: StoredText) {
    const { source, syntax, inFields } = text;
    for (const { start, end, text: character } of inFields.escapes)
      if (source[start] === '\\' && character.search(optional) === 0)
        this.habits.set(character, source.slice(start, end));
    // Java reads such a text as ISO-8859-1.
    const isFromJava = syntax === 'properties' && (this.habits.has(':') || this.habits.has('='));
    if (isFromJava) for (const character of ':=#!') this.habits.set(character, `\\${character}`);
    this.escapesLetters = (isFromJava || inFields.escapes.some(isLetter)) && !/\P{ASCII}/u.test(source);
    this.isUpperCase = syntax !== null && /\\u\d{0,3}[A-F]/.test(source);
  }

  /** The stored text that replaces the match. Null if it is unclear which of its characters are syntax. */
  write(match: TextMatch, replacement: string): string | null {
    const { source, syntax, inFields } = this.text;
    if (syntax === null) return replacement;
    const { view, found } = match;
    const isDecoded = view === inFields && view.escapesIn(match).length > 0;
    const isText = isDecoded && this.text.scalarAround(match) !== undefined;
    // A line break of YAML would absorb new white space next to it, so none is kept.
    const [from, to, inserted] =
      isText && syntax === 'yaml' ? [0, found[0].length, replacement] : changeOf(found[0], replacement);
    const end = to === 0 ? match.start : view.storedAt(found.index + to - 1).end;
    const start = from === to ? end : view.storedAt(found.index + from).start;
    const scalar = this.text.scalarAround({ start, end });
    let written: string | null = inserted;
    if (isText) written = this.asText(syntax, scalar!, inserted);
    else if (view.escapesIn({ start, end }).some((one) => this.isNeeded(one) && inserted.includes(one.text)))
      return null;
    if (written === null) return null;
    if (syntax !== 'yaml' || scalar?.style === 'double') {
      if (isDecoded && scalar !== undefined && (isText || !/["\\\r\n]/.test(inserted)))
        written = this.withHabits(scalar, written);
      if (this.escapesLetters || view.escapesIn(match).some(isLetter))
        written = escapeNonAscii(syntax, written, this.isUpperCase);
    }
    if (isText && this.losesSpace(scalar!, { start, end }, written)) written = `\\${written}`;
    return source.slice(match.start, start) + written + source.slice(end, match.end);
  }

  private isNeeded(escape: Escape): boolean {
    const style = this.text.scalarAround(escape)?.style;
    return (style === 'key' ? /[ =:#!\\\p{Cc}]/u : style === 'single' ? /['\n]/ : /["\\\p{Cc}]/u).test(
      escape.text,
    );
  }

  private asText(syntax: Syntax, { style }: Scalar, text: string): string | null {
    if (style === 'key') return escapeSpecial(syntax, text).replace(/[ =:#!]/g, '\\$&');
    if (style === 'value' || style === 'string' || style === 'double') return escapeSpecial(syntax, text);
    if (/\p{Cc}/u.test(text) || (style === 'plain' && /: | #/.test(text))) return null;
    return style === 'single' ? text.replaceAll("'", "''") : text;
  }

  private withHabits({ style }: Scalar, text: string): string {
    if (style === 'key' || style === 'comment') return text;
    return text.replace(optional, (character) => this.habits.get(character) ?? character);
  }

  /** Parsers drop the spaces that begin a property's value or a continued line. */
  private losesSpace(scalar: Scalar, { start, end }: Range, written: string): boolean {
    const { source, inFields } = this.text;
    if ((written[0] ?? source[end]) !== ' ' || (scalar.style !== 'value' && scalar.style !== 'double'))
      return false;
    const [before] = inFields.escapesIn({ start: start - 1, end: start });
    if (before !== undefined) return /[\r\n]\s*$/.test(source.slice(before.start, before.end));
    return scalar.style === 'value' && start === scalar.start;
  }
}
