import { expect, test } from 'vitest';
import { withProgress } from '@/lib/services/core/probes/impact/progress';
import type { Measurement } from '@/lib/services/core/latency/measurements';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { judgeCriteria } from '@/lib/services/health/diagnosis/criteria';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { factsWith, recordOf } from '../../../../support/facts';
import { forSeeds, probeTimes, problemsEver, trailsAt } from './readings-model';

const zxid = (counter: number) => `0x${(0x1_0000_0000 + Math.floor(counter)).toString(16)}`;
const stallAt = 30_000;

function judge(trails: readonly MemberTrail[], syncs: Readonly<Record<string, Measurement[]>> = {}) {
  const now = trails[0]!.readings.at(-1)!.at;
  const resultsOf = (member: string) => (kind: string) => (kind === 'sync' ? (syncs[member] ?? []) : []);
  const byRoles = factsWith({ now, trails }).availability;
  const facts = factsWith({ now, trails, availability: withProgress(byRoles, recordOf(trails, resultsOf)) });
  const problems = diagnose(facts);
  return {
    problems: problems.map(({ kind, member }) => `${kind} ${member ?? ''}`.trim()),
    writes: facts.availability.quorum.writes,
    because: judgeCriteria(facts, problems).progress.because,
  };
}

/** From `stallAt` on, one request a second stays in the queue. */
const backlog = (at: number): Partial<ProbeReading> => ({
  zxid: zxid(Math.min(at, stallAt) / 1_000),
  outstanding: Math.max(0, Math.floor((at - stallAt) / 1_000)),
  packetsReceived: Math.floor(at / 500),
});
const idle = { zxid: zxid(7), outstanding: 0 };
const sync = (from: number, ms: number): Measurement => ({
  sample: from,
  from,
  to: from + ms,
  ms,
  atLeast: ms >= 1_000,
});

test('requests that pile up everywhere stop the writes, and no client is blamed', () => {
  const trails = trailsAt(probeTimes(120_000), (at) => ({
    ...backlog(at),
    reconnects: Math.max(0, Math.floor((at - stallAt) / 500)),
  }));
  expect(judge(trails)).toEqual({ problems: ['writesStalled'], writes: 'no', because: 'problem' });
});

test('a member whose requests pile up while the others commit is named', () => {
  const trails = trailsAt(probeTimes(60_000), (at, member) =>
    member === 2 ? backlog(at) : { zxid: zxid(at / 1_000), outstanding: 0 },
  );
  expect(judge(trails)).toMatchObject({ problems: ['memberStalled zk2'], writes: 'yes' });
});

test('without an open page, a stall is reported within 30 s, whenever it begins', () => {
  for (let phase = 0; phase < 10_000; phase += 1_900) {
    const times = [phase];
    const trails = () => trailsAt(times, backlog);
    while (!judge(trails()).problems.includes('writesStalled') && times.length < 30)
      times.push(times.at(-1)! + (recordOf(trails()).needsReadings(false) ? 1_000 : 10_000));
    expect(times.at(-1)! - stallAt, `phase ${phase}`).toBeLessThanOrEqual(30_000);
  }
});

test('a probe without a reply shows a stall that the members do not count', () => {
  const trails = trailsAt(probeTimes(60_000), () => idle);
  const stuck = [sync(20_000, 1), sync(40_500, 15_000)];
  expect(judge(trails, { zk1: stuck, zk2: stuck })).toMatchObject({
    problems: ['writesStalled'],
    writes: 'unknown',
  });
  expect(judge(trails, { zk1: stuck, zk2: [sync(51_000, 1)] }).problems).toEqual(['memberStalled zk1']);
  expect(judge(trails, { zk1: [sync(50_500, 5_000)] })).toMatchObject({
    problems: [],
    because: 'requestsWait',
  });
});

test('one follower, or an address without a zxid, cannot show that all writes have stopped', () => {
  const [, follower] = trailsAt(probeTimes(60_000), backlog);
  expect(judge([follower!])).toMatchObject({ problems: ['memberStalled zk1'], writes: 'unknown' });
  const [balancer] = trailsAt([60_000], () => ({ outstanding: 3 }));
  expect(judge([balancer!], { zk0: [sync(45_000, 15_000)] })).toMatchObject({
    problems: ['memberStalled zk0'],
    writes: 'unknown',
  });
});

test('a leader that applies writes without logging them is named', () => {
  const disks = (fsyncs: (at: number, member: number) => number) =>
    trailsAt(probeTimes(60_000), (at, member) => ({
      zxid: zxid(at / 1_000),
      outstanding: 0,
      uptimeMs: 90_000 + at,
      packetsReceived: at,
      fsyncCount: fsyncs(at, member),
      fsyncSumMs: 0,
    }));
  const hanging = disks((at, member) => 1 + (member === 0 ? Math.min(at, stallAt) : at));
  expect(judge(hanging)).toMatchObject({ problems: ['memberStalled zk0'], writes: 'yes' });
  expect(judge(disks(() => 0)).problems, 'forceSync=no').toEqual([]);
});

test('heavy reads, a miscounted queue and a pause of all processes are no stall', () => {
  forSeeds(4, (random, seed) => {
    const reads = trailsAt(probeTimes(200_000), (at) => ({
      ...idle,
      outstanding: random.int(1, 1_000),
      packetsReceived: at * 5,
    }));
    expect(problemsEver(reads), seed).toEqual([]);
  });
  const leak = trailsAt(probeTimes(90_000), (at) => ({ ...idle, outstanding: at === 60_000 ? 6 : 5 }));
  expect(problemsEver(leak)).toEqual([]);
  const paused = trailsAt([0, 10_000, 55_000, 56_000], (at) => ({ ...idle, outstanding: at / 1_000 }));
  expect(judge(paused, { zk1: [sync(10_500, 45_000)] }).problems).toEqual([]);
});

test('progress rests on the best evidence that there is', () => {
  const times = probeTimes(30_000);
  const because = (read: (at: number) => Partial<ProbeReading>, syncs = {}) =>
    judge(trailsAt(times, read), syncs).because;
  const busy = () => ({ ...idle, outstanding: 5 });
  expect(because((at) => ({ zxid: zxid(at), outstanding: 5 }))).toBe('writesCommit');
  expect(because(busy, { zk1: [sync(25_000, 1)] })).toBe('probeCompletes');
  expect(because(busy, { zk0: [sync(25_000, 1)] }), 'a leader syncs at once').toBe('requestsWait');
  expect(because(() => idle)).toBe('nothingWaits');
  expect(because(() => ({}))).toBe('queueUnread');
});
