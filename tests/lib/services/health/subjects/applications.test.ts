import { describe, expect, test } from 'vitest';
import { problemPage } from '@/lib/api/problem-page';
import { below, type Tree } from '../../../../support/lens-tree';
import { instanceIn } from '../../../../support/lens-trees/dubbo';
import { held } from '../../../../support/lens-trees/generated/parts';
import { instanceOf } from '../../../../support/lens-trees/generated/services';
import {
  consumerOf,
  interfaceOf,
  merged,
  processOf,
  providerOf,
  registryOf,
  type Application,
} from './registry';
import { Rounds, textsOf } from './rounds';

const order: Application = { name: 'order-service' };
const pay: Application = { name: 'pay-service' };
const stopped = (application: Application): Application => ({ ...application, isStopped: true });
const api = interfaceOf('order-service');
const targetsOf = (problems: readonly { readonly target?: string | undefined }[]) =>
  problems.map(({ target }) => target).sort();

async function after(tree: Tree): Promise<Rounds> {
  const rounds = new Rounds();
  expect(await rounds.settle(tree)).toEqual([]);
  return rounds;
}

describe('a stopped Dubbo application', () => {
  test('is one problem, with its interfaces and its folder', async () => {
    const large = { ...order, interfaces: 33, consumers: 50 };
    const rounds = await after(registryOf(large, pay));
    const problems = await rounds.settle(registryOf(stopped(large), pay));
    expect(textsOf(problems)).toEqual({
      'dubbo order-service': 'order-service has no provider. 50 consumers need its 33 interfaces',
    });
    expect(problems[0]).toMatchObject({
      tone: 'danger',
      application: 'order-service',
      isDown: true,
      affected: 50,
      since: rounds.now - 10_000,
      words: { zh: 'order-service 没有提供者。50 个消费者依赖它的 33 个接口' },
    });
    expect(problems[0]!.paths).toHaveLength(34);
    expect(problems[0]!.paths).toEqual(expect.arrayContaining([`/dubbo/${api}`, '/services/order-service']));
    expect(problemPage('a', problems[0]!)).toBe(
      '/c/a/systems?system=dubbo&root=%2Fdubbo&target=order-service',
    );
  });

  test.for(['interface', 'instance'] as const)('is named if it registers only by %s', async (mode) => {
    const rounds = await after(registryOf({ ...order, mode }, pay));
    expect(textsOf(await rounds.settle(registryOf(stopped({ ...order, mode }), pay)))).toEqual({
      'dubbo order-service': 'order-service has no provider. 2 consumers need its 3 interfaces',
    });
  });

  test.for([
    ['its mapping', { [`/dubbo/mapping/${api}`]: 'order-service' }, 'order-service'],
    ['its definition', { [`/dubbo/metadata/${api}/1.0.0/provider/order-service`]: '{}' }, 'order-service'],
    ['provided-by', consumerOf(api, '1.0.0', '10.0.1.2', '&provided-by=order-service'), 'order-service'],
    ['nothing', {}, api],
    ['a mapping to two applications', { [`/dubbo/mapping/${api}`]: 'old,order-service' }, api],
  ] as const)('that the console never saw is named by %s', async ([, more, target]) => {
    expect(await new Rounds().settle(merged(consumerOf(api), more))).toMatchObject([
      { target, isDown: true },
    ]);
  });

  test('keeps its target when a mapping appears, changes or disappears', async () => {
    const mapping = (name: string): Tree => merged(consumerOf(api), { [`/dubbo/mapping/${api}`]: name });
    const unknown = new Rounds();
    await unknown.settle(consumerOf(api));
    expect(targetsOf(await unknown.settle(mapping('order-service')))).toEqual([api]);
    const known = new Rounds();
    await known.settle(mapping('order-service'));
    for (const tree of [mapping('other'), consumerOf(api)])
      expect(targetsOf(await known.read(tree))).toEqual(['order-service']);
  });

  test('keeps its start when its consumers leave and return, and others have their own', async () => {
    const rounds = await after(registryOf(order, pay));
    const [{ since } = { since: 0 }] = await rounds.settle(registryOf(stopped(order), pay));
    const alone = await rounds.read(registryOf({ ...stopped(order), consumers: 0 }, pay));
    expect(alone).toMatchObject([{ target: 'order-service', tone: 'warn', isDown: true, since }]);
    expect(alone[0]!.paths).toContain(`/dubbo/${api}`);
    expect(await rounds.settle(registryOf(stopped(order), stopped(pay)))).toMatchObject([
      { target: 'order-service', tone: 'danger', since },
      { target: 'pay-service', tone: 'danger', since: rounds.now - 10_000 },
    ]);
  });

  test('is no problem if its consumers are shut down with it, or once its interfaces are deleted', async () => {
    const own = { ...order, mode: 'interface' } as const;
    const idle = registryOf({ ...stopped(own), consumers: 0 }, pay);
    const together = await after(registryOf(own, pay));
    await together.read(registryOf(stopped(own), pay));
    expect(await together.settle(idle)).toEqual([]);
    const retired = await after(registryOf(own, pay));
    for (let round = 0; round < 3; round += 1) await retired.read(registryOf(stopped(own), pay));
    expect(textsOf(await retired.settle(idle))).toEqual({
      'dubbo order-service': 'order-service has no provider. No consumer is registered either',
    });
    expect(await retired.settle(registryOf(pay))).toEqual([]);
  });

  test('keeps its start, without a pause, when its finding changes', async () => {
    const other = { ...order, mode: 'interface', interfaces: 1 } as const;
    const rounds = await after(registryOf(other));
    const disabled = providerOf(api, 'order-service', '1.0.0', '10.0.0.1', '&enabled=false');
    const before = await rounds.settle(merged(registryOf(stopped(other)), disabled));
    expect(Object.values(textsOf(before))).toEqual([
      `order-service has no enabled provider. 2 consumers need ${api}`,
    ]);
    expect(await rounds.read(registryOf(stopped(other)))).toMatchObject([
      { target: 'order-service', since: before[0]!.since },
    ]);
  });

  test('is down although another application offers another version of its interface', async () => {
    const rest = merged(consumerOf(api), providerOf(api, 'next-service', '2.0.0', '10.0.0.2'));
    const rounds = await after(merged(rest, providerOf(api, 'order-service')));
    expect(await rounds.settle(rest)).toMatchObject([{ target: 'order-service', isDown: true }]);
  });

  test('ends when it runs again, even if one of its interfaces is unread', async () => {
    const rounds = await after(registryOf(order, pay));
    await rounds.settle(registryOf(stopped(order), stopped(pay)));
    const hidden = { [`/dubbo/${api}/providers`]: { isHidden: true } };
    const unread = await rounds.settle(merged(registryOf(stopped(order), pay), hidden));
    expect(targetsOf(unread)).toEqual(['order-service']);
    expect(await rounds.read(merged(registryOf(order, pay), hidden))).toEqual([]);
  });

  test('has another target in another registry', async () => {
    const both = (...all: Application[]): Tree =>
      merged(registryOf(...all), below('/test', registryOf(...all)));
    const rounds = await after(both(order, pay));
    expect(textsOf(await rounds.settle(both(stopped(order), pay)))).toEqual({
      'dubbo order-service': 'order-service has no provider. 2 consumers need its 3 interfaces',
      'dubbo order-service (/test/dubbo)':
        'order-service has no provider. 2 consumers need its 3 interfaces (/test/dubbo)',
    });
  });

  test('is one of 300 problems if 300 stop', async () => {
    const all = Array.from({ length: 300 }, (_, index) => ({ name: `app${index}-service`, consumers: 1 }));
    const rounds = await after(registryOf(...all));
    const problems = await rounds.settle(registryOf(...all.map(stopped)));
    expect(targetsOf(problems)).toEqual(all.map(({ name }) => name).sort());
    expect(problems.every(({ isDown, tone }) => isDown === true && tone === 'danger')).toBe(true);
  });
});

