import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Requests `/api/health` every 10 ms from a separate thread, because the fuzzer's thread is busy with large requests. */

export interface Wait {
  readonly at: number;
  readonly ms: number;
  /** The processor time of the console's event loop during the wait. It is 0 on systems other than Linux. */
  readonly cpuMs: number;
}

const program = `
  const { parentPort, workerData: { url, pid } } = require('node:worker_threads');
  const { existsSync, readFileSync } = require('node:fs');
  const file = '/proc/' + pid + '/task/' + pid + '/schedstat';
  const cpuMs = () => (existsSync(file) ? parseInt(readFileSync(file, 'utf8')) / 1e6 : 0);
  const ask = () => fetch(url).then((reply) => reply.arrayBuffer(), () => undefined);
  (async () => {
    await ask();
    parentPort.postMessage(null);
    for (;;) {
      const [at, cpu] = [Date.now(), cpuMs()];
      await ask();
      parentPort.postMessage({ at, ms: Date.now() - at, cpuMs: cpuMs() - cpu });
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  })();`;

/** Starts polling. The returned function stops it and returns the measured waits. */
export async function watchHealth(url: string, pid: number): Promise<() => Promise<Wait[]>> {
  const worker = new Worker(program, {
    eval: true,
    workerData: { url: `${url}/api/health`, pid },
    execArgv: [],
  });
  await once(worker, 'message');
  const waits: Wait[] = [];
  worker.on('message', (wait: Wait) => waits.push(wait));
  return async () => {
    await worker.terminate();
    return waits;
  };
}
