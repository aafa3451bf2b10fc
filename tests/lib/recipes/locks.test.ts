import { once } from 'node:events';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { LeaderElection } from '@/lib/recipes/leader-election';
import { Lock } from '@/lib/recipes/lock';
import { LockOfSeveral } from '@/lib/recipes/lock-of-several';
import { Queue } from '@/lib/recipes/queue';
import { ReentrantLock } from '@/lib/recipes/reentrant-lock';
import { Semaphore } from '@/lib/recipes/semaphore';
import { inOrder } from '@/lib/recipes/sequence';
import { openStage } from '../../support/recipe-stage';
import { until } from '../../support/wait';

/** The lock variants, on a real server. */

test('sequence numbers that wrapped past 2147483647 sort last', () => {
  const names = ['a--2147483648', 'b-2147483646', 'c-2147483647', 'd--2147483647', 'no counter'];
  expect(inOrder(names)).toEqual(['b-2147483646', 'c-2147483647', 'a--2147483648', 'd--2147483647']);
});

test('a reentrant lock can be nested and is released when the last nested call ends', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const lock = new ReentrantLock(client, '/l');
  const story: string[] = [];
  let endLate = (): void => undefined;
  let late: Promise<void> | undefined;
  const queue = async () => (await client.getChildren('/l')).value.children.length;
  await lock.run(async (held) => {
    await lock.run(
      async (again) => {
        story.push(`again ${again === held}, ${await queue()} znode`);
      },
      { mode: 'shared' },
    );
    late = lock.run(() => new Promise<void>((resolve) => (endLate = resolve)));
  });
  const next = new Lock(other.client, '/l').acquire().then((held) => {
    story.push('the next has it');
    return held.release();
  });
  await until('the next waits', async () => (await queue()) === 2 || undefined);
  story.push('the late part ends');
  endLate();
  await Promise.all([late, next]);
  expect(story).toEqual(['again true, 1 znode', 'the late part ends', 'the next has it']);
  await expect(lock.run(() => lock.run(() => Promise.resolve()), { mode: 'shared' })).rejects.toThrow(
    '/l is held shared: taking it exclusively would wait for itself',
  );
});

