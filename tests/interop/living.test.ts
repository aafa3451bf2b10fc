import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as living from '@/app/api/clusters/[cluster]/living/route';
import * as source from '@/app/api/clusters/[cluster]/living/source/route';
import type { SampleActor, SampleRole } from '@/lib/api/sample';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { listChanges } from '@/lib/services/core/journal/visible-changes';
import { sampleClientsStatus, stopActor } from '@/lib/services/entry/sample/sample-clients';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { memberKinds, startMember, type Member } from '../support/member';
import { until } from '../support/wait';

describe.each(memberKinds)('the living sample on %s', (kind) => {
  let member: Member;
  let host: ServicesHost;
  let other: ZooKeeperClient;
  let own: ClusterSettings;

  beforeAll(async () => {
    member = await startMember(kind);
    own = { ...cluster(kind, [member.port]), bundled: true };
    host = startServices([own, cluster('foreign', [member.port])]);
    other = connectTo(member.port);
    // One znode of the sample may be read by this user only.
    other.addAuthInfo('digest', Buffer.from('sample:sample'));
  });
  afterAll(async () => {
    other?.close();
    await host?.stop();
    await member?.stop();
  });

  const of = (role: SampleRole) => sampleClientsStatus(own).actors.filter((actor) => actor.role === role);
  const holder = (): SampleActor | undefined => of('worker').find(({ doing }) => doing === 'holds');
  const children = async (path: string) => (await other.getChildren(path)).value.children;
  const when = (what: string, holds: () => boolean) => until(what, () => holds() || undefined);
  const below = async (path: string): Promise<string[]> => {
    const deeper = (await children(path)).map((child) => below(`${path}/${child}`));
    return [...(await Promise.all(deeper)).flat(), path];
  };
  /** Deletes the tree in one transaction, and retries if a client created or deleted a znode in the meantime. */
  const deleteTree = (path: string) =>
    until(`${path} is gone`, async () =>
      other.multi((await below(path)).map((one) => ({ op: 'delete', path: one, version: -1 }))),
    );

  test('is available only on the bundled ensemble', async () => {
    for (const method of ['GET', 'POST', 'DELETE'] as const) {
      const { status, body } = await callRoute(living[method], method, 'foreign');
      expect([status, body.error!.code]).toEqual([501, 'UNSUPPORTED']);
    }
    expect(await children('/')).toEqual(['zookeeper']);
  });

  test('each client has a session of its own and does its work', async () => {
    const { status, body } = await callRoute(living.POST, 'POST', kind);
    expect(status).toBe(200);
    const sessions = (body.actors as SampleActor[]).map(({ session }) => session);
    expect(new Set(sessions).size).toBe(15);
    const activities = ['holds', 'waits', 'serves', 'has', 'leads', 'standsBy', 'orders', 'reads'] as const;
    await when('all work', () => {
      const doing = new Set(sampleClientsStatus(own).actors.map((actor) => actor.doing));
      return activities.every((one) => doing.has(one));
    });
    await until('each has signed in by its name', async () => {
      const names = new Set(await children('/zoodeck-sample/live/clients'));
      return sampleClientsStatus(own).actors.every(({ name }) => names.has(name)) || undefined;
    });
    expect((await children('/zoodeck-sample/live/services/checkout')).sort()).toEqual(
      of('service').map(({ name }) => name),
    );
  });

  test('subscribers receive a new configuration', async () => {
    const path = of('subscriber')[0]!.path;
    const { version } = (await other.setData(path, Buffer.from('{}'), -1)).value;
    await when('both have it', () => of('subscriber').every(({ detail }) => detail === String(version)));
  });

  test('another worker takes the lock when its holder crashes, and the holder reconnects', async () => {
    const first = await until('somebody holds the lock', holder);
    const crashed = await stopActor(own, first.name);
    expect(crashed.session).toBe(first.session);
    await when('another one holds it', () => (holder() ?? first).name !== first.name);
    await when('the first one works again', () => {
      const back = holder();
      return back?.name === first.name && back.session !== first.session;
    });
  });

  test('the clients recover after the znodes that they use are deleted', async () => {
    await deleteTree('/zoodeck-sample/live/locks');
    await when('a worker holds a new lock', () => holder() !== undefined);
    await deleteTree('/zoodeck-sample/live');
    await when('everybody works again', () => of('worker').some(({ doing }) => doing === 'waits'));
    await until('the configuration is there again', () => other.getData(of('subscriber')[0]!.path));
  });

  test('returns the source code of a role', async () => {
    const { body } = await callRoute(source.GET, 'GET', kind, { query: { role: 'worker' } });
    expect(body.text).toContain("import { Lock } from 'zoodeck/recipes';");
  });

  test('removing the sample restores the tree, and the history lists only the console’s changes', async () => {
    await callRoute(living.DELETE, 'DELETE', kind);
    expect(await children('/')).toEqual(['zookeeper']);
    expect(sampleClientsStatus(own)).toEqual({ running: false, actors: [] });
    const { changes } = await listChanges(own, { below: '0', limit: 100 });
    expect(changes.map((change) => change.kind)).toEqual(['deleteTree', 'import']);
  });

  test('the clients stop when the whole sample is deleted', async () => {
    await callRoute(living.POST, 'POST', kind);
    await deleteTree('/zoodeck-sample');
    await when('the clients are gone', () => !sampleClientsStatus(own).running);
    expect(await children('/')).toEqual(['zookeeper']);
  });
});
