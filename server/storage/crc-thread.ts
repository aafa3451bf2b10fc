import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { NodeCrcs } from '@/server/tree/tree-snapshot';
import type { SnapshotFile } from './files';
import { readSnapshot, type CrcHelper } from './snapshot-reader';

/**
 * A second thread reads a large snapshot too and computes the CRC of each znode, while the first builds the tree. It is only a
 * help: without its result the tree computes them itself.
 */

/** A smaller file is loaded before a thread has started. */
const fileBytesMin = 16 << 20;

/** `entry` is a program that calls `runCrcThread` where it is not the main thread. */
export function crcThread(entry: URL, cores = availableParallelism()): CrcHelper {
  return (file, fileBytes) => {
    if (fileBytes < fileBytesMin || cores < 2) return null;
    let worker: Worker | undefined;
    const crcs = new Promise<Int32Array | null>((resolve, reject) => {
      worker = new Worker(entry, { workerData: file, execArgv: [] });
      worker
        .once('message', resolve)
        .once('error', reject)
        .once('exit', () => resolve(null));
    });
    return { crcs: crcs.catch(() => null), stop: () => void worker?.terminate() };
  };
}

export async function runCrcThread(): Promise<void> {
  const nodes = new NodeCrcs();
  await readSnapshot(workerData as SnapshotFile, {
    session() {},
    acl() {},
    node: (path, reader) => nodes.node(path, reader),
    digest() {},
    finish() {},
  });
  const crcs = nodes.bySlot;
  parentPort!.postMessage(crcs, [crcs.buffer as ArrayBuffer]);
}
