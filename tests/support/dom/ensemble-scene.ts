import { afterAll, afterEach, beforeAll } from 'vitest';
import type { Clock } from '@/lib/config/clock';
import { clusterApi } from '@/lib/queries/api';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { flushWrites } from '@/lib/services/core/databases/write-batch';
import { sampledAt, startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { cluster } from '../console-host';
import { mntr } from '../four-letter';
import { freePorts } from '../ports';
import { until } from '../wait';
import { pageScene, type PageScene } from './page-scene';
import { startScriptedMember, type Figures, type ScriptedMember } from './scripted-member';

/** The console sees these servers in this order. No id equals a position. zk5 leads, and zk9 is an observer. */
const ids = { zk2: 2, zk5: 5, zk7: 7, zk9: 9 } as const;
export type Name = keyof typeof ids;
export const names = Object.keys(ids) as Name[];

/** Minute 0 is at 10:00 UTC. */
export const timeOf = (minute: number): number => Date.UTC(2030, 2, 4, 10, minute);

export const zxidOf = (epoch: number, count: number): string =>
  `0x${((BigInt(epoch) << 32n) + BigInt(count)).toString(16)}`;

export interface EnsembleScene extends Pick<PageScene, 'open'> {
  readonly member: (name: Name) => ScriptedMember;
  readonly addressOf: (name: Name) => string;
  /** Waits until the members report these values in `mntr`. */
  readonly untilReported: (name: Name, values: Figures) => Promise<unknown>;
  /** Moves the time on, minute by minute. The console samples the members in each. */
  readonly runUntil: (minute: number) => Promise<void>;
}

/** Stops the console's clock, so that ages and rates are exact however busy the machine is. */
function stopTime(): (at: number) => void {
  const timers = new Set<{ readonly due: number; readonly run: () => Promise<void> | void }>();
  let now = timeOf(0);
  const clock: Clock = {
    now: () => now,
    after(delayMs, run) {
      const timer = { due: now + delayMs, run };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  };
  Reflect.set(globalThis, Symbol.for('zoodeck.clock'), clock);
  return (at) => {
    now = at;
    for (const timer of [...timers].filter(({ due }) => due <= at))
      if (timers.delete(timer)) void timer.run();
  };
}

/** Pages of a real ensemble in this process, whose members report the figures of `script`. The time starts at minute 0. */
export function ensembleScene(id: string, script: (name: Name, minute: number) => Figures): EnsembleScene {
  const members = new Map<Name, ScriptedMember>();
  const member = (name: Name): ScriptedMember => members.get(name)!;
  let minute = 0;
  let jumpTo: (at: number) => void;
  const untilReported = (name: Name, values: Figures) =>
    until(`${name} reports ${JSON.stringify(values)}`, async () => {
      const reported = await mntr(member(name).ownPort);
      return Object.entries(values).every(([key, value]) => reported.get(key) === String(value)) || undefined;
    });
  const sample = async (): Promise<void> => {
    jumpTo(timeOf(minute));
    await until(
      `the sample of minute ${minute}`,
      () => sampledAt(id) === timeOf(minute) || undefined,
      undefined,
      10,
    );
  };

  beforeAll(async () => {
    jumpTo = stopTime();
    // The picture of the ensemble animates new writes, which jsdom cannot.
    Object.assign(SVGElement.prototype, { animate: () => undefined });
    const ports = await freePorts(2 * names.length);
    const lines = names.map((name, index) => [
      `server.${ids[name]}`,
      `127.0.0.1:${ports[2 * index]}:${ports[2 * index + 1]}:${name === 'zk9' ? 'observer' : 'participant'}`,
    ]);
    // A render blocks the members too, which must not cause an election.
    const settings = { ...Object.fromEntries(lines), initLimit: 60, syncLimit: 60, forceSync: 'no' };
    const start = async (name: Name): Promise<void> => {
      const own = { ...settings, maxClientCnxns: 100 * ids[name] };
      members.set(name, await startScriptedMember(ids[name], own, () => script(name, minute)));
    };
    await Promise.all([start('zk2'), start('zk5')]);
    await untilReported('zk5', { server_state: 'leader' });
    await Promise.all([start('zk7'), start('zk9')]);
    await untilReported('zk5', { synced_followers: 2, synced_observers: 1 });
    for (const name of ['zk2', 'zk7'] as const) await untilReported(name, { server_state: 'follower' });
    await untilReported('zk9', { server_state: 'observer' });
  });
  afterAll(() => Promise.all([...members.values()].map((one) => one.stop())));
  const ports = () => names.map((name) => member(name).port);
  const { open } = pageScene(id, {}, undefined, () => [cluster(id, ports(), { sessionTimeoutMs: 40_000 })]);
  beforeAll(async () => {
    await clusterApi(id)('GET clusters/[cluster]/node', { query: { path: '/' } });
    startSampler();
    await sample();
    // A page would read the configuration while it renders, and with a stopped clock nothing repeats a late read.
    await until('the configuration is known', async () => {
      const { quorum } = await clusterApi(id)('GET clusters/[cluster]/overview');
      return quorum.configVersion ?? undefined;
    });
  });
  // nuqs keeps the parameters that a page has set until the next navigation.
  afterEach(() => void window.dispatchEvent(new PopStateEvent('popstate')));

  return {
    open,
    member,
    addressOf: (name) => `127.0.0.1:${member(name).port}`,
    untilReported,
    async runUntil(last) {
      while (minute < last) {
        minute += 1;
        await sample();
      }
      // Samples are stored a moment after they were taken. Moving the clock there would let the readings age, and
      // an early probe, which runs in real time, could then see what the test does next before the next minute.
      flushWrites(metricsDatabase());
    },
  };
}
