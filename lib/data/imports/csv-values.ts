import { isUtf8 } from 'node:buffer';
import { keptCell, keptText } from '@/lib/base/csv-texts';

/**
 * Values in the cells of a spreadsheet, and back. A value that is no plain text stands there as `base64:…`. One that is longer
 * than a cell takes several rows.
 */

/** Excel cuts off what a cell has above 32,767 characters. */
const excelCharsMax = 32_767;
const partChars = 32_000;
/** In base64, with the prefix. */
const partBytes = 23_990;

const prefix = 'base64:';
// eslint-disable-next-line no-control-regex -- these are what spreadsheets lose
const unkept = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/;

export interface ValueCell {
  readonly value: string;
  /** Of this part; none for a znode without a value, which is not the same as an empty one. */
  readonly bytes: number | null;
}

/** One for each row. */
export function cellsOf(data: Buffer | null): ValueCell[] {
  if (data === null) return [{ value: '', bytes: null }];
  const text = isUtf8(data) ? data.toString('utf8') : null;
  if (text === null || unkept.test(text) || text.toLowerCase().startsWith(prefix)) return packed(data);
  const cells: ValueCell[] = [];
  for (let at = 0; at < text.length || cells.length === 0;) {
    let end = Math.min(at + partChars, text.length);
    // Two halves of a character or of a line end stay together.
    if (end < text.length && /[\ud800-\udbff\r]/.test(text[end - 1]!)) end -= 1;
    const part = text.slice(at, end);
    cells.push({ value: keptCell(part), bytes: Buffer.byteLength(part) });
    at = end;
  }
  return cells;
}

function packed(data: Buffer): ValueCell[] {
  const cells: ValueCell[] = [];
  for (let at = 0; at < data.byteLength; at += partBytes) {
    const part = data.subarray(at, at + partBytes);
    cells.push({ value: prefix + part.toString('base64'), bytes: part.byteLength });
  }
  return cells;
}

const shortened = /^-?\d([.,]\d+)?E\+\d+$/;
/** In English, German, French and Spanish. */
const failed =
  /^(#+|#(NAME\?|VALUE!|REF!|DIV\/0!|N\/A|NUM!|NULL!|SPILL!|WERT!|BEZUG!|NV|ZAHL!|NOM\?|VALEUR!|NOMBRE!|NUL!|¿NOMBRE\?|¡(VALOR|REF|NUM|NULO|DIV\/0)!))$/;
const date = /^\d{1,4}([./-])\d{1,2}\1\d{1,4}( \d{1,2}:\d\d(:\d\d)?)?$/;

/** What a spreadsheet did to a value that cannot be known from what it left; null where it is as somebody wrote it. */
function damageOf(cell: string, bytes: number | null): string | null {
  const shown = JSON.stringify(cell.slice(0, 40));
  if (bytes === Buffer.byteLength(cell)) return null;
  if (shortened.test(cell)) return `a spreadsheet shortened a number to ${shown}`;
  if (failed.test(cell)) return `a spreadsheet wrote ${shown} in place of the value`;
  if (cell.length === excelCharsMax)
    return `a spreadsheet cut the value off after ${excelCharsMax} characters`;
  if (bytes !== null && date.test(cell)) return `a spreadsheet may have rewritten the date ${shown}`;
  return null;
}

/** Why a cell has no value that can be trusted; a sentence without its end. */
export class CellError extends Error {
  override readonly name = 'CellError';
}

/** `bytes` is what the file says of it, as far as it does: it tells what a spreadsheet changed from what a person did. */
export function valueOf(cell: string, bytes: number | null): Buffer {
  if (cell.toLowerCase().startsWith(prefix)) {
    const text = cell.slice(prefix.length).trim();
    const data = Buffer.from(text, 'base64');
    if (data.toString('base64').replace(/=+$/, '') !== text.replace(/=+$/, ''))
      throw new CellError('what follows base64: is not valid base64');
    return data;
  }
  const damage = damageOf(cell, bytes);
  if (damage !== null)
    throw new CellError(
      `${damage}. Format the column as text before you open the file, or write an apostrophe before the value if it is right`,
    );
  const text = keptText(cell);
  if (bytes === null || Buffer.byteLength(text) === bytes) return Buffer.from(text);
  // Some take the apostrophe away, write the line ends of their system, or add blanks.
  const lines = text.replaceAll('\r\n', '\n');
  const forms = [cell, lines, lines.replaceAll('\n', '\r\n'), text.trim()].map((form) => Buffer.from(form));
  return forms.find(({ byteLength }) => byteLength === bytes) ?? Buffer.from(text);
}