test('a second reentrant lock on a held path works with the same client but not with another', async () => {
  const [stage, elsewhere] = await Promise.all([openStage(), openStage()]);
  const [own, other, foreign] = await Promise.all([stage.client(), stage.client(), elsewhere.client()]);
  const take = ({ client }: typeof own, path: string) =>
    new ReentrantLock(client, path).run((held) => Promise.resolve(held.path));
  await new ReentrantLock(own.client, '/app/l').run((held) =>
    new ReentrantLock(own.client, '/between').run(async () => {
      expect(await take(own, '/app/l')).toBe(held.path);
      await expect(take(other, '/app/l')).rejects.toThrow('/app/l is held through another client');
      await expect(take(await stage.client(60_000, '/app'), '/l')).rejects.toThrow('another client');
      expect(await take(foreign, '/app/l')).not.toBe(held.path);
    }),
  );
  expect(await take(other, '/app/l')).toMatch(/^\/app\/l\//);
});

test('a lock that is released while members reject the login goes to the next client', async () => {
  const stage = await openStage({
    'zookeeper.authProvider.1': 'org.apache.zookeeper.server.auth.KeyAuthenticationProvider',
  });
  const [holder, { client }] = await Promise.all([stage.client(3_000), stage.client()]);
  holder.client.addAuthInfo('key', Buffer.from('5'));
  const held = await new Lock(holder.client, '/l').acquire();
  await client.create('/key', Buffer.from('7'), openAcl, 'persistent');
  holder.isolate();
  holder.repair();
  await expect.poll(() => holder.client.status.state, { timeout: 60_000 }).toBe('authFailed');
  await Promise.all([held.release(), new Lock(client, '/l').acquire()]);
});

test('a semaphore admits as many holders as it has leases, and the next after a release', async () => {
  const stage = await openStage();
  const clients = await Promise.all([1, 2, 3, 4].map(() => stage.client()));
  const semaphores = clients.map(({ client }) => new Semaphore(client, '/s', 2));
  const first = await semaphores[0]!.acquire();
  const second = await semaphores[1]!.tryAcquire();
  expect(await semaphores[2]!.tryAcquire()).toBeNull();
  expect(await semaphores[2]!.tryAcquire({ withinMs: 50 })).toBeNull();
  const waiting = semaphores[2]!.acquire();
  await until(
    'it waits',
    async () => (await clients[3]!.client.getChildren('/s/leases')).value.children.length === 3 || undefined,
  );
  expect(await semaphores[3]!.tryAcquire()).toBeNull();
  await second!.release();
  const third = await waiting;
  expect(third.fence > first.fence).toBe(true);
  await clients[0]!.lose();
  await (await semaphores[3]!.acquire()).release();
  await third.release();
  expect(() => new Semaphore(clients[1]!.client, '/s', 0)).toThrow('at least 1 lease, not 0');
});

test('acquires several locks all or nothing, in any given order', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const locks = (owner: typeof client, ...paths: string[]) =>
    new LockOfSeveral(paths.map((path) => new Lock(owner, path)));
  let inside = 0;
  const work = async () => {
    inside += 1;
    expect(inside).toBe(1);
    await client.sync('/');
    inside -= 1;
  };
  await Promise.all(
    Array.from({ length: 10 }, (_, index) =>
      index % 2 === 0 ? locks(client, '/a', '/b').run(work) : locks(other.client, '/b', '/a').run(work),
    ),
  );
  const held = await new Lock(other.client, '/b').acquire();
  await expect(locks(client, '/b', '/a').acquire({ signal: AbortSignal.timeout(100) })).rejects.toThrow(
    /timeout/,
  );
  expect((await client.getChildren('/a')).value.children).toEqual([]);
  await held.release();
  expect(() => locks(client, '/a', '/a')).toThrow('/a is named twice');
});

test('notifies a holder of a revocation request and of the removal of its znode', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const held = await new Lock(client, '/l').acquire();
  const asked = new Promise<void>((resolve) => held.onRevoke(resolve));
  await new Lock(other.client, '/l').revoke();
  await asked;
  expect(held.lost.aborted).toBe(false);
  await other.client.delete(held.path, -1);
  await until('it is reported', () => held.lost.aborted || undefined);
  expect(held.lost.reason).toMatchObject({ name: 'SessionLost', message: `${held.path} was removed` });
  expect(held.certainForMs).toBe(0);
});

test('tryAcquire on a held lock gives up at once or after its timeout', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const held = (await new Lock(client, '/l').tryAcquire())!;
  expect(await new Lock(other.client, '/l').tryAcquire()).toBeNull();
  expect(await new Lock(other.client, '/l').tryAcquire({ withinMs: 50 })).toBeNull();
  expect((await client.getChildren('/l')).value.children).toHaveLength(1);
  await held.release();
  await (await new Lock(other.client, '/l').tryAcquire({ withinMs: 5_000 }))!.release();
});

test('300 contended locks leave neither watches nor znodes behind', async () => {
  const stage = await openStage();
  const clients = await Promise.all([stage.client(), stage.client()]);
  const rounds = Array.from({ length: 300 }, (_, index) =>
    new Lock(clients[index % 2]!.client, `/locks/${index % 10}`).run(() => Promise.resolve()),
  );
  await Promise.all(rounds);
  for (const { client } of clients) {
    await until('no watch is left', () => client.watchCount === 0 || undefined);
    for (let index = 0; index < 10; index += 1)
      expect((await client.getChildren(`/locks/${index}`)).value.children).toEqual([]);
  }
});

