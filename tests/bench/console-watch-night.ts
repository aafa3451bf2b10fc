import { setTimeout as sleep } from 'node:timers/promises';
import { startConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { plant } from '../support/plant';
import { until } from '../support/wait';
import type { Line } from './console-line';
import { cluster, configOf } from './console-watches';
import { LoadConnection } from './load-connection';
import { cpuMs } from './proc';
import { createTemplate, deleteTemplate } from './requests';
import { sendAll } from './throughput';
import { WatchingUser } from './watch-users';

/** Measures what it costs to open a watch after a night of locks. The peer is the same request without the sums that were kept. */

const changesCount = 400_000;
const locksAtOnce = 200;
const cpuMaxMs = 200;
/** Longer than a round of the background work. */
const morningMs = 45_000;

export async function benchWatchNight(): Promise<Line[]> {
  const ensemble = await MixedEnsemble.start({
    kinds: ['apache 3.9', 'apache 3.9', 'apache 3.9'],
    isSteady: true,
    tickMs: 2_000,
    heapMb: 512,
    config: { forceSync: 'no' },
  });
  const running = await startConsole({ config: configOf(ensemble, true) });
  try {
    const writer = ensemble.client();
    const user = new WatchingUser(`${running.url}/api/clusters/${cluster}`, 'owner');
    await plant(writer, { '/order/pool': '20', '/order/locks': null });
    await until(
      'the recorder follows the leader',
      async () => (await user.list()).source === 'leader' || undefined,
    );
    await user.watch('/order');
    await writer.setData('/order/pool', Buffer.from('5'), -1);
    const { seen } = (await user.list()).watches[0]!;
    const load = await LoadConnection.open(ensemble.member(1).port);
    for (let round = 0; round < changesCount / 2 / locksAtOnce; round += 1)
      for (const template of [
        createTemplate(`/order/locks/${round}-`, Buffer.from('x'), 1),
        deleteTemplate(`/order/locks/${round}-`),
      ])
        await sendAll(load, template, locksAtOnce);
    load.close();
    await sleep(morningMs);
    const line = async (what: string, after: number, limitMs?: number): Promise<Line> => {
      const before = cpuMs(running.child.pid!);
      await user.list();
      const { znodes, groups } = await user.differences('/order', after);
      const tookMs = cpuMs(running.child.pid!) - before;
      const changes = 2 * (groups[0]?.count ?? 0);
      return {
        what: `CPU time to open a watch with ${changes.toLocaleString('en')} changes, ${what}`,
        value: `${tookMs.toFixed(0)} ms`,
        limit: limitMs === undefined ? '' : `${limitMs} ms`,
        good: znodes.length === 1 && changes === changesCount && tookMs <= (limitMs ?? Infinity),
      };
    };
    return [await line('with its sums', seen, cpuMaxMs), await line('without them', seen + 1)];
  } finally {
    await running.stop();
    await ensemble.stop();
  }
}
