import { decodeAs, textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { isAvro, readAvro } from './avro';
import { sameBytes } from './bytes';
import { encodeAs } from './encode-text';
import { escapeBytes, isMostlyText, unescapeBytes } from './escaped';
import { isJavaObject, readJavaObject } from './java/stream';
import { canReplaceIn, writeJavaObject } from './java/write';
import { looksLikeMessagePack, readMessagePack } from './message-pack';
import { looksLikeNumber, readNumber, writeNumber } from './numbers';
import { textWithUnpackedFields } from './packed-fields';
import { plainText, type Plain } from './plain';
import { parsePlain } from './plain-parse';
import { isLedger, readBookkeeper, writeBookkeeper } from './products/bookkeeper';
import { hadoop } from './products/hadoop';
import { isHbase, readHbase, writeHbase } from './products/hbase';
import { readProductMessage, writeProductMessage } from './products/product-messages';
import { readNifi, writeNifi } from './products/nifi';
import { pulsar } from './products/pulsar';
import { readSolr } from './products/solr';
import { readStorm, writeStorm } from './products/storm';
import { hasWireFraming, looksLikeMessage, readWire } from './protobuf';
import {
  attempt,
  isEncoding,
  binaryForms,
  ValueFormatError,
  unpackedBytesMax,
  type BinaryForm,
  type ValueForm,
  type DecodedValue,
  type Layer,
  type Schema,
} from './decoded-value';
import { unpack } from './unpack';
import { looksLikeThrift, readThrift } from './thrift/read';
import { readZipList } from './zip';
import type { UnpackZstd } from './zstd';

/**
 * Detects and decodes the format of a value, for pages and for search. It unpacks at most `unpackedBytesMax`, uses a
 * small multiple of that for text, and terminates on any input.
 */

export interface ReadValueOptions {
  /** The znode's path. Some formats can only be recognized by it. */
  readonly path?: string;
  /** The encoding that is declared for that path. */
  readonly encoding?: Encoding;
  /** The format that the user chose. */
  readonly form?: ValueForm | null;
  readonly bytesMax?: number;
  /** Without it, a value that is packed with Zstandard stays packed. */
  readonly zstd?: UnpackZstd;
  /** The message type that users assigned to this path. */
  readonly schema?: Schema | null;
}

/** Java's strings have their own encoding, and Base64 is only recognized around UTF-8. */
export const encodingInside = (layers: readonly Layer[], declared: Encoding): Encoding =>
  ['java', 'base64'].includes(layers.at(-1)?.packing ?? '') ? 'utf-8' : declared;

export async function readValue(stored: Uint8Array, options: ReadValueOptions = {}): Promise<DecodedValue> {
  const { path = '', form: chosen = null, bytesMax = unpackedBytesMax, schema = null } = options;
  const unpacked = { ...(await unpack(stored, bytesMax, options.zstd)), isUndecoded: false };
  const { layers, inner, stuck } = unpacked;
  const bySchema = chosen === null || chosen === 'schema' ? (schema?.read(inner) ?? null) : null;
  if (bySchema !== null) return { ...unpacked, stuck: null, form: 'schema', text: bySchema };
  // A Java object can start like a Java string.
  if (chosen === null && stuck !== null && stuck !== 'java') return { ...unpacked, form: null, text: null };
  const encoding = encodingInside(layers, options.encoding ?? 'utf-8');
  const form = chosen ?? guessForm(inner, path, encoding);
  if (form === null) return { ...unpacked, form, text: null, isUndecoded: stuck === null };
  const text = textAs(inner, form, path);
  // Escapes are added to UTF-8, so they are the whole truth only if just control characters need them.
  const hidesText = form === 'escaped' && (encoding !== 'utf-8' || decodeAs(inner, encoding) === null);
  return { ...unpacked, form, text, isUndecoded: hidesText || (isEncoding(form) && text === null) };
}

/** The user assigns a schema, and `escaped` is the last resort. */
type DetectedForm = Exclude<BinaryForm, 'schema' | 'escaped'>;

interface Format {
  /** Throws, or returns null, if the bytes do not fit. */
  readonly read: (bytes: Uint8Array, path: string) => string | null;
  /** Whether to show the bytes in this format by default. `isDecodable` tries `read`. */
  readonly detect: (bytes: Uint8Array, isDecodable: () => boolean) => boolean;
  /** Its part of `mayHaveForm`. Null if the callers recognize the format before they ask. */
  readonly quickCheck: ((bytes: Uint8Array) => boolean) | null;
}

/** For a reader that recognizes its format by its own markers or by the path. */
const ifDecodable: Format['detect'] = (_, isDecodable) => isDecodable();

/** A struct begins with the type of its first field. */
function hasThriftFraming(bytes: Uint8Array): boolean {
  const first = bytes[0] ?? 0;
  return first > 0 && first <= 16 && bytes.at(-1) === 0;
}

/** Longer values are not decoded just to rule a format out. */
const triedBytesMax = 1_024;

/** In order of precedence. */
const formats: Record<DetectedForm, Format> = {
  hbase: {
    read: (bytes, path) => plainText(readHbase(bytes, path)),
    detect: (bytes, isDecodable) => isHbase(bytes) && isDecodable(),
    quickCheck: isHbase,
  },
  javaObject: {
    read: (bytes, path) => plainText(readJavaObject(bytes, path)),
    detect: (bytes, isDecodable) => isJavaObject(bytes) && isDecodable(),
    quickCheck: isJavaObject,
  },
  avro: {
    read: (bytes) => textWithUnpackedFields(readAvro(bytes)),
    detect: (bytes, isDecodable) => isAvro(bytes) && isDecodable(),
    quickCheck: isAvro,
  },
  archive: { read: (bytes) => plainText(readZipList(bytes)), detect: ifDecodable, quickCheck: null },
  // The values of NiFi and Solr begin with their version.
  nifi: {
    read: (bytes, path) => plainText(readNifi(bytes, path)),
    detect: ifDecodable,
    quickCheck: (bytes) => bytes[0] === 1,
  },
  storm: {
    read: (bytes, path) => plainText(readStorm(bytes, path)),
    detect: ifDecodable,
    quickCheck: hasThriftFraming,
  },
  bookkeeper: {
    read: (bytes, path) => plainText(readBookkeeper(bytes, path)),
    detect: ifDecodable,
    // `protobuf` covers its other values.
    quickCheck: isLedger,
  },
  pulsar: {
    read: (bytes, path) => plainText(readProductMessage(bytes, path, pulsar)),
    detect: ifDecodable,
    quickCheck: hasWireFraming,
  },
  hadoop: {
    read: (bytes, path) => plainText(readProductMessage(bytes, path, hadoop)),
    detect: ifDecodable,
    quickCheck: hasWireFraming,
  },
  solr: {
    read: (bytes) => plainText(readSolr(bytes)),
    detect: ifDecodable,
    quickCheck: (bytes) => bytes[0] === 2,
  },
  // Products come first, because a message of four or eight bytes could also look like a number.
  number: { read: (bytes) => readNumber(bytes), detect: (bytes) => looksLikeNumber(bytes), quickCheck: null },
  messagepack: {
    read: (bytes) => textWithUnpackedFields(readMessagePack(bytes)),
    detect: (bytes, isDecodable) => looksLikeMessagePack(bytes) && isDecodable(),
    quickCheck: (bytes) =>
      looksLikeMessagePack(bytes) && (bytes.length > triedBytesMax || textAs(bytes, 'messagepack') !== null),
  },
  thrift: {
    read: (bytes) => textWithUnpackedFields(readThrift(bytes)),
    detect: (bytes) => looksLikeThrift(bytes),
    quickCheck: hasThriftFraming,
  },
  protobuf: {
    read: (bytes) => textWithUnpackedFields(readWire(bytes)),
    detect: (bytes) => looksLikeMessage(bytes),
    quickCheck: hasWireFraming,
  },
};

const detectedForms = Object.keys(formats) as DetectedForm[];
const quickChecks = [...new Set(detectedForms.flatMap((form) => formats[form].quickCheck ?? []))];

/** Tries text in the declared encoding, then the binary formats in order of precedence. Returns null if none fits. */
export function guessForm(bytes: Uint8Array, path: string, encoding: Encoding): ValueForm | null {
  if (textIn(bytes, encoding) !== null) return encoding;
  const detected = detectedForms.find((form) =>
    formats[form].detect(bytes, () => textAs(bytes, form, path) !== null),
  );
  return detected ?? (isMostlyText(bytes) ? 'escaped' : null);
}

/**
 * A quick check of bytes that are not packed, plain text or a number: false only if `guessForm` finds no format at any
 * path. A search of millions of binary values cannot try every decoder on each.
 */
export function mayHaveForm(bytes: Uint8Array): boolean {
  if (quickChecks.some((check) => check(bytes))) return true;
  return bytes.length === 1 || isMostlyText(bytes);
}

/** Decodes the bytes in the given format. Returns null if they do not fit. */
export function textAs(
  bytes: Uint8Array,
  form: ValueForm,
  path = '',
  schema: Schema | null = null,
): string | null {
  if (isEncoding(form)) return decodeAs(bytes, form);
  return attempt(() => {
    if (form === 'schema') return schema?.read(bytes) ?? null;
    return form === 'escaped' ? escapeBytes(bytes) : formats[form].read(bytes, path);
  });
}

export function formsOf(bytes: Uint8Array, path: string, schema: Schema | null = null): ValueForm[] {
  return binaryForms.filter((form) => textAs(bytes, form, path, schema) !== null);
}

/** Encodes an edited text. Returns null if the format cannot represent it. */
export type Encode = (text: string) => Uint8Array | null;

/** Returns an encoder, or null if encoding the current text would not reproduce the current bytes. */
export function encoderOf(
  { inner, form, text, isUndecoded }: DecodedValue,
  schema: Schema | null = null,
  path = '',
): Encode | null {
  if (form === null || text === null || isUndecoded) return null;
  const encode = form === 'schema' ? writerBy(schema) : writerOf(form, inner, path);
  const again = encode === null ? null : encode(text);
  return again !== null && sameBytes(again, inner) ? encode : null;
}

function writerBy(schema: Schema | null): Encode | null {
  return schema === null ? null : (text) => attempt(() => schema.write(text));
}

function writerOf(form: ValueForm, before: Uint8Array, path: string): Encode | null {
  if (isEncoding(form)) return (text) => encodeAs(text, form);
  if (form === 'escaped') return unescapeBytes;
  if (form === 'number') return (text) => writeNumber(text, before.length);
  const write = writers[form] ?? null;
  if (form === 'javaObject' && !canReplaceIn(before)) return null;
  return write === null ? null : (text) => attempt(() => write(parsePlain(text), before, path));
}

type Write = (value: Plain, before: Uint8Array, path: string) => Uint8Array;

/** Null for a format that is read-only. */
const writers: Partial<Record<ValueForm, Write | null>> = {
  hbase: writeHbase,
  hadoop: (value, before, path) => writeProductMessage(value, before, path, hadoop),
  nifi: writeNifi,
  storm: writeStorm,
  bookkeeper: writeBookkeeper,
  pulsar: (value, before, path) => writeProductMessage(value, before, path, pulsar),
  javaObject: writeJavaObject,
  solr: null,
  protobuf: null,
  thrift: null,
  messagepack: null,
  avro: null,
  archive: null,
} satisfies Record<Exclude<DetectedForm, 'number'>, Write | null>;

/** Returns why the text cannot be encoded in the value's format. Returns null if it can, or if there is no message. */
export function encodingErrorOf(text: string, { inner, form }: DecodedValue, path: string): string | null {
  const write = form === null ? undefined : writers[form];
  try {
    write?.(parsePlain(text), inner, path);
    return null;
  } catch (error) {
    return error instanceof ValueFormatError ? error.message : null;
  }
}
