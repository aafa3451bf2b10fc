import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { namesMax, previewBytesMax } from '@/components/watches/known-states';
import { pauseMs } from '@/components/watches/read-queue';
import { seededMax } from '@/components/watches/seed';
import { rereadMs, Tracker } from '@/components/watches/tracker';
import { targetOf, type Watch } from '@/components/watches/watch-list';
import { emptyLog, unseenCount, type WatchEntry, type WatchLog } from '@/components/watches/watch-log';
import type { StatView } from '@/lib/api/common';
import type { ZnodeEventKind } from '@/lib/api/live';
import { nodeName, parentPath } from '@/lib/protocol/path';
import type { WatchReads } from '@/lib/queries/live-reads';
import { EventCoalescer } from '@/lib/services/tree/live/event-coalescer';
import { targetForEvent, targetKey } from '@/lib/services/tree/live/targets';
import { Random } from '../sim/random';

/** A model of a tree whose events pass through the console's real coalescer. Events and reads have random delays. */
class Scene {
  log: WatchLog = emptyLog;
  /** Every state that an entry ever had. */
  readonly written: WatchEntry[] = [];
  readonly requests: string[] = [];
  readonly masked = new Set<string>();
  isOwn = false;
  isMine = false;
  isConnected = true;
  tracker!: Tracker;
  private readonly startedAt = Date.now();
  private zxid = 0;
  private delivery = Promise.resolve();
  private readonly nodes = new Map<
    string,
    { born: number; version: number; cversion: number; text: string }
  >();
  private readonly coalescer = new EventCoalescer({
    now: () => Date.now(),
    later: (ms, run) => void setTimeout(run, ms),
    read: () => Promise.resolve(null),
    publish: ({ path, kind, zxids }) => {
      const stat = kind === 'deleted' ? null : this.stat(path);
      const event = {
        kind,
        path,
        at: Date.now(),
        zxid: null,
        stat,
        folded: zxids.length - 1,
        own: this.isOwn,
      };
      const delay = this.delay();
      this.delivery = this.delivery.then(() => delay).then(() => this.tracker.receive(event));
    },
  });

  constructor(
    private readonly watches: readonly Watch[],
    private readonly random = new Random(1),
  ) {}

  /** Opens a tab, which knows only the stored log. */
  async open(): Promise<void> {
    this.tracker = new Tracker({
      reads: this.reads,
      log: () => this.log,
      update: (change) => {
        const { seq } = this.log;
        this.log = change(this.log);
        if (this.log.seq > seq) this.written.push(this.log.entries[0]!);
      },
      seen: () => 0,
      now: () => Date.now(),
      isMine: () => this.isMine,
    });
    this.tracker.setWatches(this.watches, this.watches);
    this.tracker.start();
    this.isConnected = true;
    await settle();
  }

  close(): void {
    this.tracker.stop();
    this.isConnected = false;
  }

  has = (path: string): boolean => this.nodes.has(path);

  /** By default, a value identifies its znode and version. */
  create(path: string, text?: string): void {
    const born = (this.zxid += 1);
    this.nodes.set(path, { born, version: 0, cversion: 0, text: text ?? `${born}v0` });
    this.notify(path, 'created');
    this.childChanged(path);
  }

  set(path: string, text?: string): void {
    const node = this.nodes.get(path)!;
    node.version += 1;
    node.text = text ?? `${node.born}v${node.version}`;
    this.notify(path, 'dataChanged');
  }

  remove(path: string): void {
    this.nodes.delete(path);
    this.notify(path, 'deleted');
    this.childChanged(path);
  }

  private childChanged(path: string): void {
    const parent = this.nodes.get(parentPath(path));
    if (parent === undefined) return;
    parent.cversion += 1;
    this.notify(parentPath(path), 'childrenChanged');
  }

  private notify(path: string, kind: ZnodeEventKind): void {
    if (this.tracker === undefined || !this.isConnected) return;
    const targets = new Map(this.watches.map(targetOf).map((target) => [targetKey(target), target]));
    if (targetForEvent(targets, { path, kind }) !== null) this.coalescer.push(path, kind, null, null);
  }

  private names(path: string): string[] {
    return [...this.nodes.keys()].filter((other) => parentPath(other) === path).map(nodeName);
  }

  private stat(path: string): StatView | null {
    const node = this.nodes.get(path);
    if (node === undefined) return null;
    const { born, version, cversion, text } = node;
    const czxid = `0x${born.toString(16)}`;
    const fixed = {
      mzxid: czxid,
      pzxid: czxid,
      ctime: this.startedAt,
      mtime: Date.now(),
      aversion: 0,
      ephemeralOwner: '0x0',
    };
    return {
      ...fixed,
      czxid,
      version,
      cversion,
      dataLength: text.length,
      numChildren: this.names(path).length,
    };
  }

