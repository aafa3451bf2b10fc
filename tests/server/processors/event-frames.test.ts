import { expect, test } from 'vitest';
import { eventTypes, replyHeader, replyHeaderBytes, watcherEvent } from '@/lib/protocol/proto';
import { EventFrames } from '@/server/processors/event-frames';

const { NodeCreated, NodeDataChanged } = eventTypes;

const change = { zxidHigh: 2, zxidLow: -5 };

function reported(frame: Buffer): readonly [type: number, path: string | null, zxid: bigint] {
  expect(frame.readInt32BE(0)).toBe(frame.length - 4);
  const { xid, zxid, err } = replyHeader.decode(frame.subarray(4));
  expect([xid, err]).toEqual([-1, 0]);
  const { type, state, path } = watcherEvent.decode(frame.subarray(4 + replyHeaderBytes));
  expect(state).toBe(3);
  return [type, path, zxid];
}

test('builds an event frame once for all watchers, and never modifies a built frame', () => {
  const frames = new EventFrames();
  const first = frames.of(NodeDataChanged, '/a', change);
  expect(frames.of(NodeDataChanged, '/a', { ...change })).toBe(first);
  const others = [
    frames.of(NodeDataChanged, '/a', { zxidHigh: 2, zxidLow: 1 }),
    frames.of(NodeDataChanged, '/a', null),
    frames.of(NodeCreated, '/a', change),
    frames.of(NodeCreated, '/ä', change),
    frames.of(NodeDataChanged, '/a'.repeat(500), change),
  ];
  expect([first, ...others].map(reported)).toEqual([
    [NodeDataChanged, '/a', 0x2_ffff_fffbn],
    [NodeDataChanged, '/a', 0x2_0000_0001n],
    [NodeDataChanged, '/a', -1n],
    [NodeCreated, '/a', 0x2_ffff_fffbn],
    [NodeCreated, '/ä', 0x2_ffff_fffbn],
    [NodeDataChanged, '/a'.repeat(500), 0x2_ffff_fffbn],
  ]);
});
