import { storedWords, unencodedWords } from '@/lib/base/search-pattern';
import { decodeEscape, escapeSources } from '@/lib/data/formats/escapes';
import { mayHaveUrlEscapes, withUrlsDecoded } from '@/lib/data/formats/url-text';

/** Rules out values that cannot contain a text in any spelling. It parses nothing, so the console's own process can run it. */

const escapes = [
  new RegExp(escapeSources.yaml, 'gu'),
  // Keeps the letters of a Windows path.
  new RegExp(escapeSources.properties, 'gu'),
];

export class SpellingFilter {
  private readonly needles: readonly string[];
  /** Null for a single word, which only a backslash can hide. */
  private readonly words: readonly string[] | null;
  /** Null for a text that URL encoding does not change. */
  private readonly urlWords: readonly string[] | null;

  constructor(
    text: string,
    private readonly matchCase: boolean,
  ) {
    this.needles = [...new Set([this.squeezed(text), ...this.decodings(text)])];
    const folded = matchCase ? text : text.toLowerCase();
    const words = storedWords(folded);
    this.words = words[0] === folded ? null : words;
    this.urlWords = unencodedWords(folded);
  }

  /** `folded` is the value in lower case, unless case counts. */
  mayHide(value: string, folded: string): boolean {
    const mayBeInUrl =
      this.urlWords !== null &&
      mayHaveUrlEscapes(value) &&
      this.urlWords.every((word) => folded.includes(word));
    if (mayBeInUrl && this.decodings(withUrlsDecoded(value)).some((one) => this.hasNeedle(one))) return true;
    if (value.includes('\\')) return this.decodings(value).some((one) => this.hasNeedle(one));
    return (
      this.words?.every((word) => folded.includes(word)) === true && this.hasNeedle(this.squeezed(value))
    );
  }

  private hasNeedle(text: string): boolean {
    return this.needles.some((needle) => text.includes(needle));
  }

  private decodings(text: string): string[] {
    const needed = /\\[^u\W]/.test(text) ? escapes : escapes.slice(1);
    return needed.map((escape) => this.squeezed(text.replace(escape, decodeEscape)));
  }

  private squeezed(text: string): string {
    return (this.matchCase ? text : text.toLowerCase()).replace(/[\s'\\]+/g, '');
  }
}
