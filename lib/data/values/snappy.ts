import { snappyStreamHeaderBytes, snappyStreamMagic, uncompressBlock } from '@/lib/base/snappy-block';
import { startsWith } from './bytes';
import { DecompressionBuffer } from './output';
import { ValueFormatError } from './decoded-value';

/**
 * Reads Snappy's frame format, snappy-java's stream and raw blocks. The existing package loops forever on some corrupt
 * blocks.
 */

const frameMagic = [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59];

export function isSnappy(bytes: Uint8Array): boolean {
  return startsWith(bytes, frameMagic) || startsWith(bytes, snappyStreamMagic);
}

export function unpackSnappy(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const output = new DecompressionBuffer(bytesMax);
  if (startsWith(bytes, frameMagic)) readFrames(bytes, output);
  else if (startsWith(bytes, snappyStreamMagic)) readJavaBlocks(bytes, output);
  else readBlock(bytes, output);
  return output.finish();
}

/** Each chunk has a type and a three-byte length. Data chunks start with a checksum. */
function readFrames(bytes: Uint8Array, output: DecompressionBuffer): void {
  for (let at = 0; at < bytes.length;) {
    const type = bytes[at]!;
    const length = (bytes[at + 1] ?? 0) | ((bytes[at + 2] ?? 0) << 8) | ((bytes[at + 3] ?? 0) << 16);
    const from = at + 4;
    at = from + length;
    if (at > bytes.length) throw new ValueFormatError('a chunk is cut off');
    if (type === 0) readBlock(bytes.subarray(from + 4, at), output);
    else if (type === 1) output.append(bytes, from + 4, length - 4);
    else if (type < 0x80) throw new ValueFormatError('an unknown chunk');
  }
}

function readJavaBlocks(bytes: Uint8Array, output: DecompressionBuffer): void {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let at = snappyStreamHeaderBytes; at < bytes.length;) {
    const length = view.getUint32(at);
    at += 4 + length;
    if (at > bytes.length) throw new ValueFormatError('a block is cut off');
    readBlock(bytes.subarray(at - length, at), output);
  }
}

function readBlock(bytes: Uint8Array, output: DecompressionBuffer): void {
  const content = uncompressBlock(bytes, output.left);
  output.append(content, 0, content.length);
}
