import { expect, test } from 'vitest';
import { dayMs } from '@/lib/base/duration';
import { openAcl, permissions } from '@/lib/protocol/data';
import { plant } from '../../../../support/plant';
import { alertScene } from '../alerts/unchecked-scene';
import { consumerOf, interfaceOf, processOf, registryOf, type Application } from './registry';

// The alerts of two stopped applications, when the console restarts.

const scene = alertScene();
/** More interfaces than an alert stores sources. */
const order: Application = { name: 'order-service', interfaces: 12, consumers: 1 };
const pay: Application = { name: 'pay-service', interfaces: 12, consumers: 1 };

const notices = async (seconds: number): Promise<string[]> =>
  (await scene.rounds(seconds, 'dubbo')).map(({ status, target }) => `${status} ${target}`).sort();

const listed = async (user?: string) =>
  (await scene.page(user)).problems.filter(({ kind }) => kind === 'dubbo');

async function stop({ name, ...rest }: Application): Promise<void> {
  for (const path of Object.keys(processOf({ name, ...rest }))) await scene.client.delete(path, -1);
  if (rest.mode !== 'interface') await scene.client.delete(`/services/${name}`, -1);
}

async function outageOf(...applications: Application[]): Promise<void> {
  await plant(scene.client, registryOf(...applications));
  await scene.start();
  expect(await notices(30)).toEqual([]);
  for (const one of applications) await stop(one);
  expect(await notices(120)).toEqual(applications.map(({ name }) => `firing ${name}`));
}

test('an application keeps its alert and its start, although no znode names it any longer', async () => {
  const own = { ...order, mode: 'interface' } as const;
  await outageOf(own);
  const [{ since } = { since: 0 }] = await listed();
  await scene.restart();
  expect(await notices(180)).toEqual([]);
  expect(await listed()).toMatchObject([{ target: 'order-service', isDown: true, since }]);
  await plant(scene.client, processOf(own));
  expect(await notices(120)).toEqual(['resolved order-service']);
});

test.for([
  ['interface', false],
  ['interface', true],
  ['all', true],
  ['instance', true],
] as const)(
  'an outage does not end when its consumers stop too (%s, restart: %s)',
  async ([mode, restarts]) => {
    const own = { ...order, mode };
    await outageOf(own);
    if (restarts) await scene.restart();
    await notices(30);
    for (const path of Object.keys(registryOf(own)).filter((one) => one.includes('/consumers/')))
      await scene.client.delete(path, -1);
    expect(await notices(180)).toEqual([]);
    if (restarts) await scene.restart();
    expect(await notices(180)).toEqual([]);
    expect(await listed()).toMatchObject([{ target: 'order-service', isDown: true }]);
    await plant(scene.client, processOf(own));
    expect(await notices(120)).toEqual(['resolved order-service']);
  },
);

test('an application that stays away for a day is not called resolved, and one that returns is', async () => {
  const own = [order, pay].map((one) => ({ ...one, mode: 'instance', interfaces: 0 }) as const);
  await outageOf(...own);
  await plant(scene.client, processOf(own[1]!));
  expect(await notices(120)).toEqual(['resolved pay-service']);
  await scene.clock.skip(dayMs);
  expect(await notices(180)).toEqual(['resolved order-service']);
  expect(scene.hook.chat.slice(1)).toEqual([
    expect.stringMatching(/^a: Resolved: .* pay-service was down/),
    expect.stringMatching(/^a: Alert ended after .*: order-service is not registered/),
  ]);
});

test('an interface without an application is not called resolved when only its consumer leaves', async () => {
  const consumer = consumerOf('mall.Orphan');
  await plant(scene.client, { ...registryOf(pay), ...consumer });
  await scene.start();
  expect(await notices(120)).toEqual(['firing mall.Orphan']);
  await scene.client.delete(Object.keys(consumer).at(-1)!, -1);
  expect(await notices(120)).toEqual(['resolved mall.Orphan']);
  expect(scene.hook.chat.at(-1)).toMatch(/^a: Alert ended after .*: mall.Orphan is not registered/);
});

test('a mask on one application keeps only that one unchecked', async () => {
  await outageOf(order, pay);
  await scene.mask(['/dubbo/mapping/mall.order*']);
  await scene.restart(() => plant(scene.client, processOf(pay)));
  expect(await notices(180)).toEqual(['resolved pay-service']);
  expect(await listed()).toMatchObject([
    { target: 'order-service', unchecked: { why: { en: expect.stringContaining('mask') } } },
  ]);
  await plant(scene.client, processOf(order));
  expect(await notices(120)).toEqual(['resolved order-service']);
});

test('an ACL on one interface does not hide the outage of another application', async () => {
  await outageOf(order, pay);
  const closed = [{ ...openAcl[0]!, perms: permissions.ADMIN }];
  await scene.restart(() => scene.client.setACL(`/dubbo/${interfaceOf('order-service')}`, closed, -1));
  expect(await notices(180)).toEqual([]);
  expect((await listed()).map(({ target, unchecked }) => [target, unchecked]).sort()).toEqual([
    ['order-service', undefined],
    ['pay-service', undefined],
  ]);
});

test('a service that vanished with all others is not resolved before it returns', async () => {
  const own = { ...order, mode: 'instance', interfaces: 0 } as const;
  await outageOf(own);
  await scene.restart();
  expect(await notices(180)).toEqual([]);
  expect(await listed()).toMatchObject([
    { unchecked: { why: { en: '/services/order-service does not exist' } } },
  ]);
  await plant(scene.client, processOf(own));
  expect(await notices(180)).toEqual(['resolved order-service']);
});

test('a team sees its own application on Alerts, during the outage and afterwards', async () => {
  await outageOf(order, pay);
  expect(await listed('order')).toMatchObject([{ target: 'order-service', affected: 1 }]);
  await plant(scene.client, registryOf(order, pay));
  await notices(180);
  const page = await scene.page('order');
  expect(page.past.map(({ problem }) => problem.target)).toEqual(['order-service']);
  expect(JSON.stringify(page)).not.toContain('pay');
});
