import type { MemberKind } from '../../support/member';
import { releases } from '../../support/releases.ts';
import { median } from '../median';
import { purge, removalMs, returning } from './disk';
import { expiry } from './expiry';
import { buildReaders, outstandingReads } from './readers';
import { move, writer } from './saturation';
import {
  bystandersPerMember,
  heapMb,
  readingCpuMs,
  recoveryLimitMs,
  sessionTimeoutMs,
  StormScene,
  sum,
  tickMs,
  within,
  type Harm,
  type Recovery,
} from './scene';
import { herd, restore } from './watches';

interface Storm {
  /** The number of clients, files or writes. */
  readonly size: number;
  readonly usesTls?: boolean;
  readonly slowsDisk?: boolean;
  run(scene: StormScene, size: number): Promise<Recovery>;
}

const storms = {
  expiry: { size: 10_000, run: (scene, clients) => expiry(scene, clients, false) },
  'expiry-leader': { size: 10_000, run: (scene, clients) => expiry(scene, clients, true) },
  move: { size: 3_000, run: move },
  'move-tls': {
    size: 3_000,
    run: (scene, count) => move(scene, count, 2 * sessionTimeoutMs),
    usesTls: true,
  },
  writer: { size: 3_000, run: writer },
  herd: { size: 10_000, run: herd },
  restore: { size: 1_000, run: restore },
  purge: { size: 1_000, run: purge, slowsDisk: true },
  returning: { size: 200_000, run: returning },
} satisfies Record<string, Storm>;
export type StormName = keyof typeof storms;
export const stormNames = Object.keys(storms) as readonly StormName[];

const servers = { apache: `Apache ${releases['ZooKeeper 3.9']}`, zoodeck: 'Zoodeck' };
const warmUpSessions = 1_000;
/** Includes the setup. */
const stormLimitMs = 360_000;

export const stormsHelp = `
The part storms needs gcc, 11,000 open files and ${servers.apache} (heap: ${heapMb} MiB).
Each storm gets three new members on loopback, with tickTime ${tickMs}, initLimit 10
and syncLimit 5. First, ${warmUpSessions} sessions write, watch and close, as a warm-up.

  expiry         10,000 sessions with 20 ephemerals each vanish. Their last
                 requests fall into one tick, so they expire together. Time: from
                 the due tick until all members have removed all znodes.
  expiry-leader  The same, but the leader is killed as they vanish. Time: from the
                 first removal, which follows an election and up to a tick.
  move           A follower is killed. Its 3,000 clients move to the other one,
                 which has 3,000 busy readers. Time: until all have read there.
  move-tls       The same, to a TLS port without client certificates, with P-256
                 and twice the session timeout. Readers and ruok use the plain port.
  writer         One client writes and reads in turn on the leader, which has
                 3,000 busy readers. Time: the median write.
  herd           10,000 sessions watch one znode. Time: from a write until all
                 have read the new value, as the median of five writes.
  restore        1,000 clients watch the same 1,000 znodes, and reconnect to the
                 next member. Time: until all have restored their watches and
                 read once. Afterwards, every watch must fire.
  purge          A follower starts with 1,000 old logs, and needs ${removalMs} ms to remove
                 each. Time: its slowest read from serving until all are gone.
  returning      A follower returns after 200,000 small writes to a tree of 60 MB.
                 Time: the leader's slowest read until the follower serves.

Clients have the Java client's timing, with a session timeout of ${sessionTimeoutMs / 1000} s. They pause
for up to 1 s before they reconnect, so move and restore take at least that long.
Busy readers run in a C program, with ${outstandingReads} outstanding reads each. They never reconnect.
They warm up their member for ${readingCpuMs / 1000} s of its CPU time before the measurement.
A server has failed if the outcome is wrong, or if it does not recover in ${recoveryLimitMs / 1000} s.

  extra elections   New epochs, except the one after a killed leader.
  expired           Sessions that expired although their clients were running.
  lost connections  Those of the busy readers and of ${bystandersPerMember} idle bystanders per
                    member, except the one that each loses with a killed leader.
  slowest ruok      A separate thread asks each surviving member every 50 ms.
  generator lag     The longest stall of the clients' process. If it is near the
                    measured time, that process limits the result.

Times are medians of the rounds, counts are sums, and ruok is the maximum.`;

