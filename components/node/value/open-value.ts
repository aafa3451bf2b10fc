import { decodeAs } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { isReadable } from '@/lib/base/readable';
import type { ProtobufHint } from '@/lib/api/protobuf';
import { shapeOf, type Shape } from '@/lib/data/formats/shape';
import { schemaFor, unpackOnServer } from '@/lib/queries/values';
import { decodeText, sameBytes } from '@/lib/data/values/bytes';
import { isEncoding, type ValueForm } from '@/lib/data/values/decoded-value';
import { codecOf, utf8Codec, type TextCodec } from '@/lib/data/values/text-codec';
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
  /** The encoding that is declared for the path. */
  readonly encoding?: Encoding;
  /** The protobuf message that is assigned to the value's path. */
  readonly protobuf?: { readonly cluster: string; readonly hint: ProtobufHint } | null;
}

/** Whether a text needs no decoder: it is readable, and does not look like Base64. */
export const isPlainText = (text: string | null): boolean =>
  text !== null && isReadable(text) && !/^[\w+/]{14,}={0,2}$/.test(text);

const textEncodingOf = ({ form = null, encoding = 'utf-8' }: OpenValueOptions): Encoding =>
  form !== null && isEncoding(form) ? form : encoding;

/** Opens a value that needs no decoder, and no encoder but UTF-8. Returns null for any other. */
export function openPlainValue(stored: Uint8Array, options: OpenValueOptions): OpenValue | null {
  const { raw = false, form = null, protobuf = null } = options;
  if (textEncodingOf(options) !== 'utf-8') return null;
  const text = decodeText(stored);
  const isMessage = protobuf !== null && form === null && stored.length > 0;
  const isPlain = raw || ((form === null || form === 'utf-8') && isPlainText(text) && !isMessage);
  return isPlain ? plainValue(stored, text, utf8Codec, options) : null;
}

export async function openValue(stored: Uint8Array, options: OpenValueOptions = {}): Promise<OpenValue> {
  const { raw = false, form = null, path = '', protobuf = null, encoding } = options;
  const plain = openPlainValue(stored, options);
  if (plain !== null) return plain;
  if (raw || (form === null && stored.length === 0)) {
    const codec = await codecOf(textEncodingOf(options));
    return plainValue(stored, exactText(stored, codec), codec, options);
  }
  // Most values are plain text and do not need the decoders, so these are loaded on demand.
  const { decodeForEditing: decode } = await import('./decode-for-editing');
  const schema = protobuf === null ? null : await schemaFor(protobuf.cluster, protobuf.hint);
  const opened = await decode(stored, { form, path, encoding, schema, zstd: unpackOnServer });
  return {
    ...opened,
    protobuf,
    shape: shapeOf(opened.text, path),
    bom: opened.text?.startsWith('\uFEFF') ?? false,
  };
}

/** Returns null unless encoding the text reproduces the bytes. Some encodings have two codes for one character. */
function exactText(bytes: Uint8Array, { encoding, encode }: TextCodec): string | null {
  const text = decodeAs(bytes, encoding);
  return text !== null && sameBytes(encode(text), bytes) ? text : null;
}

function plainValue(
  stored: Uint8Array,
  text: string | null,
  codec: TextCodec,
  { path = '', encoding = 'utf-8' }: OpenValueOptions,
): OpenValue {
  return {
    layers: [],
    inner: stored,
    form: text === null ? null : codec.encoding,
    text,
    isUndecoded: false,
    declared: encoding,
    codec,
    shape: shapeOf(text, path),
    bom: text?.startsWith('\uFEFF') ?? false,
    stuck: null,
    otherForms: [],
    pack: (content) => content,
    encode: codec.encode,
    decode: (content) => exactText(content, codec),
    explain: () => null,
    protobuf: null,
  };
}

/** Returns the encoding that pages name for a text: any but UTF-8, and also UTF-8 where another is declared. */
export function namedEncodingOf({ form, declared }: OpenValue): Encoding | null {
  return form !== null && isEncoding(form) && (form !== 'utf-8' || declared !== 'utf-8') ? form : null;
}
