import { isReadable } from '@/lib/base/readable';
import { isAvro, readAvro } from './avro';
import { decodeText, sameBytes } from './bytes';
import { decodeAs, encodeAs, guessEncoding, isChineseInDisguise } from './encodings';
import { escapeBytes, isMostlyText, unescapeBytes } from './escaped';
import { isJavaObject, readJavaObject } from './java/stream';
import { canReplaceIn, writeJavaObject } from './java/write';
import { looksLikeMessagePack, readMessagePack } from './message-pack';
import { looksLikeNumber, readNumber, writeNumber } from './numbers';
import { plainText, type Plain } from './plain';
import { parsePlain } from './plain-parse';
import { readBookkeeper, writeBookkeeper } from './products/bookkeeper';
import { hadoop } from './products/hadoop';
import { isHbase, readHbase, writeHbase } from './products/hbase';
import { readByForm, writeByForm } from './products/message-form';
import { readNifi, writeNifi } from './products/nifi';
import { pulsar } from './products/pulsar';
import { readSolr } from './products/solr';
import { readStorm, writeStorm } from './products/storm';
import { looksLikeMessage, readWire } from './protobuf';
import {
  attempt,
  isEncoding,
  records,
  Unreadable,
  unpackedBytesMax,
  type Form,
  type Reading,
  type Schema,
} from './reading';
import { unpack } from './unpack';
import { looksLikeThrift, readThrift } from './thrift/read';
import { readZipList } from './zip';
import type { UnpackZstd } from './zstd';

/**
 * Says what a value is, whatever wrote it. The same code serves the page, the search and tests. It takes at most
 * `unpackedBytesMax` for what it unpacks and a small multiple of that for a text, and ends for any bytes.
 */

export interface ReadOptions {
  /** Where the value stands: some forms are told apart by it alone. */
  readonly path?: string;
  /** The form that a person chose. */
  readonly form?: Form | null;
  readonly bytesMax?: number;
  readonly zstd?: UnpackZstd;
  /** The message that values at this path are, by what users set up. */
  readonly schema?: Schema | null;
}

export async function readValue(stored: Uint8Array, options: ReadOptions = {}): Promise<Reading> {
  const { path = '', form: chosen = null, bytesMax = unpackedBytesMax, schema = null } = options;
  const { layers, inner, stuck } = await unpack(stored, bytesMax, options.zstd);
  const bySchema = chosen === null || chosen === 'schema' ? (schema?.read(inner) ?? null) : null;
  if (bySchema !== null) return { layers, inner, stuck: null, form: 'schema', text: bySchema };
  if (chosen !== null) return { layers, inner, stuck, form: chosen, text: textAs(inner, chosen, path) };
  // A Java object begins as a Java string does.
  const form = stuck === null || stuck === 'java' ? guessForm(inner, path) : null;
  return { layers, inner, stuck, form, text: form === null ? null : textAs(inner, form, path) };
}

/** Each of these is known by marks of its own or by its path. */
const products = ['nifi', 'storm', 'bookkeeper', 'pulsar', 'hadoop', 'solr'] as const;

/** The forms in the order in which one rules out the others; null where it is none of them. */
function guessForm(bytes: Uint8Array, path: string): Form | null {
  const plain = decodeText(bytes);
  if (plain !== null && isReadable(plain)) return isChineseInDisguise(plain) ? 'gb18030' : 'utf-8';
  const fits = (form: Form): boolean => textAs(bytes, form, path) !== null;
  if (isHbase(bytes) && fits('hbase')) return 'hbase';
  if (isJavaObject(bytes) && fits('javaObject')) return 'javaObject';
  if (isAvro(bytes) && fits('avro')) return 'avro';
  if (fits('archive')) return 'archive';
  const product = products.find(fits);
  // A message of four or eight bytes has small numbers too, but does not begin with 0.
  if (product === undefined && looksLikeNumber(bytes)) return 'number';
  if (product !== undefined) return product;
  if (looksLikeMessagePack(bytes) && fits('messagepack')) return 'messagepack';
  if (looksLikeThrift(bytes)) return 'thrift';
  if (looksLikeMessage(bytes)) return 'protobuf';
  return guessEncoding(bytes) ?? (isMostlyText(bytes) ? 'escaped' : null);
}

/** The bytes in a form; null where they are not of it. */
export function textAs(
  bytes: Uint8Array,
  form: Form,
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
        return plainText(readByForm(bytes, path, hadoop));
      case 'nifi':
        return plainText(readNifi(bytes, path));
      case 'storm':
        return plainText(readStorm(bytes, path));
      case 'pulsar':
        return plainText(readByForm(bytes, path, pulsar));
      case 'bookkeeper':
        return plainText(readBookkeeper(bytes, path));
      case 'solr':
        return plainText(readSolr(bytes));
      case 'thrift':
        return plainText(readThrift(bytes));
      case 'protobuf':
        return plainText(readWire(bytes));
      case 'messagepack':
        return plainText(readMessagePack(bytes));
      case 'archive':
        return plainText(readZipList(bytes));
      case 'avro':
        return plainText(readAvro(bytes));
      case 'javaObject':
        return plainText(readJavaObject(bytes, path));
    }
  });
}

/** The binary forms that the bytes can be read in. */
export function formsOf(bytes: Uint8Array, path: string, schema: Schema | null = null): Form[] {
  return records.filter((form) => textAs(bytes, form, path, schema) !== null);
}

/** Bytes for an edited text; null where the form cannot say it. */
export type Encode = (text: string) => Uint8Array | null;

/** How a text of this form becomes bytes again; null where the value's own text would not give its own bytes. */
export function encoderOf(
  { inner, form, text }: Reading,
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

function writerOf(form: Form, before: Uint8Array, path: string): Encode | null {
  if (isEncoding(form)) return (text) => encodeAs(text, form);
  if (form === 'escaped') return unescapeBytes;
  if (form === 'number') return (text) => writeNumber(text, before.length);
  const write = writers[form];
  if (form === 'javaObject' && !canReplaceIn(before)) return null;
  return write === undefined ? null : (text) => attempt(() => write(parsePlain(text), before, path));
}

/** Bytes from what was read of them and edited since. */
type Write = (value: Plain, before: Uint8Array, path: string) => Uint8Array;

const writers: Partial<Record<Form, Write>> = {
  hbase: writeHbase,
  hadoop: (value, before, path) => writeByForm(value, before, path, hadoop),
  nifi: writeNifi,
  storm: writeStorm,
  bookkeeper: writeBookkeeper,
  pulsar: (value, before, path) => writeByForm(value, before, path, pulsar),
  javaObject: writeJavaObject,
};

/** Why a text cannot be written in the form of a value; null where it can, or where only the place of the fault is known. */
export function faultOf(text: string, { inner, form }: Reading, path: string): string | null {
  const write = form === null ? undefined : writers[form];
  try {
    write?.(parsePlain(text), inner, path);
    return null;
  } catch (error) {
    return error instanceof Unreadable ? error.message : null;
  }
}
