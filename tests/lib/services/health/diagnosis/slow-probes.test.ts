import { expect, test } from 'vitest';
import { withMeasurement, type Measurement } from '@/lib/services/core/latency/measurements';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { forSeeds, problemsAt, trailsAt } from './readings-model';

interface Scene {
  readonly kind: 'write' | 'sync';
  readonly msAt: (sample: number, member: number) => number;
  readonly read?: (at: number, member: number) => Partial<ProbeReading>;
  readonly members?: number;
  readonly facts?: Partial<Facts>;
}

/** Returns the `slowWrites` problem after each of 20 samples, which have one write or two syncs per member. */
function slowWrites({ kind, msAt, read = () => ({}), members = 3, facts }: Scene) {
  const times = Array.from({ length: 20 }, (_, index) => index * 10_000);
  const trails = trailsAt(times, read).slice(0, members);
  const probes = trails.map(({ name }) => ({
    member: name,
    kind,
    measurements: [] as readonly Measurement[],
  }));
  return times.map((at, sample) => {
    for (const [member, probe] of probes.entries())
      for (let count = kind === 'sync' ? 2 : 1; count > 0; count -= 1) {
        const result = { sample: at, from: at, to: at, ms: msAt(sample, member), atLeast: false };
        probe.measurements = withMeasurement(probe.measurements, result);
      }
    return problemsAt(trails, at, { probes, ...facts }).find((problem) => problem.kind === 'slowWrites');
  });
}

const isSlow = (sample: number) => sample >= 5 && sample < 15;

test('slow write probes are one problem of the ensemble, from the second sample until the first quick one', () => {
  forSeeds(10, (random, seed) => {
    const found = slowWrites({
      kind: 'write',
      msAt: (sample, member) => (!isSlow(sample) ? 10 : member === 0 ? 300 : random.int(300, 600)),
    });
    expect(found.map(Boolean), seed).toEqual(found.map((_, sample) => sample >= 6 && sample < 15));
    for (const problem of found.slice(6, 15)) expect(problem).toMatchObject({ since: 50_000, member: null });
    expect(sentenceOf(found[14]!)).toBe('Writes are slow: 300 ms');
  });
});

test('one slow member is named', () => {
  const found = slowWrites({ kind: 'write', msAt: (_, member) => (member === 2 ? 120 : 10) });
  expect(found.findIndex(Boolean)).toBe(2);
  expect(sentenceOf(found[2]!)).toBe('Writes are slow: 120 ms on zk2');
});

test('a follower whose syncs alone keep waiting is named, and its disk is not blamed', () => {
  const found = slowWrites({
    kind: 'sync',
    msAt: (sample, member) => (isSlow(sample) && member === 2 ? 700 : 1),
  });
  expect(found.slice(6, 15).map((one) => [one?.member, one?.words?.['why']])).toEqual(
    Array.from({ length: 9 }, () => ['zk2', 'member']),
  );
});

// A write takes 310 ms, and the disk is busy with writes for this share of the time. The leader's sync never waits.
test.each([
  { members: 3, busy: 1, share: 0.95 },
  { members: 3, busy: 0.5, share: 0.65 },
  { members: 1, busy: 1, share: 0.9 },
])('syncs on $members members find slow writes at a utilisation of $busy', ({ members, busy, share }) => {
  let open = 0;
  forSeeds(15, (random, seed) => {
    const waits = (member: number) => (members === 1 || member > 0) && random.chance(busy);
    const msAt = (sample: number, member: number) =>
      random.int(0, isSlow(sample) && waits(member) ? 310 : 90);
    const found = slowWrites({ kind: 'sync', members, msAt });
    expect(found.slice(0, 6).some(Boolean) || found.slice(17).some(Boolean), seed).toBe(false);
    expect(sentenceOf(found.find(Boolean)!), seed).toMatch(/slow: \d+ ms( on zk0)?, measured by a sync/);
    open += found.slice(7, 15).filter(Boolean).length;
  });
  expect(open / (15 * 8)).toBeGreaterThan(share);
});

test('single stalls, quick writes of clients, a far observer and a busy host are no problem', () => {
  const scenes: Scene[] = [
    { kind: 'sync', msAt: (sample) => (sample % 3 === 0 ? 2_000 : 1) },
    { kind: 'write', msAt: (sample) => (sample % 2 === 0 ? 2_000 : 1) },
    { kind: 'sync', msAt: () => 60 },
    { kind: 'write', msAt: () => 300, read: (at) => ({ updateCount: at, updateSumMs: 2 * at }) },
    {
      kind: 'sync',
      msAt: (_, member) => member * 90,
      read: (_, member) => (member === 2 ? { role: 'observer' } : {}),
    },
    { kind: 'write', msAt: () => 200, facts: { host: { load: 8, cores: 2, loopMs: 60 } } },
  ];
  for (const scene of scenes) expect(slowWrites(scene).filter(Boolean)).toEqual([]);
});

test.each([1, 3])('a console that is far from its %i members still reports slow writes', (members) => {
  const scene = { kind: 'sync', msAt: () => 250, read: () => ({ probeMs: 300 }), members } as const;
  for (const load of [0.3, 8]) {
    const found = slowWrites({ ...scene, facts: { host: { load, cores: 2, loopMs: 1 } } });
    expect(found.at(-1)).toMatchObject({ value: 250 });
  }
});
