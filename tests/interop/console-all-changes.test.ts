import { describe, expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as quota from '@/app/api/clusters/[cluster]/quota/route';
import * as sample from '@/app/api/clusters/[cluster]/sample/route';
import type { ChangeRow } from '@/lib/api/changes';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { callRoute, type BodyOf } from '../support/console-host';
import { memberKinds } from '../support/member';
import { recordedConsole } from '../support/recorded-console';
import { until } from '../support/wait';

/** Tests the combined list of all clients' changes, in which each change appears once. */

const bytes = (text: string): Buffer => Buffer.from(text);
const base64 = (text: string): string => bytes(text).toString('base64');

describe.each(memberKinds)('changes on %s', (kind) => {
  const scene = recordedConsole(kind);
  const list = async (query: object = {}): Promise<ChangeRow[]> => {
    await scene.untilCaughtUp();
    const { status, body } = await callRoute(changes.GET, 'GET', kind, { query: { by: 'all', ...query } });
    expect([status, body.error]).toEqual([200, undefined]);
    return body.changes;
  };
  const reported = (rows: readonly ChangeRow[]) => rows.map((row) => `${row.kind} ${row.path}`);
  const create = (path: string, more: object = {}) =>
    callRoute(node.POST, 'POST', kind, {
      body: { path, data: base64('1'), mode: 'persistent', acl: null, ...more },
    });
  const ran = async (request: BodyOf<typeof jobs.POST>, confirm: string): Promise<void> => {
    const { id } = (await callRoute(jobs.POST, 'POST', kind, { body: request })).body;
    const state = (wanted: string) =>
      until(`the job is ${wanted}`, async () => {
        const { body } = await callRoute(job.GET, 'GET', kind, { params: { id } });
        return body.state === wanted ? true : undefined;
      });
    await state('planned');
    await callRoute(job.POST, 'POST', kind, { params: { id }, body: { confirm } });
    await state('done');
  };

  test('lists the console’s and other clients’ changes in one sequence, with session and zxid', async () => {
    const { client } = scene;
    await client.create('/a', bytes('0'), openAcl, 'persistent');
    await create('/a/own');
    await client.setData('/a/own', bytes('theirs'), -1);
    await callRoute(data.PUT, 'PUT', kind, { body: { path: '/a/own', data: base64('2'), version: 1 } });
    await create('/a/x/y/z', { parents: true });
    const parts = ['/a/m1', '/a/m2'].map((path) => ({
      op: 'create' as const,
      path,
      data: null,
      acl: openAcl,
      flags: 0,
    }));
    const { zxid } = await client.multi(parts);
    await ran({ kind: 'deleteTree', paths: ['/a/x'] }, 'x');
    const limits = { count: 5, bytes: null, countHard: null, bytesHard: null };
    await callRoute(quota.PUT, 'PUT', kind, { body: { path: '/a', limits, version: null } });

    const rows = await list({ path: '/a', below: 1 });
    expect(reported(rows)).toEqual([
      'quota /a',
      'deleteTree /a/x',
      'create /a/m2',
      'create /a/m1',
      'createPath /a/x/y/z',
      'set /a/own',
      'set /a/own',
      'create /a/own',
      'create /a',
    ]);
    expect(rows.map(({ id }) => id)).toEqual(rows.map(({ id }) => id).sort((a, b) => b - a));
    const theirs = formatSessionId(client.status.sessionId!);
    expect(reported(rows.filter(({ session }) => session === theirs))).toHaveLength(4);
    expect(rows.every((row) => row.session !== null && row.zxid !== null)).toBe(true);
    // The same without a path filter: the console's own changes are not listed twice.
    const all = (await list({ limit: 200 })).filter(({ path }) => path === '/a' || path.startsWith('/a/'));
    expect(reported(all)).toEqual(reported(rows));

    expect(reported(await list({ zxid: `0x${zxid.toString(16)}` }))).toEqual([
      'create /a/m2',
      'create /a/m1',
    ]);
    expect(reported(await list({ path: '/a', below: 1, session: theirs, kinds: 'set' }))).toEqual([
      'set /a/own',
    ]);
    // A job's individual changes are listed if the filter excludes the job itself.
    expect(reported(await list({ path: '/a/x/y', below: 1, kinds: 'delete' }))).toEqual([
      'delete /a/x/y',
      'delete /a/x/y/z',
    ]);
    // The same holds for a search, which also lists each of the console's changes once.
    expect(reported(await list({ q: 'x/y' }))).toEqual([
      'delete /a/x/y',
      'delete /a/x/y/z',
      'createPath /a/x/y/z',
    ]);
    expect(reported(await list({ q: '/a/own' }))).toEqual(['set /a/own', 'set /a/own', 'create /a/own']);
    expect(reported(await list({ path: '/a', below: 1, by: 'others' }))).toHaveLength(4);
    const [, second] = rows;
    const next = await list({ path: '/a', below: 1, before: second!.id, limit: 2 });
    expect(reported(next)).toEqual(['create /a/m2', 'create /a/m1']);
    expect(reported(await list({ path: '/a', below: 1, from: rows[5]!.at, to: rows[3]!.at }))).not.toContain(
      'create /a',
    );
  });

  test('lists the changes that create the sample tree, each once', async () => {
    await callRoute(sample.POST, 'POST', kind);
    const rows = await list({ path: '/zoodeck-sample', below: 1, limit: 200 });
    expect(rows.length).toBeGreaterThan(3);
    expect(new Set(reported(rows)).size).toBe(rows.length);
  });

  test('a closed session’s ephemerals are listed as deletions, one row each', async () => {
    const other = scene.ensemble.client();
    for (const name of ['e1', 'e2']) await other.create(`/${name}`, null, openAcl, 'ephemeral');
    const session = formatSessionId(other.status.sessionId!);
    // On a member that lags, they would seem gone before they were created.
    await scene.client.sync('/');
    other.close();
    await until('they are gone', async () =>
      (await scene.client.exists('/e2')).value === null ? true : undefined,
    );
    const rows = await list({ session, kinds: 'delete' });
    expect(rows.map((row) => [row.path, row.recorded?.sessionEnded])).toEqual(
      expect.arrayContaining([
        ['/e1', true],
        ['/e2', true],
      ]),
    );
    expect(rows).toHaveLength(2);
  });
});
