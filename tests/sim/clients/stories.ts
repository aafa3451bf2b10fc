import { ConnectionFault, isConnectionFault } from '@/lib/client/faults';
import { DoubleBarrier } from '@/lib/recipes/barrier';
import { Cache } from '@/lib/recipes/cache';
import { Configuration } from '@/lib/recipes/configuration';
import { LeaderElection } from '@/lib/recipes/leader-election';
import { Lock, type Held, type LockMode } from '@/lib/recipes/lock';
import { blockerOf } from '@/lib/recipes/lock-names';
import { Group } from '@/lib/recipes/membership';
import { OrderedIds } from '@/lib/recipes/naming';
import { Queue } from '@/lib/recipes/queue';
import { Semaphore } from '@/lib/recipes/semaphore';
import type { Party, Stage, Story } from './stage';

/** Each recipe, used by several processes while their connections, their processes and their sessions fail. */

const isLost = (error: unknown): boolean => error instanceof Error && error.name === 'SessionLost';
const bytes = (text: string): Buffer => Buffer.from(text);

/** Tracks the current holders, and checks that there are never too many. */
class Holders {
  private readonly inside = new Map<Party, { readonly held: Held; readonly mode: LockMode }>();

  constructor(
    private readonly stage: Stage,
    private readonly max = 1,
  ) {}

  enter(party: Party, held: Held, mode: LockMode = 'exclusive'): void {
    this.inside.set(party, { held, mode });
    const sure = this.othersOf(party, ({ held: theirs }) => !theirs.lost.aborted);
    const untold = sure.filter(({ process }) => !process.isBehind);
    if (untold.length >= this.max)
      this.stage.wrong(`${party.name} holds it, and ${untold[0]!.name} was not notified that it may be lost`);
  }

  /** One step of a holder's work. Does nothing if the holder is not certain that it still holds. */
  use(party: Party): boolean {
    const own = this.inside.get(party)!;
    if (own.held.certainForMs <= 0 || own.held.lost.aborted) return false;
    const others = this.othersOf(party, ({ held }) => held.certainForMs > 0);
    if (others.length >= this.max)
      this.stage.wrong(`${[party, ...others].map(({ name }) => name).join(' and ')} hold it at once`);
    return true;
  }

  leave(party: Party): void {
    this.inside.delete(party);
  }

  private othersOf(party: Party, still: (holder: { readonly held: Held }) => boolean): Party[] {
    const own = this.inside.get(party)!;
    return [...this.inside]
      .filter(
        ([other, holder]) =>
          other !== party && still(holder) && !(own.mode === 'shared' && holder.mode === 'shared'),
      )
      .map(([other]) => other);
  }

  /** Uses the resource for a random time, or until it is lost. */
  async work(
    party: Party,
    held: Held,
    mode: LockMode = 'exclusive',
    act: () => void = () => undefined,
  ): Promise<void> {
    const { random } = this.stage.world;
    this.enter(party, held, mode);
    // Faults matter most for the current holder.
    if (random.chance(0.1)) isolate(this.stage, party);
    for (let steps = random.int(1, random.pick([10, 100])); steps > 0 && this.use(party); steps -= 1) {
      act();
      await party.sleep(random.int(1, 100));
    }
    this.leave(party);
  }
}

const all = (stage: Stage, part: (party: Party, index: number) => Promise<void>): Promise<void> =>
  Promise.all(stage.parties.map((party, index) => party.process.run(() => part(party, index)))).then(
    () => undefined,
  );

/** Sometimes returns a signal that aborts after a random time. */
function patience(stage: Stage): { readonly signal?: AbortSignal; readonly end: () => void } {
  const { random } = stage.world;
  if (!random.chance(0.3) || stage.healed()) return { end: () => undefined };
  const giving = new AbortController();
  const timer = setTimeout(() => giving.abort(new Error('no longer')), random.int(1, 3_000));
  return { signal: giving.signal, end: () => clearTimeout(timer) };
}

/** Cuts the network for about one session timeout. */
function isolate({ world, healed }: Stage, { line }: Party): void {
  if (!healed()) world.after(world.random.int(1, 10), () => line.silence(world.random.int(3_500, 6_500)));
}

