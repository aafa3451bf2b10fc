import { isReadable } from '@/lib/base/readable';
import { isAvro, readAvro } from './avro';
import { decodeText, sameBytes } from './bytes';
import { decodeAs, encodeAs, guessEncoding, isMisreadGbk, mayHaveEncoding } from './encodings';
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
  type ValueForm,
  type DecodedValue,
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
  /** The format that the user chose. */
  readonly form?: ValueForm | null;
  readonly bytesMax?: number;
  readonly zstd?: UnpackZstd;
  /** The message type that users assigned to this path. */
  readonly schema?: Schema | null;
}

export async function readValue(stored: Uint8Array, options: ReadValueOptions = {}): Promise<DecodedValue> {
  const { path = '', form: chosen = null, bytesMax = unpackedBytesMax, schema = null } = options;
  const { layers, inner, stuck } = await unpack(stored, bytesMax, options.zstd);
  const bySchema = chosen === null || chosen === 'schema' ? (schema?.read(inner) ?? null) : null;
  if (bySchema !== null) return { layers, inner, stuck: null, form: 'schema', text: bySchema };
  if (chosen !== null) return { layers, inner, stuck, form: chosen, text: textAs(inner, chosen, path) };
  // A Java object can start like a Java string.
  const form = stuck === null || stuck === 'java' ? guessForm(inner, path) : null;
  return { layers, inner, stuck, form, text: form === null ? null : textAs(inner, form, path) };
}

/** Each of these is recognized by its own markers or by its path. */
const products = ['nifi', 'storm', 'bookkeeper', 'pulsar', 'hadoop', 'solr'] as const;

/** Tries the formats in order of precedence. Returns null if none fits. */
export function guessForm(bytes: Uint8Array, path: string): ValueForm | null {
  const plain = decodeText(bytes);
  if (plain !== null && isReadable(plain)) return isMisreadGbk(plain) ? 'gb18030' : 'utf-8';
  const fits = (form: ValueForm): boolean => textAs(bytes, form, path) !== null;
  if (isHbase(bytes) && fits('hbase')) return 'hbase';
  if (isJavaObject(bytes) && fits('javaObject')) return 'javaObject';
  if (isAvro(bytes) && fits('avro')) return 'avro';
  if (fits('archive')) return 'archive';
  const product = products.find(fits);
  // Products come first, because a message of four or eight bytes could also look like a number.
  if (product === undefined && looksLikeNumber(bytes)) return 'number';
  if (product !== undefined) return product;
  if (looksLikeMessagePack(bytes) && fits('messagepack')) return 'messagepack';
  if (looksLikeThrift(bytes)) return 'thrift';
  if (looksLikeMessage(bytes)) return 'protobuf';
  return guessEncoding(bytes) ?? (isMostlyText(bytes) ? 'escaped' : null);
}

/** Longer values are not decoded just to rule a format out. */
const triedBytesMax = 1_024;

/**
 * A quick check of bytes that are not packed, plain text or a number: false only if `guessForm` finds no format at any
 * path. A search of millions of binary values cannot try every decoder on each.
 */
export function mayHaveForm(bytes: Uint8Array): boolean {
  const [first = 0] = bytes;
  // The versions of NiFi and Solr, and the type of a Thrift struct's first field.
  if (first === 1 || first === 2 || (first > 0 && first <= 16 && bytes.at(-1) === 0)) return true;
  if (isHbase(bytes) || isJavaObject(bytes) || isAvro(bytes) || isLedger(bytes) || hasWireFraming(bytes))
    return true;
  if (looksLikeMessagePack(bytes) && (bytes.length > triedBytesMax || textAs(bytes, 'messagepack') !== null))
    return true;
  return bytes.length === 1 || mayHaveEncoding(bytes) || isMostlyText(bytes);
}

/** Decodes the bytes in the given format. Returns null if they do not fit. */
export function textAs(
  bytes: Uint8Array,
  form: ValueForm,
  path = '',
  schema: Schema | null = null,
): string | null {
  if (isEncoding(form)) return decodeAs(bytes, form) ?? decodeAs(bytes, form, true);
  return attempt(() => {
    switch (form) {
      case 'schema':
        return schema?.read(bytes) ?? null;
      case 'escaped':
        return escapeBytes(bytes);
      case 'number':
        return readNumber(bytes);
      case 'hbase':
        return plainText(readHbase(bytes, path));
      case 'hadoop':
        return plainText(readProductMessage(bytes, path, hadoop));
      case 'nifi':
        return plainText(readNifi(bytes, path));
      case 'storm':
        return plainText(readStorm(bytes, path));
      case 'pulsar':
        return plainText(readProductMessage(bytes, path, pulsar));
      case 'bookkeeper':
        return plainText(readBookkeeper(bytes, path));
      case 'solr':
        return plainText(readSolr(bytes));
      case 'thrift':
        return textWithUnpackedFields(readThrift(bytes));
      case 'protobuf':
        return textWithUnpackedFields(readWire(bytes));
      case 'messagepack':
        return textWithUnpackedFields(readMessagePack(bytes));
      case 'archive':
        return plainText(readZipList(bytes));
      case 'avro':
        return textWithUnpackedFields(readAvro(bytes));
      case 'javaObject':
        return plainText(readJavaObject(bytes, path));
    }
  });
}

export function formsOf(bytes: Uint8Array, path: string, schema: Schema | null = null): ValueForm[] {
  return binaryForms.filter((form) => textAs(bytes, form, path, schema) !== null);
}

/** Encodes an edited text. Returns null if the format cannot represent it. */
export type Encode = (text: string) => Uint8Array | null;

/** Returns an encoder, or null if encoding the current text would not reproduce the current bytes. */
export function encoderOf(
  { inner, form, text }: DecodedValue,
  schema: Schema | null = null,
  path = '',
): Encode | null {
  if (form === null || text === null) return null;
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
  const write = writers[form];
  if (form === 'javaObject' && !canReplaceIn(before)) return null;
  return write === undefined ? null : (text) => attempt(() => write(parsePlain(text), before, path));
}

type Write = (value: Plain, before: Uint8Array, path: string) => Uint8Array;

const writers: Partial<Record<ValueForm, Write>> = {
  hbase: writeHbase,
  hadoop: (value, before, path) => writeProductMessage(value, before, path, hadoop),
  nifi: writeNifi,
  storm: writeStorm,
  bookkeeper: writeBookkeeper,
  pulsar: (value, before, path) => writeProductMessage(value, before, path, pulsar),
  javaObject: writeJavaObject,
};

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
