import { beforeAll, expect, test } from 'vitest';
import * as declarations from '@/app/api/clusters/[cluster]/encodings/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as one from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import type { JobView } from '@/lib/api/jobs';
import type { SearchView } from '@/lib/api/searches';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { findCluster } from '@/lib/services/core/clusters/find';
import { decodedPreview } from '@/lib/services/history/changes/decoded-values';
import { compare, listed, tree } from '../../../../support/comparisons';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { toLegacy } from '../../../../support/legacy-encodings';
import { asUser, rulesWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene(
  'encodings',
  (port) => [cluster('c', [port], { encodings: [{ path: '/legacy', encoding: 'gbk' }] })],
  rulesWith(
    [
      { name: 'all', who: ['user:ann'], can: ['all'] },
      { name: 'team', who: ['user:tom'], on: { paths: ['/legacy/team/**'] }, can: ['edit'] },
    ],
    { masked: [{ paths: ['/*/secret'] }] },
  ),
);
const ann = asUser('ann');
const tom = asUser('tom');
const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const declare = (path: string, encoding: string | null, headers = ann) =>
  callRoute(declarations.PUT, 'PUT', 'c', { headers, body: { path, encoding } });
const encodingOf = async (path: string) =>
  ((await callRoute(node.GET, 'GET', 'c', { headers: ann, query: { path } })).body as { encoding?: string })
    .encoding;

beforeAll(async () => {
  const folders = ['/legacy', '/legacy/team', '/legacy/team/a', '/old', '/new'];
  for (const path of folders) await scene.client.create(path, null, openAcl, 'persistent');
  const values = {
    '/old/short': gbk('测试'),
    '/old/long': gbk('environment=测试'),
    '/old/secret': gbk('测试'),
    '/new/short': Buffer.from('测试'),
    '/new/long': Buffer.from('environment=生产'),
  };
  for (const [path, data] of Object.entries(values))
    await scene.client.create(path, data, openAcl, 'persistent');
});

test('the longest path wins, and the page overrides the file until its declaration is removed', async () => {
  await declare('/legacy/*/a', 'Big5');
  await declare('/legacy', 'SJIS');
  const all = () => Promise.all(['/new', '/legacy/team', '/legacy/team/a'].map(encodingOf));
  expect(await all()).toEqual(['utf-8', 'shift_jis', 'big5']);
  await declare('/legacy', null);
  await declare('/legacy/*/a', null);
  expect(await all()).toEqual(['utf-8', 'gbk', 'gbk']);
  expect((await declare('/legacy', 'ebcdic')).body.error?.message).toContain('gbk');
});

test('a role declares and sees only what concerns its part of the tree', async () => {
  await declare('/payroll', 'big5');
  expect((await declare('/legacy', 'big5', tom)).status).toBe(403);
  expect((await declare('/legacy/team/own', 'utf-8', tom)).body.paths).toEqual([
    { path: '/legacy', encoding: 'gbk', isConfigured: true },
    { path: '/legacy/team/own', encoding: 'utf-8', isConfigured: false },
  ]);
});

async function search(text: string, previews: boolean): Promise<SearchView> {
  const body = { path: '/old', text, places: ['value'], previews } as const;
  const params = { id: (await callRoute(searches.POST, 'POST', 'c', { headers: ann, body })).body.id };
  return until('the search ends', async () => {
    const view = (await callRoute(one.GET, 'GET', 'c', { headers: ann, params })).body as SearchView;
    return view.state === 'running' ? undefined : view;
  });
}

test('a search and a comparison count the undecoded values that are not masked, until they are declared', async () => {
  const sides = { left: tree('c', '/old'), right: tree('c', '/new') };
  for (const previews of [false, true]) {
    const { results, undecoded, skipped } = await search('测试', previews);
    expect([results, undecoded, skipped.undecoded.sort()]).toEqual([[], 2, ['/old/long', '/old/short']]);
  }
  expect(await compare(sides, ann, 'c')).toMatchObject({
    counts: { different: 2, undecoded: 2 },
    firstUndecoded: { side: 'left', path: '/long' },
  });

  await declare('/old', 'gbk');
  expect(await search('测试', false)).toMatchObject({ results: [{}, {}], undecoded: 0 });
  const declared = await compare(sides, ann, 'c');
  expect(declared.counts).toMatchObject({ different: 1, undecoded: 0 });
  expect(await listed(declared, { is: 'different', preview: 1 }, ann)).toMatchObject([
    { path: '/long', preview: { left: '测试', right: '生产' } },
  ]);
});

test('the history shows a change in the declared encoding', async () => {
  const preview = await decodedPreview(findCluster('c'), '/legacy/a', gbk('测试'), gbk('生产'));
  expect(preview).toMatchObject({ before: '测试', after: '生产' });
});

async function planned(body: BodyOf<typeof jobs.POST>): Promise<JobView> {
  const params = { id: (await callRoute(jobs.POST, 'POST', 'c', { headers: ann, body })).body.id };
  return until('the plan ends', async () => {
    const view = (await callRoute(job.GET, 'GET', 'c', { headers: ann, params })).body as JobView;
    return view.state === 'planning' ? undefined : view;
  });
}

test('Replace mixes no GBK into the UTF-8 values of a folder that has both', async () => {
  const values = { '/legacy/utf8': Buffer.from('订单 staging'), '/legacy/gbk': gbk('订单 staging') };
  const znodes = [];
  for (const [path, data] of Object.entries(values)) {
    await scene.client.create(path, data, openAcl, 'persistent');
    znodes.push({ path, version: 0, czxid: formatZxid((await scene.client.exists(path)).value!.czxid) });
  }
  const view = await planned({ kind: 'replaceText', text: 'staging', replacement: '生产', znodes });
  expect([view.ops.set, view.left]).toEqual([1, [{ path: '/legacy/utf8', why: 'otherEncoding' }]]);
});

test('a move and a sync say when values leave their declaration', async () => {
  await declare('/from', 'gbk');
  await scene.client.create('/from', null, openAcl, 'persistent');
  await scene.client.create('/from/city', gbk('北京'), openAcl, 'persistent');
  await scene.client.create('/from/port', Buffer.from('80'), openAcl, 'persistent');
  const move = (to: string) =>
    planned({ kind: 'moveTree', from: { cluster: 'c', paths: ['/from/city'] }, to, into: false });
  expect((await move('/moved')).encodingsLeft).toEqual({
    count: 1,
    listed: [{ path: '/moved', encoding: 'gbk' }],
  });
  expect((await move('/legacy/moved')).encodingsLeft).toBeUndefined();
  const { id } = await compare({ left: tree('c', '/from'), right: tree('c', '/to') }, ann, 'c');
  const sync = await planned({ kind: 'bringOver', path: '/to', comparison: id, lists: ['left'], paths: [] });
  expect([sync.ops.create, sync.convertedToUtf8]).toEqual([3, 1]);
});