  private delay(): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, this.random.int(1, 80)));
  }

  private async answer<Answer>(request: string, read: () => Answer): Promise<Answer> {
    this.requests.push(request);
    await this.delay();
    const answer = read();
    await this.delay();
    return answer;
  }

  private readonly reads: WatchReads = {
    stats: (paths) => this.answer('stats', () => paths.map((path) => this.stat(path))),
    node: (path) =>
      this.answer(`node ${path}`, () => {
        const stat = this.stat(path);
        if (stat === null) return null;
        return this.masked.has(path)
          ? { stat, data: null, dataOmitted: 'masked' as const }
          : { stat, data: btoa(this.nodes.get(path)!.text), dataOmitted: null };
      }),
    children: (path, limit) =>
      this.answer(`children ${path}`, () => {
        const [stat, names] = [this.stat(path), this.names(path)];
        return stat && { stat, total: names.length, names: names.slice(0, limit) };
      }),
  };

  get rows(): string[] {
    return this.log.entries.map(({ kind, path, repeats, preview, omitted, isLate }) =>
      [
        kind,
        path,
        repeats > 1 && `×${repeats}`,
        preview?.before,
        preview?.after && `→${preview.after}`,
        omitted,
      ]
        .concat(isLate === true && 'late')
        .filter(Boolean)
        .join(' '),
    );
  }
}

const settle = () => vi.advanceTimersByTimeAsync(30_000);
const total = (entries: readonly WatchEntry[]): number =>
  entries.reduce((sum, { repeats }) => sum + repeats, 0);
const seeds = Array.from({ length: 25 }, (_, index) => index + 1);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each(seeds)('an old value is always the previous version of the same znode (seed %i)', async (seed) => {
  const random = new Random(seed);
  const watches: Watch[] = [
    { path: '/a', mode: 'value' },
    { path: '/t', mode: 'subtree' },
  ];
  const scene = new Scene(watches, random);
  const paths = ['/a', '/t/x', '/t/y'];
  for (const path of ['/t', ...paths]) scene.create(path);
  await scene.open();
  for (let step = 0; step < 150; step += 1) {
    const path = random.pick(paths);
    if (!scene.has(path)) scene.create(path);
    else if (random.chance(0.15)) scene.remove(path);
    else scene.set(path);
    if (random.chance(0.04)) {
      scene.isConnected = !scene.isConnected;
      if (scene.isConnected) scene.tracker.missed({ reason: 'resume' });
    }
    await vi.advanceTimersByTimeAsync(random.pick([0, 5, 100, 400, 2_500]));
  }
  const pairs = scene.written.flatMap(({ preview }) => (preview?.before === undefined ? [] : [preview]));
  expect(pairs.length).toBeGreaterThan(0);
  for (const { before, after } of pairs) {
    const [born, version] = before!.split('v');
    expect(after).toBe(`${born}v${Number(version) + 1}`);
  }
});

test.each(seeds)('each update is counted once, and the last value is shown (seed %i)', async (seed) => {
  const random = new Random(seed);
  const scene = new Scene([{ path: '/t', mode: 'subtree' }], random);
  const paths = ['/t', '/t/x', '/t/y'];
  for (const path of paths) scene.create(path);
  await scene.open();
  for (let step = 0; step < 200; step += 1) {
    scene.set(random.pick(paths));
    await vi.advanceTimersByTimeAsync(random.pick([0, 5, 100, 1_500]));
  }
  for (const path of paths) scene.set(path, 'last');
  await settle();
  expect(total(scene.log.entries)).toBe(203);
  expect(unseenCount(scene.log.entries, 0)).toBe(203);
  expect(scene.log.entries.map(({ preview }) => preview?.after)).toEqual(['last', 'last', 'last']);
});

test.each(seeds)('each change of a list of children is counted once (seed %i)', async (seed) => {
  const random = new Random(seed);
  const scene = new Scene([{ path: '/p', mode: 'children' }], random);
  scene.create('/p');
  await scene.open();
  for (let step = 0; step < 100; step += 1) {
    const path = `/p/${random.int(1, 6)}`;
    if (scene.has(path)) scene.remove(path);
    else scene.create(path);
    if (random.chance(0.2)) scene.set('/p');
    await vi.advanceTimersByTimeAsync(random.pick([0, 5, 100, 1_500]));
  }
  await settle();
  expect(total(scene.log.entries)).toBe(100);
  expect(scene.requests).not.toContain('node /p');
});

