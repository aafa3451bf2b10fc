import { encoderOf, faultOf, formsOf, readValue, textAs, type ReadOptions } from '@/lib/data/values/read';
import type { Packing, Form } from '@/lib/data/values/reading';
import { packerOf } from '@/lib/data/values/unpack';

/** A value in the form that people read. */
export interface OpenReading {
  /** Outermost first. */
  readonly layers: readonly Packing[];
  /** The bytes inside of them; the stored bytes themselves where there are none. */
  readonly inner: Uint8Array;
  /** Null where nothing is known that the bytes could be; then only hex and base64 are honest. */
  readonly form: Form | null;
  readonly text: string | null;
  /** What the bytes are packed in by their mark, though they do not unpack. */
  readonly stuck: Packing | null;
  /** The binary forms that could be chosen instead. */
  readonly otherForms: readonly Form[];
  /** Other content packed in the same way; null where packing would not give the value's own bytes again. */
  readonly pack: ((content: Uint8Array) => Uint8Array) | null;
  /** A text as bytes of the form, null where it has none; null itself where the value's own text would give other ones. */
  readonly encode: ((text: string) => Uint8Array | null) | null;
  readonly decode: (content: Uint8Array) => string | null;
  /** Why a text has no bytes, where the form knows more than the place. */
  readonly explain: (text: string) => string | null;
}

/** Opens what is no plain text. Loaded when such a value is first met. */
export async function openReading(stored: Uint8Array, options: ReadOptions): Promise<OpenReading> {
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
        : faultOf(text, reading, path),
  };
}

/** Why something fails; null where it works. */
function reasonOf(attempt: () => unknown): string | null {
  try {
    attempt();
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
