import { expect, test } from 'vitest';
import { GET as getMetrics } from '@/app/api/metrics/route';
import { check } from '@/lib/api/checks';
import { savedComparison } from '@/lib/api/saved-comparisons';
import { dayMs } from '@/lib/base/duration';
import { openAcl, permissions } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { addRun, putComparison } from '@/lib/services/core/databases/comparison-store';
import { absenceChecker } from '@/lib/services/health/alerts/absence';
import { asUser } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { alertScene } from './unchecked-scene';

/** Alerts of other kinds than applications stay open while their subject cannot be read, and no longer. */

const scene = alertScene();
const closedAcl = [{ ...openAcl[0]!, perms: permissions.ALL & ~permissions.READ }];

async function expectResolved(kind: string, secondsMax: number): Promise<void> {
  const { status, reason } = await scene.next(kind, secondsMax);
  expect([status, reason]).toEqual(['resolved', undefined]);
}

const whyOf = async (kind: string) =>
  (await scene.page()).problems.find((one) => one.kind === kind)?.unchecked?.why.en;

/** Returns the reason for an alert that this console has not seen. */
function gapOf(kind: string, from?: string[]): string | undefined {
  const alert = { cluster: 'a', kind, member: null, tone: 'warn', since: 0, text: '', from } as const;
  return absenceChecker(scene.settings, [])(alert)?.en;
}

test('a quota behind an ACL stays open, also in Prometheus, and ends after a day', async () => {
  const quota = '/zookeeper/quota/app';
  await plant(scene.client, { '/app/one': null, [`${quota}/zookeeper_limits`]: 'count=2,bytes=-1' });
  await plant(scene.client, { [`${quota}/zookeeper_stats`]: 'count=2,bytes=0' });
  await scene.start();
  await scene.next('quotaZnodesNearLimit');
  await scene.client.setACL(`${quota}/zookeeper_limits`, closedAcl, -1);
  await scene.restart();
  expect(await scene.rounds(120, 'quotaZnodesNearLimit')).toEqual([]);
  expect(await whyOf('quotaZnodesNearLimit')).toContain('may not read');
  const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: asUser('admin') });
  const metrics = await getMetrics(request, { params: Promise.resolve({}) });
  expect(await metrics.text()).toContain('kind="quotaZnodesNearLimit"');
  await scene.clock.skip(dayMs);
  expect(await scene.next('quotaZnodesNearLimit')).toMatchObject({ status: 'resolved', reason: 'unchecked' });
});

test('a znode near the size limit is read again after a restart', async () => {
  await plant(scene.client, { '/large': 'x'.repeat(1_000_000) });
  await scene.start();
  await clusterSession(scene.settings).use().exists('/large');
  await scene.next('answerNearLimit');
  await scene.restart();
  expect(await scene.rounds(120, 'answerNearLimit')).toEqual([]);
  expect((await scene.page()).problems).toMatchObject([{ kind: 'answerNearLimit' }]);
  expect(await whyOf('answerNearLimit')).toBeUndefined();
  await scene.restart(() => scene.client.setData('/large', null, -1));
  await expectResolved('answerNearLimit', 100);
});

test('a check without a session stays open, and is resolved once it passes', async () => {
  const flag = check.parse({ name: 'flag', path: '/flag', expect: { exists: true } });
  scene.settings = { ...scene.settings, checks: [flag] };
  await scene.start();
  await scene.next('check');
  await scene.restart();
  const alert = { cluster: 'a', kind: 'check', member: null, tone: 'warn', since: 0, text: '' } as const;
  const whyUnchecked = absenceChecker(scene.settings, []);
  expect(whyUnchecked({ ...alert, check: 'flag' })).not.toBeNull();
  expect(whyUnchecked({ ...alert, check: 'deleted' })).toBeNull();
  await plant(scene.client, { '/flag': null });
  await expectResolved('check', 100);
});

test('a drift stays open while its comparison fails or reads less than before', async () => {
  await scene.start();
  const side = { kind: 'tree', cluster: 'a', path: '/' };
  const settings = savedComparison.parse({ name: 'drift', left: side, right: side, when: 'daily at 06:00' });
  putComparison('a', { id: 'one', settings, actor: null, changedAt: 0 });
  const run = (different: number, unread: number, fault: string | null = null): void => {
    const at = scene.clock.now();
    const counts = fault === null ? { left: 0, right: 0, equal: 1, different, unread } : null;
    addRun('a', 'one', { at, endedAt: at, counts, fault });
  };
  run(1, 5);
  await scene.next('drift');
  run(0, 0, 'No connection.');
  expect(await scene.rounds(90, 'drift')).toEqual([]);
  run(0, 6);
  expect(await scene.rounds(90, 'drift')).toEqual([]);
  expect(await whyOf('drift')).toContain('the comparison fails');
  run(0, 5);
  await expectResolved('drift', 70);
});

test('a queue is unchecked behind an ACL and after a restart, until a client consumes it', async () => {
  await plant(scene.client, { '/jobs/job-0000000000': null, '/jobs/job-0000000001': null, '/idle': null });
  await scene.client.setACL('/jobs', closedAcl, -1);
  await scene.start();
  const gapIn = async (seconds: number, path: string) => {
    await scene.rounds(seconds, 'stuckQueue');
    return gapOf('stuckQueue', [path]);
  };
  await expect.poll(() => gapIn(10, '/jobs')).toBe('the console may not read /jobs');
  await expect.poll(() => gapIn(30, '/idle')).toBeUndefined();
  await scene.client.setACL('/jobs', openAcl, -1);
  await expect.poll(() => gapIn(30, '/jobs')).toBe('the console has no current reading');
  await scene.client.delete('/jobs/job-0000000000', -1);
  await expect.poll(() => gapIn(10, '/jobs')).toBeUndefined();
});

test('a refused four-letter word leaves unchecked only the kinds that need it', async () => {
  const kinds = [
    'moreWatches',
    'watchStorm',
    'slowDisk',
    'growingFolders',
    'deadlock',
    'moreZnodes',
    'memberDown',
  ];
  const unchecked = async (): Promise<string[]> => {
    await scene.rounds(10, '');
    return kinds.filter((kind) => gapOf(kind) !== undefined);
  };
  await scene.start();
  await expect.poll(unchecked).toEqual([]);
  await scene.restart(() => scene.restartServer({ '4lw.commands.whitelist': 'srvr' }));
  await scene.rounds(60, '');
  expect(await unchecked()).toEqual(['moreWatches', 'watchStorm', 'slowDisk', 'growingFolders', 'deadlock']);
});
