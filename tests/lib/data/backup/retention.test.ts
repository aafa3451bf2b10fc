import { Readable } from 'node:stream';
import { expect, test, vi } from 'vitest';
import type { DataLoss } from '@/lib/api/backups';
import { dayMs } from '@/lib/base/duration';
import { newestFirst } from '@/lib/data/backup/folder';
import { lossBetween, type LossOptions } from '@/lib/data/backup/loss';
import { openBackup } from '@/lib/data/backup/read';
import { surplusBackupsOf } from '@/lib/data/backup/retention';
import { applyRetention, type BackupSeries } from '@/lib/data/backup/series';
import { Random } from '../../../sim/random';
import { ModelTree } from './model-tree';

/** Which backups retention keeps, against a model that knows when data was lost. `RETENTION_SEEDS=2000` runs more. */

const seeds = Number(process.env['RETENTION_SEEDS'] ?? 15);

type Kind = DataLoss['kind'];

function install(tree: ModelTree, count = 30): void {
  for (const path of ['/config', '/jobs', '/queue', '/locks', '/offset'])
    if (!tree.has(path)) tree.create(path);
  for (let index = 0; index < count; index += 1)
    if (!tree.has(`/config/c${index}`)) tree.create(`/config/c${index}`);
}

class Workload {
  readonly tree = new ModelTree();
  private serial = 0;

  constructor(private readonly random: Random) {
    install(this.tree);
  }

  /** Replaces all jobs, fills or drains the queue, and ends sessions. */
  churn(): void {
    const { tree, random } = this;
    const refill = (parent: string, count: number, name: () => string): void => {
      for (const path of tree.childrenOf(parent)) tree.deleteAll(path);
      for (let index = 0; index < count; index += 1) tree.create(`${parent}/${name()}`, parent === '/locks');
    };
    refill('/jobs', random.int(4, 9), () => `job-${(this.serial += 1)}`);
    refill('/queue', random.pick([0, 2, 60]), () => `item-${String((this.serial += 1)).padStart(10, '0')}`);
    refill('/locks', random.pick([0, 40]), () => `lock-${(this.serial += 1)}`);
    for (let count = random.int(0, 9); count > 0; count -= 1) tree.set('/offset');
    if (random.chance(0.2)) tree.zxid += 1n << 32n;
  }

  /** Makes changes for the next backup, and returns the accident that follows it. */
  prepare(kind: Kind): () => void {
    const { tree, random } = this;
    const earlier = tree.state;
    if (random.chance(0.5)) tree.set('/config/c0');
    else tree.create(`/config/new-${(this.serial += 1)}`);
    this.churn();
    return () => {
      if (kind === 'deleted')
        return tree
          .childrenOf('/config')
          .slice(1)
          .forEach((path) => tree.deleteAll(path));
      tree.reset(kind === 'older' ? earlier : undefined);
      tree.zxid = random.chance(0.5) ? 1n : tree.zxid + (1n << 32n);
      if (kind === 'replaced' && random.chance(0.4)) return;
      // New writes raise the counters beyond those in the backup.
      install(tree, random.int(30, 45));
      for (let count = random.int(0, 3); count > 0; count -= 1) this.churn();
    };
  }
}

/** A folder in memory. `zkData` stores only losses, and the console also the comparisons that found none. */
class Folder {
  readonly files: { name: string; at: number; bytes: number; complete: boolean; content: Buffer }[] = [];
  private readonly losses = new Map<string, DataLoss | null>();
  private count = 0;

  constructor(private readonly storesAll = true) {}

  get names(): string[] {
    return this.files.map(({ name }) => name);
  }

  add(content: Buffer, complete = true): string {
    const name = `b${(this.count += 1)}`;
    this.files.unshift({ name, at: this.count, bytes: content.length, complete, content });
    return name;
  }