describe('a running Dubbo application', () => {
  const missing = consumerOf(api, '2.0.0');

  test('is not down for a missing version, and that problem outlasts its outage', async () => {
    const rounds = await after(registryOf(order, pay));
    const [version] = await rounds.settle(merged(registryOf(order, pay), missing));
    expect(textsOf([version!])).toEqual({
      [`dubbo ${api}:2.0.0`]: `${api}:2.0.0 has no provider. 1 consumer asks for it, and order-service offers 1.0.0`,
    });
    expect(version).toMatchObject({ tone: 'warn', application: 'order-service', affected: 1 });
    expect(version).not.toHaveProperty('isDown');
    const same = { target: version!.target, tone: 'warn', since: version!.since };
    const down = merged(registryOf(stopped(order), pay), missing);
    expect(await rounds.read(down)).toMatchObject([same]);
    expect(await rounds.read(down)).toMatchObject([
      { target: 'order-service', since: rounds.now - 10_000 },
      same,
    ]);
    expect(await rounds.read(merged(registryOf(order, pay), missing))).toMatchObject([same]);
  });

  test('is not down if it drops an interface, or its instances', async () => {
    const own = { ...order, mode: 'interface' } as const;
    const rounds = await after(registryOf(own));
    const dropped = await rounds.settle(
      merged(registryOf(stopped(own)), processOf({ ...own, interfaces: 2 })),
    );
    expect(dropped).toMatchObject([{ target: `${interfaceOf('order-service', 2)}:1.0.0`, tone: 'danger' }]);
    const switched = await (await after(registryOf(order, pay))).settle(registryOf(own, pay));
    expect(switched).toMatchObject([{ target: 'order-service', tone: 'warn' }]);
    expect([...dropped, ...switched].filter(({ isDown }) => isDown)).toEqual([]);
  });

  test('is one problem if consumers cannot discover it', async () => {
    const old = [0, 1, 2].map((index) => {
      const name = interfaceOf('order-service', index);
      const url = `consumer://10.0.1.7/${name}?version=1.0.0&release=2.7.15`;
      return { [`/dubbo/${name}/consumers/${encodeURIComponent(url)}`]: held(null) };
    });
    expect(
      textsOf(await new Rounds().settle(merged(registryOf({ ...order, mode: 'instance' }), ...old))),
    ).toEqual({
      'dubbo discovery of order-service':
        'order-service cannot be discovered. 1 consumer needs 3 of its interfaces',
    });
  });

  test('has no problem in a rolling deployment, or in a quick restart', async () => {
    const rest = registryOf(stopped(order), pay);
    const next = { ...order, host: '10.0.0.2' };
    const half = processOf({ ...order, interfaces: 1 });
    const rounds = await after(registryOf(order, pay));
    const steps = [
      merged(processOf(order), processOf(next)),
      merged(half, processOf(next)),
      processOf(next),
      {},
      half,
      processOf(order),
    ];
    for (const step of steps) expect(await rounds.read(merged(rest, step))).toEqual([]);
  });

  test('leaves no problem of an interface behind when it stops slowly', async () => {
    const own = { ...order, mode: 'interface' } as const;
    const rounds = await after(registryOf(own));
    await rounds.settle(merged(registryOf(stopped(own)), processOf({ ...own, interfaces: 1 })));
    expect(targetsOf(await rounds.settle(registryOf(stopped(own))))).toEqual(['order-service']);
  });
});

