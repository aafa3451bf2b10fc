/** CSV (RFC 4180) for spreadsheets. Znode names and values are untrusted input. */

/** The byte order mark. Without it, Excel reads UTF-8 in the system's legacy encoding. */
export const csvMark = '\ufeff';

/** Formats one line. A cell that looks like a formula gets a leading apostrophe, so that it is shown as text. */
export function csvLine(cells: readonly (string | number)[]): string {
  return `${cells.map(csvCell).join(',')}\r\n`;
}

/** Matches cells that a spreadsheet would run as a formula. */
export const formula = /^\s*[=+\-@\uff1d\uff0b\uff0d\uff20]|^[\t\r\n]/;

function csvCell(cell: string | number): string {
  if (typeof cell === 'number') return String(cell);
  const text = formula.test(cell) ? `'${cell}` : cell;
  return /[",\r\n;\t]/.test(text) || text !== text.trim() ? `"${text.replaceAll('"', '""')}"` : text;
}

export interface CsvRecord {
  readonly cells: readonly string[];
  /** The line on which the record starts, from 1. */
  readonly line: number;
}

/** A quote is not closed, or closes before the end of its cell. */
export class CsvQuoteError extends Error {
  override readonly name = 'CsvQuoteError';

  constructor(
    message: string,
    readonly line: number,
  ) {
    super(message);
  }
}

/** Returns the index of the quote that closes the cell. */
function closingQuote(text: string, from: number, line: number): number {
  for (let at = from; ; at += 2) {
    at = text.indexOf('"', at);
    if (at < 0) throw new CsvQuoteError('a quote is not closed', line);
    if (text[at + 1] !== '"') return at;
  }
}

/**
 * Parses records with any line endings. A quote is only special at the start of a cell, after optional spaces.
 * csv-parse allows those spaces only if it also trims unquoted cells, which would change values.
 */
export function* csvRecords(text: string, separator: string): Generator<CsvRecord> {
  const plainEnd = new RegExp(`[\r\n${separator}]`, 'g');
  const opening = / *"/y;
  let line = 1;
  for (let at = 0; at < text.length;) {
    const cells: string[] = [];
    const first = line;
    for (let isLast = false; !isLast;) {
      let quoted: string | null = null;
      opening.lastIndex = at;
      if (opening.test(text)) {
        const close = closingQuote(text, opening.lastIndex, first);
        quoted = text.slice(opening.lastIndex, close).replaceAll('""', '"');
        line += quoted.split('\n').length - 1;
        at = close + 1;
      }
      plainEnd.lastIndex = at;
      const end = plainEnd.exec(text)?.index ?? text.length;
      const plain = text.slice(at, end);
      if (quoted !== null && plain.trim() !== '')
        throw new CsvQuoteError('text follows a closing quote; write a quote within a cell twice', line);
      cells.push(quoted ?? plain);
      isLast = text[end] !== separator;
      at = end + 1;
      if (isLast && text[end] === '\r' && text[at] === '\n') at += 1;
    }
    line += 1;
    yield { cells, line: first };
  }
}
