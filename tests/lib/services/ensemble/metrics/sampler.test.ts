import { expect, onTestFinished, test, vi } from 'vitest';
import { Prober } from '@/lib/services/core/probes/prober';
import { unread } from '@/lib/services/core/probes/readings/reading';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { Sampler } from '@/lib/services/ensemble/metrics/sampler';
import { openDatabase } from '@/lib/services/core/databases/database';

test('staggers the sampling of clusters across each interval', async () => {
  vi.useFakeTimers({ now: 1_000_000 });
  onTestFinished(() => void vi.useRealTimers());
  const asked: [string, number][] = [];
  const members = [{ host: 'zk1', port: 2181 }];
  const clusters = ['a', 'b', 'c', 'd'].map((id) => {
    const probe = () => {
      asked.push([id, Date.now() % 1_000]);
      return Promise.resolve({ ...unread, up: true, at: Date.now(), znodes: 5 });
    };
    const prober = new Prober({ cluster: id, members, probe, onEvents: () => undefined });
    return { id, prober, trailOf: () => [] };
  });
  const db = openDatabase(':memory:');
  const store = new SampleStore(db);
  const sampler = new Sampler(1_000, store, []);
  sampler.add(clusters);
  await vi.advanceTimersByTimeAsync(2_900);
  sampler.stop();
  const round = [
    ['a', 0],
    ['b', 200],
    ['c', 400],
    ['d', 600],
  ];
  expect(asked.slice(-8)).toEqual([...round, ...round]);
  expect(store.samples('d', 0, Date.now()).map(({ at }) => at)).toEqual([
    1_000_000, 1_000_600, 1_001_600, 1_002_600,
  ]);
  db.close();
});

test.each([
  ['just before the end of an interval', 0, [1_009_900, 1_010_000, 1_020_000]],
  ['in a round that lasts into the next interval', 300, [1_010_000, 1_020_000]],
])('a cluster that is added %s has a reading of its own for each point', async (_when, probeMs, times) => {
  vi.useFakeTimers({ now: 1_009_900 });
  onTestFinished(() => void vi.useRealTimers());
  let znodes = 0;
  const probe = async () => {
    const reading = { ...unread, up: true, at: Date.now(), znodes: (znodes += 1) };
    if (probeMs > 0) await new Promise((resolve) => setTimeout(resolve, probeMs));
    return reading;
  };
  const members = [{ host: 'zk1', port: 2181 }];
  const prober = new Prober({ cluster: 'a', members, probe, onEvents: () => undefined });
  const db = openDatabase(':memory:');
  const store = new SampleStore(db);
  const sampler = new Sampler(10_000, store, []);
  sampler.add([{ id: 'a', prober, trailOf: () => [] }]);
  await vi.advanceTimersByTimeAsync(15_000);
  sampler.stop();
  const rows = store.samples('a', 0, Date.now());
  expect(rows.map(({ at, sample }) => [at, sample.znodes])).toEqual(
    times.map((at, index) => [at, index + 1]),
  );
  db.close();
});