/** Retries until it succeeds. A lost session or an abort is not a failure. */
async function insist<Result>(
  stage: Stage,
  work: (signal?: AbortSignal) => Promise<Result>,
): Promise<Result> {
  for (;;) {
    const { signal, end } = patience(stage);
    try {
      return await work(signal);
    } catch (error) {
      if (!isLost(error) && signal?.aborted !== true) throw error;
    } finally {
      end();
    }
  }
}

/** Checks that no znode is left below `path` while all clients are still connected. */
async function noneLeft({ ensemble, wrong }: Stage, party: Party, path: string): Promise<void> {
  for (let looks = 0; looks < 100; looks += 1) {
    if ((ensemble.tree.nodes.get(path)?.children.size ?? 0) === 0) return;
    await party.process.run(() => party.sleep(100));
  }
  wrong(`${[...ensemble.tree.nodes.get(path)!.children].join(', ')} is left below ${path}`);
}

const lock: Story = async (stage) => {
  const { ensemble, world, parties } = stage;
  const holders = new Holders(stage);
  let last = 0n;
  ensemble.onWrite = (change) => {
    if (change.kind !== 'set' || change.path !== '/resource') return;
    const fence = BigInt(change.data!.toString());
    if (fence < last) stage.wrong(`a write of holder ${fence} came after one of holder ${last}`);
    last = fence;
  };
  ensemble.intervene({ op: 'create', path: '/resource', data: null, flags: 0, acl: [] });
  // Simulates an external cleanup that deletes a waiter's znode.
  const tidy = (): void => {
    const names = [...(ensemble.tree.nodes.get('/lock')?.children ?? [])];
    const waiting = names.filter((name) => blockerOf(name, names) !== undefined);
    if (waiting.length > 0)
      ensemble.intervene({ op: 'delete', path: `/lock/${world.random.pick(waiting)}`, version: -1 });
    if (!stage.healed()) world.after(world.random.int(500, 5_000), tidy);
  };
  if (world.random.chance(0.5)) world.after(1_000, tidy);
  await all(stage, async (party) => {
    for (let round = 0; round < 6 || !stage.healed(); round += 1) {
      const mode: LockMode = world.random.chance(0.3) ? 'shared' : 'exclusive';
      if (world.random.chance(0.1)) isolate(stage, party);
      const held = await insist(stage, (signal) => new Lock(party.client, '/lock').acquire({ mode, signal }));
      const writes: Promise<unknown>[] = [];
      await holders.work(party, held, mode, () => {
        if (mode === 'shared') return;
        const write = party.client.setData('/resource', bytes(String(held.fence)), -1);
        writes.push(
          write.catch((error: unknown) => error instanceof ConnectionFault || stage.wrong(String(error))),
        );
      });
      await held.release();
    }
  });
  await noneLeft(stage, parties[0]!, '/lock');
};

const semaphore: Story = async (stage) => {
  const holders = new Holders(stage, 2);
  await all(stage, async (party) => {
    const seats = new Semaphore(party.client, '/seats', 2);
    for (let round = 0; round < 4 || !stage.healed(); round += 1) {
      const held = await insist(stage, (signal) => seats.acquire({ signal }));
      await holders.work(party, held);
      await held.release();
    }
  });
  await noneLeft(stage, stage.parties[0]!, '/seats/leases');
};

const election: Story = async (stage) => {
  const { parties, world } = stage;
  const holders = new Holders(stage);
  const ends = parties.map((party) =>
    party.process.run(() =>
      new LeaderElection(party.client, '/election', party.name).stand(
        async (signal, _fence, held) => {
          await holders.work(party, held);
          if (world.random.chance(0.3)) throw new Error('the work failed');
          signal.throwIfAborted();
        },
        { onFault: () => undefined },
      ),
    ),
  );
  const [first] = parties as [Party];
  await first.process.run(async () => {
    while (!stage.healed()) await first.sleep(1_000);
    const observer = new LeaderElection(first.client, '/election', 'nobody');
    while ((await observer.candidates()).length < parties.length) await first.sleep(100);
  });
  await Promise.all(parties.map((party, index) => party.process.run(() => ends[index]!.end())));
  await noneLeft(stage, first, '/election');
};

