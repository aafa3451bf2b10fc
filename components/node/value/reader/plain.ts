import { lineEndings } from '../line-separator';

/** The reader renders one element per line. Larger texts open in the editor, which renders only the visible part. */
const plainCharactersMax = 32_768;
const plainLinesMax = 1_000;

/**
 * Invisible characters: controls other than tab and line breaks, zero-width spaces, direction marks, Unicode line
 * separators and object placeholders. The editor shows a symbol for each.
 */
const invisible =
  /(?![\t\n\r])\p{Cc}|[\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\ufff9-\ufffc]/u;

/** Whether the reader can show the text exactly. Other texts open directly in the editor. */
export function isPlain(text: string): boolean {
  if (text.length > plainCharactersMax || invisible.test(text) || lineEndings(text) === 'mixed') return false;
  return (text.match(/\r\n|\r|\n/g)?.length ?? 0) < plainLinesMax;
}
