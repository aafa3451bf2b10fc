import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { writeMultiRequest } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { request } from '../support/client-frames';
import { mntr } from '../support/four-letter';
import { startMember, type Member } from '../support/member';
import { RawConnection } from '../support/raw-connection';
import { until } from '../support/wait';

/** Clients that never read their responses: checks their memory cost, and that other clients are still served. */

/** Longer than a test: a client that reads nothing sends no pings either. */
const sessionMs = 600_000;

let member: Member;
let other: RawConnection;
let xid: number;
let opened: RawConnection[];

async function start(config: Readonly<Record<string, string | number>> = {}): Promise<void> {
  xid = 0;
  opened = [];
  member = await startMember('zoodeck', {
    config: { forceSync: 'no', maxSessionTimeout: sessionMs, ...config },
  });
  ({ connection: other } = await session());
}
afterEach(async () => {
  for (const connection of opened) connection.destroy();
  await member.stop();
});

interface Session {
  readonly connection: RawConnection;
  readonly sessionId: bigint;
  readonly passwd: Buffer;
}

/** Opens a session with the maximum timeout, or resumes `before` with its id and password. */
async function session(before?: Session): Promise<Session> {
  const connection = await RawConnection.open(member.port);
  opened.push(connection);
  const handshake = proto.connectRequest.encode({
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: sessionMs,
    sessionId: before?.sessionId ?? 0n,
    passwd: before?.passwd ?? Buffer.alloc(16),
  });
  connection.send(Buffer.concat([handshake, Buffer.from([0])]));
  const { sessionId, passwd } = proto.connectResponse.read(new JuteReader((await connection.next())!));
  return { connection, sessionId, passwd: passwd! };
}

/** Opens a session that watches everything and then stops reading. */
async function deafWatcher(): Promise<Session> {
  const one = await session();
  const body = proto.addWatchRequest.encode({ path: '/', mode: 1 });
  one.connection.write(request(1, ops.addWatch.code, body));
  await one.connection.next();
  one.connection.socket.pause();
  return one;
}

