import { describe, expect, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, type Handler, type QueryOf } from '../support/console-host';
import { memberKinds } from '../support/member';
import { recordedConsole } from '../support/recorded-console';

/** Tests reading the tree at a past time, on Apache's members and ours, while other clients change it. */

const bytes = (text: string): Buffer => Buffer.from(text);
const base64 = (text: string): string => bytes(text).toString('base64');

describe.each(memberKinds)('a point in time on %s', (kind) => {
  const scene = recordedConsole(kind, { chroot: '/top' });
  const make = (path: string, text: string | null = null) =>
    scene.client.create(path, text === null ? null : bytes(text), openAcl, 'persistent');
  /** Returns a time one millisecond after the last change, by the members' clock. */
  const moment = async (): Promise<number> => {
    const mark = await make(`/mark-${Math.random()}`);
    const { stat } = (await scene.client.getData(mark.value.path)).value;
    await scene.client.delete(mark.value.path, -1);
    const at = Number(stat.ctime) + 1;
    while (Date.now() <= at) await new Promise((resolve) => setImmediate(resolve));
    return at;
  };
  const at = <Route extends Handler>(
    route: Route,
    path: string,
    when: number,
    more?: Partial<QueryOf<Route>>,
  ) => callRoute(route, 'GET', kind, { query: { path, at: when, ...more } });

  test('returns past values, children and Stats, also for deleted znodes', async () => {
    for (const path of ['/top', '/top/app', '/top/app/db', '/top/app/db/a', '/top/app/db/b'])
      await make(path, 'old');
    const kept = (await scene.client.getData('/top/app/db')).value.stat;
    const before = await moment();
    await scene.client.setData('/top/app/db/a', bytes('new'), -1);
    await make('/top/app/db/c', 'later');
    const between = await moment();
    for (const name of ['a', 'b', 'c']) await scene.client.delete(`/top/app/db/${name}`, -1);
    await scene.client.delete('/top/app/db', -1);
    await make('/top/app/new', 'new');

    expect(await at(node.GET, '/app/db/a', before)).toMatchObject({
      status: 200,
      body: { data: base64('old'), stat: { version: 0 }, provenance: { at: before } },
    });
    expect((await at(node.GET, '/app/db/a', between)).body.data).toBe(base64('new'));
    const parent = (await at(node.GET, '/app/db', before)).body;
    expect(parent.stat).toMatchObject({ numChildren: 2, cversion: kept.cversion, version: 0 });
    expect(BigInt(parent.stat!.pzxid)).toBe(kept.pzxid);
    expect((await at(children.GET, '/app/db', before)).body).toMatchObject({ names: ['a', 'b'], total: 2 });
    expect((await at(children.GET, '/app/db', between, { filter: 'C' })).body).toMatchObject({
      names: ['c'],
      total: 3,
      matching: 1,
      stat: { numChildren: 3 },
    });
    expect((await at(children.GET, '/app', before)).body.names).toEqual(['db']);
    expect((await at(children.GET, '/app/db', between, { rows: 2 })).body.rows).toMatchObject([
      { name: 'a', stat: { version: 1 }, node: { data: base64('new') } },
      { name: 'b', stat: { version: 0 }, node: { data: base64('old') } },
    ]);
    const rows = await callRoute(stats.POST, 'POST', kind, {
      body: { path: '/app', names: ['db', 'new'], at: between },
    });
    expect(rows.body.children).toMatchObject([
      { name: 'db', stat: { numChildren: 3 }, fault: null },
      { name: 'new', stat: null, fault: { code: 'NO_NODE' } },
    ]);
    expect((await at(node.GET, '/app/new', between)).status).toBe(404);
  });

  test('rejects a time before the start of the history, and returns the oldest available time', async () => {
    const answer = await at(node.GET, '/', 1_000_000);
    expect(answer).toMatchObject({ status: 410, body: { error: { code: 'MOMENT_UNKNOWN' } } });
    const { oldest } = answer.body.error!.details as { oldest: number };
    expect((await at(node.GET, '/', oldest + 1)).status).not.toBe(410);
  });
});
