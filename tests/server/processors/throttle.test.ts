import { expect, test } from 'vitest';
import { JuteWriter } from '@/lib/jute/writer';
import { errorCodes } from '@/lib/protocol/errors';
import { writeMultiEnd, writePartHeader } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { SessionThrottle } from '@/server/session/session-throttle';
import { noThrottle } from '@/tests/support/pipeline-parts';
import { Stage } from './stage';

/** Limits for all clients together: requests, bytes of large requests, and sessions. */

const throttle = (changes: Partial<typeof noThrottle>): { throttle: typeof noThrottle } => ({
  throttle: { ...noThrottle, ...changes },
});

test('at the request limit every connection waits, even one without requests in flight', () => {
  const stage = new Stage(throttle({ requestsMax: 2 }));
  const busy = stage.session();
  const idle = stage.session();
  const fresh = stage.client();
  busy.create('/a');
  expect(stage.pipeline.isHeld(idle.client)).toBe(false);
  busy.create('/b');
  for (const { client } of [busy, idle, fresh]) expect(stage.pipeline.isHeld(client)).toBe(true);
  stage.log.sync();
  for (const { client } of [busy, idle, fresh]) expect(stage.pipeline.isHeld(client)).toBe(false);
});

test('rejects requests that were throttled too long, in order, except ping and closeSession', () => {
  const stage = new Stage(throttle({ requestsMax: 2, opWaitMs: 100 }));
  const client = stage.session();
  const xids = [client.create('/a')];
  const late = (xid: number, type: number, body: Buffer, waitedMs: number): void => {
    const bytes = Buffer.concat([proto.requestHeader.encode({ xid, type }), body]);
    stage.pipeline.receive(client.client, bytes, 0, bytes.length, stage.nowMs, waitedMs);
  };
  const read = proto.getDataRequest.encode({ path: '/', watch: false });
  late(50, ops.getData.code, read, 101);
  late(51, ops.delete.code, proto.deleteRequest.encode({ path: '/a', version: -1 }), 5_000);
  late(52, ops.getData.code, read, 100);
  late(proto.xids.ping, ops.ping.code, Buffer.alloc(0), 5_000);
  expect(client.take()).toEqual([]);
  stage.log.sync();
  const answers = client.take().map(({ xid, err }) => [xid, err]);
  const { THROTTLEDOP } = errorCodes;
  expect(answers).toEqual([
    [xids[0], 0],
    [50, THROTTLEDOP],
    [51, THROTTLEDOP],
    [52, 0],
    [proto.xids.ping, 0],
  ]);
  late(53, ops.closeSession.code, Buffer.alloc(0), 5_000);
  stage.log.sync();
  expect(client.take().map(({ xid, err }) => [xid, err])).toEqual([[53, 0]]);
});

test.each([[true], [false]])(
  'handles a request that waited beyond its session timeout with request_throttle_drop_stale=%s',
  (dropsStale) => {
    const stage = new Stage(throttle({ requestsMax: 2, isStaleOverdue: true, dropsStale }));
    const client = stage.session();
    const timeoutMs = client.client.sessionTimeoutMs;
    const read = proto.getDataRequest.encode({ path: '/', watch: false });
    const late = (xid: number, type: number, body: Buffer, waitedMs: number): void => {
      const bytes = Buffer.concat([proto.requestHeader.encode({ xid, type }), body]);
      stage.pipeline.receive(client.client, bytes, 0, bytes.length, stage.nowMs, waitedMs);
    };
    late(1, ops.getData.code, read, timeoutMs);
    expect(client.take().map(({ xid }) => xid)).toEqual([1]);
    late(2, ops.getData.code, read, timeoutMs + 1);
    expect(client.take().map(({ xid }) => xid)).toEqual(dropsStale ? [] : [2]);
    expect(client.dropped !== null).toBe(dropsStale);
    if (dropsStale) return;
    late(3, ops.closeSession.code, Buffer.alloc(0), timeoutMs + 1);
    stage.log.sync();
    expect(client.take().map(({ xid }) => xid)).toEqual([3]);
  },
);

test('divides globalOutstandingLimit among the members that share it', () => {
  const stage = new Stage({ globalOutstandingLimit: 6, limitShares: () => 2 });
  const busy = stage.session();
  const other = stage.session();
  busy.create('/a');
  busy.create('/b');
  expect(stage.pipeline.isHeld(busy.client)).toBe(false);
  busy.create('/c');
  expect(stage.pipeline.isHeld(busy.client)).toBe(true);
  // A client with nothing in flight is not the cause.
  expect(stage.pipeline.isHeld(other.client)).toBe(false);
});

