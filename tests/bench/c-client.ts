import { spawn } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { LoadConnection } from './load-connection';
import { cpuMs, readsAndWrites } from './proc';
import { deleteTemplate } from './requests';
import {
  connectionsCount,
  cpuOf,
  outstanding,
  portOf,
  sendAll,
  type Latency,
  type Target,
  type Throughput,
  type workloads,
} from './throughput';

/** Runs c-client.c against the tree that `prepare` creates. */

/** Apache's C library has two builds. An event loop sends at an even pace, and threads send in bursts. */
const libraries = {
  'single-threaded': ['-l:libzookeeper_st.so.2'],
  multithreaded: ['-DTHREADED', '-lzookeeper_mt'],
} as const;
export type ClientLibrary = keyof typeof libraries;

export interface ClientLoad {
  readonly workload: (typeof workloads)[number];
  /** One connection with one outstanding request. Latency is measured only in this mode. */
  readonly isAlone: boolean;
}

const binaryOf = (library: string): string => path.join(root, `tests/.tmp/bench-c-client-${library}`);

export async function buildClient(): Promise<void> {
  const source = path.join(root, 'tests/bench/c-client.c');
  for (const [library, flags] of Object.entries(libraries))
    await runToEnd('gcc', ['-Wall', '-O2', '-o', binaryOf(library), source, ...flags]);
}

export async function runClient(
  target: Target,
  library: ClientLibrary,
  { workload, isAlone }: ClientLoad,
  warmMs: number,
  measureMs: number,
): Promise<Throughput & Latency & { readonly serverCalls: number }> {
  const args = [workload, ...(isAlone ? [1, 1] : [connectionsCount, outstanding]), ...target.ports];
  const child = spawn(binaryOf(library), args.map(String), { stdio: ['pipe', 'pipe', 'inherit'] });
  // If the client has exited, the missing output line reports it.
  child.stdin.on('error', () => {});
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const numbers = async (): Promise<number[]> => {
    const line = await lines.next();
    if (line.done) throw new Error(`the C client ended during ${workload}`);
    return line.value.trim().split(' ').map(Number);
  };
  const readAfter = async (ms: number) => {
    await sleep(ms);
    child.stdin.write('\n');
    const [done = 0, p50Ms = 0, p99Ms = 0] = await numbers();
    const calls = target.pids.reduce((sum, pid) => sum + readsAndWrites(pid), 0);
    const ownMs = cpuMs(child.pid!);
    return { done, p50Ms, p99Ms, calls, ownMs, atMs: performance.now(), cpuMs: cpuOf(target) };
  };
  await readAfter(0);
  const before = await readAfter(warmMs);
  const { done, p50Ms, p99Ms, ...after } = await readAfter(measureMs);
  child.stdin.end();
  const sent = await numbers();
  if (workload === 'create') await Promise.all(sent.map((count, index) => remove(target, index, count)));
  return {
    opsPerSecond: (done * 1000) / (after.atMs - before.atMs),
    serverCpuUs: ((after.cpuMs - before.cpuMs) * 1000) / done,
    generatorCpuUs: ((after.ownMs - before.ownMs) * 1000) / done,
    serverCalls: (after.calls - before.calls) / done,
    p50Ms,
    p99Ms,
  };
}

/** Deletes the znodes that one connection created, so that every round starts with the same tree. */
async function remove(target: Target, index: number, count: number): Promise<void> {
  const connection = await LoadConnection.open(portOf(target, index));
  await sendAll(connection, deleteTemplate(`/bench/c${index}/x`), count);
  connection.close();
}
