import { expect, test } from 'vitest';
import { WatchRegistry } from '@/lib/client/watch-registry';
import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';

function decoded(frame: Buffer) {
  const reader = new JuteReader(frame, 4);
  const header = proto.requestHeader.read(reader);
  expect(frame.readInt32BE(0)).toBe(frame.length - 4);
  expect(header.xid).toBe(proto.xids.setWatches);
  const body =
    header.type === ops.setWatches2.code ? proto.setWatches2.read(reader) : proto.setWatches.read(reader);
  expect(reader.remaining).toBe(0);
  return { type: header.type, body };
}

test('uses the older setWatches request if there are only one-time watches', () => {
  const registry = new WatchRegistry();
  registry.add('data', '/a');
  registry.add('exist', '/b');
  registry.add('child', '/c');
  const [frame, ...rest] = registry.frames(7n);
  expect(rest).toEqual([]);
  expect(decoded(frame!)).toEqual({
    type: ops.setWatches.code,
    body: { relativeZxid: 7n, dataWatches: ['/a'], existWatches: ['/b'], childWatches: ['/c'] },
  });
});

test('persistent watches use setWatches2 and stay registered until they are removed', () => {
  const registry = new WatchRegistry();
  registry.add('persistentRecursive', '/a');
  registry.add('persistent', '/b');
  registry.add('data', '/a');
  registry.fired(proto.eventTypes.NodeDataChanged, '/a');
  expect(decoded(registry.frames(0n)[0]!).body).toMatchObject({
    dataWatches: [],
    persistentWatches: ['/b'],
    persistentRecursiveWatches: ['/a'],
  });
  registry.removeAll('/b');
  registry.clearPersistent();
  expect(registry.size).toBe(0);
  expect(registry.frames(0n)).toEqual([]);
});

test('a deletion consumes data and child watches, and a child change only child watches', () => {
  const registry = new WatchRegistry();
  for (const kind of ['data', 'child'] as const) registry.add(kind, '/a');
  registry.fired(proto.eventTypes.NodeChildrenChanged, '/a');
  expect(registry.size).toBe(1);
  registry.add('child', '/a');
  registry.fired(proto.eventTypes.NodeDeleted, '/a');
  expect(registry.size).toBe(0);
});

test('many watches are sent in frames far below jute.maxbuffer, none twice and none missing', () => {
  const registry = new WatchRegistry();
  const paths = Array.from({ length: 5_000 }, (_, index) => `/a/rather/long/path/to/a/watched/node/${index}`);
  for (const path of paths) registry.add('persistent', path);
  const frames = registry.frames(1n);
  expect(Math.max(...frames.map((frame) => frame.length))).toBeLessThan(140_000);
  const sent = frames.flatMap((frame) => (decoded(frame).body as proto.SetWatches2).persistentWatches);
  expect(sent).toEqual(paths);
});

test('removes a watch when its last owner releases it', async () => {
  const registry = new WatchRegistry();
  const one = {};
  const other = {};
  const late = {};
  registry.add('data', '/a', one);
  registry.add('data', '/a', other);
  registry.add('data', '/b', one);
  registry.add('data', '/b');
  expect(registry.release(one, '/a')).toEqual([]);
  expect(registry.release(one, '/a')).toEqual([]);
  expect(registry.release(other, '/a')).toEqual(['data']);
  expect(registry.release(one, '/b')).toEqual([]);
  expect(registry.size).toBe(1);
  // The member handles requests in order, so a removal now would also remove the watch that the pending request sets.
  registry.add('child', '/c', late);
  let answer = (): void => undefined;
  const asked = registry.track('/c', new Promise<void>((resolve) => (answer = resolve)));
  expect(registry.release(late, '/c')).toEqual([]);
  answer();
  await asked;
  // A response that arrives after its timeout.
  registry.add('child', '/c', late);
  expect(registry.size).toBe(1);
});
