/** What a value can be read as: how its bytes are packed, layer by layer, and what stands inside. */

/** Compressions and other wrappings that hold bytes. A string serialised by Java is one too: it holds a text. */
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

/** Text encodings by the names that browsers know them by. */
export const encodings = [
  'utf-8',
  'gb18030',
  'big5',
  'shift_jis',
  'euc-jp',
  'euc-kr',
  'windows-1252',
  'windows-1251',
  'utf-16le',
  'utf-16be',
] as const;
export type Encoding = (typeof encodings)[number];

/**
 * Forms that are shown as a text made for reading. `schema` is a protobuf message by a descriptor that a user added,
 * `escaped` is text with a few raw bytes in it.
 */
export const records = [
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

export const forms = [...encodings, ...records] as const;
export type Form = (typeof forms)[number];

export function isEncoding(form: Form): form is Encoding {
  return (encodings as readonly string[]).includes(form);
}

/** A message that a user added. */
export interface Schema {
  readonly name: string;
  /** Null where the bytes are no such message. */
  readonly read: (bytes: Uint8Array) => string | null;
  /** Throws where the text is none, and says why. */
  readonly write: (text: string) => Uint8Array;
}

export interface Layer {
  readonly packing: Packing;
  /** The bytes as they were packed. */
  readonly packed: Uint8Array;
}

export interface Reading {
  /** Outermost first. */
  readonly layers: readonly Layer[];
  /** The bytes inside all layers. */
  readonly inner: Uint8Array;
  /** Null where nothing is known that these bytes could be. */
  readonly form: Form | null;
  /** The inner bytes in that form. */
  readonly text: string | null;
  /** What the inner bytes are packed in by their mark, though they do not unpack: they are damaged, or too large. */
  readonly stuck: Packing | null;
}

/** All layers of a value together unpack to no more than this, so a small value cannot fill the memory. */
export const unpackedBytesMax = 16 * 1_048_576;

/** Bytes that are not what they were taken for. */
export class Unreadable extends Error {}

/** What a reading gives; null where the bytes turn out to be something else. */
export function attempt<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    // Bytes of others may break a reader in any way, a full stack included.
    return null;
  }
}
