import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { connectRequest, connectResponse } from '@/lib/protocol/proto';
import { formatSessionId } from '@/lib/protocol/session-id';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { burstLinesMax } from '@/server/runtime/burst-log';
import { mntr } from '@/tests/support/four-letter';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

/** The lines that operators search for, from a real server, and what the console's reader makes of them. */

let home: string;
beforeEach(async () => void (home = await tempDir('log-lines')));
afterEach(() => removeDir(home));

async function connect({ port }: InProcessServer, sessionId = 0n, lastZxidSeen = 0n) {
  const connection = await RawConnection.open(port);
  onTestFinished(() => connection.destroy());
  const { localPort } = connection.socket;
  const passwd = Buffer.alloc(16);
  connection.send(
    connectRequest.encode({ protocolVersion: 0, lastZxidSeen, timeOut: 200, sessionId, passwd }),
  );
  return { localPort, reply: await connection.next() };
}

const linesWith = ({ logged }: InProcessServer, text: string): string[] =>
  logged.filter((line) => line.includes(text)).map((line) => line.trimEnd().replace(/^\S+ /, ''));

const countOf = ({ logged }: InProcessServer, kind: string): number | undefined =>
  analyseLog(logged.join(''), Date.now()).messages.find((message) => message.kind === kind)?.count;

test('logs the id and timeout of an expired session', async () => {
  const server = await startInProcess(home, { tickTime: 100 });
  const { reply } = await connect(server);
  const id = formatSessionId(connectResponse.decode(reply!).sessionId);
  await until('the session expires', () => server.database.sessions.size === 0 || undefined);
  await server.close();
  expect(linesWith(server, id)).toEqual([`INFO Expiring session ${id}, timeout of 200ms exceeded`]);
  expect(countOf(server, 'sessionExpired')).toBe(1);
});

test('logs a refused client once, with both zxids and every bit of its ids', async () => {
  const server = await startInProcess(home);
  const { localPort, reply } = await connect(server, -0x7fff_ffff_ffff_ffffn, 0x7000_0000_0000_0001n);
  expect(reply).toBeNull();
  expect((await mntr(server.port)).get('connection_drop_count')).toBe('1');
  await server.close();
  expect(linesWith(server, `127.0.0.1:${localPort}`)).toEqual([
    `INFO Refusing session(0x8000000000000001) request for client /127.0.0.1:${localPort} as it has seen zxid 0x7000000000000001 our last zxid is 0x0 client must try another server.`,
  ]);
  expect(countOf(server, 'clientAhead')).toBe(1);
});

test('accounts for every refused client when it stops', async () => {
  const server = await startInProcess(home);
  const clients = burstLinesMax + 20;
  for (let count = 0; count < clients; count += 1) await connect(server, 0n, 99n);
  await server.close();
  const leftOut = linesWith(server, 'kind="Refusing session"').map((line) => /count=(\d+)/.exec(line)![1]);
  expect(leftOut.reduce((sum, count) => sum + Number(count), countOf(server, 'clientAhead')!)).toBe(clients);
});

test('logs a pause while it serves, but not a long start', async () => {
  // The server's clock moves only by these steps, so a busy machine causes no further pauses.
  let nowMs = 0;
  const clock = { wallMs: () => Date.now(), monotonicMs: () => nowMs };
  const starting = startInProcess(home, { 'jvm.pause.sleep.time.ms': 10 }, {}, clock);
  nowMs += 60_000;
  const server = await starting;
  const { jvm_pause_time_ms: delays } = server.view.metrics.percentiles;
  await until('it has checked', () => delays.count > 0 || undefined);
  expect(linesWith(server, 'Detected pause')).toEqual([]);
  nowMs += 5_000;
  await until('it logs the pause', () => countOf(server, 'jvmPause'));
  expect((await mntr(server.port)).get('max_jvm_pause_time_ms')).toBe('4990');
  await server.close();
  expect(linesWith(server, 'Detected pause')).toEqual([expect.stringContaining('approximately 4990 ms')]);
});