test('a busy znode is one row, is read once a second, and reports skipped values', async () => {
  const scene = new Scene([{ path: '/a', mode: 'value' }]);
  scene.create('/a');
  await scene.open();
  scene.requests.length = 0;
  for (let step = 0; step < 1_000; step += 1) {
    scene.set('/a');
    await vi.advanceTimersByTimeAsync(10);
  }
  await settle();
  expect(scene.rows).toEqual(['set /a ×1000 →1v1000']);
  expect(scene.log.entries[0]!.skipped).toBeGreaterThan(0);
  expect(scene.requests.length).toBeLessThanOrEqual(10_000 / rereadMs + 2);
});

test('a large, busy subtree is listed in full with a bounded number of reads', async () => {
  const scene = new Scene([{ path: '/t', mode: 'subtree' }]);
  const paths = Array.from({ length: 150 }, (_, index) => `/t/${index % 10}/${index}`);
  for (const path of ['/t', ...new Set(paths.map(parentPath)), ...paths]) scene.create(path);
  await scene.open();
  expect(scene.requests.filter((request) => request.startsWith('node')).length).toBeLessThanOrEqual(
    seededMax + 1,
  );
  scene.requests.length = 0;
  for (const path of paths) scene.set(path);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(scene.requests.length).toBeLessThanOrEqual(2_000 / pauseMs + 1);
  await settle();
  expect(total(scene.log.entries)).toBe(150);
  expect(scene.log.entries.some(({ omitted }) => omitted === 'unread')).toBe(true);
});

test('the first change in a small subtree has its old value, and a deleted subtree is one row', async () => {
  const scene = new Scene([{ path: '/t', mode: 'subtree' }]);
  for (const path of ['/t', '/t/a', '/t/a/x', '/t/a/y']) scene.create(path, 'old');
  await scene.open();
  scene.set('/t/a/x', 'new');
  await settle();
  for (const path of ['/t/a/x', '/t/a/y', '/t/a']) scene.remove(path);
  await settle();
  expect(scene.rows).toEqual(['delete /t/a ×3', 'set /t/a/x old →new']);
  expect(scene.log.entries[0]!.group).toBe('subtree');
});

test('a new tab finds what changed while none was open, and does not guess old values', async () => {
  const scene = new Scene([
    { path: '/a', mode: 'value' },
    { path: '/b', mode: 'value' },
    { path: '/c', mode: 'value' },
    { path: '/p', mode: 'children' },
    { path: '/t', mode: 'subtree' },
  ]);
  for (const path of ['/a', '/b', '/p', '/t']) scene.create(path, 'old');
  await scene.open();
  expect(scene.rows).toEqual([]);
  scene.close();
  scene.set('/a', 'one');
  scene.set('/a', 'two');
  scene.remove('/b');
  scene.create('/c', 'made');
  scene.create('/p/child');
  await scene.open();
  scene.tracker.missed({ reason: 'away', ms: 5_000 });
  await settle();
  expect(scene.rows).toEqual([
    'gap /t',
    'create /p/child late',
    'create /c →made late',
    'delete /b late',
    'set /a ×2 →two late',
  ]);
});

test('masking removes earlier values from the log, and large values and lists are not read', async () => {
  const scene = new Scene([
    { path: '/a', mode: 'value' },
    { path: '/big', mode: 'node' },
  ]);
  scene.create('/a', 'secret-1');
  scene.create('/big', 'x'.repeat(previewBytesMax + 1));
  for (let index = 0; index < namesMax + 2; index += 1) scene.create(`/big/${index}`);
  await scene.open();
  scene.set('/a', 'secret-2');
  await vi.advanceTimersByTimeAsync(120_000);
  scene.masked.add('/a');
  scene.set('/a', 'secret-3');
  await settle();
  scene.set('/big', 'y'.repeat(previewBytesMax + 1));
  await settle();
  scene.remove('/big/0');
  await settle();
  expect(scene.rows).toEqual(['children /big', 'set /big tooLarge', 'set /a masked', 'set /a masked']);
  expect(JSON.stringify(scene.log)).not.toContain('secret');
  expect(scene.requests.filter((request) => request.endsWith('/big'))).toEqual([]);
});

test("the user's own edits and muted watches are not counted, but a colleague's edit is", async () => {
  const scene = new Scene([
    { path: '/a', mode: 'value' },
    { path: '/m', mode: 'value', isMuted: true },
  ]);
  for (const path of ['/a', '/m']) scene.create(path);
  await scene.open();
  scene.set('/m');
  await settle();
  scene.isOwn = scene.isMine = true;
  scene.set('/a');
  await settle();
  expect(unseenCount(scene.log.entries, 0)).toBe(0);
  scene.isMine = false;
  scene.set('/a');
  await settle();
  expect(scene.log.entries.map(({ by, unseen }) => [by, unseen])).toEqual([
    ['console', 1],
    ['you', 0],
    [null, 0],
  ]);
});
