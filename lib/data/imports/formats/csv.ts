import { CsvQuoteError, csvRecords } from '@/lib/base/csv';
import { isTtlMs } from '@/lib/protocol/owners';
import { isWithin, nodeName } from '@/lib/protocol/path';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { CellError, isBase64Cell, valueOf } from '../csv-values';
import {
  checkCount,
  checkedPath,
  coversOfListed,
  importError,
  type ImportNode,
  type ParsedImport,
} from '../imported';
import {
  columnsOf,
  misencodedBom,
  hasHeader,
  isSeparatorLine,
  separatorNames,
  unnamedColumns,
  unnamedSeparators,
  unwrapped,
  type Columns,
} from './csv-columns';

/**
 * Parses a table of paths and values: this console's CSV (`export-csv.ts`), even after a spreadsheet saved it again, or
 * a handwritten one. The separator is a comma, a semicolon, a tab or a bar.
 */

/** Reads the kind of a znode from its note. Returns null for a plain persistent znode. */
function kindFromNote(note: string): Partial<ImportNode> | null {
  if (/^ephemeral\b/.test(note)) return { isNot: 'ephemeral' };
  if (/^container\b/.test(note)) return { kind: { kind: 'container' } };
  const ttlMs = /^ttl (\d+)/.exec(note)?.[1];
  return ttlMs !== undefined && isTtlMs(BigInt(ttlMs))
    ? { kind: { kind: 'ttl', ttlMs: Number(ttlMs) } }
    : null;
}

class Table {
  /** The parts of each value, by part number. */
  private readonly parts = new Map<string, Map<number, Buffer | null>>();
  private readonly more = new Map<string, Partial<ImportNode>>();
  /** Whether each value is a text, and not in base64. */
  private readonly isText = new Map<string, boolean>();
  private readonly unread: string[] = [];
  private readonly partial = new Set<string>();
  private hasEnd = false;
  private isLastRowShort = false;

  constructor(
    private readonly columns: Columns,
    private readonly separator: string,
  ) {}

  add(row: readonly string[], line: number): void {
    const { columns } = this;
    const cells = unwrapped(row, this.separator);
    const cell = (at: number): string =>
      columns.isSpaced ? (cells[at] ?? '').replace(/^ /, '') : (cells[at] ?? '');
    const note = cell(columns.note).trim().toLowerCase();
    if (note === 'end') this.hasEnd = true;
    // A comment or an empty row.
    if (cell(columns.path).trim() === '' && cell(columns.value).trim() === '') return;
    this.checkWidth(cells, line);
    this.isLastRowShort = cells.length <= columns.bytes;
    const path = this.pathOf(cell(columns.path), line);
    const name = cell(columns.name).trim();
    if (name !== '' && path !== '' && name !== nodeName(path))
      throw importError(`the path ${path} does not end with the name ${name}; write the whole path`, line);
    if (note === 'unread') {
      this.unread.push(path);
      return;
    }
    if (/\bpartial\b/.test(note)) this.partial.add(path);
    const part = Number(/\bpart (\d+)$/.exec(note)?.[1] ?? 0);
    const more = kindFromNote(note);
    if (more !== null) this.more.set(path, more);
    const parts = this.parts.get(path) ?? new Map<number, Buffer | null>();
    if (parts.has(part)) throw importError(`${path || columns.root} appears twice`, line);
    if (cell(columns.value) !== '') this.noteForm(path, !isBase64Cell(cell(columns.value)), line);
    parts.set(part, this.valueOf(cell(columns.value), cell(columns.bytes).trim(), line));
    this.parts.set(path, parts);
    checkCount(this.parts.size);
  }

  private noteForm(path: string, isText: boolean, line: number): void {
    if (this.isText.get(path) === !isText)
      throw importError(
        `the value of ${path || this.columns.root} has parts in base64 and others in text`,
        line,
      );
    this.isText.set(path, isText);
  }

  /** Detects a value that was split because it has a separator or a line break and no quotes. */
  private checkWidth(cells: readonly string[], line: number): void {
    const { width, value } = this.columns;
    const more = cells.slice(width);
    const shown = separatorNames[this.separator];
    if (more.some((cell) => cell.trim() !== '') || (more.length > 0 && value < width - 1))
      throw importError(
        `the row has ${cells.length} cells, and the table has ${width} columns; put a value with ${shown} in quotes`,
        line,
      );
    if (cells.length === 1 && width > 1)
      throw importError(
        `the row has one cell; put a value of several lines in quotes, and end a row without a value with ${shown}`,
        line,
      );
  }

