import { expect, test } from 'vitest';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { forSeeds, hostOf, problemsAt, problemsEver, probeTimes, trailsAt } from './readings-model';

test('a leader that keeps pausing is named within a minute, and the network is never blamed', () => {
  forSeeds(60, (random, seed) => {
    const [pauseMs, periodMs] = random.pick([
      [1_300, 1_600],
      [1_300, 1_667],
      [2_000, 2_500],
      [1_000, 1_250],
      [1_500, 2_000],
    ] as const);
    const from = random.int(0, 30_000);
    const phase = random.int(0, periodMs);
    const host = hostOf(random);
    const noiseMs = host.load > 1 ? 150 : 20;
    const trails = trailsAt(probeTimes(from + 60_000), (at, member) => {
      const leftMs = member === 0 && at >= from ? Math.max(0, pauseMs - ((at + phase) % periodMs)) : 0;
      return { probeMs: leftMs + random.int(1, member === 0 ? 20 : noiseMs) };
    });
    const warnings = problemsEver(trails, { host }).filter(({ tone }) => tone !== 'note');
    const [first] = warnings;
    expect(first && sentenceOf(first), seed).toMatch(/zk0 takes .* and it is the leader$/);
    expect(first!.candidates![0]!.cause).toBe('paused');
    expect(new Set(warnings.map(({ kind }) => kind)), seed).toEqual(new Set(['hangs']));
  });
});

test('an idle ensemble on a busy machine has no latency problem', () => {
  forSeeds(30, (random, seed) => {
    const host = { load: 8, cores: 2, loopMs: random.int(1, 80) };
    const times = probeTimes(150_000);
    // The whole machine stalls now and then, and each process waits for a CPU.
    const stalls = new Map(times.map((at) => [at, random.chance(0.15) ? random.int(200, 1_500) : 0]));
    const startedAt = random.pick(times);
    const totals = [0, 1, 2].map(() => ({ count: 0, sumMs: 0 }));
    const trails = trailsAt(times, (at, member) => {
      const total = totals[member]!;
      const count = at === startedAt ? random.int(1, 200) : Number(random.chance(0.3));
      total.count += count;
      total.sumMs += count * random.int(20, 900);
      return {
        probeMs: stalls.get(at)! + random.int(1, random.chance(0.3) ? 280 : 40),
        updateCount: total.count,
        updateSumMs: total.sumMs,
        fsyncCount: total.count,
        fsyncSumMs: total.sumMs,
        readCount: total.count,
        readSumMs: total.sumMs,
      };
    });
    const problems = problemsEver(trails, { host }).filter(({ tone }) => tone !== 'note');
    expect(problems, seed).toEqual([]);
  });
});

test('slow writes and a slow disk are found within half a minute, with their evidence', () => {
  forSeeds(100, (random, seed) => {
    const slowMs = random.int(150, 3_000);
    const isDisk = random.chance(0.5);
    const host = hostOf(random);
    // One client writes as fast as it can.
    const countAt = (at: number) => Math.floor(at / slowMs);
    const trails = trailsAt(probeTimes(31_000), (at, member) => ({
      ...(member === 1 && { updateCount: countAt(at), updateSumMs: countAt(at) * slowMs }),
      fsyncCount: countAt(at),
      fsyncSumMs: countAt(at) * (isDisk && member === 1 ? slowMs : 2),
    }));
    expect(problemsAt(trails, 31_000, { host }), seed).toMatchObject([
      {
        kind: isDisk ? 'slowDisk' : 'slowWrites',
        member: 'zk1',
        value: slowMs,
        evidence: [{ kind: 'meanTime', values: { ms: slowMs } }],
      },
    ]);
  });
});

test('slow writes confirm the disks only if most of them take seconds', () => {
  forSeeds(60, (random, seed) => {
    const slowMs = random.int(150, 3_000);
    const slowDisks = random.pick([0, 2, 3]);
    const countAt = (at: number) => Math.floor(at / slowMs);
    const trails = trailsAt(probeTimes(31_000), (at, member) => ({
      updateCount: countAt(at),
      updateSumMs: countAt(at) * slowMs,
      fsyncCount: countAt(at),
      fsyncSumMs: countAt(at) * (member < slowDisks ? slowMs : 2),
    }));
    const problems = problemsAt(trails, 31_000, { host: hostOf(random) });
    expect(problems, seed).toMatchObject([{ kind: 'slowWrites' }]);
    const { evidence = [], candidates = [] } = problems[0]!;
    expect(
      evidence.map(({ values }) => values['what']),
      seed,
    ).toEqual(['update', ...Array<string>(slowDisks).fill('fsync')]);
    const confirmed = candidates.filter(({ status }) => status === 'confirmed').map(({ cause }) => cause);
    expect(confirmed, seed).toEqual(slowDisks > 0 && slowMs >= 1_000 ? ['slowStorage'] : []);
  });
});
