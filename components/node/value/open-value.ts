import { isReadable } from '@/lib/base/readable';
import type { ProtobufHint } from '@/lib/api/protobuf';
import { shapeOf, type Shape } from '@/lib/data/formats/shape';
import { schemaFor, unpackOnServer } from '@/lib/queries/values';
import { decodeText, encodeText } from '@/lib/data/values/bytes';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import type { EditableDecoding } from './decode-for-editing';

/**
 * Opens a value for display: unpacks it, decodes its text and provides the reverse steps. A decoded value is editable
 * only if these steps reproduce the original bytes.
 */

export { isJson } from '@/lib/data/formats/json-text';
export { shapeOf, shapes, type Shape } from '@/lib/data/formats/shape';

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

/** Opens a value that needs no decoder. Returns null for any other. */
export function openPlainValue(stored: Uint8Array, options: OpenValueOptions): OpenValue | null {
  const { raw = false, form = null, path = '', protobuf = null } = options;
  const text = decodeText(stored);
  const isMessage = protobuf !== null && form === null && stored.length > 0;
  const isPlain = raw || ((form === null || form === 'utf-8') && isPlainText(text) && !isMessage);
  return isPlain ? plainValue(stored, text, path) : null;
}

export async function openValue(stored: Uint8Array, options: OpenValueOptions = {}): Promise<OpenValue> {
  const { form = null, path = '', protobuf = null } = options;
  const plain = openPlainValue(stored, options);
  if (plain !== null) return plain;
  // Most values are plain text and do not need the decoders, so these are loaded on demand.
  const { decodeForEditing: decode } = await import('./decode-for-editing');
  const schema = protobuf === null ? null : await schemaFor(protobuf.cluster, protobuf.hint);
  const opened = await decode(stored, { form, path, schema, zstd: unpackOnServer });
  return {
    ...opened,
    protobuf,
    shape: shapeOf(opened.text, path),
    bom: opened.text?.startsWith('\uFEFF') ?? false,
  };
}

function plainValue(stored: Uint8Array, text: string | null, path: string): OpenValue {
  return {
    layers: [],
    inner: stored,
    form: text === null ? null : 'utf-8',
    text,
    shape: shapeOf(text, path),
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
