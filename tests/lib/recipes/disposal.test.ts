import { describe, expect, test } from 'vitest';
import { createClient, isKeeperError, type ZooKeeperClient } from '@/lib/client';
import { openAcl } from '@/lib/protocol/data';
import {
  Balancer,
  Cache,
  claimName,
  Configuration,
  DoubleBarrier,
  Group,
  LeaderElection,
  Lock,
  LockOfSeveral,
  Queue,
  Semaphore,
} from '@/lib/recipes';
import { openStage } from '../../support/recipe-stage';
import { until } from '../../support/wait';

/** `using` and `await using`, on a real server. */

const data = Buffer.from('x');
/** A disposal during an outage waits for this long. */
const shortSessionMs = 2_000;

/** Takes something that consists of ephemeral znodes. Returns it, and its own way to end. */
type Take = (client: ZooKeeperClient) => Promise<[AsyncDisposable, () => Promise<unknown>]>;

const released = <Taken extends AsyncDisposable & { release(): Promise<void> }>(
  taken: Taken,
): Awaited<ReturnType<Take>> => [taken, () => taken.release()];

const takers: Record<string, Take> = {
  'a lock': async (client) => released(await new Lock(client, '/r').acquire()),
  'several locks': async (client) =>
    released(await new LockOfSeveral([new Lock(client, '/r/a'), new Lock(client, '/r/b')]).acquire()),
  'a lease': async (client) => released(await new Semaphore(client, '/r', 1).acquire()),
  'a name': async (client) => released(await claimName(client, '/r', null)),
  'a candidacy': async (client) => {
    const leading = Promise.withResolvers<void>();
    const candidacy = new LeaderElection(client, '/r', 'one').stand((signal) => {
      leading.resolve();
      return new Promise((resolve) => signal.addEventListener('abort', () => resolve()));
    });
    await leading.promise;
    return [candidacy, () => candidacy.end()];
  },
  'a membership': async (client) => {
    const joined = await new Group(client, '/r').join('one', data);
    return [joined, () => joined.leave()];
  },
  'a queue item': async (client) => {
    const queue = new Queue(client, '/r');
    if ((await queue.size()) === 0) await queue.put(data);
    const item = await queue.take();
    return [item, () => item.giveBack()];
  },
  'a place at a double barrier': async (client) => {
    const barrier = new DoubleBarrier(client, '/r', 'one', 1);
    await barrier.enter();
    return [barrier, () => barrier.leave()];
  },
};

/** Returns the path and the session of each ephemeral znode. */
async function ephemerals(client: ZooKeeperClient, path = '/r'): Promise<string[]> {
  const found = await client.getChildren(path).catch((error: unknown) => {
    if (!isKeeperError(error, 'NONODE')) throw error;
  });
  if (found === undefined) return [];
  const { children, stat } = found.value;
  const below = await Promise.all(children.map((name) => ephemerals(client, `${path}/${name}`)));
  return stat.ephemeralOwner === 0n ? below.flat() : [`${path} ${stat.ephemeralOwner}`];
}

const untilNone = (client: ZooKeeperClient) =>
  until('the ephemeral znodes are gone', async () => (await ephemerals(client)).length === 0 || undefined);

