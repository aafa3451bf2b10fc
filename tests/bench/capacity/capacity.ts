import { useNewestApache, type MemberKind } from '../../support/member';
import { untilIdle } from '../proc';
import { startMembers, type Running } from '../running';
import type { ServerBenchOptions } from '../server';
import { Results } from '../table';
import { workloads } from '../throughput';
import { createdBytes } from './checked-requests';
import { createParent, saturate, type Capacity, type CapacityLoad } from './saturate';

/** Measures how many operations a second each server can do at most. `npm run bench -- --help` has the method. */

/** Twice Apache's default, so that the created znodes do not make its garbage collector the limit. */
const heapMb = 2048;
/** The loads take turns, because each one makes the JIT compilers discard code that another one needs. */
const warmUpRounds = 3;
const warmUpMs = 5_000;

const labels: Readonly<Record<CapacityLoad, string>> = {
  create: `create ${createdBytes} B`,
  set: 'set 1 KB',
  get: 'get 1 KB',
  mix: '70 % get',
};

const labelOf = (size: 1 | 3, load: CapacityLoad): string =>
  `${size === 1 ? 'one member' : 'three members'}, ${labels[load]}`;

function progress(what: string, { opsPerSecond, serverCpuUs, generatorShare }: Capacity): void {
  console.error(
    `${what}: ${opsPerSecond.toFixed(0)} ops/s, server ${serverCpuUs.toFixed(1)} µs, ` +
      `generator ${(generatorShare * 100).toFixed(0)} % of a core`,
  );
}

function record(results: Results, what: string, kind: MemberKind, found: Capacity): void {
  results.add(what, 'ops/s', true, kind, found.opsPerSecond);
  results.add(`${what}: CPU per operation`, 'µs', false, kind, found.serverCpuUs);
  results.add(`${what}: load generator`, '% of a core', null, kind, found.generatorShare * 100);
}

async function benchSize(results: Results, options: ServerBenchOptions, size: 1 | 3): Promise<void> {
  const loads = workloads.filter((load) => options.loads.includes(load));
  const running = new Map<MemberKind, Running>();
  try {
    for (const kind of options.kinds) running.set(kind, await startMembers(kind, size, heapMb));
    for (const [kind, { target }] of running) {
      await createParent(target);
      for (let round = 0; round < warmUpRounds; round += 1)
        for (const load of loads)
          progress(`warm-up, ${labelOf(size, load)}, ${kind}`, await saturate(target, load, warmUpMs));
    }
    const pids = [...running.values()].flatMap(({ target }) => target.pids);
    for (let round = 0; round < options.rounds; round += 1) {
      const order = round % 2 === 0 ? [...running] : [...running].reverse();
      for (const load of loads)
        for (const [kind, { target }] of order) {
          // Wait for the snapshots that the previous load triggered.
          await untilIdle(pids);
          const found = await saturate(target, load, options.seconds * 1000);
          progress(`round ${round + 1}, ${labelOf(size, load)}, ${kind}`, found);
          record(results, labelOf(size, load), kind, found);
        }
    }
  } finally {
    for (const one of running.values()) await one.stop();
  }
}

/** Returns a Markdown table. */
export async function benchCapacity(
  options: ServerBenchOptions & { readonly members?: string },
): Promise<string> {
  const chosenRelease = process.env.APACHE_RELEASE;
  useNewestApache();
  try {
    const results = new Results();
    for (const size of [1, 3] as const)
      if (options.members === undefined || options.members === String(size))
        await benchSize(results, options, size);
    return results.markdown();
  } finally {
    // The other parts keep their own default release.
    if (chosenRelease === undefined) delete process.env.APACHE_RELEASE;
  }
}
