import { spawn } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { LoadConnection } from './load-connection';
import { cpuMs } from './proc';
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

export interface ClientLoad {
  readonly workload: (typeof workloads)[number];
  /** One connection with one outstanding request. Latency is measured only in this mode. */
  readonly isAlone: boolean;
}

const binary = path.join(root, 'tests/.tmp/bench-c-client');

export async function buildClient(): Promise<void> {
  const source = path.join(root, 'tests/bench/c-client.c');
  await runToEnd('gcc', ['-Wall', '-O2', '-DTHREADED', '-o', binary, source, '-lzookeeper_mt']);
}

export async function runClient(
  target: Target,
  { workload, isAlone }: ClientLoad,
  warmMs: number,
  measureMs: number,
): Promise<Throughput & Latency> {
  const args = [workload, ...(isAlone ? [1, 1] : [connectionsCount, outstanding]), ...target.ports];
  const child = spawn(binary, args.map(String), { stdio: ['pipe', 'pipe', 'inherit'] });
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
    return { done, p50Ms, p99Ms, atMs: performance.now(), cpuMs: cpuOf(target), ownMs: cpuMs(child.pid!) };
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
