import { randomInt } from 'node:crypto';
import { chmodSync, mkdirSync, rmdir } from 'node:fs';
import path from 'node:path';
import { serveTreeCopy } from '@/server/net/copy-server';
import { Database } from '@/server/processors/database';
import { SessionTracker } from '@/server/session/session-tracker';
import { imageAt } from './images';
import { openStorage, Recorder } from './recorder';
import type {
  FromRecorder,
  RecorderSettings,
  ToRecorder,
  WatchMessage,
} from '@/lib/data/history/recorder-messages';
import { ReportingHistoryWriter, ChangeReporter } from './change-reporter';
import { tickMs } from './fixed-settings';

/**
 * The recorder process. The console starts it, sends it the leader's address, and receives its status. It exits with
 * the console.
 */

const statusEveryMs = 250;
const aliveEveryMs = 1_000;
/** Readings of the tree pause while a transaction has waited this long. */
const busyAfterMs = 50;

function sendToConsole(message: FromRecorder): void {
  // Without a callback, a broken channel would crash the process before it has written its pending changes.
  if (process.connected) process.send?.(message, () => {});
}

function fail(error: Error): void {
  sendToConsole({ type: 'failed', reason: error.message });
  process.exit(1);
}

const warn = (sentence: string): void => void process.stderr.write(`${sentence}\n`);

let settled = Infinity;
const settledMs = (): number => settled;

async function start(settings: RecorderSettings): Promise<Recorder> {
  // The folder contains values that ACLs protect.
  mkdirSync(settings.folder, { recursive: true });
  chmodSync(settings.folder, 0o700);
  const storage = openStorage(settings.folder, {
    warn,
    onCommit: () => {},
    onSlowCommit: () => {},
    onSnapshot: () => {},
    onSnapshotFailure: fail,
  });
  const nowMs = (): number => performance.now();
  const hashSeed = randomInt(2 ** 31);
  const database = new Database(new SessionTracker(tickMs, nowMs()), true, nowMs, 'on', hashSeed);
  const reporter = new ChangeReporter((znode) => imageAt(database.tree, znode), sendToConsole);
  const writer = new ReportingHistoryWriter(
    path.join(settings.folder, 'changes'),
    settings.bounds,
    reporter,
    settledMs,
  );
  const recorder = new Recorder({
    settings,
    database,
    writer,
    storage,
    warn,
    failed: fail,
    nowMs: Date.now,
    settledMs,
    written: () => sendToConsole({ type: 'written' }),
  });
  await recorder.start();
  watch = (message) => reporter.watch(message, database.lastApplied, recorder.status().phase === 'level');
  const { copySocket } = settings;
  if (copySocket !== undefined) {
    const isCurrent = (zxid: bigint) => recorder.reaches(zxid);
    const isBusy = () => recorder.applier.waitedMs > busyAfterMs;
    const server = serveTreeCopy(copySocket, { tree: database.tree, isCurrent, isBusy, warn });
    // A console that was killed cannot remove the folder.
    process.once('disconnect', () => {
      server.close();
      rmdir(path.dirname(copySocket), () => {});
    });
  }
  return recorder;
}

function startStatusReports(recorder: Recorder): NodeJS.Timeout {
  let lastSent = '';
  setInterval(() => sendToConsole({ type: 'alive' }), aliveEveryMs).unref();
  return setInterval(() => {
    const status = recorder.status();
    const text = JSON.stringify(status);
    if (text !== lastSent) sendToConsole({ type: 'status', status });
    lastSent = text;
    const began = recorder.applier.takeBegan();
    if (began.length > 0) sendToConsole({ type: 'sessions', began });
  }, statusEveryMs);
}

let recorder: Promise<Recorder> | null = null;
let watch: (message: WatchMessage) => void;
let statusTimer: NodeJS.Timeout | undefined;

async function stop(): Promise<void> {
  clearInterval(statusTimer);
  await (await recorder)?.stop();
  process.exit(0);
}

process.on('message', (message: ToRecorder) => {
  if (message.type === 'start') {
    settled = message.settings.settledMs ?? Infinity;
    recorder = start(message.settings);
    recorder.then((started) => void (statusTimer = startStatusReports(started)), fail);
  } else if (message.type === 'clock') settled = message.settledMs;
  else if (message.type === 'watch') void recorder?.then(() => watch(message)).catch(() => undefined);
  else if (message.type === 'writes')
    void recorder?.then((started) => started.observe(message)).catch(() => undefined);
  else if (message.type === 'retain')
    void recorder?.then((started) => started.retain(message)).catch(() => undefined);
  else void recorder?.then((started) => started.follow(message.leader)).catch(() => undefined);
});
process.once('disconnect', () => void stop().catch(fail));
process.once('SIGTERM', () => void stop().catch(fail));
