import { afterEach, beforeEach, expect, test } from 'vitest';
import * as one from '@/app/api/clusters/[cluster]/saved-comparisons/[id]/route';
import * as all from '@/app/api/clusters/[cluster]/saved-comparisons/route';
import type { SavedView } from '@/lib/api/saved-comparisons';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { compare, linesOf, listed, shown, tree } from '../../../../support/comparisons';
import { connectTo } from '../../../../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
} from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser as as, rulesWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

/** Scheduled saved comparisons, and the results for users with partial read permission. */

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
const main = () => cluster('a', [server.port]);
beforeEach(async () => {
  dir = await tempDir('saved-comparisons');
  server = await startInProcess(dir);
  const access = rulesWith(
    [
      { name: 'sre', who: ['user:ann'], can: ['all'] },
      {
        name: 'team',
        who: ['user:bob'],
        on: { clusters: ['a'], paths: ['/l/**', '/r/open/**'] },
        can: ['jobs'],
      },
    ],
    { masked: [{ paths: ['/*/secret', '/*/open/secret'] }] },
  );
  host = startServices([main()], undefined, access);
  client = connectTo(server.port);
  for (const [path, text] of [
    ['/l', ''],
    ['/l/open', ''],
    ['/l/open/x', '1'],
    ['/l/hidden', 'h'],
    ['/l/secret', 'pw-1'],
    ['/l/gone', 'g'],
    ['/r', ''],
    ['/r/open', ''],
    ['/r/open/x', '1'],
    ['/r/hidden', 'other'],
    ['/r/secret', 'pw-2'],
  ] as const)
    await client.create(path!, Buffer.from(text!), openAcl, 'persistent');
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

test('does not show masked values or reveal znodes that the user may not read', async () => {
  const both = { left: tree('a', '/l'), right: tree('a', '/r') };
  const whole = await compare(both, as('ann'));
  expect(linesOf(await listed(whole, {}, as('ann')))).toEqual([
    'left /gone',
    'different /hidden: value',
    'different /secret: value',
  ]);
  const secret = await shown(whole, '/secret', as('ann'));
  expect([secret.left, secret.right]).toMatchObject([
    { data: null, dataHash: null },
    { data: null, dataHash: null },
  ]);
  const part = await compare(both, as('bob'));
  expect(linesOf(await listed(part, {}, as('bob')))).toEqual([
    'unread /gone',
    'unread /hidden',
    'unread /secret',
  ]);
  expect(await listed(whole, {}, as('bob'))).toBe(undefined);
  await expect(compare({ ...both, left: tree('a', '/other') }, as('bob'))).rejects.toThrow('FORBIDDEN');
});

test('a saved comparison runs at once and on request, and alerts on drift and failure', async () => {
  const save = (body: BodyOf<typeof all.POST>, who = 'ann') =>
    callRoute(all.POST, 'POST', 'a', { body, headers: as(who) });
  const list = async (who = 'ann') =>
    (await callRoute(all.GET, 'GET', 'a', { headers: as(who) })).body.comparisons as SavedView[];
  const settings = { name: 'drift', left: tree('a', '/l/open'), right: tree('a', '/r/open') };
  const saved = await save({ ...settings, when: 'daily at 06:00' });
  expect(saved.status).toBe(200);
  const first = await until('it ran', async () => ((await list())[0]?.last ? (await list())[0] : undefined));
  expect(first).toMatchObject({
    driftedSince: null,
    last: { fault: null, counts: { equal: 2, different: 0 } },
  });
  expect((await save(settings)).body.error!.message).toContain('already a comparison "drift"');
  expect((await save({ ...settings, name: 'x', when: 'sometimes' })).status).toBe(400);

  await client.setData('/r/open/x', Buffer.from('2'), -1);
  const { id } = first!;
  await callRoute(one.POST, 'POST', 'a', { params: { id }, body: {}, headers: as('ann') });
  await until('it found the change', async () => (await list())[0]?.driftedSince ?? undefined);
  expect(conditionsOf(main()).filter(({ kind }) => kind === 'drift')).toMatchObject([
    { text: expect.stringMatching(/^drift: 1 znode differs\. Run the comparison/) as string, tone: 'warn' },
  ]);
  await client.delete('/r/open/x', -1);
  await client.delete('/r/open', -1);
  await callRoute(one.POST, 'POST', 'a', { params: { id }, body: {}, headers: as('ann') });
  await until('it missed the root', async () => (await list())[0]?.last?.missing);
  expect((await list())[0]!.last).toMatchObject({ missing: 'right', counts: { left: 2 } });
  await client.delete('/l/open/x', -1);
  await client.delete('/l/open', -1);
  await callRoute(one.POST, 'POST', 'a', { params: { id }, body: {}, headers: as('ann') });
  await until('it failed', async () => (await list())[0]?.last?.fault ?? undefined);
  expect(conditionsOf(main()).find(({ kind }) => kind === 'notCompared')?.text).toMatch(
    /^The comparison drift could not run: /,
  );
  expect(await list('bob')).toHaveLength(1);
  await callRoute(one.DELETE, 'DELETE', 'a', { params: { id }, headers: as('ann') });
  expect(await list()).toEqual([]);
});

test('a new saved comparison leaves out ACLs, and one of release 1.0.0 keeps including them', async () => {
  const sides = { left: tree('a', '/l'), right: tree('a', '/r') };
  const insert = journalDatabase().prepare(
    "INSERT INTO comparisons (cluster, id, settings, actor, changed) VALUES ('a', ?, ?, NULL, 0)",
  );
  insert.run('1', JSON.stringify({ ...sides, name: 'earlier' }));
  insert.run('2', JSON.stringify({ ...sides, name: 'earlier, off', includeAcls: false }));
  const { body } = await callRoute(all.POST, 'POST', 'a', {
    body: { ...sides, name: 'new' },
    headers: as('ann'),
  });
  expect(body.comparisons).toMatchObject([
    { name: 'earlier', includeAcls: true },
    { name: 'earlier, off', includeAcls: false },
    { name: 'new', includeAcls: false },
  ]);
});

test('only a user with reveal learns from a saved comparison whether masked values differ', async () => {
  await client.create('/l/open/secret', Buffer.from('pw-1'), openAcl, 'persistent');
  await client.create('/r/open/secret', Buffer.from('pw-2'), openAcl, 'persistent');
  const sides = { left: tree('a', '/l/open'), right: tree('a', '/r/open') };
  const body = { ...sides, name: 'masked', when: 'daily at 06:00', ignore: ['/l/open/x'] };
  await callRoute(all.POST, 'POST', 'a', { body, headers: as('ann') });
  const viewOf = async (who: string) =>
    ((await callRoute(all.GET, 'GET', 'a', { headers: as(who) })).body.comparisons as SavedView[])[0]!;
  await until('it ran', async () => (await viewOf('ann')).last ?? undefined);
  expect(await viewOf('ann')).toMatchObject({
    driftedSince: expect.any(Number) as number,
    last: { counts: { different: 1, unread: 0 }, unmatchedRules: [{ suggestion: '/x' }] },
  });
  const seen = await viewOf('bob');
  expect(seen.driftedSince).toBe(null);
  expect(seen.last).not.toHaveProperty('revealed');
  expect(seen.last!.counts).toEqual((await compare(sides, as('bob'))).counts);
  expect(seen.last!.counts).toMatchObject({ different: 0, unread: 1, masked: 1 });
});
