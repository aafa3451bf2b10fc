import { listedValueBytesMax } from '@/lib/api/limits';
import type { ListedValue, NodeResponse } from '@/lib/api/znodes';
import { textIn } from '@/lib/base/decode-text';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';
import { isReadable } from '@/lib/base/readable';
import { fromBase64, startsWithUtf16Mark } from '@/lib/data/values/bytes';
import type { RowStat } from '@/lib/queries/row-stats';
import { isPlainText, shapeOf } from '../value/open-value';
import type { ValueRecord } from '../value/value-record';

/** What a value's cell shows, and the draft that typing in it makes. */

export type CellValue =
  | { readonly kind: 'loading' | 'unknown' | 'noAuth' | 'masked' | 'large' | 'binary' | 'null' | 'empty' }
  | { readonly kind: 'undecoded'; readonly encoding: Encoding }
  | { readonly kind: 'text'; readonly text: string };

const inPlaceCharactersMax = 500;

/** A text field would drop line breaks, and could not show a byte order mark. */
export const isShortLine = (text: string): boolean =>
  text.length <= inPlaceCharactersMax && isReadable(text) && !/[\n\r\uFEFF]/.test(text);

function isJsonDocument(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

/** Returns a value on one line. Line breaks are marked, except in JSON, where they mean nothing. */
export function previewLine(text: string): string {
  if (!/[\r\n]/.test(text)) return text;
  const trimmed = text.trim();
  return isJsonDocument(trimmed) ? trimmed.replace(/[\r\n]\s*/g, ' ') : text.replace(/[\r\n]\s*/g, '↵');
}

/** Returns null for binary data. */
const textOf = (base64: string | null, { encoding }: NodeResponse): string | null =>
  textIn(fromBase64(base64 ?? ''), encoding);

function ofText(text: string | null): CellValue {
  return text === null ? { kind: 'binary' } : text === '' ? { kind: 'empty' } : { kind: 'text', text };
}

function ofStored(data: string, node: NodeResponse): CellValue {
  const text = textOf(data, node);
  // Without control bytes, it may well be text in another encoding.
  const mayBeText = text === null && (isReadable(atob(data)) || startsWithUtf16Mark(fromBase64(data)));
  return mayBeText ? { kind: 'undecoded', encoding: node.encoding } : ofText(text);
}

const isBytes = ({ draft: { shape } }: ValueRecord): boolean => shape === 'hex' || shape === 'base64';

export function cellValueOf(
  row: RowStat | undefined,
  listed: ListedValue | undefined,
  record: ValueRecord | null,
): CellValue {
  if (row === undefined) return { kind: 'loading' };
  if (row.fault?.code === 'NO_AUTH') return { kind: 'noAuth' };
  if (row.stat === null || row.fault !== null) return { kind: 'unknown' };
  if (row.stat.dataLength > listedValueBytesMax) return { kind: 'large' };
  if (listed === undefined) return { kind: 'loading' };
  const { node, fault } = listed;
  if (node === null) return { kind: fault?.code === 'NO_AUTH' ? 'noAuth' : 'unknown' };
  if (node.dataOmitted !== null)
    return { kind: node.dataOmitted === 'tooLarge' ? 'large' : node.dataOmitted };
  if (record === null) return node.data === null ? { kind: 'null' } : ofStored(node.data, node);
  if (node.masked || record.znode.masked) return { kind: 'masked' };
  return record.draft.toNull ? { kind: 'null' } : ofText(isBytes(record) ? null : record.draft.text);
}

/** Returns the text to edit in the cell, or null if the value needs the editor. */
export function inPlaceText(node: NodeResponse, record: ValueRecord | null): string | null {
  if (node.dataOmitted !== null || node.masked || node.protobuf !== null) return null;
  // Most packed values are also valid UTF-16, and only the editor recognizes them.
  if (!keepsAscii(node.encoding)) return null;
  const stored = textOf(record === null ? node.data : record.base.content, node);
  if (stored === null || !isShortLine(stored)) return null;
  if (record === null) return stored;
  const { text, form, toNull, style } = record.draft;
  const isAsTyped =
    form === node.encoding && style === false && !toNull && !isBytes(record) && !record.znode.masked;
  return isAsTyped && isShortLine(text) ? text : null;
}

/** Returns the draft with this text, or null if it changes nothing. An earlier draft keeps its base. */
export function recordWith(
  node: NodeResponse,
  earlier: ValueRecord | null,
  text: string,
): ValueRecord | null {
  const { data, ...znode } = node;
  const base = earlier?.base ?? { czxid: node.stat.czxid, version: node.stat.version, content: data };
  const stored = textOf(base.content, node) ?? '';
  if (text === stored) return null;
  const draft = earlier?.draft ?? {
    // Without `raw`, the editor would decode a stored text that looks like Base64 when it opens this draft.
    raw: !isPlainText(stored),
    chosenForm: null,
    shape: shapeOf(stored),
    marked: false,
    toNull: false,
    started: base.content === null,
    form: node.encoding,
    style: false,
  };
  return { base, draft: { ...draft, text }, znode };
}
