import { mkdirSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import { openStorage, Recorder } from '@/server/recorder/recorder';
import type { RecorderPhase } from '@/lib/data/history/recorder-messages';
import { connectTo } from '../../support/connect';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { freePorts } from '../../support/ports';
import { startRelay } from '../../support/relay';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';
import { newDatabase } from './stage';

/** A real leader and a real recorder, with TCP forwarders between them. The test controls the recorder's clock. */

let home: string;
let quorumPort: number;
let deadPort: number;
let server: InProcessServer;
let client: ZooKeeperClient;
let nowMs = Date.UTC(2026, 0, 1);

beforeAll(async () => {
  home = await tempDir('protects-leader');
  const [clientPort, quorum, election, dead] = (await freePorts(4)) as [number, number, number, number];
  quorumPort = quorum;
  deadPort = dead;
  writeFileSync(path.join(home, 'myid'), '1\n');
  const ensemble = { standaloneEnabled: 'false', 'server.1': `127.0.0.1:${quorum}:${election}` };
  server = await startInProcess(
    home,
    { clientPort, forceSync: 'no', initLimit: 60, syncLimit: 60, ...ensemble },
    { 'zookeeper.forceSnapshotSync': 'true' },
    { wallMs: () => nowMs, monotonicMs: () => performance.now() },
  );
  client = connectTo(clientPort, { sessionTimeoutMs: 40_000 });
  await until('the member serves', () =>
    client.create('/large', Buffer.alloc(200_000), openAcl, 'persistent'),
  );
});
afterAll(async () => {
  client?.close();
  await server?.close();
  await removeDir(home);
});

async function forwarder(target: number, pass: (chunk: Buffer, to: Socket) => void): Promise<number> {
  const relay = await startRelay(target, (recorder, open) => {
    recorder.pipe(open().on('data', (chunk: Buffer) => pass(chunk, recorder)));
  });
  onTestFinished(() => relay.stop());
  return relay.port;
}

async function startRecorder(name: string, ports: readonly number[]): Promise<Recorder> {
  const folder = path.join(home, name);
  mkdirSync(folder, { recursive: true });
  const clock = () => nowMs;
  const quiet = () => undefined;
  const bounds = { days: 30, bytes: 1e9 };
  const retention = { hours: 24, bytes: 1e9 };
  const failed = (error: Error): never => {
    throw error;
  };
  const events = { warn: quiet, onCommit: quiet, onSlowCommit: quiet, onSnapshot: quiet };
  const recorder = new Recorder({
    settings: {
      folder,
      serverId: 1_000_001,
      bounds,
      retention,
      tls: null,
      sasl: null,
      juteMaxBufferBytes: 1 << 20,
    },
    storage: openStorage(folder, { ...events, onSnapshotFailure: failed }),
    writer: new HistoryWriter(path.join(folder, 'changes'), bounds, clock),
    database: newDatabase(),
    warn: quiet,
    failed,
    nowMs: clock,
    monotonicMs: clock,
  });
  await recorder.start();
  recorder.follow(ports.map((port) => ({ host: '127.0.0.1', port })));
  return recorder;
}

const becomes = (recorder: Recorder, phase: RecorderPhase, meanwhile = (): void => {}) =>
  until(`the recorder is ${phase}`, () => {
    const status = recorder.status();
    if (status.phase === phase) return status;
    meanwhile();
    return undefined;
  });

test('finds the leader behind forwarders, drops a slow link, and records the gap on reconnect', async () => {
  let held: { bytes: Buffer; readonly to: Socket } | null = null;
  let isSlow = false;
  const nowhere = [await forwarder(deadPort, () => {}), await forwarder(deadPort, () => {})];
  const port = await forwarder(quorumPort, (chunk, to) => {
    if (isSlow) held = { bytes: Buffer.concat([held?.bytes ?? Buffer.alloc(0), chunk]), to };
    else to.write(chunk);
  });
  const recorder = await startRecorder('slow', [...nowhere, port]);
  onTestFinished(() => recorder.stop());
  await becomes(recorder, 'level', () => expect.soft(recorder.status().reason).toBeNull());

  recorder.applier.flush();
  isSlow = true;
  const writtenMs = (nowMs += 1_000);
  await client.setData('/large', Buffer.alloc(200_000, 1), -1);
  const trickle = (): void => {
    if (held === null) return;
    nowMs += 1_000;
    held.to.write(held.bytes.subarray(0, 1));
    held.bytes = held.bytes.subarray(1);
  };
  expect((await becomes(recorder, 'lagging', trickle)).behindSeconds).toBe(4);
  const { pause, reason } = await becomes(recorder, 'paused', trickle);
  expect([pause?.cause, reason]).toEqual(['slowLink', 'the recorder was more than 10 s behind the leader']);

  isSlow = false;
  nowMs = pause!.untilMs;
  await becomes(recorder, 'level');
  const history = new HistoryReader(path.join(home, 'slow', 'changes'));
  onTestFinished(() => history.close());
  const [gap, ...others] = [...history.find({ kinds: ['gap'] })].flat();
  expect(others).toEqual([]);
  expect(gap!.sinceMs).toBeLessThanOrEqual(writtenMs);
  expect(gap!.atMs).toBe(nowMs);
  expect([...history.find({ path: '/large', kinds: ['set'] })].flat()).toHaveLength(1);
});

test('pauses after two broken snapshots, and stays paused after a restart', async () => {
  const received = new Map<Socket, number>();
  const port = await forwarder(quorumPort, (chunk, to) => {
    const bytes = (received.get(to) ?? 0) + chunk.length;
    received.set(to, bytes);
    if (bytes < 100_000) to.write(chunk);
    else if (!to.writableEnded) to.end(chunk.subarray(0, 1_000));
  });
  const first = await startRecorder('broken', [port]);
  const { pause } = await becomes(first, 'paused').finally(() => first.stop());
  expect(pause).toEqual({ cause: 'snapshots', untilMs: nowMs + 60_000 });
  expect(received.size).toBe(2);

  const second = await startRecorder('broken', [port]);
  onTestFinished(() => second.stop());
  expect(second.status()).toMatchObject({ phase: 'paused', pause });
});
