import { expect, test } from 'vitest';
import { perCluster } from '@/lib/config/per-cluster';
import { cluster, startServices } from '../../support/console-host';

const a = cluster('a', []);
const b = cluster('b', []);

test('creates one object per cluster on first use, and disposes of it when the console stops', async () => {
  const host = startServices([a, b]);
  const ended: string[] = [];
  const declare = () =>
    perCluster(
      'test.kept',
      ({ id }: typeof a) => ({ id }),
      ({ id }) => void ended.push(id),
    );
  const kept = declare();
  expect(kept.made('a')).toBeUndefined();
  const first = kept(a);
  expect(kept(b)).not.toBe(first);
  // Simulates Next.js loading the module again.
  expect([declare()(a), kept.made('a')]).toEqual([first, first]);
  expect(declare()(a)).toBe(first);
  kept.forget('a');
  expect(kept(a)).not.toBe(first);
  await host.stop();
  expect(ended.sort()).toEqual(['a', 'b']);
});

test("creates a 'forget’ object again after the console stopped", async () => {
  const host = startServices([a]);
  const ofDatabase = perCluster('test.forgotten', (id: string) => ({ id }), 'forget');
  const first = ofDatabase('a');
  expect(ofDatabase('a')).toBe(first);
  await host.stop();
  expect(ofDatabase('a')).not.toBe(first);
});
