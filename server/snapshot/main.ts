import { rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type { FromSnapshot, SnapshotTask, SourceRequest } from '@/lib/snapshot/messages';
import { serveTreeCopy } from '@/server/net/copy-server';
import { findSource, placeOfSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { SourceError, type LoadedSource, type Source } from '@/server/source/source';
import { crcThread, runCrcThread } from '@/server/storage/crc-thread';
import { StorageError } from '@/server/storage/errors';
import { holdData } from '@/server/tools/data/hold-data';
import { serveFrozen } from './frozen-server';
import { buildHistory } from './history';
import { seedSandbox } from './sandbox';

/** The process of an opened snapshot. It gets one task, and exits with the console. */

const progressEveryMs = 200;
const parentId = process.ppid;
let sentMs = 0;
const leftovers: string[] = [];

const send = (message: FromSnapshot, sent: () => void = () => {}): void => void process.send?.(message, sent);

/** The folder has values of the snapshot, and a console that was killed cannot delete it. */
function exit(): never {
  for (const folder of leftovers) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.exit(0);
}

/** Logs are read without yielding, so a closed channel would go unnoticed. */
function report(file: string, znodes: number, transactions: number): void {
  if (performance.now() - sentMs < progressEveryMs) return;
  sentMs = performance.now();
  if (process.ppid !== parentId) exit();
  send({ type: 'progress', file: path.basename(file), znodes, transactions });
}

/** A small upload can unpack to any size. Returns the check, which also runs on a timer. */
function limitMemory(): () => void {
  const bytesMax = Math.min(os.totalmem(), process.constrainedMemory() || Infinity) / 2;
  const check = (): void => {
    if (process.memoryUsage.rss() <= bytesMax) return;
    const limit = `${Math.round(bytesMax / 1_048_576)} MiB`;
    send({ type: 'refused', reason: `The file needs more than ${limit}, which is half of the memory.` });
    process.exit(1);
  };
  try {
    // If the memory runs out anyway, Linux ends this process and not the console.
    if (process.platform === 'linux') writeFileSync('/proc/self/oom_score_adj', '1000');
  } catch {
    // The limit above still applies.
  }
  setInterval(check, 100).unref();
  return check;
}

function load(source: Source, { at, uploadedAs }: SourceRequest): Promise<LoadedSource> {
  const checkMemory = uploadedAs === undefined ? null : limitMemory();
  return loadSource(source, {
    at: at && ('zxid' in at ? { zxid: BigInt.asIntN(64, BigInt(at.zxid)) } : at),
    crcHelper: crcThread(new URL(import.meta.url)),
    onProgress(...progress) {
      checkMemory?.();
      report(...progress);
    },
  });
}

async function run(task: SnapshotTask): Promise<void> {
  using _held = await holdData(placeOfSource(task.source.path, task.source));
  const source = await findSource(task.source.path, task.source);
  if (task.type === 'history') {
    if (source.kind === 'backup') throw new SourceError('A backup has no transactions.');
    const built = await buildHistory(source, task.folder, BigInt(task.lastZxid), (count) =>
      report('', 0, count),
    );
    return send({ type: 'written', ...built }, () => process.exit(0));
  }
  const loaded = await load(source, task.source);
  const { database, unconfirmed } = loaded;
  const facts = { ...loaded.facts, notes: [...loaded.facts.notes, ...(unconfirmed ? [unconfirmed] : [])] };
  if (task.type === 'serve') {
    const warn = (sentence: string): void => void process.stderr.write(`${sentence}\n`);
    serveTreeCopy(task.copySocket, { tree: database.tree, isCurrent: () => Promise.resolve(true), warn });
    return send({ type: 'loaded', facts, port: await serveFrozen(database, task.leftover, task.token) });
  }
  await seedSandbox(loaded, task.dataDirs);
  send({ type: 'loaded', facts, port: 0 }, () => process.exit(0));
}

function refuse(error: Error): void {
  const isKnown = error instanceof StorageError || (error as NodeJS.ErrnoException).syscall !== undefined;
  const reason = isKnown ? error.message : `The data cannot be loaded: ${error.message}`;
  send({ type: 'refused', reason }, () => process.exit(1));
}

if (isMainThread) {
  process.once('message', (task: SnapshotTask) => {
    if (task.type !== 'history') leftovers.push(task.leftover);
    // On Windows it is a named pipe.
    if (task.type === 'serve' && process.platform !== 'win32') leftovers.push(path.dirname(task.copySocket));
    run(task).catch(refuse);
  });
  process.once('disconnect', exit);
} else void runCrcThread();
