import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Generations, highestGeneration } from '@/lib/archive/generation';
import { archiveName, archivesAmong } from '@/lib/archive/series';
import { newArchiveState, readArchiveState, type ArchiveState } from '@/lib/archive/state';
import type { ArchiveStore } from '@/lib/archive/store';
import { Secret } from '@/lib/config/secret';
import { refusalError } from '@/lib/connect/s3/errors';
import { Random } from '../../sim/random';
import { removeDir, tempDir } from '../../support/temp';

/** Races between consoles, request by request. tests/process/takeovers.test.ts has whole consoles on real stores. */

const installation = '0000abcd';
const key = new Secret('key');
const outage = new Error('outage');
const inColdStorage = refusalError({ name: 'offsite', credentials: {} } as never, 'GET', {
  status: 403,
  code: 'InvalidObjectState',
  headers: new Headers(),
  body: Buffer.alloc(0),
});

/** Delays each request and each reply at random, and loses some of them. */
class Store implements ArchiveStore {
  readonly location = 'memory';
  readonly files = new Map<string, string>();
  readonly unreadable = new Map<string, Error>();
  lossRate = 0;

  constructor(
    private readonly random = new Random(1),
    private readonly isConditional = true,
  ) {}

  private async travel(): Promise<void> {
    for (let turns = this.random.pick([0, 3, 20, 200]); turns > 0; turns -= 1) await Promise.resolve();
    if (this.random.chance(this.lossRate)) throw outage;
  }

  async request<Value>(work: () => Value): Promise<Value> {
    await this.travel();
    const value = work();
    await this.travel();
    return value;
  }

  sizes = () => new Map([...this.files].map(([name, text]) => [name, text.length]));
  list = () => this.request(this.sizes);
  put = (name: string) => this.request(() => void this.files.set(name, 'archive'));
  remove = (name: string) => this.request(() => void this.files.delete(name));
  replace = (name: string, text: string) => this.request(() => void this.files.set(name, text));
  ageOf = () => this.request(() => 0);
  create = (name: string, text: string) =>
    this.request(() => {
      if (!this.isConditional || !this.files.has(name)) this.files.set(name, text);
    });

  /** A lifecycle rule reaches a record only long after its takeover. */
  freezeRecords(upTo = Infinity): void {
    for (const { generation } of archivesAmong(this.sizes()).filter((one) => one.generation <= upTo))
      this.unreadable.set(`generation_${installation}_${generation}.json`, inColdStorage);
  }

  async *read(name: string) {
    const error = this.unreadable.get(name);
    if (error !== undefined) throw error;
    yield Buffer.from(await this.request(() => this.files.get(name)!));
  }
}

class Machine {
  state: ArchiveState;
  readonly generations: Generations;

  constructor(
    private readonly store: Store,
    state: Partial<ArchiveState> = {},
    readonly removed: number[] = [],
  ) {
    this.state = { ...newArchiveState(), installation, ...state };
    this.generations = new Generations(
      store,
      this,
      () => ({ console: 'host', at: 10 }),
      () => Promise.resolve(null),
    );
  }

  update(change: Partial<ArchiveState>): void {
    this.state = { ...this.state, ...change };
  }

  async isCurrent(): Promise<boolean> {
    await this.generations.check();
    return this.state.replacedBy === null;
  }

  /** Follows the steps of `saveArchive`. Returns whether the archive counts as saved. */
  async save(contents = new Map<string, number[]>()): Promise<boolean> {
    const { archives } = await this.generations.check();
    if (this.state.replacedBy !== null) return false;
    const name = archiveName(archives.length + 1, 0, installation, key, this.state.generation);
    this.update({ attempts: [name, ...this.state.attempts] });
    contents.set(name, [...this.removed]);
    await this.store.put(name);
    if (!(await this.isCurrent())) return false;
    this.update({ last: { name } as ArchiveState['last'] });
    return true;
  }
}

async function restore(store: Store, contents = new Map<string, number[]>()): Promise<Machine> {
  const sizes = await store.list();
  const { name, generation } = archivesAmong(sizes)[0]!;
  const restored = { name, at: 5, archiveAt: 0, isAtStart: true, skipped: [], isAudited: true };
  const takeover = { after: highestGeneration(sizes, installation), isForced: false };
  return new Machine(store, { generation, restored, takeover }, [...(contents.get(name) ?? [])]);
}

async function currentAmong(machines: readonly Machine[]): Promise<Machine[]> {
  for (const one of [...machines, ...machines]) await one.isCurrent();
  return machines.filter(({ state }) => state.replacedBy === null);
}