  private pathOf(cell: string, line: number): string {
    const { root } = this.columns;
    if (cell === '') throw importError('a value has no path', line);
    const path = cell.startsWith('/') || !this.columns.hasKeys ? cell : `/${cell}`;
    if (path === '/') return '';
    if (root === null || root === '/') return checkedPath(path, line);
    // People and programs can change the case of the header, or trim it.
    const top = [root, root.trimEnd()].find((one) => isWithin(path.toLowerCase(), one.toLowerCase()));
    if (top === undefined) throw importError(`${path.slice(0, 200)} is not below ${root}`, line);
    return checkedPath(top === '/' ? path : path.slice(top.length), line);
  }

  private valueOf(cell: string, bytesCell: string, line: number): Buffer | null {
    const bytes = bytesCell !== '' && Number.isSafeInteger(Number(bytesCell)) ? Number(bytesCell) : null;
    if (cell === '' && bytesCell === '' && this.columns.bytes >= 0 && this.columns.note >= 0) return null;
    try {
      return valueOf(cell, bytes);
    } catch (error) {
      if (error instanceof CellError) throw importError(error.message, line);
      throw error;
    }
  }

  parsed(hasLineEnd: boolean): ParsedImport {
    if (this.columns.isOwn && !this.hasEnd && this.isLastRowShort && !hasLineEnd)
      throw importError('it ends within a row, so its last value may be cut off');
    const nodes: ImportNode[] = [];
    for (const [path, parts] of this.parts) {
      const numbers = [...parts.keys()].sort((left, right) => left - right);
      const first = numbers[0] === 0 ? 0 : 1;
      const missing = numbers.findIndex((number, index) => number !== index + first);
      if (missing >= 0) throw importError(`part ${missing + first} of the value of ${path} is missing`);
      const values = numbers.map((number) => parts.get(number)!);
      const data =
        values.length === 1 ? values[0]! : Buffer.concat(values.map((value) => value ?? Buffer.of()));
      const kind = data !== null && this.isText.get(path) !== false && { isText: true as const };
      nodes.push({ path, data, acl: null, ...kind, ...this.more.get(path) });
    }
    if (nodes.length === 0 && this.unread.length === 0) throw importError('it has no rows with a path');
    // An export may be incomplete if it has no end row: it was truncated, or is from an older version.
    const isWhole = !this.columns.isOwn || this.hasEnd;
    const listed = [...this.parts.keys(), ...this.unread].filter((path) => !this.partial.has(path));
    const covered = this.columns.isOwn ? coversOfListed(listed) : {};
    return { format: 'csv', nodes, deletes: [], unread: isWhole ? this.unread : null, ...covered };
  }
}

/** Rejects a table without a header if more than one separator fits. */
function requireOneSeparator(text: string): void {
  const all = unnamedSeparators(text);
  if (all.length > 1)
    throw importError(
      `the separator could be ${all.map((one) => separatorNames[one]).join(' or ')}; name the columns in the first row`,
      1,
    );
}

export async function parseCsv(text: string, separator: string): Promise<ParsedImport> {
  if (misencodedBom.test(text))
    throw importError(
      'a program read UTF-8 as another encoding and saved the result; open the original as UTF-8',
      1,
    );
  const slice = new TimeSlice();
  const noHeader = !hasHeader(text, separator);
  if (noHeader) requireOneSeparator(text);
  let table = noHeader ? new Table(unnamedColumns, separator) : null;
  try {
    for (const { cells, line } of csvRecords(text.replace(/^\ufeff/, ''), separator)) {
      await slice.yieldIfDue();
      if (isSeparatorLine(cells)) continue;
      if (table !== null) table.add(cells, line);
      else {
        const columns = columnsOf(unwrapped(cells, separator));
        if (columns !== null) table = new Table(columns, separator);
      }
    }
  } catch (error) {
    throw error instanceof CsvQuoteError ? importError(error.message, error.line) : error;
  }
  if (table === null) throw importError('it has no path and value columns');
  return table.parsed(/[\r\n]/.test(text.slice(-1)));
}