interface StormOptions {
  readonly rounds: number;
  readonly scale: number;
  readonly kinds: readonly MemberKind[];
  readonly names: readonly StormName[];
}

interface Outcome extends Harm {
  readonly recovery: Recovery | null;
  readonly failures: readonly string[];
}

const scaled = (count: number, scale: number): number => Math.max(1, Math.round(count * scale));

async function measure(storm: Storm, kind: MemberKind, scale: number): Promise<Outcome> {
  const scene = await StormScene.start(kind, storm);
  const failures: string[] = [];
  const fail = (error: Error): null => {
    failures.push(error.message);
    return null;
  };
  try {
    const run = scene
      .warmUp(scaled(warmUpSessions, scale))
      .then(() => storm.run(scene, scaled(storm.size, scale)));
    const recovery = await within(stormLimitMs, run, () => 'the storm or its setup has not finished').catch(
      fail,
    );
    await scene.settle().catch(fail);
    await scene.expectServing().catch(fail);
    const harm = await scene.harm();
    if (harm.generatorLagMs > sessionTimeoutMs / 3)
      failures.unshift(
        'INVALID: the generator stalled for longer than a ping interval, so repeat this on an idle machine',
      );
    return { recovery, failures, ...harm };
  } finally {
    await scene.stop();
  }
}

const format = (value: number): string =>
  Number.isNaN(value) ? 'unknown' : value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 });

function rowOf(name: StormName, kind: MemberKind, scale: number, outcomes: readonly Outcome[]): string {
  const failed = outcomes.filter(({ failures }) => failures.length > 0);
  const recoveries = outcomes.flatMap(({ recovery }) => recovery ?? []);
  const figures = Object.keys(recoveries[0]?.details ?? {}).map(
    (key) => `${key}: ${format(median(recoveries.map(({ details }) => details[key]!)))}`,
  );
  const all = (key: keyof Harm): number[] => outcomes.map((outcome) => outcome[key]);
  const cells = [
    name,
    format(scaled(storms[name].size, scale)),
    servers[kind],
    failed.length > 0
      ? `failed ${failed.length} of ${outcomes.length}`
      : format(median(recoveries.map(({ ms }) => ms))),
    ...(['elections', 'expired', 'lostConnections'] as const).map((key) => format(sum(all(key)))),
    format(Math.max(...all('ruokMs'))),
    [
      ...(failed[0]?.failures ?? []),
      ...figures,
      `generator lag ms: ${format(Math.max(...all('generatorLagMs')))}`,
    ].join('; '),
  ];
  return `| ${cells.join(' | ')} |`;
}

/** Runs one ensemble at a time, and returns a Markdown table. Rounds alternate which server goes first. */
export async function benchStorms({ rounds, scale, kinds, names }: StormOptions): Promise<string> {
  await buildReaders();
  const lines = [
    '| storm | size | server | time (ms) | extra elections | expired | lost connections | slowest ruok (ms) | details |',
    '| --- | ---: | --- | ---: | ---: | ---: | ---: | ---: | --- |',
  ];
  console.error(lines[0]);
  for (const name of names) {
    const outcomes: Record<MemberKind, Outcome[]> = { apache: [], zoodeck: [] };
    for (let round = 0; round < rounds; round += 1)
      for (const kind of round % 2 === 0 ? kinds : kinds.toReversed()) {
        const startedMs = performance.now();
        const outcome = await measure(storms[name], kind, scale);
        outcomes[kind].push(outcome);
        const seconds = format((performance.now() - startedMs) / 1000);
        console.error(`${rowOf(name, kind, scale, [outcome])} round ${round + 1}, ${seconds} s`);
      }
    lines.push(...kinds.map((kind) => rowOf(name, kind, scale, outcomes[kind])));
  }
  return lines.join('\n');
}
