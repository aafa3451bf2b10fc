import { expect, test } from 'vitest';
import { withMeasurement, type Measurement } from '@/lib/services/core/latency/measurements';
import type { ProbeReading } from '@/lib/services/core/probes/reading';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import type { Facts } from '@/lib/services/health/diagnosis/facts';
import { forSeeds, problemsAt, trailsAt } from './readings-model';

interface Scene {
  readonly kind: 'write' | 'sync';
  readonly msAt: (sample: number) => number;
  readonly read?: (at: number, member: number) => Partial<ProbeReading>;
  readonly members?: number;
  readonly facts?: Partial<Facts>;
}

/** Returns the `slowWrites` problem after each of 20 samples. The probe's results are those of the last member. */
function slowWrites({ kind, msAt, read = () => ({}), members = 3, facts }: Scene) {
  const times = Array.from({ length: 20 }, (_, index) => index * 10_000);
  const trails = trailsAt(times, read).slice(0, members);
  let measurements: readonly Measurement[] = [];
  return times.map((at, sample) => {
    measurements = withMeasurement(measurements, { from: at, to: at, ms: msAt(sample), atLeast: false });
    const probes = [{ member: trails.at(-1)!.name, kind, measurements }];
    return problemsAt(trails, at, { probes, ...facts }).find((problem) => problem.kind === 'slowWrites');
  });
}

const isSlow = (sample: number) => sample >= 5 && sample < 15;

test('slow write probes are a problem from the second sample until the first quick one', () => {
  forSeeds(20, (random, seed) => {
    const found = slowWrites({
      kind: 'write',
      msAt: (sample) => (isSlow(sample) ? random.int(300, 600) : 10),
    });
    expect(found.map(Boolean), seed).toEqual(found.map((_, sample) => sample >= 6 && sample < 15));
    expect(found[14]).toMatchObject({ since: 50_000, member: 'zk2' });
    expect(sentenceOf(found[14]!)).toMatch(/Writes are slow: they take \d+ ms on zk2/);
  });
});

test('a sync that meets slow writes at random points finds them in most samples, and is not called a write', () => {
  let open = 0;
  forSeeds(40, (random, seed) => {
    const found = slowWrites({ kind: 'sync', msAt: (sample) => (isSlow(sample) ? random.int(0, 310) : 1) });
    expect(found.slice(0, 6).some(Boolean) || found.slice(16).some(Boolean), seed).toBe(false);
    expect(sentenceOf(found.find(Boolean)!), seed).toMatch(/a sync waits \d+ ms/);
    open += found.slice(7, 15).filter(Boolean).length;
  });
  expect(open / (40 * 8)).toBeGreaterThan(0.75);
});

test('the problem ends within three samples, also if the syncs stay noisy', () => {
  forSeeds(10, (random, seed) => {
    const found = slowWrites({ kind: 'sync', msAt: (sample) => (isSlow(sample) ? 400 : random.int(0, 99)) });
    expect([found[14] !== undefined, found.slice(17).some(Boolean)], seed).toEqual([true, false]);
  });
});

test('single stalls, quick writes of clients, a far observer and a busy host are no problem', () => {
  const scenes: Scene[] = [
    { kind: 'sync', msAt: (sample) => (sample % 2 === 0 ? 1 : 2_000) },
    { kind: 'sync', msAt: () => 60 },
    { kind: 'write', msAt: () => 300, read: (at) => ({ updateCount: at, updateSumMs: 2 * at }) },
    { kind: 'sync', msAt: () => 180, read: (_, member) => (member === 2 ? { role: 'observer' } : {}) },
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
