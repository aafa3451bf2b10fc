import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { CsvQuoteError, csvRecords } from '@/lib/base/csv';
import type { Encoding } from '@/lib/base/encodings';

/**
 * Detects the columns of a table of paths and values. Titles and empty rows may come before the header. A table of two
 * columns needs no header if each row begins with a path.
 */

/** The header must be within this many rows. */
const headRowsMax = 10;
const headCharsMax = 8_192;
export const separatorNames: Readonly<Record<string, string>> = {
  ',': 'a comma',
  ';': 'a semicolon',
  '\t': 'a tab',
  '|': 'a bar',
};
const separators = Object.keys(separatorNames);
/** Column names in English, German, French, Spanish and Chinese. */
const pathNames = 'path,znode,node,znode path,full path,pfad,chemin,ruta,路径,節點,节点,路徑,节点路径'.split(
  ',',
);
const keyNames =
  'key,name,property,setting,parameter,schlüssel,eigenschaft,einstellung,clé,propriété,paramètre,clave,键,鍵,键名,参数,配置项'.split(
    ',',
  );
const valueNames = 'value,data,content,wert,valeur,valor,值,节点值,数据,内容'.split(',');

export interface Columns {
  readonly path: number;
  readonly value: number;
  /** The column that repeats the last part of the path, as some programs write it, or -1. */
  readonly name: number;
  readonly bytes: number;
  readonly note: number;
  readonly width: number;
  /** The root of the paths, or null if the table does not name one. */
  readonly root: string | null;
  /** Whether any version of this console wrote the table. */
  readonly isOwn: boolean;
  /** Whether a space follows each separator. */
  readonly isSpaced: boolean;
  /** Whether the paths are keys, which need no leading slash. */
  readonly hasKeys: boolean;
}

/** The columns of a table without a header. */
export const unnamedColumns: Columns = {
  path: 0,
  value: 1,
  name: -1,
  bytes: -1,
  note: -1,
  width: 2,
  root: null,
  isOwn: false,
  isSpaced: false,
  hasKeys: false,
};

export function columnsOf(cells: readonly string[]): Columns | null {
  const names = cells.map((cell) => cell.trim().toLowerCase());
  const find = (wanted: readonly string[]) =>
    wanted.map((name) => names.indexOf(name)).find((at) => at >= 0) ?? -1;
  const named = find(pathNames);
  const key = find(keyNames);
  const value = find(valueNames);
  const path = named < 0 ? key : named;
  if (path < 0 || value < 0) return null;
  const root = cells.map((cell) => /^\s*root (\/.*)$/is.exec(cell)?.[1]).find((text) => text !== undefined);
  return {
    path,
    value,
    name: named < 0 ? -1 : key,
    bytes: find(['bytes']),
    note: find(['note']),
    width: cells.length,
    root: root ?? null,
    hasKeys: named < 0,
    isSpaced: cells.slice(1).every((cell) => /^ ./.test(cell)),
    isOwn: ['bytes', 'version', 'modified'].every((name) => names.includes(name)),
  };
}

/** Splits a row that another program read as one cell and put in quotes. */
export function unwrapped(cells: readonly string[], separator: string): readonly string[] {
  const [only = ''] = cells;
  if (cells.length !== 1 || !only.includes(separator)) return cells;
  const [inner, ...more] = csvRecords(only, separator);
  return inner === undefined || more.length > 0 ? cells : inner.cells;
}

/** `sep=;` at the start, which Excel reads and writes. */
export const isSeparatorLine = (cells: readonly string[]): boolean => /^sep=.?$/i.test(cells[0] ?? '');

/** Returns the first rows, as far as they can be parsed: a title may have an unclosed quote. */
function headOf(text: string, separator: string): (readonly string[])[] {
  const rows: (readonly string[])[] = [];
  const isCut = text.length > headCharsMax;
  try {
    for (const { cells } of csvRecords(text.slice(0, headCharsMax), separator)) {
      if (isSeparatorLine(cells)) continue;
      rows.push(unwrapped(cells, separator));
      if (rows.length > headRowsMax) return rows.slice(0, headRowsMax);
    }
  } catch (error) {
    if (!(error instanceof CsvQuoteError)) throw error;
  }
  return isCut && rows.length > 1 ? rows.slice(0, -1) : rows;
}

/** A path that does not look like a line of zkui or YAML. */
const plainPath = /^\/(?!.*(=|:\s|:$))/;

/** For a table without a header, returns the separators that split each row into a path and a value. */
export function unnamedSeparators(text: string): string[] {
  return separators.filter((separator) => {
    const rows = headOf(text, separator).filter((cells) => cells.some((cell) => cell.trim() !== ''));
    return rows.length > 0 && rows.every((cells) => cells.length === 2 && plainPath.test(cells[0]!));
  });
}

/** A UTF-8 byte order mark that a program read in a legacy encoding and saved again. */
export const misencodedBom = /^("?)\u00ef\u00bb\u00bf/;

export function hasHeader(text: string, separator: string): boolean {
  return headOf(text, separator).some((cells) => cells.length > 1 && columnsOf(cells) !== null);
}

/** Returns null if the text is not a table. */
export function separatorOf(whole: string): string | null {
  const text = whole.replace(misencodedBom, '$1');
  return separators.find((separator) => hasHeader(text, separator)) ?? unnamedSeparators(text)[0] ?? null;
}

/** Returns the root znode of a CSV export from the start of the file, or null for other files and encodings. */
export function csvRootOf(head: Uint8Array, encoding: Encoding): string | null {
  // The head may end within a character, so only the root must be valid.
  const text = new TextDecoder(getBOMEncoding(head) ?? encoding).decode(head);
  const separator = separatorOf(text);
  if (separator === null) return null;
  const columns = headOf(text, separator).map(columnsOf);
  const root = columns.find((found) => found !== null)?.root ?? null;
  return root?.includes('\ufffd') === true ? null : root;
}
