import { expect, test } from 'vitest';
import { dayMs, hourMs } from '@/lib/base/duration';
import { openDatabase } from '@/lib/services/core/databases/database';
import { LoadStore } from '@/lib/services/health/load/load-store';
import { OpenPeriod, RequestLevel, WordBudget } from '@/lib/services/health/load/pace';
import { loadWithin, mergeEntries, sumOf, type LoadPeriod } from '@/lib/services/health/load/periods';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { Random } from '../../../../sim/random';

const tickMs = 10_000;
/** The requests of each host in one tick. */
type Tick = Readonly<Record<string, number>>;

/** Ends periods as the collector does for three members, to which the console sends 15 requests per tick. */
function periodsOf(ticks: readonly Tick[]): LoadPeriod[] {
  const level = new RequestLevel();
  const budget = new WordBudget();
  const periods: LoadPeriod[] = [];
  let open = new OpenPeriod(0, false);
  let received = 0;
  level.advance(0, [{ member: 'a', at: 0, received, own: 0 }]);
  ticks.forEach((tick, index) => {
    const to = (index + 1) * tickMs;
    received += 15 + sumOf(Object.values(tick), (count) => count);
    open.add(level.advance(to, [{ member: 'a', at: to, received, own: 15 * (index + 1) }]));
    if (!open.isDue({ busyMs: 8_000, restMs: 28_000 }) || !budget.take(3, to)) return;
    const { from, isBusy, calm, own, requests: total } = open;
    const sent = ticks.slice(from / tickMs, index + 1).flatMap((one) => Object.entries(one));
    const entries = mergeEntries(sent.map(([name, count]) => ({ name, count })));
    periods.push({ from, to, isBusy, calm, own, total, named: total, knownMs: to - from, entries, gaps: [] });
    open = new OpenPeriod(to, isBusy);
  });
  return periods;
}

const repeat = (count: number, tick: Tick): Tick[] => Array<Tick>(count).fill(tick);

test('connections are read never without clients, every 30 s at rest, and within the budget in endless spikes', () => {
  expect(periodsOf(repeat(360, {}))).toEqual([]);
  expect(periodsOf(repeat(360, { app: 500 })).length).toBeLessThanOrEqual(122);
  const spiky = Array.from({ length: 3_600 }, (_, index) => ({ app: index % 2 === 0 ? 10 : 9_000 }));
  expect((periodsOf(spiky).length * 3) / 36_000).toBeLessThan(0.153);
});

test('a spike after a quiet hour has its own rate, and the hour does not show its client', () => {
  const periods = periodsOf([...repeat(360, {}), { idle: 3 }, ...repeat(3, { hot: 2_000 }), {}, {}]);
  const spike = { from: 361 * tickMs, to: 364 * tickMs };
  expect(loadWithin(periods, spike)).toMatchObject({
    ...spike,
    knownMs: 30_000,
    total: 6_000,
    named: 5_997,
    own: 45,
    entries: [{ name: 'hot', count: 5_997 }],
  });
  expect(loadWithin(periods, { from: 0, to: hourMs })).toMatchObject({ total: 3, entries: [] });
  expect(loadWithin(periods, { from: dayMs, to: 2 * dayMs })).toBeNull();
});

test('any selection has the true total of the period that it names, and no client more than it sent', () => {
  for (let seed = 1; seed <= 15; seed += 1) {
    const source = new Random(seed);
    const random = (below: number) => source.int(0, below - 1);
    const level = [0, 4, 60, 3_000][random(4)]!;
    const ticks = Array.from({ length: 12 }, () =>
      repeat(1 + random(15), { app: level, [`job-${random(3)}`]: random(2) * random(9_000) }),
    ).flat();
    const periods = periodsOf(ticks);
    for (let round = 0; round < 10; round += 1) {
      const from = random(periods.at(-1)!.to / tickMs) * tickMs;
      const to = Math.min(periods.at(-1)!.to, from + (1 + random(20)) * tickMs);
      const found = loadWithin(periods, { from, to })!;
      expect([found.from <= from, found.to >= to, found.knownMs]).toEqual([
        true,
        true,
        found.to - found.from,
      ]);
      const sent = ticks.slice(found.from / tickMs, found.to / tickMs);
      expect(found.total, `seed ${seed}`).toBe(sumOf(sent.flatMap(Object.values), Number));
      expect(found.named).toBe(sumOf(found.entries, ({ count }) => count));
      for (const { name, count } of found.entries)
        expect(count, `seed ${seed}`).toBeLessThanOrEqual(sumOf(sent, (tick) => tick[name] ?? 0));
    }
  }
});

test('an older database gets the table, old periods are joined without loss, and expire after a week', async () => {
  const db = openDatabase(':memory:', metricsMigrations.slice(0, 10));
  db.exec(
    "INSERT INTO recoveryStates VALUES ('main', '{}'); INSERT INTO ensembles (key, members, chroot) VALUES ('removed', '[]', '')",
  );
  for (const statements of metricsMigrations.slice(10)) db.exec(statements);
  expect(db.prepare('SELECT state FROM recoveryStates').get()).toMatchObject({ state: '{}' });
  const store = new LoadStore(db);
  const calm = repeat(180, { app: 500 });
  const periods = periodsOf([...calm, ...repeat(6, { app: 500, hot: 9_000 }), ...calm]);
  for (const cluster of ['main', 'removed']) for (const one of periods) store.add(cluster, 'clients', one);
  const all = { from: 0, to: dayMs };
  const list = (cluster: string) => store.list(cluster, 'clients', all);

  store.coarsen('main', 0, 5 * hourMs);
  expect(await list('main')).toEqual(periods);
  store.coarsen('main', 5 * hourMs, 8 * hourMs);
  const coarse = await list('main');
  expect(coarse.length).toBeLessThan(12);
  expect(loadWithin(coarse, all)).toEqual(loadWithin(periods, all));
  const spike = loadWithin(coarse, { from: 180 * tickMs, to: 186 * tickMs })!;
  expect(spike.entries[0]).toEqual({ name: 'hot', count: 54_000 });
  expect(spike.knownMs).toBeLessThanOrEqual(150_000);

  store.prune(7 * dayMs);
  expect(await list('main')).toEqual(coarse);
  store.prune(8 * dayMs);
  expect([...(await list('main')), ...(await list('removed'))]).toEqual([]);
  db.close();
});

test('after the clock is set back, a period replaces only those that it overlaps', async () => {
  const db = openDatabase(':memory:');
  const store = new LoadStore(db);
  const periods = periodsOf(repeat(12, { app: 500 }));
  for (const period of [...periods, periods[1]!]) store.add('main', 'clients', period);
  expect(await store.list('main', 'clients', { from: 0, to: dayMs })).toEqual(periods);
  db.close();
});
