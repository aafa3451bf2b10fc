import { encodings, type Encoding } from '@/lib/base/encodings';

/** Compressions and other wrappers around bytes. A serialized Java string counts as one. */
export const packings = [
  'gzip',
  'zlib',
  'zip',
  'zstd',
  'lz4',
  'snappy',
  'pulsar',
  'queue',
  'base64',
  'java',
] as const;
export type Packing = (typeof packings)[number];

/**
 * Binary formats that are rendered as text. `schema` is protobuf with a user-defined schema, and `escaped` is text with
 * a few raw bytes.
 */
export const binaryForms = [
  'schema',
  'escaped',
  'number',
  'hbase',
  'hadoop',
  'nifi',
  'storm',
  'pulsar',
  'bookkeeper',
  'solr',
  'protobuf',
  'thrift',
  'messagepack',
  'avro',
  'archive',
  'javaObject',
] as const;
export type BinaryForm = (typeof binaryForms)[number];

export const forms = [...encodings, ...binaryForms] as const;
export type ValueForm = (typeof forms)[number];

export function isEncoding(form: ValueForm): form is Encoding {
  return (encodings as readonly string[]).includes(form);
}

export interface Schema {
  readonly name: string;
  /** Returns null if the bytes are not a message of this type. */
  readonly read: (bytes: Uint8Array) => string | null;
  /** Throws if the text is not a valid message. */
  readonly write: (text: string) => Uint8Array;
}

export interface Layer {
  readonly packing: Packing;
  readonly packed: Uint8Array;
}

export interface DecodedValue {
  /** Outermost first. */
  readonly layers: readonly Layer[];
  /** The bytes inside all layers. */
  readonly inner: Uint8Array;
  /** Null if the format is unknown. */
  readonly form: ValueForm | null;
  /** The inner bytes in that form. */
  readonly text: string | null;
  /** A packing whose magic number was found, but whose data is corrupt or too large to unpack. */
  readonly stuck: Packing | null;
  /** The inner bytes are in no known format, and not text in their encoding. `text` can still show them with escapes. */
  readonly isUndecoded: boolean;
}

/** The limit for all layers together. It protects against decompression bombs. */
export const unpackedBytesMax = 16 * 1_048_576;

export class ValueFormatError extends Error {}

export function attempt<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    // Untrusted bytes can break a reader in any way, including a stack overflow.
    return null;
  }
}
