import { setTimeout as sleep } from 'node:timers/promises';
import { plant } from '../support/plant';
import { startConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { until } from '../support/wait';
import { setAtPace } from './console-feed';
import type { Line } from './console-line';
import { cluster, configOf } from './console-watches';
import { LoadConnection } from './load-connection';
import { percentile } from './median';
import { createTemplate } from './requests';
import { sendAll } from './throughput';
import { WatchingUser } from './watch-users';

/** Measures how much a quiet watch is delayed by another user's first read of a large subtree, and by a flood in it. */

const largeCount = 300_000;
const floodPerSecond = 3_000;
const laterMaxMs = 1_000;

export async function benchWatchTurns(changes: number): Promise<Line[]> {
  const ensemble = await MixedEnsemble.start({
    kinds: ['apache 3.9'],
    isSteady: true,
    tickMs: 2_000,
    heapMb: 768,
    config: { forceSync: 'no' },
  });
  const running = await startConsole({ config: configOf(ensemble, false) });
  const userOf = (name: string) => new WatchingUser(`${running.url}/api/clusters/${cluster}`, name);
  try {
    const writer = ensemble.client();
    const quiet = userOf('quiet');
    const other = userOf('other');
    await plant(writer, { '/flag': '', '/large': null });
    const load = await LoadConnection.open(ensemble.member(1).port);
    await sendAll(load, createTemplate('/large/n', Buffer.from('x')), largeCount);
    await quiet.watch('/flag');
    await quiet.openPage();
    const delays = async (goesOn: (count: number) => boolean): Promise<number[]> => {
      const took: number[] = [];
      while (goesOn(took.length)) {
        const value = `at-${Date.now()}`;
        await writer.setData('/flag', Buffer.from(value), -1);
        const ackMs = performance.now();
        await until('the row', () => quiet.values.has(value) || undefined, undefined, 2);
        took.push(performance.now() - ackMs);
        await sleep(300);
      }
      return took;
    };
    await delays((count) => count < 3);
    const alone = await delays((count) => count < changes);
    let isReading = true;
    const read = other.watch('/large').finally(() => (isReading = false));
    const [besideRead] = await Promise.all([delays(() => isReading), read]);
    const stop = new AbortController();
    const flood = setAtPace(load, stop.signal, {
      prefix: '/large/n',
      paths: largeCount,
      perSecond: floodPerSecond,
    });
    const beganMs = performance.now();
    const besideFlood = await delays((count) => count < changes).finally(() => stop.abort());
    const perSecond = (1_000 * (await flood)) / (performance.now() - beganMs);
    for (const one of [load, quiet, other]) one.close();
    const limitMs = Math.max(...alone) + laterMaxMs;
    const line = (what: string, took: readonly number[]): Line => ({
      what: `${took.length} changes of a quiet watch ${what}, p50 / slowest`,
      value: `${percentile(took, 0.5).toFixed(0)} / ${Math.max(...took).toFixed(0)} ms`,
      limit: `${limitMs.toFixed(0)} ms`,
      good: Math.max(...took) <= limitMs,
    });
    return [
      line('alone', alone),
      line(`while a watch of ${largeCount.toLocaleString('en')} znodes starts`, besideRead),
      line(`beside ${perSecond.toFixed(0)} writes a second in that watch`, besideFlood),
    ];
  } finally {
    await running.stop();
    await ensemble.stop();
  }
}
