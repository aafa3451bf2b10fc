import { randomUUID } from 'node:crypto';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { Barrier, DoubleBarrier } from '@/lib/recipes/barrier';
import { Cache } from '@/lib/recipes/cache';
import { Configuration } from '@/lib/recipes/configuration';
import { Balancer, registerInstance } from '@/lib/recipes/discovery';
import { LeaderElection } from '@/lib/recipes/leader-election';
import { Lock } from '@/lib/recipes/lock';
import { LockOfSeveral } from '@/lib/recipes/lock-of-several';
import { Group } from '@/lib/recipes/membership';
import { claimName, OrderedIds } from '@/lib/recipes/naming';
import { Queue } from '@/lib/recipes/queue';
import { ReentrantLock } from '@/lib/recipes/reentrant-lock';
import { Semaphore } from '@/lib/recipes/semaphore';
import { ensurePath } from '@/lib/recipes/waiting';

/** One short example per recipe. Each opens several sessions, as separate processes would. */

export interface ExampleContext {
  /** Returns a connected client with its own session. */
  open(): Promise<ZooKeeperClient>;
  say(line: string): void;
  /** The parent of the example's znodes. The caller deletes it. */
  readonly root: string;
}

const bytes = (text: string): Buffer => Buffer.from(text);

/** `seen` resolves when `notify` is called with a value that `matches` accepts. */
function awaited<Value>(matches: (value: Value) => boolean): {
  notify: (value: Value) => void;
  seen: Promise<void>;
} {
  const { promise: seen, resolve: done } = Promise.withResolvers<void>();
  return { notify: (value) => matches(value) && done(), seen };
}

async function configuration({ open, say, root }: ExampleContext): Promise<void> {
  const operator = await open();
  const service = await open();
  const path = `${root}/config`;
  const { notify, seen } = awaited((text: string) => text === 'limit=20');
  using _subscription = new Configuration(service, path).subscribe((published) => {
    if (published === null) return;
    const text = published.data.toString();
    say(`the service receives: ${text}`);
    notify(text);
  });
  const config = new Configuration(operator, path);
  await config.publish(bytes('limit=10'), null);
  await config.publish(bytes('limit=20'), await config.read());
  await seen;
}

