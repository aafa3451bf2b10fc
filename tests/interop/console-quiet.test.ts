import { expect, onTestFinished, test } from 'vitest';
import type { ChecksResponse } from '@/lib/api/checks';
import type { ConsoleResponse } from '@/lib/api/console';
import type { LensesResponse } from '@/lib/api/lenses';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { providerHosts, providerPath } from '../e2e/everyday-data';
import { companyTree } from '../support/company-tree';
import { connectTo } from '../support/connect';
import { apiCallerOf, startConsole } from '../support/console';
import { fourLetter } from '../support/four-letter';
import { startMember, type ServerKind } from '../support/member';
import { plant } from '../support/plant';
import { startWebhook } from '../support/webhook';

/** Counts the background requests of a real console at the member, while the console's clock is advanced. */

const checks = [{ name: 'providers', path: '/dubbo/*/providers', expect: { children: '>=3' } }];

async function startScene(kind: ServerKind) {
  const [member, hook] = await Promise.all([startMember(kind), startWebhook()]);
  onTestFinished(async () => void (await Promise.all([member.stop(), hook.stop()])));
  const clients: ZooKeeperClient[] = [];
  const connect = (): ZooKeeperClient => {
    clients.push(connectTo(member.port, { sessionTimeoutMs: 40_000 }));
    return clients.at(-1)!;
  };
  onTestFinished(async () => void (await Promise.all(clients.map((one) => one.close()))));
  const client = connect();
  // Members before 3.8.4 show the Stat of this znode, but not its value.
  const closed = [{ perms: 31, scheme: 'digest', id: 'ann:x' }];
  await plant(client, { ...companyTree(3), '/locks/orders': null });
  await client.create('/app/private', null, closed, 'persistent');
  for (let count = 0; count < 6; count += 1)
    await connect().create('/locks/orders/lock-', null, openAcl, 'ephemeralSequential');
  const clusters = [{ id: 'main', connect: member.address, writeProbe: true, checks }];
  const running = await startConsole({
    config: JSON.stringify({ alerts: [{ type: 'webhook', url: hook.url }], clusters }),
  });
  onTestFinished(() => running.stop());
  const ask = apiCallerOf(running, 'main');
  const received = async () => Number(/^Received: (\d+)/m.exec(await fourLetter(member.port, 'srvr'))![1]);
  /** Includes the few requests of the test itself. */
  const perSecond = async (seconds: number, step?: () => Promise<unknown>): Promise<number> => {
    const before = await received();
    for (let passed = 0; passed < seconds; passed += 5) {
      await step?.();
      await running.advance(5_000);
    }
    return ((await received()) - before) / seconds;
  };
  const findings = async (): Promise<string[]> =>
    ((await ask('GET', 'lenses')).body as LensesResponse).lenses.flatMap((lens) =>
      lens.findings.map(({ text }) => text),
    );
  return { client, hook, running, ask, perSecond, findings };
}

test.each(['apache', 'apache 3.4', 'zoodeck'] as const)(
  'without a browser, the console sends at most 2 requests a second to %s, and still finds problems',
  async (kind) => {
    const { client, hook, running, ask, perSecond, findings } = await startScene(kind);
    expect(await findings()).toEqual([]);
    await running.advance(40_000);

    expect(await perSecond(300)).toBeLessThanOrEqual(1.5);
    // The wait for the lock has become too long without any change.
    expect(hook.take().map((alert) => alert.kind)).toContain('stuckLock');

    const busy = await perSecond(310, () => client.setData('/app/state', Buffer.from('1'), -1));
    // Without multiRead, this includes setting the watches, and reading the Stats in turn.
    expect(busy).toBeLessThanOrEqual(kind === 'apache 3.4' ? 7 : 2.5);
    const { problems } = (await ask('GET', 'overview')).body as { problems: { kind: string }[] };
    expect(problems.map((problem) => problem.kind)).not.toContain('closedSubtree');

    const state = { controller_epoch: 3, leader: 1, version: 1, leader_epoch: 6, isr: [1] };
    const path = '/kafka/brokers/topics/topic0/partitions/0/state';
    await client.setData(path, Buffer.from(JSON.stringify(state)), -1);
    await client.delete(providerPath('Order0', providerHosts[0]), -1);
    await running.advance(11_000);
    const [check] = ((await ask('GET', 'checks')).body as ChecksResponse).checks;
    expect(check!.result).toMatchObject({ state: 'failing', wrong: 1 });
    // A transient finding needs two rounds.
    await running.advance(11_000);
    expect((await findings()).join()).toContain('topic0-0');

    const report = (await (await fetch(`${running.url}/api/console`)).json()) as ConsoleResponse;
    const used = report.clusters[0]!.requests.filter(({ total }) => total > 0);
    expect(used.map(({ purpose }) => purpose)).toEqual(expect.arrayContaining(['applications', 'checks']));
  },
);
