import { expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { openAcl } from '@/lib/protocol/data';
import { rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { client, clock, create, me, proxy, set, start, useScene } from './scene';

useScene();

const provider = (host: string, type: string, query = 'application=pay') =>
  `/dubbo/${type}/providers/${encodeURIComponent(`dubbo://${host}:20880/${type}?${query}&interface=${type}&side=provider`)}`;
const uuid = '0f8fad5b-d9cb-469f-a165-70867728950e';
const instance = (status: string) =>
  JSON.stringify({
    name: 'cart',
    id: uuid,
    address: '10.0.0.9',
    port: 8080,
    registrationTimeUTC: 1,
    payload: { metadata: { instance_status: status } },
  });
const register = (path: string, text = '') => client.create(path, Buffer.from(text), openAcl, 'ephemeral');
const remove = (path: string) => client.delete(path, -1);

/** Returns the lines after `change`, on a tree with these registrations. */
async function after(registered: Record<string, string>, change: () => Promise<unknown>) {
  const folders = Object.keys(registered).map((path) => [path.replace(/\/[^/]*$/, ''), '']);
  await plant(client, Object.fromEntries(folders));
  for (const [path, text] of Object.entries(registered)) await register(path, text);
  start();
  await me.add({ path: '/' });
  await change();
  await set('/other', 'last');
  await me.untilLine('set /other x → last');
  return lines();
}

const lines = (query: object = {}) => me.differences({ watch: '/', ...query });
const named = (...paths: string[]) => Object.fromEntries(paths.map((path) => [path, '']));

test('an interface that a deployment drops is a loss, unless another application provides it', async () => {
  const [kept, dropped, shared] = ['a.Kept', 'a.Dropped', 'a.Shared'].map((type) =>
    provider('10.0.0.1', type),
  );
  const { applications } = await after(
    named(kept!, dropped!, shared!, provider('10.0.0.2', 'a.Shared', 'application=other')),
    async () => {
      await Promise.all([kept!, dropped!, shared!].map(remove));
      await register(provider('10.0.0.3', 'a.Kept'));
    },
  );
  expect(applications).toMatchObject([
    {
      name: 'pay',
      outcome: 'lostServices',
      before: 1,
      after: 1,
      lostServices: [
        { name: 'a.Dropped', before: 1, after: 0, isLast: true },
        { name: 'a.Shared', before: 1, after: 0, isLast: false },
      ],
    },
  ]);
});

test('a new release follows the settings, and the order of methods, pods’ names and secrets are not shown', async () => {
  const of = (host: number, query: string) =>
    provider(`10.0.0.${host}`, 'a.Api', `application=pay&pod=pay-${host}&${query}`);
  const old = [1, 2].map((host) =>
    of(host, 'methods=a,b&revision=1&token=0f8fad5b-d9cb-469f-a165-70867728950e'),
  );
  const next = [3, 4].map((host) =>
    of(host, 'methods=b,a&revision=2&token=1f8fad5b-d9cb-469f-a165-70867728950e'),
  );
  const { applications } = await after(named(...old), () =>
    Promise.all([...old.map(remove), ...next.map((path) => register(path))]),
  );
  expect(applications).toMatchObject([
    { outcome: 'newRelease', parameters: [{ field: 'revision', before: '1', after: '2' }] },
  ]);
  await Promise.all([...next.map(remove), ...[5, 6].map((host) => register(of(host, 'password=hunter2')))]);
  await expect
    .poll(async () => (await lines()).applications[0]!.parameters)
    .toContainEqual({ field: 'password', after: '…', instances: 2 });
});

test('a broker that left comes before the states of partitions, and a search keeps its counts', async () => {
  const broker = (id: number) => JSON.stringify({ host: `kafka-${id}`, port: 9092, timestamp: '1' });
  const brokers = Object.fromEntries([1, 2, 3].map((id) => [`/brokers/ids/${id}`, broker(id)]));
  const line = {
    name: '/brokers/ids',
    unit: 'brokers',
    outcome: 'fewer',
    before: 3,
    after: 2,
    left: ['broker 3'],
  };
  const { applications, groups } = await after(brokers, async () => {
    await Promise.all([remove('/brokers/ids/3'), remove('/brokers/ids/2')]);
    await register('/brokers/ids/2', broker(2).replace('"1"', '"2"'));
  });
  expect([applications, groups]).toMatchObject([[line], []]);
  expect(await lines({ q: 'broker 3' })).toMatchObject({ applications: [line], znodes: [] });
  expect((await lines({ q: 'other' })).applications).toEqual([]);
});

test('an instance that is taken out of service is named by its application, and a mask hides its value', async () => {
  const path = `/services/cart/${uuid}`;
  const { applications } = await after({ [path]: instance('UP') }, () =>
    set(path, instance('OUT_OF_SERVICE')),
  );
  expect(applications).toMatchObject([
    {
      name: 'cart',
      stayed: ['10.0.0.9:8080'],
      parameters: [{ field: 'instance_status', before: 'UP', after: 'OUT_OF_SERVICE' }],
    },
  ]);
  const { settings } = consoleHost();
  const { masked } = rulesWith([], { masked: [{ paths: ['/services/**'] }] });
  await setConfiguredSettings({ ...settings, access: { ...settings.access, masked } });
  expect((await lines()).znodes).toContainEqual(expect.objectContaining({ path }));
  await remove(path);
  await expect
    .poll(async () => (await lines()).applications)
    .toMatchObject([{ outcome: 'fewer', left: [uuid] }]);
  expect(JSON.stringify(await lines())).not.toMatch(/10\.0\.0\.9|OUT_OF/);
});

test('an application that registers in both ways has one line, and its consumers can be ignored', async () => {
  const value = JSON.stringify({
    name: 'pay',
    id: '10.0.0.1:20880',
    address: '10.0.0.1',
    port: 20_880,
    registrationTimeUTC: 1,
  });
  const consumer = `/dubbo/a.Other/consumers/${encodeURIComponent('consumer://10.0.0.1/a.Other?application=pay&side=consumer')}`;
  const all = { ...named(provider('10.0.0.1', 'a.Api'), consumer), '/services/pay/10.0.0.1:20880': value };
  const { applications, groups } = await after(all, () => Promise.all(Object.keys(all).map(remove)));
  expect(applications).toMatchObject([{ name: 'pay', unit: 'providers', before: 1, after: 0 }]);
  expect(groups).toEqual([{ kind: 'consumers', path: '/dubbo/*/consumers', count: 1 }]);
});

test('a rule shows its settings', async () => {
  const name = encodeURIComponent(
    'override://10.0.0.1:20880/a.Api?category=configurators&dynamic=false&weight=0',
  );
  await plant(client, { '/dubbo/a.Api/configurators': '' });
  const { znodes } = await after({}, () => create(`/dubbo/a.Api/configurators/${name}`, '10.0.0.7'));
  expect(znodes.at(-1)).toMatchObject({ kind: 'create', preview: { after: 'weight=0' } });
});

test('without a member, a loss is listed without counts', async () => {
  const lost = provider('10.0.0.1', 'a.Api');
  const kept = provider('10.0.0.2', 'a.Api');
  await plant(client, named(lost, kept));
  start();
  await me.add({ path: '/', isMuted: true });
  await remove(lost);
  await me.untilLine(`delete ${lost}`);
  proxy.refuse(true);
  proxy.cut();
  await me.untilState('/', 'offline');
  const { applications } = await lines();
  expect(applications).toMatchObject([
    { outcome: 'fewer', before: null, left: ['10.0.0.1:20880'], lostServices: [] },
  ]);
  proxy.refuse(false);
});

test('no broker replaces another, and a new address is that of its own broker', async () => {
  const broker = (host: string) => JSON.stringify({ host, port: 9092 });
  const { applications } = await after(
    { '/brokers/ids/2': broker('two'), '/brokers/ids/3': broker('three') },
    async () => {
      await Promise.all([remove('/brokers/ids/2'), remove('/brokers/ids/3')]);
      await Promise.all([
        register('/brokers/ids/2', broker('moved')),
        register('/brokers/ids/1001', broker('three')),
      ]);
    },
  );
  expect(applications).toMatchObject([
    {
      outcome: 'lostBrokers',
      left: ['broker 3'],
      joined: ['broker 1001'],
      parameters: [{ field: 'address', after: 'moved:9092', of: 'broker 2' }],
    },
  ]);
});

test('instances that fail after a deployment give the loss its time and their addresses', async () => {
  const old = provider('10.0.0.1', 'a.Api');
  const next = provider('10.244.0.1', 'a.Api');
  await after(named(old), () => Promise.all([register(next), remove(old)]));
  await clock.advance(240_000);
  await remove(next);
  await me.untilLine(`delete ${next}`);
  const { at } = (await me.rows()).at(-1)!;
  expect((await lines()).applications).toMatchObject([
    { at, after: 0, left: ['10.0.0.1:20880'], departed: ['10.244.0.1:20880'] },
  ]);
});

test('the stale znode of an instance that runs again is no loss, and a new folder is no difference', async () => {
  const [again, short] = ['1', '2'].map((first) => first + uuid.slice(1)) as [string, string];
  const registered = {
    [`/services/cart/${uuid}`]: instance('UP'),
    [`/services/cart/${again}`]: instance('UP').replace(uuid, again),
  };
  const { applications, znodes } = await after(registered, async () => {
    await remove(`/services/cart/${uuid}`);
    await create('/services/shop');
    await register(`/services/shop/${short}`, instance('UP').replace(uuid, short).replace('cart', 'shop'));
  });
  expect([applications, znodes]).toMatchObject([[{ name: 'shop', outcome: 'more' }], [{ path: '/other' }]]);
  await remove(`/services/shop/${short}`);
  await expect
    .poll(async () => (await lines({ group: 'passing', path: '/services/shop' })).znodes)
    .toMatchObject([{ instance: { address: '10.0.0.9:8080' } }]);
});

test('a parameter names its one interface, and counts its instances', async () => {
  const all = (start: number, timeout: (host: number, type: string) => number) =>
    [1, 2].flatMap((host) =>
      ['a.One', 'a.Two'].map((type) =>
        provider(`10.0.0.${host}`, type, `application=pay&pid=${start}&timeout=${timeout(host, type)}`),
      ),
    );
  const old = all(1, () => 3_000);
  const next = all(2, (host, type) => (host === 1 && type === 'a.Two' ? 300 : 3_000));
  const { applications } = await after(named(...old), () =>
    Promise.all([...old.map(remove), ...next.map((path) => register(path))]),
  );
  expect(applications[0]!.parameters).toMatchObject([
    { before: '3000', after: '300', instances: 1, of: 'a.Two' },
  ]);
});

test('the name of a nested field finds its row', async () => {
  await set('/config/a', '{"configs":[{"weight":100}]}');
  await after({}, () => set('/config/a', '{"configs":[{"weight":0}]}'));
  expect((await lines({ q: 'configs[0].weight' })).znodes).toMatchObject([{ path: '/config/a' }]);
});
