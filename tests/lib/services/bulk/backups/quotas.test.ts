import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import * as exportRoute from '@/app/api/clusters/[cluster]/export/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import { pathPattern } from '@/lib/access/path-pattern';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { limitsPath, statsPath } from '@/lib/protocol/quota';
import { withFirstChildren } from '@/lib/services/bulk/jobs/running/expiring-parents';
import type { JobItem } from '@/lib/services/bulk/jobs/items/item';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Quotas in exports and imports under roles and masks, and the chunks of an import with containers. */

const scene = serviceScene('backup-quotas', (port) => [cluster('c', [port])], {
  ...loginWith([
    {
      name: 'team',
      who: ['user:ann'],
      on: { paths: ['/a/**', '/secret/**'] },
      can: ['read', 'edit', 'jobs'],
    },
    { name: 'operators', who: ['user:olga'], can: ['all'] },
  ]),
  masked: [{ clusters: null, paths: [pathPattern('/secret')] }],
});
const limits = 'count=7,bytes=-1';

beforeAll(async () => {
  for (const owner of ['/a', '/b', '/secret'])
    for (const path of [owner, `/zookeeper/quota${owner}`, limitsPath(owner), statsPath(owner)])
      await scene.client.create(path, Buffer.from(limits), openAcl, 'persistent');
});

async function exportedBy(user: string, path: string): Promise<Buffer> {
  const headers = { host: '127.0.0.1:3000', ...asUser(user) };
  const request = new Request(`http://127.0.0.1:3000/api?path=${path}&format=backup`, { headers });
  const response = await exportRoute.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
  return Buffer.from(await response.arrayBuffer());
}

test('an export has only the quotas of znodes that the user may read unmasked', async () => {
  const text = gunzipSync(await exportedBy('ann', '/')).toString();
  const lines = text.split('\n').filter((line) => line.includes('"quota":'));
  expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([{ path: '/a', quota: limits }]);
});

test('an import sets a quota only if the role and the request allow that', async () => {
  const file = (await exportedBy('olga', '/b')).toString('base64');
  const planBy = async (user: string, path: string, quotas?: boolean): Promise<JobView> => {
    const headers = asUser(user);
    const started = await callRoute(jobs.POST, 'POST', 'c', {
      headers,
      body: { kind: 'import', path, file, overwrite: true, prune: false, quotas },
    });
    expect(started.body).toMatchObject({ state: 'planning' });
    const { id } = started.body as JobView;
    return until('it is planned', async () => {
      const view = (await callRoute(job.GET, 'GET', 'c', { headers, params: { id } })).body as JobView;
      return view.state === 'planning' ? undefined : view;
    });
  };
  expect(await planBy('ann', '/a/new')).toMatchObject({
    items: 1,
    left: [{ path: '/a/new', why: 'quotaRole' }],
  });
  expect(await planBy('olga', '/new', false)).toMatchObject({ sample: [{ path: '/new' }], left: [] });
  const { sample, quotaChanges } = await planBy('olga', '/new');
  expect(quotaChanges).toEqual({ quotas: 1, znodes: 3 });
  expect(sample.map(({ path }) => path)).toEqual([
    '/new',
    '/zookeeper/quota/new',
    limitsPath('/new'),
    statsPath('/new'),
  ]);
});

test('no chunk ends between a new container and its first child', () => {
  const paths = ['/a', '/box', '/box/box', '/box/box/leaf', '/other-box', '/z'];
  const items = paths.map((path, seq): JobItem => {
    const args = path.endsWith('box') ? ({ kind: { kind: 'container' } } as const) : {};
    return { cluster: 'c', op: 'create', path, seq, args };
  });
  const lengths = (next: readonly JobItem[]) =>
    next.map((_, at) => withFirstChildren(next.slice(0, at + 1), next).length);
  expect(lengths(items)).toEqual([1, 1, 1, 4, 5, 6]);
  expect(lengths(items.slice(1))).toEqual([3, 3, 3, 4, 5]);
});