const group: Story = async (stage) => {
  const { parties, ensemble, world } = stage;
  const seen = new Map<Party, string>();
  const expected = parties.map(({ name }) => `${name}=new`).join(' ');
  const joined = await Promise.all(
    parties.map((party) =>
      party.process.run(async () => {
        const members = new Group(party.client, '/group');
        members.follow((all) =>
          seen.set(party, all.map(({ id, data }) => `${id}=${data.toString()}`).join(' ')),
        );
        return insist(stage, () => members.join(party.name, bytes('old')));
      }),
    ),
  );
  while (!stage.healed()) {
    const { name } = world.random.pick(parties);
    if (ensemble.tree.nodes.has(`/group/${name}`))
      ensemble.intervene({ op: 'delete', path: `/group/${name}`, version: -1 });
    await parties[0]!.process.run(() => parties[0]!.sleep(world.random.int(500, 5_000)));
  }
  await all(stage, async (party, index) => {
    await joined[index]!.update(bytes('new'));
    while (seen.get(party) !== expected) await party.sleep(100);
  });
};

const ids: Story = async (stage) => {
  const taken = new Set<bigint>();
  await all(stage, async (party) => {
    for (let round = 0; round < 30; round += 1) {
      const id = await new OrderedIds(party.client, '/ids').take();
      if (taken.has(id)) stage.wrong(`the id ${id} was given twice`);
      taken.add(id);
      await party.sleep(stage.world.random.int(1, 1_000));
    }
  });
};

const queue: Story = async (stage) => {
  const itemsPerParty = 10;
  const begun = new Set<string>();
  const put = new Map<string, number>();
  const done = new Map<string, number>();
  const more = (counts: Map<string, number>, name: string): void =>
    void counts.set(name, (counts.get(name) ?? 0) + 1);
  stage.ensemble.onWrite = (change) => {
    if (change.kind === 'create' && change.path.startsWith('/queue/items/'))
      more(put, change.data!.toString());
  };
  let putting = stage.parties.length;
  await all(stage, async (party) => {
    const items = new Queue(party.client, '/queue');
    const fill = async (): Promise<void> => {
      for (let index = 0; index < itemsPerParty; index += 1) {
        await items.put(bytes(`${party.name}-${index}`));
        await party.sleep(stage.world.random.int(1, 10_000));
      }
      putting -= 1;
    };
    const work = async (): Promise<void> => {
      const late = afterMs(2_000);
      const item = await items.take({ signal: late }).catch((error: unknown) => {
        if (late.aborted || isLost(error)) return null;
        throw error;
      });
      if (item === null) return;
      const name = item.data.toString();
      begun.add(name);
      await party.sleep(stage.world.random.int(1, 300));
      const isGiven = stage.world.random.chance(0.1);
      if (isGiven) {
        await item.giveBack();
        await party.sleep(stage.world.random.int(1, 1_000));
      }
      if (!(await item.done())) return;
      if (isGiven) stage.wrong(`${party.name} took the item ${name} from others after it had given it back`);
      more(done, name);
      if (done.get(name)! > put.get(name)!) stage.wrong(`the item ${name} was done too often`);
    };
    const allPut = fill();
    while (putting > 0 || (await items.size()) > 0) await work();
    await allPut;
  });
  if (begun.size < itemsPerParty * stage.parties.length) stage.wrong('an item was lost');
};

function afterMs(ms: number): AbortSignal {
  const ending = new AbortController();
  setTimeout(() => ending.abort(new Error('late')), ms);
  return ending.signal;
}

const barrier: Story = async (stage) => {
  const { parties, ensemble } = stage;
  const rounds = new Map(parties.map((party) => [party, 0]));
  const sinceHealed = new Map(parties.map((party) => [party, 0]));
  // A party that loses its session misses a round, so some wait for others that have finished.
  const over = new AbortController();
  await all(stage, async (party) => {
    const together = new DoubleBarrier(party.client, '/barrier', party.name, parties.length);
    for (let round = 1; !over.signal.aborted; round += 1) {
      rounds.set(party, round);
      try {
        await together.enter(over);
        const late = parties.find((other) => rounds.get(other)! < round);
        if (late !== undefined && !ensemble.hasEndedSessions)
          stage.wrong(`${party.name} began round ${round} without ${late.name}`);
        await party.sleep(stage.world.random.int(1, 500));
        await together.leave(over);
      } catch (error) {
        if (!over.signal.aborted) throw error;
      }
      if (stage.healed()) sinceHealed.set(party, sinceHealed.get(party)! + 1);
      if (Math.min(...sinceHealed.values()) >= 2) over.abort(new Error('enough'));
    }
  });
};

