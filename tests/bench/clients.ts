import type { MemberKind } from '../support/member';
import { buildClient, runClient, type ClientLibrary, type ClientLoad } from './c-client';
import { apacheHeapMb } from './memory';
import { untilIdle } from './proc';
import { startMembers, type Running } from './running';
import { labels, type ServerBenchOptions } from './server';
import type { Results } from './table';
import { prepare, throughput, workloads, type Target } from './throughput';

/**
 * Sends the same operations to the same servers in three ways: with both builds of Apache's C client (one packet per
 * request), and batched by the benchmark's own load generator. Both kinds of server keep running and take the load in
 * turn.
 */

interface Case extends ClientLoad {
  readonly sender: ClientLibrary | 'packed';
}

/** Warm-up before the first round, so that the JIT compilers of Java and Node have seen each case. */
const firstWarmMs = 2_500;
const warmMs = 500;

const cases: readonly Case[] = [
  ...(['packed', 'multithreaded', 'single-threaded'] as const).flatMap((sender) =>
    workloads.map((workload) => ({ workload, isAlone: false, sender })),
  ),
  ...(['set', 'get'] as const).map((workload): Case => ({
    workload,
    isAlone: true,
    sender: 'single-threaded',
  })),
];

async function measure(
  results: Results,
  kind: MemberKind,
  target: Target,
  load: Case,
  ms: number,
): Promise<void> {
  const { workload, isAlone, sender } = load;
  const real = sender === 'packed' ? null : await runClient(target, sender, load, warmMs, ms);
  const { opsPerSecond, serverCpuUs, generatorCpuUs } =
    real ?? (await throughput(target, workload, warmMs, ms));
  const members = target.ports.length === 1 ? 'one member' : 'three members';
  const what = `${members}, ${sender}${isAlone ? ', one outstanding' : ''}: ${labels[workload]}`;
  console.error(
    `${what}, ${kind}: ${opsPerSecond.toFixed(0)} ops/s, server ${serverCpuUs.toFixed(1)} µs, client ${generatorCpuUs.toFixed(1)} µs`,
  );
  results.add(`${what}, CPU per operation`, 'µs', false, kind, serverCpuUs);
  if (real !== null)
    results.add(`${what}, reads and writes per operation`, 'calls', false, kind, real.serverCalls);
  if (real === null || !isAlone) return results.add(what, 'ops/s', true, kind, opsPerSecond);
  results.add(`${what}, p50`, 'ms', false, kind, real.p50Ms);
  results.add(`${what}, p99`, 'ms', false, kind, real.p99Ms);
}

async function benchSize(results: Results, options: ServerBenchOptions, size: 1 | 3): Promise<void> {
  const chosen = cases.filter(({ workload }) => options.loads.includes(workload));
  const running = new Map<MemberKind, Running>();
  try {
    for (const kind of options.kinds) running.set(kind, await startMembers(kind, size, apacheHeapMb));
    for (const { target } of running.values()) {
      await prepare(target);
      for (const load of chosen)
        await (load.sender === 'packed'
          ? throughput(target, load.workload, 0, firstWarmMs)
          : runClient(target, load.sender, load, 0, firstWarmMs));
    }
    const pids = [...running.values()].flatMap(({ target }) => target.pids);
    for (let round = 0; round < options.rounds; round += 1) {
      const order = round % 2 === 0 ? [...running] : [...running].reverse();
      for (const load of chosen) {
        // Wait for the snapshots that the previous load triggered.
        if (load.isAlone) await untilIdle(pids);
        for (const [kind, { target }] of order)
          await measure(results, kind, target, load, options.seconds * 1000);
      }
    }
  } finally {
    for (const one of running.values()) await one.stop();
  }
}

export async function benchClients(
  results: Results,
  options: ServerBenchOptions & { readonly members?: string },
): Promise<void> {
  await buildClient();
  for (const size of [1, 3] as const)
    if (options.members === undefined || options.members === String(size))
      await benchSize(results, options, size);
}
