import { isReadable } from '@/lib/base/readable';
import type { ProtobufHint } from '@/lib/api/protobuf';
import { schemaFor, unpackOnServer } from '@/lib/queries/values';
import { decodeText, encodeText } from '@/lib/data/values/bytes';
import type { Form } from '@/lib/data/values/reading';
import type { OpenReading } from './open-reading';
import { looksLikeProperties } from './properties';

/**
 * A value opened for a page: what it is packed in, the text inside, and the way back to bytes. Only what would return the
 * value's own bytes is offered for editing.
 */

export const shapes = ['text', 'json', 'xml', 'yaml', 'properties', 'hex', 'base64'] as const;
export type Shape = (typeof shapes)[number];

export interface OpenValue extends OpenReading {
  readonly shape: Shape;
  readonly bom: boolean;
  /** What it was opened with, to open other values in the same way. */
  readonly protobuf: HowToOpen['protobuf'];
}

export interface HowToOpen {
  /** Shows the stored bytes, whatever they could be read as. */
  readonly raw?: boolean;
  /** The form that a person chose. */
  readonly form?: Form | null;
  readonly path?: string;
  /** The message that the value is by its path. */
  readonly protobuf?: { readonly cluster: string; readonly hint: ProtobufHint } | null;
}

export async function openValue(stored: Uint8Array, how: HowToOpen = {}): Promise<OpenValue> {
  const { raw = false, form = null, path = '', protobuf = null } = how;
  const text = decodeText(stored);
  const isPlainText = text !== null && isReadable(text) && !/^[\w+/]{14,}={0,2}$/.test(text);
  const isMessage = protobuf !== null && form === null && stored.length > 0;
  if (raw || ((form === null || form === 'utf-8') && isPlainText && !isMessage))
    return plainValue(stored, text);
  // Most values are plain text and never need the readers of all other forms.
  const { openReading } = await import('./open-reading');
  const schema = protobuf === null ? null : await schemaFor(protobuf.cluster, protobuf.hint);
  const opened = await openReading(stored, { form, path, schema, zstd: unpackOnServer });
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

/** The shape of a text by its look; null (not UTF-8) and what is not readable are hex. */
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

/** Every line is a mapping, a list item, a comment, or indented below one; one `key: value` alone is rather a sentence. */
function looksLikeYaml(text: string): boolean {
  if (/^---(\s|$)/.test(text)) return true;
  const said = text.split(/\r\n|\r|\n/).filter((line) => line.trim() !== '' && !/^\s*#/.test(line));
  if (said.length < 2) return false;
  const structural = /^\s*(- |-$|("[^"]*"|'[^']*'|[^\s:=#][^:=]*):(\s|$))/;
  const nested = /^\s{2,}\S/;
  return (
    structural.test(said[0] as string) && said.every((line) => structural.test(line) || nested.test(line))
  );
}
