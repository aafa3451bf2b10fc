import { expect, test } from 'vitest';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { UsageFold } from '@/lib/data/subtree/usage/fold';
import { baselines, growthSince, keptTimes } from '@/lib/data/subtree/usage/growth';
import { subtreeAt, type Subtree } from '@/lib/data/subtree/usage/subtree';
import { joinPath } from '@/lib/protocol/path';
import { packSummary, unpackSummary } from '@/lib/services/bulk/usage/summary-format';
import { Random } from '../../../../sim/random';
import { sizeOf, UsageModel } from '../../../data/subtree/usage-model';

function measure(model: UsageModel) {
  const fold = new UsageFold('/', model.now);
  fold.add(model.walk('/'));
  return fold.finish();
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'growth from a summary is exact, or unknown if it is omitted (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const model = new UsageModel((limit) => random.int(0, limit - 1)).change(200);
    const before = new Map([...model.znodes.keys()].map((path) => [path, sizeOf(model.within(path))]));
    const whole = unpackSummary('/', packSummary(measure(model)));
    const small = unpackSummary(
      '/',
      packSummary(measure(model), { children: 3, subtrees: 8, characters: 80 }),
    );
    const now = measure(model.change(100));
    const answers = new Set<string>();
    for (const path of model.znodes.keys())
      for (const child of (subtreeAt(now, path) as Subtree).children) {
        const { znodes = 0, bytes = 0, ephemerals = 0 } = before.get(joinPath(path, child.name)) ?? {};
        const grown = {
          znodes: child.znodes - znodes,
          bytes: child.bytes - bytes,
          ephemerals: child.ephemerals - ephemerals,
        };
        expect(growthSince(whole, path)?.child(child)).toEqual(grown);
        const known = growthSince(small, path)?.child(child) ?? null;
        expect([null, grown]).toContainEqual(known);
        answers.add(known === null ? 'unknown' : 'known');
      }
    expect(answers.size).toBe(2);
  },
);

test('few summaries are kept, and they include one of about a day and one of about a week ago', () => {
  const random = new Random(1);
  let times: number[] = [];
  const start = 1_700_000_000_000;
  for (let now = start; now < start + 60 * dayMs; now += random.int(minuteMs, 4 * hourMs)) {
    times = [...keptTimes([...times, now], now)];
    expect(times.length).toBeLessThanOrEqual(26);
    if (now < start + 8 * dayMs) continue;
    const all = times.map((at) => ({ at }));
    expect(Math.abs(now - baselines(all, 'day', now)[0]!.at - dayMs)).toBeLessThanOrEqual(4 * hourMs);
    expect(Math.abs(now - baselines(all, 'week', now)[0]!.at - 7 * dayMs)).toBeLessThan(dayMs);
  }
});