  retain(keep: number, removesMax = Infinity): Promise<Map<string, DataLoss>> {
    const { files, losses } = this;
    const indexOf = (name: string): number => this.names.indexOf(name);
    let removed = 0;
    const remove = async (name: string): Promise<void> => {
      if ((removed += 1) > removesMax) throw new Error('killed');
      files.splice(indexOf(name), 1);
    };
    const storeLoss = (name: string, loss: DataLoss | null): void => {
      if (loss !== null || this.storesAll) losses.set(name, loss);
    };
    const open = (name: string) => Readable.from([files[indexOf(name)]!.content]);
    return applyRetention({ files: [...files], losses, storeLoss, open, remove }, keep);
  }
}

async function runSeed(seed: number): Promise<void> {
  const random = new Random(seed);
  const work = new Workload(random);
  const folder = new Folder(random.chance(0.5));
  const keep = random.int(1, 3);
  const upgradeAt = random.int(0, 5);
  const made = [] as string[];
  const expected = new Map<string, Kind>();
  const accidents = random.shuffled<Kind>(['replaced', 'replaced', 'older', 'older', 'deleted', 'deleted']);
  const backUp = async (): Promise<void> => {
    const isOld = made.length < upgradeAt;
    made.unshift(folder.add(await work.tree.backup({ isOld })));
    if (isOld) return;
    if (random.chance(0.2)) await folder.retain(keep, random.int(0, 1)).catch(() => undefined);
    const kept = await folder.retain(keep);
    expect(new Map([...kept].map(([name, { kind }]) => [name, kind])), `seed ${seed}`).toMatchObject(
      new Map([...expected].filter(([name]) => kept.has(name) || !made.slice(0, keep).includes(name))),
    );
    expect(folder.names, `seed ${seed}`).toEqual(made.filter((name, at) => at < keep || expected.has(name)));
  };
  for (let step = 0; step < 10; step += 1) {
    install(work.tree);
    const kind = random.chance(0.4) ? accidents.pop() : undefined;
    const accident = kind === undefined ? work.churn() : work.prepare(kind);
    await backUp();
    if (kind === undefined) continue;
    expected.set(made[0]!, kind);
    accident?.();
    await backUp();
  }
}

test.each([true, false])(
  'files with wrong dates push out no newer one, and expire (order known: %s)',
  async (isKnown) => {
    const work = new Workload(new Random(1));
    const files = new Map<
      string,
      { name: string; at: number; bytes: number; complete: boolean; content: Buffer }
    >();
    const written = [] as string[];
    const losses = new Map<string, DataLoss | null>();
    const today = Date.now() - dayMs;
    const offsets = [0, 0, 30 * dayMs, 3_650 * dayMs, 0, 0, 0, isKnown ? -today : 0, 0, 0, 0];
    for (const [index, offset] of offsets.entries()) {
      work.churn();
      const name = `b${index}`;
      const at = today + offset + index;
      files.set(name, {
        name,
        at,
        bytes: 1,
        complete: true,
        content: await work.tree.backup({ isOld: false }),
      });
      written.push(name);
      const clock = vi.spyOn(Date, 'now').mockReturnValue(at);
      const series: BackupSeries = {
        files: newestFirst([...files.values()]),
        losses,
        ...(isKnown && { written }),
        storeLoss: (file, loss) => void losses.set(file, loss),
        open: (file) => Readable.from([files.get(file)!.content]),
        remove: async (file) => void files.delete(file),
      };
      const kept = await applyRetention(series, 3).finally(() => clock.mockRestore());
      expect(kept.size).toBe(0);
      expect([...files.keys()]).toContain(name);
      if (isKnown || index > 5) expect([...files.keys()]).toEqual(written.slice(-3));
    }
  },
);

test('retention keeps the last backup before each loss, and none because of ordinary changes', async () => {
  for (let seed = 1; seed <= seeds; seed += 1) await runSeed(seed);
}, 600_000);

