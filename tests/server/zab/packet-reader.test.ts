import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { JuteError } from '@/lib/jute/error';
import { Outbox } from '@/server/zab/outbox';
import { PacketReader } from '@/server/zab/packet-reader';
import {
  intBytes,
  packetBytes,
  packetTypes,
  writePacket,
  type QuorumPacket,
} from '@/server/zab/quorum-packet';

/** Packets have no length prefix. Any chunking must yield the same packets, and invalid lengths must be detected at once. */

const ids = [
  { scheme: 'digest', id: 'bob:hash' },
  { scheme: 'ip', id: '127.0.0.1' },
];
const stream = Buffer.concat([
  packetBytes(packetTypes.FOLLOWERINFO, 5n, Buffer.alloc(20, 1)),
  packetBytes(packetTypes.ACK, 0x1_0000_0001n),
  packetBytes(packetTypes.REQUEST, -1n, Buffer.from('request'), ids),
  packetBytes(packetTypes.PING, 7n, Buffer.alloc(0)),
]);

function all(reader: PacketReader): QuorumPacket[] {
  const packets: QuorumPacket[] = [];
  for (let packet = reader.next(); packet !== null; packet = reader.next())
    packets.push({ ...packet, data: packet.data === null ? null : Buffer.from(packet.data) });
  return packets;
}

const whole = (() => {
  const reader = new PacketReader(1 << 20);
  reader.push(stream);
  return all(reader);
})();

test('parses four packets from a single chunk', () => {
  expect(whole.map(({ type, zxid }) => [type, zxid])).toEqual([
    [11, 5n],
    [3, 0x1_0000_0001n],
    [1, -1n],
    [5, 7n],
  ]);
  expect(whole[2]!.authInfo).toEqual(ids);
});

test('reads the same packets at every split point and byte by byte', () => {
  for (let split = 1; split < stream.length; split += 1) {
    const reader = new PacketReader(1 << 20);
    reader.push(stream.subarray(0, split));
    const packets = all(reader);
    reader.push(stream.subarray(split));
    expect([...packets, ...all(reader)]).toEqual(whole);
  }
  const reader = new PacketReader(1 << 20);
  const packets = [...stream].flatMap((byte) => {
    reader.push(Buffer.of(byte));
    return all(reader);
  });
  expect(packets).toEqual(whole);
});

const head = (type: number, length: number): Buffer =>
  Buffer.concat([intBytes(type), Buffer.alloc(8), intBytes(length)]);

test.each([
  ['type 0', head(0, -1), '0 is not a valid quorum packet type'],
  ['type 20', head(20, -1), '20 is not a valid quorum packet type'],
  ['data beyond the limit', head(5, 1025), 'data of 1025 bytes exceeds the limit of 1024'],
  ['a negative length', head(5, -2), 'data of -2 bytes'],
  ['too many ids', Buffer.concat([head(5, -1), intBytes(10_001)]), '10001 is not a valid number of ids'],
  ['a negative id count', Buffer.concat([head(5, -1), intBytes(-2)]), '-2 is not a valid number of ids'],
  [
    'an id that claims 2 GiB',
    Buffer.concat([head(5, -1), intBytes(1), intBytes(0x7fff_ffff), Buffer.alloc(1100)]),
    'bytes',
  ],
])('rejects %s before reading further', (_what, bytes, reason) => {
  const reader = new PacketReader(1024);
  reader.push(bytes);
  expect(() => reader.next()).toThrow(JuteError);
  const again = new PacketReader(1024);
  again.push(bytes);
  expect(() => again.next()).toThrow(reason);
});

test('waits for the rest of an incomplete packet, up to the size limit', () => {
  const reader = new PacketReader(1024);
  for (const byte of Buffer.concat([head(5, 1024), Buffer.alloc(1024), intBytes(-1)]).subarray(0, -1)) {
    reader.push(Buffer.of(byte));
    expect(reader.next()).toBeNull();
  }
  reader.push(Buffer.of(0xff));
  expect(reader.next()?.data).toHaveLength(1024);
});

test('packets of any size round-trip through an outbox and chunks of any size', async () => {
  const packet = fc.record({
    type: fc.constant(packetTypes.REQUEST),
    zxid: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    data: fc.option(
      fc.oneof(fc.nat(100), fc.nat(3_000), fc.nat(20_000)).map((length) => Buffer.alloc(length, `${length}`)),
    ),
    authInfo: fc.constantFrom(null, [], ids, ids.slice(1), [{ scheme: 'ip', id: '127.0.0.2' }]),
  });
  const sizes = fc.array(fc.integer({ min: 1, max: 9_000 }), { minLength: 1 });
  const shown = (one: QuorumPacket): unknown => ({ ...one, data: one.data?.toString() });
  await fc.assert(
    fc.property(fc.array(packet, { maxLength: 60, size: 'max' }), sizes, (sent, chunkSizes) => {
      const out = new Outbox();
      const pieces = sent.flatMap(({ type, zxid, data, authInfo }, index) => {
        writePacket(out.next(), type, zxid, data, authInfo);
        return index % 5 === 0 ? out.take() : [];
      });
      const bytes = Buffer.concat([...pieces, ...out.take()]);
      const reader = new PacketReader(1 << 20);
      const received: QuorumPacket[] = [];
      for (let at = 0, turn = 0; at < bytes.length; turn += 1) {
        reader.push(bytes.subarray(at, (at += chunkSizes[turn % chunkSizes.length]!)));
        // A learner that waits for its disk leaves whole packets unread.
        received.push(...(turn % 3 === 0 ? [reader.next()].filter((one) => one !== null) : all(reader)));
      }
      expect([...received, ...all(reader)].map(shown)).toEqual(sent.map(shown));
    }),
  );
});
