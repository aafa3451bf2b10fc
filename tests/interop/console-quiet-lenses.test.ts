import { expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { findCluster } from '@/lib/services/core/clusters/find';
import { meter } from '@/lib/services/core/meter/meter';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { Random } from '../sim/random';
import { companyTree } from '../support/company-tree';
import { connectTo } from '../support/connect';
import { cluster, startServices } from '../support/console-host';
import { startMember } from '../support/member';
import { plant } from '../support/plant';
import { installTestClock } from '../support/test-clock.ts';

/** Counts the requests of lenses on a member without `multiRead`, while an application writes and the clock is advanced. */

const clock = installTestClock();

type Load = (client: ZooKeeperClient, count: number) => Promise<unknown>;

/** Creates znodes, and deletes each one after `kept` more. */
const churn =
  (kept: number, pathOf: (number: number) => string, mode: 'persistent' | 'ephemeral'): Load =>
  async (client, count) => {
    const number = Math.floor(count / 2);
    if (count % 2 === 0) await client.create(pathOf(number), Buffer.from('x'), openAcl, mode);
    else if (number >= kept) await client.delete(pathOf(number - kept), -1);
  };
const digits = (number: number): string => String(number).padStart(10, '0');

const loads: Readonly<Record<string, Load>> = {
  'writes of one value': (client) => client.setData('/app/state', Buffer.from('1'), -1),
  'znodes that live for 10 s': churn(25, (number) => `/jobs/job${number}x`, 'persistent'),
  'znodes that live for a minute': churn(150, (number) => `/jobs/job${number}x`, 'persistent'),
  locks: churn(
    25,
    (number) =>
      `/locks/l${number % 10}/_c_5b0f7c0e-1d7a-4c1e-9a55-${digits(number)}00-lock-${digits(number)}`,
    'ephemeral',
  ),
};

test.each(Object.keys(loads))('on 3.4, lenses send at most 6 requests a second beside %s', async (name) => {
  const member = await startMember('apache 3.4', { config: { forceSync: 'no' } });
  const host = startServices([cluster('main', [member.port], { sessionTimeoutMs: 40_000 })]);
  const client = connectTo(member.port, { sessionTimeoutMs: 40_000 });
  onTestFinished(async () => {
    await client.close();
    await host.stop();
    await member.stop();
  });
  const locks = Object.fromEntries(Array.from({ length: 10 }, (_, index) => [`/locks/l${index}`, null]));
  await plant(client, { ...companyTree(2), ...locks, '/jobs': null });
  const main = findCluster('main');
  await clusterProber(main).refresh(0);
  clusterLenses(main).start();
  const random = new Random(1);
  let count = 0;
  const sent = (): number =>
    meter()
      .requestsOf('main')
      .find(({ purpose }) => purpose === 'applications')!.total;
  /** About five writes a second. The number of znodes varies, which is a reason to search for new applications. */
  const perSecond = async (seconds: number): Promise<number> => {
    const before = sent();
    for (let passed = 0; passed < seconds; passed += 5) {
      await Promise.all(Array.from({ length: random.int(20, 30) }, () => loads[name]!(client, count++)));
      await clusterProber(main).refresh(0);
      await clock.advance(5_000);
    }
    return (sent() - before) / seconds;
  };
  await perSecond(120);
  // Probes and the other background work need the rest of ten requests a second.
  expect(await perSecond(180)).toBeLessThanOrEqual(6);
});