async function lossOf(change: (tree: ModelTree) => void, options?: LossOptions, count = 30) {
  const tree = new ModelTree();
  install(tree, count);
  const earlier = await openBackup([await tree.backup()]);
  change(tree);
  return lossBetween(earlier, await openBackup([await tree.backup()]), options);
}

test('a lower zxid, a recreated subtree and a loss in a tree beyond the sample are found', async () => {
  expect(await lossOf((tree) => (tree.zxid -= 1n))).toEqual({
    kind: 'older',
    nodesBefore: 36,
    nodesAfter: 36,
  });
  const reinstall = (tree: ModelTree): void => {
    tree.deleteAll('/config');
    install(tree, 300);
  };
  expect(await lossOf(reinstall, { sampleMax: 5 }, 300)).toMatchObject({ kind: 'deleted' });
  expect(await lossOf((tree) => tree.set('/config/c0'), { sampleMax: 5 }, 300)).toBeNull();
  // The schedule no longer covers the subtree.
  expect(await lossOf((tree) => tree.deleteAll('/config'), { paths: ['/jobs', '/queue'] })).toBeNull();
});

test('an unread subtree is not a loss, and neither it nor a damaged file hides one', async () => {
  for (const between of ['unread', 'damaged']) {
    const tree = new ModelTree();
    const folder = new Folder();
    install(tree);
    const good = folder.add(await tree.backup());
    if (between === 'damaged') folder.add((await tree.backup()).subarray(0, 900));
    else {
      folder.add(await tree.backup({ unread: '/config' }), false);
      expect(await folder.retain(1)).toEqual(new Map());
    }
    tree.deleteAll('/config');
    const last = folder.add(await tree.backup());
    expect([...(await folder.retain(1)).keys()]).toEqual([good]);
    expect(folder.names).toEqual([last, good]);
  }
});

test('the rule keeps the newest backups, the newest complete one, and a bounded number before losses', () => {
  const random = new Random(7);
  for (let round = 0; round < 1_000; round += 1) {
    const files = Array.from({ length: random.int(0, 30) }, () => {
      const kind = random.pick<Kind | null>([null, null, 'replaced', 'older', 'deleted']);
      return {
        complete: random.chance(0.7),
        loss: kind && { kind, nodesBefore: random.int(1, 1e9), nodesAfter: 1 },
      };
    });
    const keep = random.int(1, 6);
    const gone = surplusBackupsOf(files, keep);
    const left = files.filter((file) => !gone.includes(file));
    expect(left.slice(0, keep)).toEqual(files.slice(0, keep));
    expect(left.length).toBeLessThanOrEqual(keep + 1 + 2 * 6);
    const losses = files.filter(({ loss }) => loss !== null);
    const largest = losses.toSorted((a, b) => b.loss!.nodesBefore - a.loss!.nodesBefore)[0];
    const completeFrom = (file = files[0]) =>
      files.slice(files.indexOf(file!)).find(({ complete }) => complete);
    const needed = [losses[0], largest, completeFrom(), completeFrom(losses[0]), completeFrom(largest)];
    expect(needed.filter((file) => file !== undefined && !left.includes(file))).toEqual([]);
  }
});

test('changed exclusions are no loss, and hide none', async () => {
  const tree = new ModelTree();
  install(tree);
  tree.create('/cache');
  for (let index = 0; index < 200; index += 1) tree.create(`/cache/${index}`);
  const excluding = (path: string) => tree.backup({ unread: path, exclude: [path] });
  const between = async (earlier: Buffer, later: Buffer) =>
    (await lossBetween(await openBackup([earlier]), await openBackup([later])))?.kind;
  const whole = await tree.backup();
  const small = await excluding('/cache');
  expect([await between(whole, small), await between(small, whole)]).toEqual([undefined, undefined]);
  for (const path of tree.childrenOf('/config')) tree.deleteAll(path);
  expect(await between(whole, await excluding('/cache'))).toBe('deleted');
  expect(await between(small, await tree.backup())).toBe('deleted');
});
