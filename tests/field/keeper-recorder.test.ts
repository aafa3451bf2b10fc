import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { type Keeper, startKeeper } from '../support/keeper/server';
import { until } from '../support/wait';

/** ClickHouse Keeper does not accept learners. Its newer releases have recursive watches. */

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

  test('are recorded with a recursive watch', async () => {
    await start('new');
    await until('a watch records', async () => ((await view('new')).state === 'level' ? true : undefined));
    expect(await view('new')).toMatchObject({ source: 'watch', fault: 'keeper' });
  });

  test('need a release with recursive watches', async () => {
    await start('old');
    await until('the reason', async () => ((await view('old')).fault === 'noWatches' ? true : undefined));
  });
});
