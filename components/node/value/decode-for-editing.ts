import type { Encoding } from '@/lib/base/encodings';
import {
  encoderOf,
  encodingErrorOf,
  encodingInside,
  formsOf,
  readValue,
  textAs,
  type ReadValueOptions,
} from '@/lib/data/values/read';
import { isEncoding, type Packing, type ValueForm } from '@/lib/data/values/decoded-value';
import { codecOf, type TextCodec } from '@/lib/data/values/text-codec';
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
  /** The bytes are in no known format, and not text in their encoding. */
  readonly isUndecoded: boolean;
  /** The encoding of text inside the layers, unless the user chooses another. */
  readonly declared: Encoding;
  /** For the chosen encoding, or else the declared one. */
  readonly codec: TextCodec;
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
  const { path = '', schema = null, encoding = 'utf-8' } = options;
  const reading = await readValue(stored, options);
  const { layers, inner, form, text, stuck, isUndecoded } = reading;
  const declared = encodingInside(layers, encoding);
  return {
    layers: layers.map(({ packing }) => packing),
    inner,
    form,
    text,
    isUndecoded,
    declared,
    codec: await codecOf(form !== null && isEncoding(form) ? form : declared),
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
