import { expect, test } from 'vitest';
import { check } from '@/lib/api/checks';
import { problemPage } from '@/lib/api/problem-page';
import { znodeProblemsMax } from '@/lib/data/checks/failure-starts';
import { openAcl } from '@/lib/protocol/data';
import { absenceChecker } from '@/lib/services/health/alerts/absence';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { clusterChecks } from '@/lib/services/health/checks/rounds';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import { plant } from '../../../../support/plant';
import { longTest } from '../../../../support/wait';
import { alertScene } from '../alerts/unchecked-scene';

const scene = alertScene();
const withoutRead = [{ ...openAcl[0]!, perms: 30 }];

async function start(path: string, expected: object): Promise<void> {
  scene.settings = { ...scene.settings, checks: [check.parse({ name: 'up', path, expect: expected })] };
  await scene.start();
}

async function problemsAfterRun() {
  const checks = clusterChecks(scene.settings);
  await expect.poll(() => checks.run(checks.checks[0]!).then(() => checks.isStale)).toBe(false);
  return problemsOf(scene.settings).filter(({ kind }) => kind === 'check');
}

function whyUnchecked(target: string): string | undefined {
  const alert = { cluster: 'a', kind: 'check', member: null, tone: 'warn', since: 0, text: '' } as const;
  return absenceChecker(scene.settings, [])({ ...alert, check: 'up', target })?.en;
}

const set = (path: string, value: string) => scene.client.setData(path, Buffer.from(value), -1);

test('each failing znode has its own start, alert, link and end', longTest, async () => {
  await plant(scene.client, { '/app/a': 'up', '/app/b': 'down', '/app/c': 'up' });
  await start('/app/*', { value: 'up' });
  expect(await scene.next('check')).toMatchObject({ status: 'firing', check: 'up', target: '/app/b' });
  await set('/app/a', 'down');
  expect(await scene.next('check')).toMatchObject({ status: 'firing', target: '/app/a' });
  const [older, newer] = await problemsAfterRun();
  expect([older!.paths, newer!.paths, newer!.since - older!.since >= 30_000]).toEqual([
    ['/app/b'],
    ['/app/a'],
    true,
  ]);
  expect(problemPage('a', newer!)).toBe('/c/a/checks?check=up&znode=%2Fapp%2Fa');
  await set('/app/b', 'up');
  expect(await scene.next('check')).toMatchObject({ status: 'resolved', target: '/app/b' });
  expect(JSON.stringify(await scene.page('other'))).not.toContain('/app');
});

test(
  'an unreadable znode hides no other failure, and its own stays open across a restart',
  longTest,
  async () => {
    await plant(scene.client, { '/app/a': 'up', '/app/b': 'down' });
    await start('/app/*', { value: 'up' });
    await scene.next('check');
    await scene.client.setACL('/app/b', withoutRead, -1);
    expect(await scene.next('check')).toMatchObject({
      status: 'firing',
      text: expect.stringContaining('cannot run'),
    });
    await scene.restart();
    expect(await scene.rounds(120, 'check')).toEqual([]);
    expect(whyUnchecked('/app/b')).toBe('the check could not examine /app/b');
    await set('/app/a', 'down');
    expect(await scene.next('check')).toMatchObject({ status: 'firing', target: '/app/a' });
    await set('/app/a', 'up');
    expect(await scene.next('check')).toMatchObject({ status: 'resolved', target: '/app/a' });
    await set('/app/b', 'up');
    await scene.client.setACL('/app/b', openAcl, -1);
    expect(await scene.rounds(120, 'check')).toMatchObject([{ status: 'resolved' }, { status: 'resolved' }]);
  },
);

test('an unreadable parent ends no failure below it, but a deleted one does', async () => {
  await plant(scene.client, { '/app/a/x': null, '/app/b/x': null });
  await start('/app/*/*', { exists: false });
  expect(await problemsAfterRun()).toMatchObject([{ target: '/app/a/x' }, { target: '/app/b/x' }]);
  await scene.client.setACL('/app/a', withoutRead, -1);
  for (const path of ['/app/b/x', '/app/b']) await scene.client.delete(path, -1);
  expect(await problemsAfterRun()).toMatchObject([{ words: { unread: 'yes' } }]);
  expect(['/app/a/x', '/app/b/x'].map(whyUnchecked)).toEqual([expect.any(String), undefined]);
});

test('an open znode is not resolved because its ancestor fails another condition', async () => {
  await plant(scene.client, { '/app/a': 'up', '/app/a/x': null });
  await start('/app/*', { value: 'up', everyoneCan: 'read' });
  expect(await problemsAfterRun()).toMatchObject([{ target: '/app/a' }, { target: '/app/a/x' }]);
  await set('/app/a', 'down');
  expect(await problemsAfterRun()).toMatchObject([{ target: '/app/a' }]);
  expect(whyUnchecked('/app/a/x')).toBeDefined();
});

test('a check of one fixed path has one problem without a target', async () => {
  await plant(scene.client, { '/app/a': null, '/app/b': null });
  await start('/app', { everyoneCan: 'read' });
  expect((await problemsAfterRun()).map(({ target, value }) => [target, value])).toEqual([[undefined, 3]]);
});

test(
  'failures beyond the limit are counted in one problem, and none of them is resolved',
  longTest,
  async () => {
    const paths = Array.from({ length: znodeProblemsMax + 99 }, (_, index) => `/app/z/${index}`);
    await plant(scene.client, Object.fromEntries(paths.map((path) => [path, null])));
    await start('/app/*', { everyoneCan: 'read' });
    const listed = (await problemsAfterRun()).map(({ target }) => target);
    await plant(scene.client, { '/app/a': null });
    expect((await problemsAfterRun()).map(({ target }) => target)).toEqual(listed);
    expect(listed).toHaveLength(znodeProblemsMax + 1);
    expect(conditionsOf(scene.settings).find(({ target }) => target === '/app/*')?.text).toContain(
      'fails for 2,101 of 2,101 znodes: 101 of them are only counted',
    );
    expect(whyUnchecked('/app/a')).toBe('more than 2,000 znodes fail the check');
  },
);
