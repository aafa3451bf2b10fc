import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { ops } from '@/lib/protocol/ops';
import { getDataRequest, setDataRequest, xids } from '@/lib/protocol/proto';
import { prometheusText } from '@/server/admin/prometheus-text';
import { handshake, request } from '@/tests/support/client-frames';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

const neverMs = 1_000_000_000;
const get = request(1, ops.getData.code, getDataRequest.encode({ path: '/', watch: false }));
const set = (bytes = 1): Buffer =>
  request(2, ops.setData.code, setDataRequest.encode({ path: '/', data: Buffer.alloc(bytes), version: -1 }));
const ping = request(xids.ping, ops.ping.code);
const times = (count: number, frame: Buffer): Buffer =>
  Buffer.concat(Array.from({ length: count }, () => frame));

async function replies(connection: RawConnection, count: number): Promise<void> {
  for (let left = count; left > 0; left -= 1) await connection.next();
}

/** Starts a server on whose clock each request's work takes `workMs`, and nothing else takes any time. */
async function start(workMs: number, settings = {}) {
  const dir = await tempDir('latency');
  let started: InProcessServer | undefined = undefined;
  let skippedMs = 0;
  const monotonicMs = (): number => skippedMs + workMs * (started?.view.stats.packetsReceived.value ?? 0);
  const timeouts = { minSessionTimeout: neverMs, maxSessionTimeout: neverMs };
  const server = await startInProcess(
    dir,
    { ...timeouts, ...settings },
    {},
    { wallMs: Date.now, monotonicMs },
  );
  started = server;
  onTestFinished(async () => {
    await server.close();
    await removeDir(dir);
  });
  const session = async (): Promise<RawConnection> => {
    const connection = await RawConnection.open(server.port);
    connection.write(handshake);
    await connection.next();
    return connection;
  };
  const word = (letters: string): Promise<string> => {
    const socket = connect(server.port, '127.0.0.1');
    socket.write(letters);
    return text(socket);
  };
  return { view: server.view, session, word, skip: (ms: number) => void (skippedMs += ms) };
}

test('the latency of a read includes its work and its wait for a turn, in every report', async () => {
  const { view, session, word } = await start(10);
  const client = await session();
  client.write(times(20, get));
  await replies(client, 20);
  expect(await word('srvr')).toContain('Latency min/avg/max: 10/105.0/200\nReceived');
  expect(await word('mntr')).toContain('zk_sum_readlatency\t2100\n');
  expect(await word('cons')).toMatch(/llat=200,minlat=0,avglat=100,maxlat=200/);
  expect([...prometheusText(view)].join('')).toContain('readlatency_sum 2100.0\n');
});

test.each([{}, { globalOutstandingLimit: 1 }, { request_throttle_max_requests: 1 }])(
  'the latency of a write begins when it arrives, with %o',
  async (settings) => {
    const { view, session } = await start(10, settings);
    const client = await session();
    client.write(times(20, set()));
    await replies(client, 20);
    expect(view.stats.requestLatency).toMatchObject({ count: 20, max: 200 });
  },
);

test('an idle member counts every ping, and reports no wait and no outstanding request', async () => {
  const { view, session, word, skip } = await start(0);
  const client = await session();
  for (const frame of [ping, get, set(), ping]) {
    // The reply to `ruok` takes a turn in which the server reads, so no estimate spans the jump of the clock.
    skip(5_000);
    await word('ruok');
    client.write(frame);
    await client.next();
  }
  expect(view.stats.requestLatency.count).toBe(4);
  expect(await word('srvr')).toMatch(/Latency min\/avg\/max: 0\/0.0\/0\n[^]*Outstanding: 0\n/);
});

test('requests that wait for their turn are outstanding, and a ping that overtakes them is not in the mean', async () => {
  const { view, session, word } = await start(10);
  const busy = await session();
  const idle = await session();
  busy.write(times(1_000, get));
  await busy.next();
  const [queued] = [...view.connections('plain')].map((one) => one.outstandingRequests);
  expect([view.outstandingRequests(), queued]).toEqual(
    Array(2).fill(1_000 - view.stats.requestLatency.count),
  );
  idle.write(ping);
  await idle.next();
  expect(await word('mntr')).toMatch(/zk_outstanding_requests\t\d{3}\n/);
  await replies(busy, 999);
  expect([view.stats.requestLatency.count, view.outstandingRequests()]).toEqual([1_000, 0]);
});

test('waiting requests do not count towards globalOutstandingLimit', async () => {
  const { view, session } = await start(10, { globalOutstandingLimit: 5, request_throttle_max_requests: 5 });
  const busy = await session();
  const writer = await session();
  busy.write(times(1_000, get));
  await busy.next();
  writer.write(times(3, set()));
  await replies(writer, 3);
  expect(view.metrics.counters.request_throttle_wait_count.value).toBe(0);
});

test('a client that does not read its replies adds neither latency nor outstanding requests', async () => {
  const { view, session, skip } = await start(0);
  const client = await session();
  client.write(set(500_000));
  await client.next();
  client.socket.pause();
  client.write(times(100, get));
  await until('the server pauses', () => [...view.connections('plain')][0]!.interestOps === 4 || undefined);
  expect(view.outstandingRequests()).toBe(0);
  skip(60_000);
  client.socket.resume();
  await replies(client, 100);
  expect(view.stats.requestLatency).toMatchObject({ count: 101, max: 0 });
});
