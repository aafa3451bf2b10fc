import { expect, test } from 'vitest';
import { comparisonDefaults } from '@/lib/api/comparison-defaults';
import { openAcl } from '@/lib/protocol/data';
import { openComparison } from '@/lib/services/bulk/compare/comparisons';
import { findCluster } from '@/lib/services/core/clusters/find';
import { compare, linesOf, listed, shown, tree } from '../support/comparisons';
import { recordedConsole } from '../support/recorded-console';

/** Tests a point in time as one side of a comparison, on Apache's members. */

const scene = recordedConsole('apache', { chroot: '/top' });
const make = (path: string, text: string) =>
  scene.client.create(path, Buffer.from(text), openAcl, 'persistent');

test('compares a point in time with the present, and with another subtree', async () => {
  for (const [path, text] of [
    ['/top', ''],
    ['/top/app', ''],
    ['/top/app/kept', 'k'],
    ['/top/app/changed', 'old'],
    ['/top/app/gone', 'g'],
    ['/top/app/gone/below', 'b'],
    ['/top/copy', ''],
    ['/top/copy/kept', 'k'],
  ] as const)
    await make(path!, text!);
  const { value } = await scene.client.exists('/top/copy/kept');
  const before = Number(value!.ctime) + 1;
  while (Date.now() <= before) await new Promise((resolve) => setImmediate(resolve));
  await scene.client.setData('/top/app/changed', Buffer.from('new'), -1);
  await scene.client.delete('/top/app/gone/below', -1);
  await scene.client.delete('/top/app/gone', -1);
  await make('/top/app/made', 'm');
  await scene.untilCaughtUp();

  const run = await compare(
    { left: tree('apache', '/app', before), right: tree('apache', '/app') },
    {},
    'apache',
  );
  expect(run).toMatchObject({
    error: null,
    counts: { left: 2, right: 1, different: 1, unread: 0, equal: 2 },
  });
  expect(linesOf(await listed(run))).toEqual([
    'different /changed: value',
    'left /gone',
    'left /gone/below',
    'right /made',
  ]);
  const { left, right } = await shown(run, '/changed');
  expect([left, right].map((image) => Buffer.from(image?.data ?? '', 'base64').toString())).toEqual([
    'old',
    'new',
  ]);

  const other = await compare(
    { left: tree('apache', '/copy'), right: tree('apache', '/app', before) },
    {},
    'apache',
  );
  expect(linesOf(await listed(other))).toEqual(['right /changed', 'right /gone', 'right /gone/below']);
  await expect(
    compare({ left: tree('apache', '/app', 1_000), right: tree('apache', '/app') }, {}, 'apache'),
  ).rejects.toThrow('MOMENT_UNKNOWN');
});

test('the present side is the recorder’s copy, without changes recorded during the comparison', async () => {
  await make('/top/busy', '');
  const { value } = await scene.client.setData('/top/busy', Buffer.from('past'), -1);
  const before = Number(value.mtime) + 1;
  while (Date.now() <= before) await new Promise((resolve) => setImmediate(resolve));
  await scene.client.setData('/top/busy', Buffer.from('present'), -1);
  await scene.untilCaughtUp();
  const sides = { left: tree('apache', '/busy', before), right: tree('apache', '/busy') };
  const run = await openComparison(findCluster('apache'), {
    ...sides,
    ignore: [],
    substitute: [],
    ...comparisonDefaults,
  });
  await scene.client.setData('/top/busy', Buffer.from('later'), -1);
  await make('/top/busy/later', '');
  await scene.untilCaughtUp();
  await run.execute(() => run.compare());
  expect(run.view).toMatchObject({ source: 'recorder', counts: { left: 0, right: 0, different: 1 } });
  const { found } = run.pairs;
  const { left, right } = found.pair(found.find('/')!);
  expect([String(left?.data), String(right?.data)]).toEqual(['past', 'present']);
  run.dropped();
});

test('a root that did not exist at a point in time, or no longer exists, is an empty side', async () => {
  const momentAfter = async (path: string): Promise<number> => {
    await make(path, 'x');
    const at = Number((await scene.client.exists(path)).value!.ctime) + 1;
    while (Date.now() <= at) await new Promise((resolve) => setImmediate(resolve));
    return at;
  };
  const before = await momentAfter('/top/earlier');
  await make('/top/brief', 'x');
  const during = await momentAfter('/top/brief/a');
  await scene.client.delete('/top/brief/a', -1);
  await scene.client.delete('/top/brief', -1);
  await scene.untilCaughtUp();
  const between = (left: number, right?: number) =>
    compare({ left: tree('apache', '/brief', left), right: tree('apache', '/brief', right) }, {}, 'apache');
  const deleted = await between(during);
  expect([linesOf(await listed(deleted)), deleted.right.isMissing]).toEqual([['left /', 'left /a'], true]);
  const created = await between(before, during);
  expect([linesOf(await listed(created)), created.left.isMissing]).toEqual([['right /', 'right /a'], true]);
  expect((await between(before)).error?.message).toMatch(
    /^Neither \/brief in apache at .* nor \/brief in apache exists/,
  );
  // Two times of one tree are compared without reading unchanged values.
  const sides = { left: tree('apache', '/earlier', during), right: tree('apache', '/earlier') };
  const ruled = await compare({ ...sides, substitute: ['x=y'], ignore: ['/none'] }, {}, 'apache');
  expect(ruled.unmatchedRules.map(({ rule }) => rule)).toEqual(['/none']);
});
