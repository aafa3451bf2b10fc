import { ByteReader } from './byte-reader';
import { ByteWriter } from './byte-writer';
import { startsWith } from './bytes';
import { ValueFormatError } from './decoded-value';

/** The envelope of Curator's queues: version, item marker, length, item, end marker. */

const start = [0, 1, 0, 1, 1];
const end = 2;

export function isQueueItem(bytes: Uint8Array): boolean {
  return bytes.length > 9 && startsWith(bytes, start) && bytes.at(-1) === end;
}

export function unpackQueueItem(bytes: Uint8Array): Uint8Array {
  const reader = new ByteReader(bytes.subarray(start.length));
  const item = reader.take(reader.u32());
  if (reader.left !== 1) throw new ValueFormatError('several items, or a part of one');
  return item;
}

export function packQueueItem(item: Uint8Array): Uint8Array {
  return new ByteWriter().raw(Uint8Array.from(start)).i32(item.length).raw(item).u8(end).finish();
}
