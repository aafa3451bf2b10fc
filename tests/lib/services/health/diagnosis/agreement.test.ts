import { expect, test } from 'vitest';
import { formatZxid } from '@/lib/protocol/zxid';
import { forSeeds, probeTimes, problemsAt, problemsEver, trailsAt } from './readings-model';

const zxidAt = (epoch: number, counter: number): string =>
  formatZxid((BigInt(epoch) << 32n) + BigInt(Math.floor(counter)));

test('a member that stays far behind is named until it has caught up', () => {
  const trails = trailsAt(probeTimes(180_000), (at, member) => ({
    zxid: zxidAt(1, 1 + (member === 2 && at > 60_000 && at < 120_000 ? 60_000 : at) / 100),
  }));
  const behind = (now: number) => problemsAt(trails, now).filter(({ kind }) => kind === 'memberBehind');
  expect(behind(70_000)).toEqual([]);
  expect(behind(100_000)).toMatchObject([{ member: 'zk2', tone: 'warn' }]);
  expect(behind(100_000)[0]!.value).toBeLessThanOrEqual(40_000);
  expect(behind(130_000)).toEqual([]);
});

test('short lags, rare writes, an unused epoch and a loss of data leave no member behind', () => {
  forSeeds(2, (random, seed) => {
    const histories = [
      (at: number, member: number) => zxidAt(1, 9_000 + at - (member === 0 ? 0 : random.int(0, 4_000))),
      (at: number, member: number) => zxidAt(1, 1 + (at + 30 - member * 10) / 20_000),
      (at: number, member: number) => (member === 0 && at > 20_000 ? zxidAt(2, 0) : zxidAt(1, 7)),
      (at: number, member: number) => (at > 30_000 ? zxidAt(1, at - member) : zxidAt(9, at + 1)),
    ];
    for (const zxidOf of histories) {
      const found = problemsEver(
        trailsAt(probeTimes(70_000), (at, member) => ({ zxid: zxidOf(at, member) })),
      );
      expect(
        found.filter(({ kind }) => kind === 'memberBehind'),
        seed,
      ).toEqual([]);
    }
  });
});