/** The server's peak memory use, in MiB. */
function peakMiB(): number {
  const line = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${member.child.pid}/status`, 'utf8'));
  return Number(line![1]) / 1024;
}

/** Sends requests from the well-behaved client in batches of `atOnce`, and reads every response. */
async function ask(
  count: number,
  type: number,
  bodyOf: (index: number) => Buffer,
  atOnce = 50,
): Promise<void> {
  for (let from = 0; from < count; from += atOnce) {
    const some = Math.min(atOnce, count - from);
    for (let index = from; index < from + some; index += 1)
      other.write(request((xid += 1), type, bodyOf(index)));
    for (let answered = 0; answered < some; answered += 1) {
      const reply = proto.replyHeader.decode((await other.next())!);
      expect(reply.err).toBe(0);
    }
  }
}

const createOf = (path: string, data: Buffer | null): Buffer =>
  proto.createRequest.encode({ path, data, acl: [...openAcl], flags: 0 });
const setOf = (path: string, data: Buffer | null): Buffer =>
  proto.setDataRequest.encode({ path, data, version: -1 });

/** One transaction that sets a znode `times` times, causing one event each time. */
function setsOf(path: string, times: number): Buffer {
  const writer = new JuteWriter();
  const set = { op: 'setData', path, data: null, version: -1 } as const;
  writeMultiRequest(writer, Array<typeof set>(times).fill(set));
  return writer.copy();
}

/**
 * The number of connections that the server has dropped. It logs the first of each kind, but not those that follow soon
 * after.
 */
const letGo = async (): Promise<number> => Number((await mntr(member.port)).get('connection_drop_count'));
const reported = (reason: string): number =>
  member.child.output().match(new RegExp(`A connection was closed: it ${reason}`, 'g'))?.length ?? 0;

test('a client that never reads its responses uses bounded memory, and others are still served', async () => {
  await start();
  await ask(1, ops.create.code, () => createOf('/big', Buffer.alloc(1_000_000, 'v')));
  const { connection: slow } = await session();
  slow.socket.pause();
  const before = peakMiB();
  // Four gigabytes of responses, if all were generated.
  const read = proto.getDataRequest.encode({ path: '/big', watch: false });
  for (let index = 0; index < 4_000; index += 1) slow.write(request(index + 1, ops.getData.code, read));
  await ask(2_000, ops.setData.code, () => setOf('/big', Buffer.alloc(10)));
  expect(peakMiB() - before).toBeLessThan(96);
  expect(await letGo()).toBe(0);
});

test('disconnects a watcher that never reads at the limit, and still serves others', async () => {
  await start();
  const path = `/${'long'.repeat(15_000)}`;
  await ask(1, ops.create.code, () => createOf(path, null));
  await deafWatcher();
  const before = peakMiB();
  // The paths of these events alone exceed the 32 MiB limit plus the socket buffers.
  await ask(1_000, ops.setData.code, () => setOf(path, null));
  expect(await letGo()).toBe(1);
  expect(reported('does not read its events, and they exceed unreadEventsLimitInKb=32768')).toBe(1);
  expect(peakMiB() - before).toBeLessThan(160);
});

test('small unread events, one per transaction, use little more memory than their size', async () => {
  await start({ unreadEventsLimitInKb: 4_096, globalOutstandingLimit: 10_000 });
  const path = `/${'x'.repeat(400)}`;
  await ask(1, ops.create.code, () => createOf(path, null));
  await ask(20_000, ops.setData.code, () => setOf(path, null), 20);
  const before = peakMiB();
  await deafWatcher();
  // About 20 MiB of events in 22,500 rounds, twice what the socket buffers can hold.
  await ask(45_000, ops.setData.code, () => setOf(path, null), 2);
  expect(await letGo()).toBe(1);
  expect(reported('does not read its events, and they exceed unreadEventsLimitInKb=4096')).toBe(1);
  expect(peakMiB() - before).toBeLessThan(32);
});

test('limits the total unread data by disconnecting the clients with the most', async () => {
  await start({ unreadLimitInKb: 16_384 });
  const path = `/${'x'.repeat(1_000)}`;
  await ask(1, ops.create.code, () => createOf(path, null));
  for (let count = 0; count < 12; count += 1) await deafWatcher();
  const { connection: reader } = await session();
  reader.write(request(1, ops.addWatch.code, proto.addWatchRequest.encode({ path: '/', mode: 1 })));
  await reader.next();
  const before = peakMiB();
  const transactions = 100;
  const times = 100;
  const all = (async () => {
    for (let heard = 0; heard < transactions * times; heard += 1) expect(await reader.next()).not.toBeNull();
  })();
  await ask(transactions, ops.multi.code, () => setsOf(path, times), 1);
  await all;
  expect(await letGo()).toBeGreaterThan(8);
  // One log line covers all clients that are dropped within seconds of each other.
  const line = 'has \\d+ bytes unread, the most of any client, and the total exceeds unreadLimitInKb=16384';
  expect(reported(line)).toBeGreaterThan(0);
  expect(peakMiB() - before).toBeLessThan(96);
});

test('a dropped client reads only intact events, then resumes its session and gets the missed event', async () => {
  await start({ unreadEventsLimitInKb: 1_024 });
  await ask(1, ops.create.code, () => createOf('/v', null));
  const slow = await deafWatcher();
  const zxid = proto.replyHeader.decode(await lastReply()).zxid;
  const sets = 3_000;
  for (let count = 0; count < 100 && reported('') === 0; count += 1)
    await ask(1, ops.multi.code, () => setsOf(`/v`, sets), 1);
  expect(await letGo()).toBe(1);
  expect(reported('does not read its events')).toBe(1);
  slow.connection.socket.resume();
  for (let frame = await slow.connection.next(); frame !== null; frame = await slow.connection.next()) {
    const reader = new JuteReader(frame);
    expect(proto.replyHeader.read(reader).xid).toBe(proto.xids.notification);
    expect(proto.watcherEvent.read(reader)).toMatchObject({
      type: proto.eventTypes.NodeDataChanged,
      path: '/v',
    });
  }
  const { connection, sessionId } = await session(slow);
  expect(sessionId).toBe(slow.sessionId);
  const none = { existWatches: [], childWatches: [] };
  const watches = proto.setWatches.encode({ relativeZxid: zxid, dataWatches: ['/v'], ...none });
  connection.write(request(proto.xids.setWatches, ops.setWatches.code, watches));
  const event = new JuteReader((await connection.next())!);
  expect(proto.replyHeader.read(event).xid).toBe(proto.xids.notification);
  expect(proto.watcherEvent.read(event)).toMatchObject({
    type: proto.eventTypes.NodeDataChanged,
    path: '/v',
  });
});

/** The reply to a fresh read, which carries the tree's current zxid. */
async function lastReply(): Promise<Buffer> {
  other.write(request((xid += 1), ops.exists.code, proto.existsRequest.encode({ path: '/v', watch: false })));
  return until('it is answered', async () => (await other.next()) ?? undefined);
}
