import { availableParallelism } from 'node:os';
import {
  MessageChannel,
  receiveMessageOnPort,
  Worker,
  workerData,
  type MessagePort,
} from 'node:worker_threads';
import { NodeCrcs } from '@/server/tree/tree-snapshot';
import type { SnapshotFile } from './files';
import { readSnapshot, type CrcHelper } from './snapshot-reader';

/**
 * A worker thread reads a large snapshot ahead of the main thread, which builds the tree. The worker computes each
 * znode's CRC and writes it into the tree's future rows, so it also takes their page faults. The main thread never
 * waits: it computes whatever is not ready itself.
 */

/** A smaller file loads faster than a thread starts. */
const fileBytesMin = 16 << 20;

interface Task {
  readonly file: SnapshotFile;
  readonly port: MessagePort;
}

/** `entry` is a program that calls `runCrcThread` when it runs as a worker. */
export function crcThread(entry: URL, cores = availableParallelism()): CrcHelper {
  return (file, fileBytes) => {
    if (fileBytes < fileBytesMin || cores < 2) return null;
    const { port1, port2: port } = new MessageChannel();
    const worker = startThread(entry, { file, port });
    let received = 0;
    return {
      rows(chunk) {
        for (let next = receiveMessageOnPort(port1); next !== undefined; next = receiveMessageOnPort(port1))
          if (received++ === chunk) return next.message as Int32Array;
        return null;
      },
      stop() {
        port1.close();
        void worker?.terminate();
      },
    };
  };
}

/** Ignores errors: the main thread also detects and reports a damaged file, and can work without the worker. */
function startThread(entry: URL, task: Task): Worker | null {
  try {
    return new Worker(entry, { workerData: task, transferList: [task.port], execArgv: [] }).on(
      'error',
      () => {},
    );
  } catch {
    return null;
  }
}

export async function runCrcThread(): Promise<void> {
  const { file, port } = workerData as Task;
  const nodes = new NodeCrcs((rows) => port.postMessage(rows));
  await readSnapshot(file, {
    session() {},
    acl() {},
    node: (path, reader) => nodes.node(path, reader),
    digest() {},
    finish() {},
  });
}
