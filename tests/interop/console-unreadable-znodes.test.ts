import { describe, expect, onTestFinished, test } from 'vitest';
import { check } from '@/lib/api/checks';
import { openAcl, permissions } from '@/lib/protocol/data';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterChecks } from '@/lib/services/health/checks/rounds';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { connectTo } from '../support/connect';
import { cluster, startServices } from '../support/console-host';
import { held, merged, times } from '../support/lens-trees/generated/parts';
import { dubboPath } from '../support/lens-trees/generated/services';
import { startMember } from '../support/member';
import { plant } from '../support/plant';
import { installTestClock } from '../support/test-clock.ts';

/** These members send no event about a znode to a session that may not read it. */

const clock = installTestClock();
const granting = (perms: number) => [{ ...openAcl[0]!, perms }];
const providerOf = (name: string, host = '10.0.0.1'): string =>
  dubboPath('provider', name, `${host}:20880`, 'version=1');

describe.each(['apache 3.9', 'zoodeck'] as const)('on %s', (kind) => {
  async function start(checks: object[] = []) {
    const member = await startMember(kind, { config: { forceSync: 'no' } });
    const settings = cluster('main', [member.port], { sessionTimeoutMs: 40_000 });
    const host = startServices([{ ...settings, checks: checks.map((one) => check.parse(one)) }]);
    const client = connectTo(member.port, { sessionTimeoutMs: 40_000 });
    onTestFinished(async () => {
      await client.close();
      await host.stop();
      await member.stop();
    });
    const main = findCluster('main');
    const pass = async (seconds: number): Promise<void> => {
      for (let passed = 0; passed < seconds; passed += 10) {
        await clusterProber(main).refresh(0);
        await clock.advance(10_000);
      }
    };
    return { client, main, pass };
  }

  test.each([
    ['WRITE', permissions.WRITE],
    ['ADMIN', permissions.ADMIN],
  ])(
    'a watched registry notices when a provider that grants only %s leaves and returns',
    async (_, perms) => {
      const { client, main, pass } = await start();
      const names = times(1_100).map((index) => `shop.Task${index}`);
      const urls = names.map((name) => ({
        [providerOf(name)]: held(null),
        [dubboPath('consumer', name, '10.0.0.2', 'version=1')]: held(null),
      }));
      await plant(client, merged(urls));
      const provider = providerOf('shop.Task999');
      await client.setACL(provider, granting(perms), -1);
      const lenses = clusterLenses(main);
      await lenses.ready(120_000);
      const state = () => {
        const { isWatched, report } = lenses.list()[0]!;
        return {
          isWatched,
          unread: report!.unread.map(({ path }) => path),
          findings: lenses.findings.map(({ unchecked }) => (unchecked === null ? 'open' : 'unchecked')),
        };
      };
      const isHidden = perms !== permissions.ADMIN;
      await pass(40);
      expect(state()).toEqual({ isWatched: true, unread: isHidden ? [provider] : [], findings: [] });

      await client.delete(provider, -1);
      await pass(40);
      expect(state()).toMatchObject({ unread: [], findings: ['open'] });

      const successor = providerOf('shop.Task999', '10.0.0.3');
      await client.create(successor, null, granting(perms), 'ephemeral');
      await pass(40);
      expect(state()).toMatchObject({
        unread: isHidden ? [successor] : [],
        findings: isHidden ? ['unchecked'] : [],
      });
    },
  );

  test('a watched registry notices its first unreadable provider, which comes after an outage began', async () => {
    const { client, main, pass } = await start();
    const names = times(1_100).map((index) => `shop.Task${index}`);
    const own = names.slice(-3);
    const urlOf = (name: string, host: string): string =>
      dubboPath('provider', name, `${host}:20880`, `application=${own.includes(name) ? 'a' : 'b'}&version=1`);
    const urls = names.map((name) => ({
      [urlOf(name, '10.0.0.1')]: held(null),
      [dubboPath('consumer', name, '10.0.0.2', 'version=1')]: held(null),
    }));
    await plant(client, merged(urls));
    const lenses = clusterLenses(main);
    await lenses.ready(120_000);
    const checked = () => lenses.findings.filter(({ unchecked }) => unchecked === null);
    await pass(40);
    expect(lenses.list()).toMatchObject([{ isWatched: true, findings: [] }]);

    for (const name of own) await client.delete(urlOf(name, '10.0.0.1'), -1);
    await pass(40);
    expect(checked()).toMatchObject([{ subject: 'a', isDown: true }]);

    const successors = own.map((name) => urlOf(name, '10.0.0.3'));
    for (const path of successors) await client.create(path, null, granting(permissions.WRITE), 'ephemeral');
    await pass(30);
    const { unread } = lenses.list()[0]!.report!;
    expect(unread.map(({ path }) => path).sort()).toEqual(successors);
    expect(checked()).toEqual([]);
  });

  test('a check notices when an unreadable znode is created and deleted', async () => {
    const { client, main, pass } = await start([{ name: 'up', path: '/app/*', expect: { value: 'up' } }]);
    await plant(client, { '/app/a': 'up' });
    const counts = () => clusterChecks(main).checks[0]!.last;
    await expect.poll(counts).toMatchObject({ total: 1 });
    await pass(30);
    await client.create('/app/b', Buffer.from('up'), granting(permissions.WRITE), 'persistent');
    await pass(30);
    expect(counts()).toMatchObject({ total: 2, unread: 1 });
    await client.delete('/app/b', -1);
    await pass(30);
    expect(counts()).toMatchObject({ total: 1, unread: 0 });
  });
});