describe.each(Object.entries(takers))('%s', (_, take) => {
  test('is given up when the block throws, and the error is unchanged', async () => {
    const { client } = await (await openStage()).client();
    const failure = new Error('the work failed');
    const work = async (): Promise<void> => {
      await using _taken = (await take(client))[0];
      expect(await ephemerals(client)).not.toEqual([]);
      throw failure;
    };
    await expect(work()).rejects.toBe(failure);
    expect(await ephemerals(client)).toEqual([]);
  });

  test('leaves its successor alone when it is disposed of again, or after it was given up by hand', async () => {
    const { client } = await (await openStage()).client();
    const [first, end] = await take(client);
    await end();
    const [second] = await take(client);
    await Promise.all([second[Symbol.asyncDispose](), second[Symbol.asyncDispose]()]);
    await take(client);
    const before = await ephemerals(client);
    await first[Symbol.asyncDispose]();
    await second[Symbol.asyncDispose]();
    expect(before).not.toEqual([]);
    expect(await ephemerals(client)).toEqual(before);
  });

  test('leaves its successor alone after its session has expired', async () => {
    const stage = await openStage();
    const [own, { client: other }] = await Promise.all([stage.client(), stage.client()]);
    const [taken] = await take(own.client);
    await own.lose();
    await take(other);
    const before = await ephemerals(other);
    const attached = new Promise((resolve) => own.client.onAttached(resolve));
    own.repair();
    await attached;
    await taken[Symbol.asyncDispose]();
    expect(await ephemerals(other)).toEqual(expect.arrayContaining(before));
    await other.close();
    await untilNone(own.client);
  });

  test('is disposed of during an outage that does not end', async () => {
    const stage = await openStage();
    const [own, other] = await Promise.all([stage.client(shortSessionMs), stage.client()]);
    const [taken] = await take(own.client);
    own.isolate();
    await taken[Symbol.asyncDispose]();
    expect(own.client.status.state).not.toBe('connected');
    await untilNone(other.client);
  });

  test('is given up when the session resumes after an outage', async () => {
    const own = await (await openStage()).client();
    const [taken] = await take(own.client);
    const { sessionId } = own.client.status;
    own.isolate();
    const disposed = taken[Symbol.asyncDispose]();
    own.repair();
    await disposed;
    expect(await ephemerals(own.client)).toEqual([]);
    expect(own.client.status.sessionId).toBe(sessionId);
  });

  test('is disposed of after its client was closed', async () => {
    const { client } = await (await openStage()).client();
    const [taken] = await take(client);
    await client.close();
    await expect(taken[Symbol.asyncDispose]()).resolves.toBeUndefined();
  });
});

test('a queue item that is done is not given back', async () => {
  const queue = new Queue((await (await openStage()).client()).client, '/r');
  await queue.put(data);
  {
    await using item = await queue.take();
    expect(await item.done()).toBe(true);
  }
  expect(await queue.size()).toBe(0);
});

test.each<[string, (client: ZooKeeperClient) => Disposable]>([
  ['a cache', (client) => new Cache(client, '/r')],
  ['a balancer', (client) => new Balancer(client, '/r')],
  ['a subscription to a group', (client) => new Group(client, '/r').follow(() => undefined)],
  ['a subscription to a value', (client) => new Configuration(client, '/r').subscribe(() => undefined)],
])('%s removes its watches at the end of the block', async (_, follow) => {
  const { client } = await (await openStage()).client();
  await client.create('/r', data, openAcl, 'persistent');
  const following = follow(client);
  {
    using _following = following;
    await until('it watches', () => client.watchCount > 0 || undefined);
  }
  await until('its watches are gone', () => client.watchCount === 0 || undefined);
  following[Symbol.dispose]();
  expect(client.watchCount).toBe(0);
});

describe('a client', () => {
  test('ends its session when the block throws', async () => {
    const stage = await openStage();
    const [own, other] = await Promise.all([stage.client(), stage.client()]);
    const work = async (): Promise<void> => {
      await using client = own.client;
      await client.create('/r', data, openAcl, 'ephemeral');
      await client.getData('/missing');
    };
    await expect(work()).rejects.toMatchObject({ code: 'NONODE' });
    expect((await other.client.exists('/r')).value).toBeNull();
  });

  test.each(['isolate', 'lose', 'expire'] as const)('closes, also twice, after %s()', async (fault) => {
    const own = await (await openStage()).client();
    await own[fault]();
    await Promise.all([own.client[Symbol.asyncDispose](), own.client[Symbol.asyncDispose]()]);
    await own.client[Symbol.asyncDispose]();
    expect(own.client.status.state).toBe('closed');
  });

  test('closes before it has connected', async () => {
    const client = createClient('127.0.0.1:1');
    await client[Symbol.asyncDispose]();
    expect(client.status.state).toBe('closed');
  });
});
