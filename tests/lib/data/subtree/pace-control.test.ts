import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultPace, fastestPace, PaceControl } from '@/lib/data/subtree/pace-control';
import { PaceModel, type Conditions } from './pace-model';

type Given = Partial<Conditions>;

const kind = fc.constantFrom<Conditions['kind']>('read', 'write');
const microseconds = (min: number, max: number) => fc.integer({ min, max }).map((value) => value / 1_000);
const member = fc.record({ kind, operationMs: microseconds(10, 50) });

/** Checks a claim for random conditions and seeds. */
async function forAll<Drawn extends Given>(
  drawn: fc.Arbitrary<Drawn>,
  fixed: Given,
  check: (model: PaceModel, given: Drawn) => void,
): Promise<void> {
  const property = fc.property(drawn, fc.integer({ min: 1, max: 2 ** 31 - 2 }), (given, seed) => {
    let state = seed;
    const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
    check(new PaceModel(random, { ...given, ...fixed }), given);
  });
  await fc.assert(property, { numRuns: 4 });
}

/** Runs the work, checks the other clients' p99, and returns the rate. */
function harmlessRate(model: PaceModel, ms = 8_000): number {
  const usualMs = model.rest(8_000);
  model.run(1_000);
  const { p99Ms, perSecond } = model.run(ms);
  expect(p99Ms).toBeLessThanOrEqual(usualMs + Math.max(5, usualMs * 0.2));
  return perSecond;
}

test('without other clients, work runs at full speed, whatever the link, the disk and idle sessions', async () => {
  const upTo = (max: number) => fc.integer({ min: 1, max });
  const drawn = fc.record({ kind, linkMs: upTo(80), diskMs: upTo(50), idleSessions: upTo(2_000) });
  await forAll(drawn, { othersPerSecond: 0 }, (model) => {
    model.run(700);
    for (let step = 0; step < 5; step += 1) expect(model.run(1_000).pace).toEqual(fastestPace);
  });
});

test('beside other clients, work keeps their p99 and at least half of its speed, even without reports', async () => {
  const othersPerSecond = fc.integer({ min: 50, max: 2_000 });
  const drawn = fc.record({
    kind,
    operationMs: microseconds(10, 50),
    othersPerSecond,
    hasReports: fc.boolean(),
  });
  await forAll(drawn, {}, (model, { operationMs }) => {
    expect(harmlessRate(model)).toBeGreaterThan(500 / operationMs);
  });
});

test('the usual latency does not drift up under lasting work', async () => {
  await forAll(member, { othersPerSecond: 200 }, (model) => {
    model.run(40_000);
    expect(model.run(5_000).p99Ms).toBeLessThan(5.2);
  });
});

test('a client that appears suddenly has its p99 within a second', async () => {
  await forAll(member, { othersPerSecond: 0 }, (model) => {
    model.run(3_000);
    model.run(1_000, { othersPerSecond: 300 });
    expect(model.run(3_000).p99Ms).toBeLessThan(5.2);
  });
});

test('work backs off within a second when latency rises, and speeds up again when it falls', async () => {
  const trouble = fc.oneof(
    fc.record({ delayMs: fc.integer({ min: 15, max: 200 }) }),
    fc.record({ leaderQueue: fc.integer({ min: 20, max: 90 }) }),
  );
  await forAll(
    fc.tuple(member, trouble).map(([given, rise]) => ({ ...given, rise })),
    { leaderQueue: 1 },
    (model, { rise }) => {
      const before = model.run(2_000).perSecond;
      model.run(1_000, rise);
      expect(model.run(1_000).perSecond).toBeLessThan(before / 4);
      model.run(30_000, { delayMs: 0, leaderQueue: 1 });
      expect(model.run(1_000).perSecond).toBeGreaterThan(before * 0.7);
    },
  );
});

test('a lasting queue that does not shrink when work slows down becomes the usual one', async () => {
  await forAll(member, { leaderQueue: 1, othersPerSecond: 100 }, (model) => {
    model.run(1_000);
    model.run(35_000, { leaderQueue: 30 });
    expect(model.run(1_000).perSecond).toBeGreaterThan(10_000);
  });
});

test('a link that has become slower for good does not keep reads at their smallest batch', async () => {
  await forAll(
    fc.integer({ min: 30, max: 300 }).map((ms) => ({ ms, kind: 'read' as const })),
    { othersPerSecond: 100 },
    (model, { ms }) => {
      model.run(1_000);
      expect(model.run(40_000, { delayMs: ms }).pace.batchSize).toBeGreaterThanOrEqual(32);
    },
  );
});

test('work on an overloaded ensemble keeps the lowest rate from the start, and never stops', async () => {
  await forAll(fc.record({ kind, leaderQueue: fc.integer({ min: 100, max: 1_000 }) }), {}, (model) => {
    const { perSecond, pace } = model.run(20_000);
    expect(perSecond).toBeCloseTo(250, -1);
    expect(pace.reason).toBe('overload');
  });
});

test("the console's own stalls do not count as harm, and do not hide it", async () => {
  const stall = fc.record({ share: microseconds(10, 1_000), ms: fc.integer({ min: 10, max: 200 }) });
  await forAll(fc.record({ kind, stall }), {}, (model) => {
    harmlessRate(model);
    expect(model.run(100).pace.readsPerSecond).toBe(fastestPace.readsPerSecond);
  });
});

test('a distant member is not taken for a slow one', async () => {
  await forAll(member, { linkMs: 80 }, (model) => void expect(harmlessRate(model)).toBeGreaterThan(600));
});

test('if reads wait for a slow disk, transactions are large and rare', async () => {
  const drawn = fc.record({ diskMs: fc.integer({ min: 7, max: 20 }), operationMs: microseconds(5, 10) });
  await forAll(drawn, { kind: 'write', othersPerSecond: 300 }, (model) => {
    model.run(20_000);
    expect(model.run(90_000).p99Ms).toBeLessThan(5.2);
  });
});

test('a slow disk does not slow a job if other clients never wait for it, or do so anyway', async () => {
  const cases = fc.constantFrom<Given>({ readsWaitForWrites: false }, { othersWritesPerSecond: 20 });
  const drawn = fc
    .tuple(cases, fc.integer({ min: 7, max: 50 }))
    .map(([given, diskMs]) => ({ ...given, diskMs }));
  await forAll(drawn, { kind: 'write', operationMs: 0.01 }, (model, { diskMs }) => {
    model.run(12_000);
    expect(model.run(3_000).perSecond).toBeGreaterThan(80_000 / (diskMs + 5));
  });
});

test("pauses that writes cause stay too rare for other clients' p99", async () => {
  const pause = fc.record({
    everyWrites: fc.integer({ min: 10_000, max: 50_000 }),
    ms: fc.integer({ min: 20, max: 100 }),
  });
  await forAll(fc.record({ pause }), { kind: 'write', operationMs: 0.015, othersPerSecond: 200 }, (model) => {
    model.run(20_000);
    expect(harmlessRate(model, 120_000)).toBeGreaterThan(600);
  });
});

test('small work, and work after a long pause, has the default pace', async () => {
  const control = new PaceControl();
  expect(control.paceAt(0)).toEqual(defaultPace);
  control.decide(0);
  expect(control.paceAt(5_000).reason).toBe('clients');
  expect(control.paceAt(11_000)).toEqual(defaultPace);
});
