import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { adler32 } from '@/server/storage/adler32';
import { entryHeadBytes, entryMarker, logHeader, zxidOffsetInPayload } from '@/server/storage/log-format';
import { logReading } from '@/server/storage/log-reader';

function entryOf(zxid: number): Buffer {
  const entry = Buffer.alloc(entryHeadBytes + 41, 1);
  entry.writeBigInt64BE(BigInt(zxid), entryHeadBytes + zxidOffsetInPayload);
  entry.writeBigInt64BE(BigInt(adler32(entry, entryHeadBytes, entry.length - 1)), 0);
  entry.writeInt32BE(40, 8);
  entry[entry.length - 1] = entryMarker;
  return entry;
}

const logOf = (...zxids: number[]): Buffer => Buffer.concat([logHeader(), ...zxids.map(entryOf)], 200_000);

/** `imageAt` returns the file as it is at each read. */
function zxidsIn(imageAt: (read: number) => Buffer): number[] {
  const zxids: number[] = [];
  const work = logReading('log.1', (_, zxid) => void zxids.push(Number(zxid)), true);
  let step = work.next(0);
  for (let read = 0; !step.done; read += 1) {
    const call = step.value;
    const image = imageAt(read);
    const bytes = call === 'size' ? image.length : image.subarray(call.position).copy(call.target, call.at);
    step = work.next(bytes);
  }
  return zxids;
}

test.each([[[3]], [[3, 4, 5]]])('the entries %j, appended during a reading, are not damage', (added) => {
  const results = Array.from({ length: 12 }, (_, appendedAt) =>
    zxidsIn((read) => (read < appendedAt ? logOf(1, 2) : logOf(1, 2, ...added))).join(),
  );
  expect(new Set(results)).toEqual(new Set(['1,2', [1, 2, ...added].join()]));
});

test('entries that arrive in any pieces between the reads are not damage', async () => {
  const whole = logOf(1, 2, 3, 4);
  const pieces = fc.array(fc.constantFrom(0, 0, 0, 0, 0, 3, 20, 60), { minLength: 30, maxLength: 30 });
  const property = fc.property(pieces, (sizes) => {
    let written = logHeader().length;
    const zxids = zxidsIn((read) => Buffer.concat([whole.subarray(0, (written += sizes[read] ?? 0))], 9_000));
    expect(zxids).toEqual([1, 2, 3, 4].slice(0, zxids.length));
  });
  await fc.assert(property, { numRuns: 500 });
});

test('damage that every reading finds is reported', () => {
  const log = logOf(1, 2, 3);
  log[logHeader().length + entryOf(1).length + 20]! ^= 1;
  expect(() => zxidsIn(() => log)).toThrow('its checksum does not match');
});
