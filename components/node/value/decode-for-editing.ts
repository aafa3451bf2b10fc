import {
  encoderOf,
  encodingErrorOf,
  formsOf,
  readValue,
  textAs,
  type ReadValueOptions,
} from '@/lib/data/values/read';
import type { Packing, ValueForm } from '@/lib/data/values/decoded-value';
import { packerOf } from '@/lib/data/values/unpack';

/** A value unpacked and decoded for display. */
export interface EditableDecoding {
  /** Outermost first. */
  readonly layers: readonly Packing[];
  /** The unpacked bytes, or the stored bytes if there are no layers. */
  readonly inner: Uint8Array;
  /** Null if the bytes match no known form. They can then be shown only as hex or base64. */
  readonly form: ValueForm | null;
  readonly text: string | null;
  /** The packing that the magic bytes indicate, if unpacking failed. */
  readonly stuck: Packing | null;
  /** The binary forms that could be chosen instead. */
  readonly otherForms: readonly ValueForm[];
  /** Packs other content in the same way. Null if packing does not reproduce the original bytes. */
  readonly pack: ((content: Uint8Array) => Uint8Array) | null;
  /** Encodes a text, or returns null if it cannot. Null itself if encoding does not reproduce the original bytes. */
  readonly encode: ((text: string) => Uint8Array | null) | null;
  readonly decode: (content: Uint8Array) => string | null;
  /** Returns why a text cannot be encoded, if the form reports more than a position. */
  readonly explain: (text: string) => string | null;
}

/** Decodes a value that is not plain text. This module is loaded on first use. */
export async function decodeForEditing(
  stored: Uint8Array,
  options: ReadValueOptions,
): Promise<EditableDecoding> {
  const { path = '', schema = null } = options;
  const reading = await readValue(stored, options);
  const { layers, inner, form, text, stuck } = reading;
  return {
    layers: layers.map(({ packing }) => packing),
    inner,
    form,
    text,
    stuck: stuck === 'java' ? null : stuck,
    otherForms: formsOf(inner, path, schema),
    pack: packerOf(reading),
    encode: encoderOf(reading, schema, path),
    decode: (content) => (form === null ? null : textAs(content, form, path, schema)),
    explain: (text) =>
      form === 'schema' && schema !== null
        ? reasonOf(() => schema.write(text))
        : encodingErrorOf(text, reading, path),
  };
}

/** Returns the message of the error that `attempt` throws, or null if it succeeds. */
function reasonOf(attempt: () => unknown): string | null {
  try {
    attempt();
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
