import { isReadable } from '@/lib/base/readable';
import type { ProtobufHint } from '@/lib/api/protobuf';
import { schemaFor, unpackOnServer } from '@/lib/queries/values';
import { decodeText, encodeText } from '@/lib/data/values/bytes';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import type { EditableDecoding } from './decode-for-editing';
import { looksLikeProperties } from './properties';

/**
 * Opens a value for display: unpacks it, decodes its text and provides the reverse steps. A decoded value is editable
 * only if these steps reproduce the original bytes.
 */

export const shapes = ['text', 'json', 'xml', 'yaml', 'properties', 'hex', 'base64'] as const;
export type Shape = (typeof shapes)[number];

export interface OpenValue extends EditableDecoding {
  readonly shape: Shape;
  readonly bom: boolean;
  /** The protobuf option that was used, so that other values can be opened in the same way. */
  readonly protobuf: OpenValueOptions['protobuf'];
}

export interface OpenValueOptions {
  /** Shows the stored bytes without unpacking or decoding them. */
  readonly raw?: boolean;
  /** The form that the user selected. */
  readonly form?: ValueForm | null;
  readonly path?: string;
  /** The protobuf message that is assigned to the value's path. */
  readonly protobuf?: { readonly cluster: string; readonly hint: ProtobufHint } | null;
}

/** Whether a text needs no decoder: it is readable, and does not look like Base64. */
export const isPlainText = (text: string | null): boolean =>
  text !== null && isReadable(text) && !/^[\w+/]{14,}={0,2}$/.test(text);

export async function openValue(stored: Uint8Array, options: OpenValueOptions = {}): Promise<OpenValue> {
  const { raw = false, form = null, path = '', protobuf = null } = options;
  const text = decodeText(stored);
  const isMessage = protobuf !== null && form === null && stored.length > 0;
  if (raw || ((form === null || form === 'utf-8') && isPlainText(text) && !isMessage))
    return plainValue(stored, text);
  // Most values are plain text and do not need the decoders, so these are loaded on demand.
  const { decodeForEditing: decode } = await import('./decode-for-editing');
  const schema = protobuf === null ? null : await schemaFor(protobuf.cluster, protobuf.hint);
  const opened = await decode(stored, { form, path, schema, zstd: unpackOnServer });
  return {
    ...opened,
    protobuf,
    shape: shapeOf(opened.text),
    bom: opened.text?.startsWith('\uFEFF') ?? false,
  };
}

function plainValue(stored: Uint8Array, text: string | null): OpenValue {
  return {
    layers: [],
    inner: stored,
    form: text === null ? null : 'utf-8',
    text,
    shape: shapeOf(text),
    bom: text?.startsWith('\uFEFF') ?? false,
    stuck: null,
    otherForms: [],
    pack: (content) => content,
    encode: encodeText,
    decode: decodeText,
    explain: () => null,
    protobuf: null,
  };
}

/** Detects the shape of a text. Returns hex for null (not UTF-8) and for unreadable text. */
export function shapeOf(text: string | null): Shape {
  if (text === null || !isReadable(text)) return 'hex';
  const body = text.replace(/^\uFEFF/, '').trim();
  if (/^[{["]/.test(body) && isJson(body)) return 'json';
  if (/^<(\?xml|!DOCTYPE|!--|[A-Za-z_])/.test(body) && body.endsWith('>')) return 'xml';
  if (looksLikeYaml(body)) return 'yaml';
  if (looksLikeProperties(body)) return 'properties';
  return 'text';
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Every line must be a mapping, a list item, a comment or indented. A single `key: value` is more likely a sentence. */
function looksLikeYaml(text: string): boolean {
  if (/^---(\s|$)/.test(text)) return true;
  const contentLines = text.split(/\r\n|\r|\n/).filter((line) => line.trim() !== '' && !/^\s*#/.test(line));
  if (contentLines.length < 2) return false;
  const structural = /^\s*(- |-$|("[^"]*"|'[^']*'|[^\s:=#][^:=]*):(\s|$))/;
  const nested = /^\s{2,}\S/;
  return (
    structural.test(contentLines[0] as string) &&
    contentLines.every((line) => structural.test(line) || nested.test(line))
  );
}