async function discovery({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  const caller = await open();
  const path = `${root}/services/web`;
  await using _first = await registerInstance(one, path, { id: 'one', address: '10.0.0.1:80', weight: 2 });
  await using _second = await registerInstance(two, path, { id: 'two', address: '10.0.0.2:80', weight: 1 });
  using balancer = new Balancer(caller, path);
  await balancer.atLeast(2);
  say(`six calls go to ${Array.from({ length: 6 }, () => balancer.next()!.id).join(', ')}`);
}

async function ids({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  const path = `${root}/ids`;
  say(`the first takes ten ids from ${await new OrderedIds(one, path).take(10)}`);
  say(`the second takes one: ${await new OrderedIds(two, path).take()}`);
  await using name = await claimName(two, `${root}/workers`, null);
  say(`the second is worker ${name.order}`);
}

async function lock({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  await using held = await new Lock(one, `${root}/lock`).acquire();
  say('the first has the lock');
  const next = new Lock(two, `${root}/lock`).acquire();
  await held.release();
  await using theirs = await next;
  say(`the second has it now, with a greater fence: ${theirs.fence > held.fence}`);
}

async function sharedLock({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  const writer = await open();
  const path = `${root}/shared`;
  const readers = [
    await new Lock(one, path).acquire({ mode: 'shared' }),
    await new Lock(two, path).acquire({ mode: 'shared' }),
  ];
  say('two readers have the lock together');
  const waiting = new Lock(writer, path).acquire();
  for (const reader of readers) await reader.release();
  await (await waiting).release();
  say('the writer had it alone');
}

async function reentrantLock({ open, say, root }: ExampleContext): Promise<void> {
  const account = new ReentrantLock(await open(), `${root}/account`);
  const book = (amount: number): Promise<void> =>
    account.run(() => Promise.resolve(say(`${amount} is booked`)));
  await account.run(async () => {
    await book(-10);
    await book(10);
  });
}

async function lockOfSeveral({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  const both = (client: ZooKeeperClient, ...names: string[]): LockOfSeveral =>
    new LockOfSeveral(names.map((name) => new Lock(client, `${root}/accounts/${name}`)));
  await Promise.all([
    both(one, 'a', 'b').run(() => Promise.resolve(say('money goes from one account to the other'))),
    both(two, 'b', 'a').run(() => Promise.resolve(say('money goes from one account to the other'))),
  ]);
}

async function semaphore({ open, say, root }: ExampleContext): Promise<void> {
  const seats = new Semaphore(await open(), `${root}/seats`, 2);
  await using first = await seats.acquire();
  await using _second = await seats.acquire();
  say(`a third finds no seat: ${(await seats.tryAcquire()) === null}`);
  const waiting = seats.acquire();
  await first.release();
  await using _third = await waiting;
  say('a third has the seat that became free');
}

async function cache({ open, say, root }: ExampleContext): Promise<void> {
  const reader = await open();
  const writer = await open();
  const path = `${root}/settings`;
  using settings = new Cache(reader, path);
  const { notify, seen } = awaited((text: string) => text === 'dark');
  settings.onChange(({ kind, node }) => {
    say(`${kind}: ${node.path.slice(path.length)} ${node.data.toString()}`.trimEnd());
    notify(node.data.toString());
  });
  await ensurePath(writer, path);
  await writer.create(`${path}/theme`, bytes('dark'), openAcl, 'persistent');
  await seen;
}

async function election({ open, say, root }: ExampleContext): Promise<void> {
  const leads = (name: string, taken: () => void) => (signal: AbortSignal) => {
    say(`${name} leads`);
    taken();
    return new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
  };
  const first = Promise.withResolvers<void>();
  const second = Promise.withResolvers<void>();
  await using one = new LeaderElection(await open(), `${root}/election`, 'one').stand(
    leads('one', first.resolve),
  );
  await first.promise;
  await using _two = new LeaderElection(await open(), `${root}/election`, 'two').stand(
    leads('two', second.resolve),
  );
  await one.end();
  await second.promise;
}

async function group({ open, say, root }: ExampleContext): Promise<void> {
  const one = await open();
  const two = await open();
  const members = new Group(one, `${root}/group`);
  const { notify, seen } = awaited((text: string) => text === 'one, two');
  using _subscription = members.follow((all) => notify(all.map(({ id }) => id).join(', ')));
  await using _first = await members.join('one', bytes(''));
  await using _second = await new Group(two, `${root}/group`).join('two', bytes(''));
  await seen;
  say('one and two are there');
}

async function barrier({ open, say, root }: ExampleContext): Promise<void> {
  const clients = [await open(), await open()];
  const gate = new Barrier(clients[0]!, `${root}/gate`);
  await gate.close();
  const through = new Barrier(clients[1]!, `${root}/gate`).wait();
  await gate.open();
  await through;
  say('the gate is open');
  const parts = clients.map((client) => new DoubleBarrier(client, `${root}/both`, randomUUID(), 2));
  await Promise.all(parts.map((part) => part.enter()));
  say('both have begun');
  await Promise.all(parts.map((part) => part.leave()));
  say('both have ended');
}

async function queue({ open, say, root }: ExampleContext): Promise<void> {
  const producer = await open();
  const worker = await open();
  for (const item of ['wash', 'rinse']) await new Queue(producer, `${root}/queue`).put(bytes(item));
  for (let count = 0; count < 2; count += 1) {
    await using item = await new Queue(worker, `${root}/queue`).take();
    say(`the worker does: ${item.data.toString()}`);
    await item.done();
  }
}

export const examples: Readonly<Record<string, (context: ExampleContext) => Promise<void>>> = {
  configuration,
  discovery,
  ids,
  lock,
  'shared-lock': sharedLock,
  'reentrant-lock': reentrantLock,
  'lock-of-several': lockOfSeveral,
  semaphore,
  cache,
  election,
  group,
  barrier,
  queue,
};