const cache: Story = async (stage) => {
  const { parties, ensemble, world } = stage;
  const caches = parties.map((party) => party.process.run(() => new Cache(party.client, '/cached')));
  const values = new Map<Party, string | undefined>();
  const subscriptions = parties.map((party) =>
    party.process.run(() =>
      new Configuration(party.client, '/cached').subscribe((found) =>
        values.set(party, found?.data.toString()),
      ),
    ),
  );
  const change = (): void => {
    const name = `/cached/${world.random.int(1, 4)}`;
    const data = bytes(String(world.random.int(1, 1_000)));
    ensemble.intervene({ op: 'create', path: '/cached', data: null, flags: 0, acl: [] });
    ensemble.intervene({ op: 'setData', path: '/cached', data, version: -1 });
    if (world.random.chance(0.4)) ensemble.intervene({ op: 'delete', path: name, version: -1 });
    else if (world.random.chance(0.5))
      ensemble.intervene({ op: 'create', path: name, data, flags: 0, acl: [] });
    else ensemble.intervene({ op: 'setData', path: name, data, version: -1 });
    if (!stage.healed()) world.after(world.random.int(1, 300), change);
  };
  change();
  await all(stage, async (party, index) => {
    while (!stage.healed()) await party.sleep(1_000);
    const known = caches[index]!;
    const paths = () => [...ensemble.tree.nodes.keys()].filter((path) => path.startsWith('/cached'));
    const isRight = (): boolean =>
      known.size === paths().length &&
      paths().every((path) => known.get(path)?.stat.mzxid === ensemble.tree.nodes.get(path)!.mzxid) &&
      values.get(party) === ensemble.tree.nodes.get('/cached')!.data?.toString();
    for (let looks = 0; !isRight(); looks += 1) {
      if (looks > 200) return stage.wrong(`${party.name} keeps old values`);
      await party.sleep(100);
    }
    known.end();
    subscriptions[index]!.end();
  });
};

/** A hand-written cache: the program keeps the value that it read until a watch event invalidates it. */
const memory: Story = async (stage) => {
  const { ensemble, world } = stage;
  let latest = '';
  ensemble.intervene({ op: 'create', path: '/kept', data: null, flags: 0, acl: [] });
  const change = (): void => {
    latest = String(world.random.next());
    ensemble.intervene({ op: 'setData', path: '/kept', data: bytes(latest), version: -1 });
    if (!stage.healed()) world.after(world.random.int(1, 300), change);
  };
  change();
  await all(stage, async ({ client, name, sleep }) => {
    let kept: string | undefined;
    client.onWatch(() => void (kept = undefined));
    const read = async (): Promise<string> => {
      kept ??= (await client.getData('/kept', true)).value.data!.toString();
      return kept;
    };
    while (!stage.healed()) {
      await read().catch(() => undefined);
      await sleep(world.random.int(1, 100));
    }
    // All events have arrived by then.
    await sleep(20_000);
    if ((await read()) !== latest) stage.wrong(`${name} keeps an old value`);
  });
};

/** A program closes its client while some of its tasks hold a resource and others are waiting. */
const closing: Story = async (stage) => {
  const { random } = stage.world;
  const holders = new Holders(stage);
  await all(stage, async (party) => {
    const { client } = party;
    const goOn = async (work: () => Promise<unknown>): Promise<void> => {
      while (client.status.state !== 'closed')
        await work().catch((error: unknown) => {
          if (!isLost(error) && !isConnectionFault(error, 'closed')) stage.wrong(String(error));
        });
    };
    const parts = [
      goOn(async () => {
        const held = await new Lock(client, '/lock').acquire();
        await holders.work(party, held);
        await held.release();
      }),
      goOn(() => new Semaphore(client, '/seats', 1).run(() => party.sleep(random.int(500, 2_000)))),
      goOn(async () => (await new Queue(client, '/queue').take()).done()),
      goOn(async () => {
        await new Queue(client, '/queue').put(bytes('item'));
        await party.sleep(random.int(500, 2_000));
      }),
    ];
    await party.sleep(random.int(1_000, 15_000));
    // The members receive the close some time before the client gets their response.
    party.line.slow(5_000, 800);
    void client.close();
    await Promise.all(parts);
  });
};

export const stories: Readonly<Record<string, Story>> = {
  lock,
  semaphore,
  election,
  group,
  ids,
  queue,
  barrier,
  cache,
  memory,
  closing,
};
