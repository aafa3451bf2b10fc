import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import { openAcl } from '@/lib/protocol/data';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { type Keeper, startKeeper } from '../support/keeper/server';
import { watchesOf } from '../support/saved-watches';

/** ClickHouse Keeper does not accept learners. The recursive watches of its newer releases do not name the znode that changed. */

describe('all clients’ changes on ClickHouse Keeper', () => {
  const keepers = new Map<string, Keeper>();
  let host: ServicesHost;
  beforeAll(async () => {
    for (const release of ['old', 'new'] as const) keepers.set(release, await startKeeper(release));
    host = startServices([...keepers].map(([id, { port }]) => cluster(id, [port])));
    // The console detects ClickHouse Keeper from these replies.
    for (const id of keepers.keys()) await callRoute(overview.GET, 'GET', id);
  });
  afterAll(async () => {
    await host?.stop();
    for (const keeper of keepers.values()) await keeper.stop();
  });
  const start = (id: string) => callRoute(recorder.PUT, 'PUT', id, { body: { on: true } });
  const view = async (id: string) => (await callRoute(recorder.GET, 'GET', id)).body;

  test.each(['old', 'new'])('cannot be recorded on the %s release, and the recorder says why', async (id) => {
    await start(id);
    await expect.poll(() => view(id)).toMatchObject({ state: 'failed', fault: 'noWatches' });
  });

  test.each(['old', 'new'])('are reported to a watch of a subtree on the %s release', async (id) => {
    const me = watchesOf(id);
    const client = connectTo(keepers.get(id)!.port);
    onTestFinished(() => client.close());
    const at = '/clickhouse/tables';
    await me.add({ path: '/clickhouse' });
    await client.setData(`${at}/t1`, Buffer.from('1'), -1);
    await me.untilLine(`set ${at}/t1 replica → 1`);
    await client.create(`${at}/t2`, Buffer.from('2'), openAcl, 'persistent');
    await me.untilLine(`create ${at}/t2 2`);
    // This collects the missed children. The parent's cversion has also counted the write.
    await expect.poll(() => clusterRecorder.made(id)!.catchUp({ stats: [] })).toBe(true);
    expect(await me.lines()).toHaveLength(2);
    await client.multi([
      { op: 'create', path: `${at}/brief`, data: null, acl: openAcl, flags: 0 },
      { op: 'delete', path: `${at}/brief`, version: -1 },
    ]);
    await me.untilLine(`gap ${at} compared +2`);
  });
});