test('whatever the order of requests, one console at most is current, and no restore revives an archived removal', async () => {
  let removals = 0;
  let takeovers = 0;
  for (let seed = 1; seed <= 300; seed += 1) {
    const random = new Random(seed);
    const store = new Store(random);
    const contents = new Map<string, number[]>();
    const archived = [] as number[];
    const machines = [new Machine(store)];
    await machines[0]!.save(contents);
    store.lossRate = random.pick([0, 0.1]);
    /** The newest generation with an archive when each machine began its step. */
    const settled = [0, 0, 0];
    const step = async (index: number): Promise<void> => {
      const machine = machines[index];
      settled[index] = archivesAmong(store.sizes())[0]!.generation;
      if (seed % 2 === 0 && random.chance(0.2)) store.freezeRecords(Math.min(...settled));
      if (machine === undefined || random.chance(0.25))
        return void (machines[index] = await restore(store, contents));
      const before = [...archived];
      if (!(await machine.isCurrent())) return;
      expect(
        before.filter((one) => !machine.removed.includes(one)),
        `seed ${seed}`,
      ).toEqual([]);
      machine.removed.push((removals += 1));
      if (await machine.save(contents)) archived.push(machine.removed.at(-1)!);
    };
    await Promise.all(
      [0, 1, 2].map(async (index) => {
        for (let steps = 0; steps < 12; steps += 1) {
          await step(index).catch((error: unknown) =>
            error === outage ? null : Promise.reject(error as Error),
          );
          const newest = contents.get(archivesAmong(store.sizes())[0]!.name)!;
          expect(
            archived.filter((one) => !newest.includes(one)),
            `seed ${seed}`,
          ).toEqual([]);
        }
      }),
    );
    store.lossRate = 0;
    takeovers += highestGeneration(store.sizes(), installation);
    expect((await currentAmong(machines)).length, `seed ${seed}`).toBeLessThan(2);
    const chosen = random.pick(machines);
    await chosen.generations.takeOver();
    expect(
      (await currentAmong(machines)).map((one) => one === chosen),
      `seed ${seed}`,
    ).toEqual([true]);
  }
  expect(Math.min(removals, takeovers)).toBeGreaterThan(600);
});

test.each([true, false])(
  'of three consoles that restore together, one remains (conditional writes: %s)',
  async (isConditional) => {
    for (let seed = 1; seed <= 50; seed += 1) {
      const store = new Store(new Random(seed), isConditional);
      await new Machine(store).save();
      const machines = [await restore(store), await restore(store), await restore(store)];
      const atFirst = await Promise.all(machines.map((one) => one.isCurrent()));
      if (isConditional) expect(atFirst.filter(Boolean)).toHaveLength(1);
      expect(await currentAmong(machines)).toHaveLength(1);
    }
  },
);

test.each([null, '', '{"claim":'])(
  'the archives’ names keep the order if a record becomes %j',
  async (text) => {
    const store = new Store();
    const old = new Machine(store);
    await old.save();
    const next = await restore(store);
    await next.save();
    const record = `generation_${installation}_1.json`;
    expect(store.files.delete(record)).toBe(true);
    if (text !== null) store.files.set(record, text);
    expect([await old.isCurrent(), await next.isCurrent()]).toEqual([false, true]);
    expect(old.state.replacedBy).toMatchObject({ generation: 1, console: null });
  },
);

test.each([inColdStorage, outage])('an unreadable record stops no check: %s', async (error) => {
  const store = new Store();
  const old = new Machine(store);
  const informed = new Machine(store);
  await old.save();
  const next = await restore(store);
  await next.save();
  await informed.isCurrent();
  store.unreadable.set(`generation_${installation}_1.json`, error);
  expect([await old.isCurrent(), await informed.isCurrent(), await next.save()]).toEqual([
    false,
    false,
    true,
  ]);
  expect([old.state.replacedBy, informed.state.replacedBy]).toMatchObject([
    { generation: 1, console: null },
    { generation: 1, console: 'host' },
  ]);
});

test.each([inColdStorage, outage])(
  'a takeover passes a record in cold storage, and waits for its own: %s',
  async (error) => {
    const store = new Store();
    await new Machine(store).save();
    await (await restore(store)).save();
    store.freezeRecords();
    const third = await restore(store);
    store.unreadable.set(`generation_${installation}_2.json`, error);
    for (const _ of ['creates it', 'finds it']) await expect(third.isCurrent()).rejects.toBe(error);
    store.unreadable.delete(`generation_${installation}_2.json`);
    expect([await third.isCurrent(), third.state.generation]).toEqual([true, 2]);
  },
);

test('a console that 0.6.0 restored gets a generation after the upgrade, and the one that it replaced does not', async () => {
  const home = await tempDir('generation');
  onTestFinished(() => removeDir(home));
  mkdirSync(path.join(home, 'console'));
  const store = new Store();
  const upgraded = async (sequence: number): Promise<Machine> => {
    const name = archiveName(sequence, 0, installation, key);
    await store.put(name);
    const marks = { changes: 0, audit: 0, clustersKey: null };
    const last = { name, sequence, at: 0, bytes: 1, location: 'memory', keyId: '', accounts: '', marks };
    const restored = { name: '', at: 0, archiveAt: 0, isAtStart: true, skipped: [], isAudited: true };
    const state = { installation, last, attempts: [name], pinned: [], shared: null, restored };
    writeFileSync(path.join(home, 'console/archive.json'), JSON.stringify(state));
    return new Machine(store, readArchiveState(home));
  };
  const old = await upgraded(1);
  const next = await upgraded(2);
  expect([await old.isCurrent(), await next.isCurrent()]).toEqual([false, true]);
  expect(next.state).toMatchObject({ generation: 1, pinned: [], confirmedSchedules: null });
});
