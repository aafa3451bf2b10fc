import { Deflate, Inflate, deflate, gzip, type DeflateOptions, type ZStream } from 'pako';
import { joinByteArrays, startsWith, uint32LeAt } from './bytes';
import { ValueFormatError } from './decoded-value';

// pako returns the same bytes again, which the browsers' own streams do not.

/**
 * gzip and zlib. pako is a port of zlib, so the original settings reproduce the original bytes. The browsers'
 * compression streams cannot do that.
 */
export type DeflateKind = 'gzip' | 'zlib';

export function deflateKind(bytes: Uint8Array): DeflateKind | null {
  if (bytes.length >= 18 && startsWith(bytes, [0x1f, 0x8b, 0x08])) return 'gzip';
  const [method = 0, flags = 0] = bytes;
  const isZlib = (method & 15) === 8 && method >> 4 <= 7 && (method * 256 + flags) % 31 === 0;
  return isZlib && bytes.length >= 8 ? 'zlib' : null;
}

/** `raw`: without the header and the checksum. */
export function inflate(bytes: Uint8Array, bytesMax: number, raw = false): Uint8Array {
  const stream = new Inflate({ chunkSize: 65_536, raw });
  const chunks: Uint8Array[] = [];
  let length = 0;
  let input: ZStream | null = null;
  stream.onStart = (started) => {
    input = started;
  };
  stream.onData = (chunk) => {
    length += chunk.length;
    if (length > bytesMax) throw new ValueFormatError(`more than ${bytesMax} bytes`);
    chunks.push(chunk);
  };
  const isComplete = stream.push(bytes, true) && stream.ended && stream.err === 0;
  const left = (input as ZStream | null)?.avail_in ?? 0;
  if (!isComplete || left > 0) throw new ValueFormatError('not a whole stream');
  return joinByteArrays(chunks);
}

const levels = [6, 9, 1, 5, 4, 3, 2, 7, 8];

/** Returns a compressor with the settings of `packed`, or null if no zlib settings reproduce these exact bytes. */
export function deflateLike(
  kind: DeflateKind,
  packed: Uint8Array,
  content: Uint8Array,
): ((content: Uint8Array) => Uint8Array) | null {
  const header = packed.subarray(0, headerLength(kind, packed));
  const settings = settingsOf(
    packed.subarray(header.length, packed.length - (kind === 'gzip' ? 8 : 4)),
    content,
  );
  if (settings === null) return null;
  return (next) => {
    const fresh = kind === 'gzip' ? gzip(next, settings) : deflate(next, settings);
    return joinByteArrays([header, fresh.subarray(headerLength(kind, fresh))]);
  };
}

/** Like `deflateLike`, but without header and checksum, as in zip files. */
export function rawDeflateLike(
  packed: Uint8Array,
  content: Uint8Array,
): ((content: Uint8Array) => Uint8Array) | null {
  const settings = settingsOf(packed, content);
  return settings && ((next) => deflate(next, { ...settings, raw: true }));
}

/** Returns the CRC-32 that gzip and zip use. */
export function checksumOf(content: Uint8Array): number {
  return uint32LeAt(gzip(content, { level: 0 }).subarray(-8), 0);
}

function settingsOf(body: Uint8Array, content: Uint8Array): DeflateOptions | null {
  const variants = levels.flatMap((level) => [
    { level, legacyHash: true },
    { level, legacyHash: false },
  ]);
  return variants.find((one) => reproduces(one, content, body)) ?? null;
}

/** Stops at the first chunk that differs. */
function reproduces(settings: DeflateOptions, content: Uint8Array, body: Uint8Array): boolean {
  const stream = new Deflate({ ...settings, raw: true });
  let at = 0;
  stream.onData = (chunk) => {
    if (!startsWith(body.subarray(at), chunk)) throw new ValueFormatError('other bytes');
    at += chunk.length;
  };
  try {
    return stream.push(content, true) && at === body.length;
  } catch {
    return false;
  }
}

/** A gzip header has ten bytes. Its flags add extra fields, a name, a comment and a checksum. */
function headerLength(kind: DeflateKind, bytes: Uint8Array): number {
  if (kind === 'zlib') return 2;
  const flags = bytes[3]!;
  let at = 10;
  if (flags & 4) at += 2 + (bytes[at]! | (bytes[at + 1]! << 8));
  for (const flag of [8, 16]) if (flags & flag) at = bytes.indexOf(0, at) + 1;
  return flags & 2 ? at + 2 : at;
}
