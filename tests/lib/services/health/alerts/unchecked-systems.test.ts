import { expect, test } from 'vitest';
import { GET as getOverview } from '@/app/api/clusters/[cluster]/overview/route';
import { dayMs, hourMs } from '@/lib/base/duration';
import { openAcl, permissions } from '@/lib/protocol/data';
import { callRoute } from '../../../../support/console-host';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';
import { asUser } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { alertScene } from './unchecked-scene';

const scene = alertScene();
const payments = '/kafka/brokers/topics/payments';
const state = `${payments}/partitions/0/state`;

/** The partition of payments has no leader, and its alert is open. */
async function alertOfKafka(): Promise<void> {
  const tree = kafkaOf(
    [1],
    [
      topicOf('orders', { partitions: [[1]] }),
      topicOf('payments', { partitions: [[1]], states: { 0: { leader: -1, isr: [1] } } }),
    ],
  );
  await plant(
    scene.client,
    Object.fromEntries(Object.entries(tree).map(([path, one]) => [`/kafka${path}`, one])),
  );
  await scene.start();
  const firing = await scene.next('kafka');
  expect(firing).toMatchObject({ status: 'firing' });
  expect(Object.keys(firing)).not.toContain('from');
}

async function deletePayments(): Promise<void> {
  for (const path of [state, `${payments}/partitions/0`, `${payments}/partitions`, payments])
    await scene.client.delete(path, -1);
}

const uncheckedFor = async (user?: string) =>
  (await scene.page(user)).problems.find(({ kind }) => kind === 'kafka')?.unchecked;

async function expectEndAfterDay(): Promise<void> {
  const { since } = (await uncheckedFor())!;
  await scene.clock.skip(since + dayMs - hourMs - scene.clock.now());
  expect(await scene.rounds(100, 'kafka')).toEqual([]);
  await scene.clock.skip(hourMs);
  const end = await scene.next('kafka');
  expect(end).toMatchObject({ status: 'resolved', event: 'ended', reason: 'unchecked' });
  expect(Object.keys(end).filter((key) => ['from', 'unchecked', 'checked'].includes(key))).toEqual([]);
  const [, ...later] = scene.hook.chat.filter((text) => text.includes('system=kafka'));
  expect(later).toEqual([
    expect.stringMatching(
      /: Alert ended after 1 d[^:]*: The problem could not be checked for a day, because /,
    ),
  ]);
  expect(await uncheckedFor()).toBeUndefined();
}

test('a masked problem stays open as unchecked, and ends after a day with that reason', async () => {
  await alertOfKafka();
  await scene.mask([`${payments}/**`]);
  expect(await scene.rounds(240, 'kafka')).toEqual([]);
  expect((await uncheckedFor())?.why.en).toContain(payments);
  expect((await uncheckedFor('team'))?.why.en).toBe('the console cannot read all that it needs');
  await expectEndAfterDay();
});

test('a problem behind an ACL stays open, until a reading shows that it is over', async () => {
  await alertOfKafka();
  await scene.client.setACL(state, [{ ...openAcl[0]!, perms: permissions.ADMIN | permissions.WRITE }], -1);
  // A changed ACL triggers no watch.
  await scene.client.setData(state, Buffer.from('{"leader":-1,"isr":[1],"version":1}'), -1);
  expect(await scene.rounds(240, 'kafka')).toEqual([]);
  expect(await uncheckedFor()).toBeDefined();
  await deletePayments();
  const end = await scene.next('kafka', 180);
  expect([end.status, end.reason]).toEqual(['resolved', undefined]);
});

test('a masked problem and its day survive a restart of the console', async () => {
  await alertOfKafka();
  await scene.mask([`${payments}/**`]);
  await scene.rounds(120, 'kafka');
  const { since } = (await uncheckedFor())!;
  await scene.restart();
  expect(await scene.rounds(240, 'kafka')).toEqual([]);
  expect(await uncheckedFor()).toMatchObject({ since });
  expect((await scene.page()).past.map(({ problem }) => problem.kind)).not.toContain('kafka');
  expect(JSON.stringify(await scene.page('other'))).not.toContain('kafka');
  const overview = await callRoute(getOverview, 'GET', 'a', { headers: asUser('admin') });
  expect(overview.body.problems).toContainEqual(expect.objectContaining({ kind: 'kafka' }));
  await expectEndAfterDay();
});

test('a permanent mask on another part does not keep the alert open', async () => {
  await alertOfKafka();
  await scene.mask(['/kafka/config/**']);
  await deletePayments();
  const end = await scene.next('kafka', 180);
  expect([end.status, end.reason]).toEqual(['resolved', undefined]);
});

test('a problem that ended while the console was stopped is resolved by the first reading', async () => {
  await alertOfKafka();
  await scene.restart(deletePayments);
  const end = await scene.next('kafka', 120);
  expect([end.status, end.reason]).toEqual(['resolved', undefined]);
});