test('creates lock znodes with the requested ACL and their parents as containers', async () => {
  const stage = await openStage({ 'znode.container.checkIntervalMs': '50' });
  const { client } = await stage.client();
  const acl = [...openAcl, { perms: 1, scheme: 'ip', id: '10.0.0.1' }];
  const held = await new Lock(client, '/kept/l', { acl, parents: 'container' }).acquire();
  expect((await client.getACL(held.path)).value.acl).toEqual(acl);
  await held.release();
  await until('the members remove them', async () =>
    (await client.exists('/kept')).value === null ? true : undefined,
  );
});

test('a lock queues only behind children that have a lock’s name', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  await client.create('/l', null, openAcl, 'persistent');
  for (const mode of ['persistentSequential', 'ephemeralSequential'] as const)
    await other.client.create('/l/task-', null, openAcl, mode);
  const held = (await new Lock(client, '/l').tryAcquire())!;
  expect(await new LeaderElection(other.client, '/l', 'b').candidates()).toEqual(['']);
  await held.release();
  // Curator's names, and kazoo's.
  for (const name of ['_c_1f-lock-', 'lock-', '_c_1f-latch-', '1f__lock__', '_c_1f-__WRIT__']) {
    const { value } = await other.client.create(`/l/${name}`, null, openAcl, 'ephemeralSequential');
    expect([name, await new Lock(client, '/l').tryAcquire()]).toEqual([name, null]);
    await other.client.delete(value.path, -1);
  }
});

test('a timeout may exceed the maximum of a Node timer', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const held = await new Lock(client, '/l').acquire();
  const waiting = [40 * 86_400_000, Number.POSITIVE_INFINITY].map(async (withinMs) => {
    const next = await new Lock(other.client, '/l').tryAcquire({ withinMs });
    await next!.release();
  });
  await until(
    'both wait',
    async () => (await client.getChildren('/l')).value.children.length === 3 || undefined,
  );
  await held.release();
  await Promise.all(waiting);
});

test('closing a client loses its locks at once and rejects all waiting calls', async () => {
  const stage = await openStage();
  const [{ client }, other] = await Promise.all([stage.client(), stage.client()]);
  const held = await new Lock(client, '/held').acquire();
  const released = await new Lock(client, '/released').acquire();
  await released.release();
  expect([released.hold, released.certainForMs, released.lost.aborted]).toEqual(['lost', 0, false]);
  await new Lock(other.client, '/taken').acquire();
  const calls = () => [
    new Lock(client, '/taken').acquire(),
    new Queue(client, '/queue').take(),
    new Queue(client, '/queue').put(Buffer.alloc(1)),
    new Semaphore(client, '/seats', 1).acquire(),
    new LeaderElection(client, '/taken', 'a').stand(() => Promise.resolve()).end(),
  ];
  const before = calls();
  const closed = client.close();
  expect([held.hold, held.certainForMs, held.lost.aborted]).toEqual(['lost', 0, true]);
  const ends = await Promise.allSettled([...before.slice(0, 2), ...calls().slice(0, 4)]);
  for (const end of ends) expect(end).toMatchObject({ reason: { message: 'the session was closed' } });
  await Promise.allSettled([...before, closed]);
});

test('recipes work at the path / below a chroot', async () => {
  const stage = await openStage();
  const { client: admin } = await stage.client();
  const below = async (chroot: string) => {
    await admin.create(chroot, null, openAcl, 'persistent');
    return (await stage.client(undefined, chroot)).client;
  };
  const held = await new Lock(await below('/lock'), '/').acquire();
  expect(held.path).toMatch(/^\/[^/]+$/);
  await new Lock(admin, '/lock').revoke();
  await held.release();
  const queue = new Queue(await below('/queue'), '/');
  await queue.put(Buffer.from('x'));
  expect(await (await queue.take()).done()).toBe(true);
  await (await new Semaphore(await below('/seats'), '/', 1).acquire()).release();
  const election = new LeaderElection(await below('/election'), '/', 'a');
  const candidacy = election.stand((signal) => once(signal, 'abort').then(() => undefined));
  await until('it leads', async () => (await election.leader()) === 'a' || undefined);
  await candidacy.end();
});