describe('registered services', () => {
  const springOf = (name: string, status = 'UP'): Tree => {
    const payload = {
      '@class': 'org.springframework.cloud.zookeeper.discovery.ZookeeperInstance',
      metadata: { instance_status: status },
    };
    return {
      [`/services/${name}/a`]: held({
        name,
        id: 'a',
        address: '10.0.0.3',
        port: 80,
        payload,
        registrationTimeUTC: 1,
      }),
    };
  };

  test('each is a problem of its own, which stays the same from out of service to gone', async () => {
    const rounds = await after(merged(springOf('cart'), springOf('search'), springOf('web')));
    const [cart] = await rounds.settle(
      merged(springOf('cart', 'OUT_OF_SERVICE'), springOf('search'), springOf('web')),
    );
    const same = {
      kind: 'springcloud',
      target: 'cart',
      application: 'cart',
      isDown: true,
      since: cart!.since,
    };
    expect(await rounds.read(springOf('web'))).toMatchObject([same]);
    expect(await rounds.read(springOf('web'))).toMatchObject([
      same,
      { target: 'search', paths: ['/services/search'], since: rounds.now - 10_000 },
    ]);
  });

  test('each is reported once if three systems share the folder', async () => {
    const rounds = await after(
      merged(springOf('cart'), instanceOf('jobs', 'a'), instanceIn('/services', 'stock', '10.0.0.1')),
    );
    const empty = { '/services/cart': null, '/services/jobs': null, '/services/stock': null };
    for (const tree of [empty, {}])
      expect(Object.keys(textsOf(await rounds.settle(tree))).sort()).toEqual([
        'curator jobs',
        'dubbo stock',
        'springcloud cart',
      ]);
  });

  test('the empty folder of a stopped Dubbo application is not a service of Spring Cloud', async () => {
    const tree = merged(registryOf(stopped(order)), springOf('cart'), { '/services/order-service': null });
    expect(Object.keys(textsOf(await new Rounds().settle(tree)))).toEqual(['dubbo order-service']);
  });
});
