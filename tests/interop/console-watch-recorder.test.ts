import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import type { ChangeRow } from '@/lib/api/changes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { memberKinds, startMember, type Member } from '../support/member';
import { until } from '../support/wait';

/**
 * A standalone server has no leader to follow. A recursive watch reports changes, and the console reads the changed
 * znodes.
 */

describe.each(memberKinds)('a standalone server of %s', (kind) => {
  let member: Member;
  let host: ServicesHost;
  let other: ZooKeeperClient;
  beforeAll(async () => {
    member = await startMember(kind);
    host = startServices([cluster(kind, [member.port])]);
    other = connectTo(member.port);
    await other.create('/old', Buffer.from('was there'), openAcl, 'persistent');
    await turn(true);
    await untilCaughtUp();
  });
  afterAll(async () => {
    other?.close();
    await host?.stop();
    await member?.stop();
  });
  const turn = (on: boolean) => callRoute(recorder.PUT, 'PUT', kind, { body: { on } });
  const untilCaughtUp = () =>
    until('all is compared', async () => {
      const { body } = await callRoute(recorder.GET, 'GET', kind);
      return body.state === 'level' ? body : undefined;
    });
  const rowsOf = async (path: string): Promise<ChangeRow[]> =>
    (await callRoute(changes.GET, 'GET', kind, { query: { by: 'all', path } })).body.changes;
  const untilRows = (path: string, kinds: string[]) =>
    until(
      `${path}: ${kinds.join()}`,
      async () => {
        const rows = (await rowsOf(path)).filter((row) => row.kind !== 'gap');
        return rows.map((row) => row.kind).join() === kinds.join() ? rows : undefined;
      },
      20_000,
    );

  test('reports that it records with a watch because the server is standalone', async () => {
    expect(await untilCaughtUp()).toMatchObject({ source: 'watch', fault: 'standalone', addresses: [] });
  });

  test('records other clients’ changes, with the session if it is known', async () => {
    const { body } = await callRoute(changes.GET, 'GET', kind, { query: { by: 'all' } });
    expect(body.changes).toEqual([]);
    await other.setData('/old', Buffer.from('new'), -1);
    const [row] = await untilRows('/old', ['set']);
    // A member reports the session's last write only until the client's next request.
    expect([formatSessionId(other.status.sessionId!), null]).toContain(row!.session);
    await other.delete('/old', -1);
    await untilRows('/old', ['delete', 'set']);
  });

  test('the tree can be read at a past point in time', async () => {
    await other.create('/then', Buffer.from('a'), openAcl, 'persistent');
    // A watch event carries no value. If the next write came before the console's read, the console would correctly
    // refuse to return the past value.
    await untilRows('/then', ['create']);
    const { ctime } = (await other.getData('/then')).value.stat;
    const at = Number(ctime) + 1;
    await until('the moment is over', () => (Date.now() > at + 1 ? true : undefined), undefined, 1);
    await other.setData('/then', Buffer.from('b'), -1);
    const { status, body } = await callRoute(node.GET, 'GET', kind, { query: { path: '/then', at } });
    expect([status, body.data]).toEqual([200, Buffer.from('a').toString('base64')]);
  });

  test('the console’s own changes are listed once', async () => {
    const body = { path: '/mine', data: null, mode: 'persistent', acl: null } as const;
    await callRoute(node.POST, 'POST', kind, { body });
    await other.create('/theirs', null, openAcl, 'persistent');
    await untilRows('/theirs', ['create']);
    expect(await rowsOf('/mine')).toHaveLength(1);
  });

  test('detects changes made while it was off, with the time range in which they happened', async () => {
    await other.create('/kept', Buffer.from('a'), openAcl, 'persistent');
    await other.create('/gone', Buffer.from('a'), openAcl, 'persistent');
    await untilRows('/gone', ['create']);
    await turn(false);
    await other.setData('/kept', Buffer.from('b'), -1);
    await other.delete('/gone', -1);
    await turn(true);
    const [row] = await untilRows('/kept', ['set', 'create']);
    expect(row!.recorded!.since).toEqual(expect.any(Number));
    await untilRows('/gone', ['delete', 'create']);
  });
});
