import { ByteWriter } from './byte-writer';
import { startsWith } from './bytes';
import { deflateLike, inflate } from './deflate';
import { defineMessages } from './definitions';
import { unpackLz4Block } from './lz4';
import type { Plain } from './plain';
import { readMessage } from './protobuf';
import { writeMessage } from './protobuf-write';
import { ValueFormatError } from './decoded-value';
import { unpackSnappy } from './snappy';
import type { UnpackZstd } from './zstd';

/** Apache Pulsar's compression of ledger and cursor metadata: magic, header length, header, compressed bytes. */

const magic = [0x47, 0x78, 0, 0];
const header = defineMessages(`
  Compression = NONE LZ4 ZLIB ZSTD SNAPPY
  Header: 1 compressionType Compression!, 2 uncompressedSize int!
`)('Header');

export function isPulsarPacked(bytes: Uint8Array): boolean {
  return startsWith(bytes, magic) && bytes.length > 10;
}

function partsOf(bytes: Uint8Array) {
  const from = 6;
  const length = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getUint32(2);
  const found = readMessage(bytes.subarray(from, from + length), header, true) as ReadonlyMap<string, Plain>;
  return {
    method: found.get('compressionType'),
    size: Number(found.get('uncompressedSize')),
    packed: bytes.subarray(from + length),
  };
}

export async function unpackPulsar(
  bytes: Uint8Array,
  bytesMax: number,
  zstd: UnpackZstd,
): Promise<Uint8Array> {
  const { method, size, packed } = partsOf(bytes);
  const content = await unpackBy(method, packed, bytesMax, zstd);
  if (content.length !== size) throw new ValueFormatError('the size does not match');
  return content;
}

async function unpackBy(method: Plain | undefined, packed: Uint8Array, bytesMax: number, zstd: UnpackZstd) {
  switch (method) {
    case 'LZ4':
      return unpackLz4Block(packed, bytesMax);
    case 'ZLIB':
      return inflate(packed, bytesMax);
    case 'ZSTD':
      return zstd(packed, bytesMax);
    case 'SNAPPY':
      return unpackSnappy(packed, bytesMax);
    default:
      throw new ValueFormatError('packed in an unknown way');
  }
}

/** Only zlib can reproduce the original bytes. */
export function pulsarLike(
  bytes: Uint8Array,
  content: Uint8Array,
): ((content: Uint8Array) => Uint8Array) | null {
  const { method, packed } = partsOf(bytes);
  const pack = method === 'ZLIB' ? deflateLike('zlib', packed, content) : null;
  if (pack === null) return null;
  return (next) => {
    const head = writeMessage(
      new Map<string, Plain>([
        ['compressionType', 'ZLIB'],
        ['uncompressedSize', next.length],
      ]),
      header,
    );
    return new ByteWriter().u16(0x4778).i32(head.length).raw(head).raw(pack(next)).finish();
  };
}