test('large requests share a budget while they are in flight; small ones do not count', () => {
  const stage = new Stage(throttle({ largeRequestBytes: 100, largeRequestsBytesMax: 1_000 }));
  const one = stage.session();
  const two = stage.session();
  const three = stage.session();
  one.create('/one', { data: Buffer.alloc(500) });
  one.read('getData', '/');
  for (let index = 0; index < 20; index += 1) two.create(`/small${index}`, { data: Buffer.alloc(20) });
  two.create('/two', { data: Buffer.alloc(500) });
  expect(two.dropped).toContain('largeRequestMaxBytes');
  stage.pipeline.disconnected(two.client);
  stage.log.sync();
  three.create('/three', { data: Buffer.alloc(500) });
  three.create('/four', { data: Buffer.alloc(300) });
  expect(three.answer().err).toBe(0);
  expect(three.dropped).toBeNull();
});

test('admits sessions at the token refill rate, with a cost per session type', () => {
  const settings = {
    ...noThrottle.sessions,
    tokens: 6,
    fillCount: 3,
    fillTimeMs: 100,
    costs: { global: 3, local: 1, renewed: 2 },
  };
  const bucket = new SessionThrottle(settings, 0, () => 0);
  expect([bucket.admits('global', 0), bucket.admits('renewed', 0)]).toEqual([true, true]);
  expect([bucket.admits('renewed', 50), bucket.admits('local', 100)]).toEqual([false, true]);
  expect(bucket.deficit).toBe(6);
  expect([bucket.admits('local', 100), bucket.admits('global', 101)]).toEqual([false, true]);
  expect([bucket.admits('global', 10_000), bucket.deficit]).toEqual([true, 3]);
});

test('drops a growing random share of handshakes while the bucket is empty, and fewer later', () => {
  let chance = 0.5;
  const changes = { tokens: 2, fillTimeMs: 1_000, freezeTimeMs: 10, dropIncrease: 0.3, dropDecrease: 0.2 };
  const settings = { ...noThrottle.sessions, ...changes, decreaseRatio: 0.5 };
  const bucket = new SessionThrottle(settings, 0, () => chance);
  expect([bucket.admits('global', 0), bucket.admits('global', 0), bucket.admits('global', 0)]).toEqual([
    true,
    true,
    false,
  ]);
  for (const nowMs of [11, 22, 33]) expect(bucket.admits('global', nowMs)).toBe(false);
  expect(bucket.dropShare).toBeCloseTo(0.9);
  expect(bucket.admits('global', 5_000)).toBe(false);
  expect(bucket.dropShare).toBeCloseTo(0.7);
  chance = 0.71;
  expect(bucket.admits('global', 5_000)).toBe(true);
});

test('drops a handshake over the limit, and accepts the next once a token is refilled', () => {
  const sessions = { ...noThrottle.sessions, tokens: 1, fillTimeMs: 500 };
  const stage = new Stage(throttle({ sessions }));
  stage.session();
  const late = stage.client();
  late.connect();
  expect(late.dropped).toContain('connection_throttle_tokens');
  stage.advance(501);
  const next = stage.client();
  next.connect();
  stage.log.sync();
  expect([next.dropped, next.takeRaw().length]).toEqual([null, 1]);
});

test('enforces multiRead.maxOps and maxResponseBytes', () => {
  const answerTo = (count: number, limits: Partial<typeof noThrottle>) => {
    const client = new Stage(throttle(limits)).session();
    const writer = new JuteWriter();
    for (let index = 0; index < count; index += 1) {
      writePartHeader(writer, ops.getData.code, -1);
      writer.ustring('/');
      writer.boolean(false);
    }
    writeMultiEnd(writer);
    client.send('multiRead', writer.copy());
    return client.take().map(({ err }) => err);
  };
  expect(answerTo(2, { multiReadOpsMax: 2 })).toEqual([0]);
  expect(answerTo(3, { multiReadOpsMax: 2 })).toEqual([errorCodes.BADARGUMENTS]);
  expect(answerTo(3, { multiReadReplyBytesMax: 100 })).toEqual([errorCodes.BADARGUMENTS]);
});
