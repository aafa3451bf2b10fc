import { protectCell, unprotectCell } from '@/lib/base/csv-texts';
import type { Encoding } from '@/lib/base/encodings';
import { exportedText } from './exported-text';

/**
 * Converts values to spreadsheet cells and back. A value that is not plain text is written as `base64:…`. A value that
 * is too long for a cell takes several rows.
 */

/** Excel truncates longer cells. */
const excelCharsMax = 32_767;
const partChars = 32_000;
/** This many bytes fit in a cell as base64, with the prefix. */
const partBytes = 23_990;

const prefix = 'base64:';
// oxlint-disable-next-line no-control-regex -- spreadsheets lose these characters
const controlCharacter = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/;

export interface ValueCell {
  readonly value: string;
  /** The size of this part, for a text in UTF-8. Null for null data, which is not the same as an empty value. */
  readonly bytes: number | null;
}

export const isBase64Cell = (cell: string): boolean => cell.slice(0, prefix.length).toLowerCase() === prefix;

/** Returns one cell per row. */
export function cellsOf(data: Buffer | null, encoding: Encoding): ValueCell[] {
  if (data === null) return [{ value: '', bytes: null }];
  const text = exportedText(data, encoding);
  if (text === null || controlCharacter.test(text)) return base64Cells(data);
  const cells: ValueCell[] = [];
  for (let at = 0; at < text.length || cells.length === 0;) {
    let end = Math.min(at + partChars, text.length);
    // Do not split a surrogate pair or a CRLF.
    if (end < text.length && /[\ud800-\udbff\r]/.test(text[end - 1]!)) end -= 1;
    const part = text.slice(at, end);
    if (isBase64Cell(part)) return base64Cells(data);
    cells.push({ value: protectCell(part), bytes: Buffer.byteLength(part) });
    at = end;
  }
  return cells;
}

function base64Cells(data: Buffer): ValueCell[] {
  const cells: ValueCell[] = [];
  for (let at = 0; at < data.byteLength; at += partBytes) {
    const part = data.subarray(at, at + partBytes);
    cells.push({ value: prefix + part.toString('base64'), bytes: part.byteLength });
  }
  return cells;
}

const shortened = /^-?\d([.,]\d+)?E\+\d+$/;
/** Spreadsheet error values in English, German, French and Spanish. */
const errorValue =
  /^(#+|#(NAME\?|VALUE!|REF!|DIV\/0!|N\/A|NUM!|NULL!|SPILL!|WERT!|BEZUG!|NV|ZAHL!|NOM\?|VALEUR!|NOMBRE!|NUL!|¿NOMBRE\?|¡(VALOR|REF|NUM|NULO|DIV\/0)!))$/;
const date = /^\d{1,4}([./-])\d{1,2}\1\d{1,4}( \d{1,2}:\d\d(:\d\d)?)?$/;

/** Describes how a spreadsheet damaged a value beyond repair. Returns null if the cell looks intact. */
function damageOf(cell: string, bytes: number | null): string | null {
  const shown = JSON.stringify(cell.slice(0, 40));
  if (bytes === Buffer.byteLength(cell)) return null;
  if (shortened.test(cell)) return `a spreadsheet shortened a number to ${shown}`;
  if (errorValue.test(cell)) return `a spreadsheet wrote ${shown} in place of the value`;
  if (cell.length === excelCharsMax)
    return `a spreadsheet cut the value off after ${excelCharsMax} characters`;
  if (bytes !== null && date.test(cell)) return `a spreadsheet may have rewritten the date ${shown}`;
  return null;
}

/** A cell's value cannot be trusted. The message is a clause without a full stop. */
export class CellError extends Error {
  override readonly name = 'CellError';
}

/** `bytes` is the size that the file records, if any. It helps to distinguish a spreadsheet's changes from a person's. */
export function valueOf(cell: string, bytes: number | null): Buffer {
  if (isBase64Cell(cell)) {
    const text = cell.slice(prefix.length).trim();
    const data = Buffer.from(text, 'base64');
    if (data.toString('base64').replace(/=+$/, '') !== text.replace(/=+$/, ''))
      throw new CellError('the text after base64: is not valid base64');
    return data;
  }
  const damage = damageOf(cell, bytes);
  if (damage !== null)
    throw new CellError(
      `${damage}. Format the column as text before you open the file, or write an apostrophe before the value if it is right`,
    );
  const text = unprotectCell(cell);
  if (bytes === null || Buffer.byteLength(text) === bytes) return Buffer.from(text);
  // Some spreadsheets remove the apostrophe, convert line endings, or add spaces.
  const lines = text.replaceAll('\r\n', '\n');
  const forms = [cell, lines, lines.replaceAll('\n', '\r\n'), text.trim()].map((form) => Buffer.from(form));
  return forms.find(({ byteLength }) => byteLength === bytes) ?? Buffer.from(text);
}
