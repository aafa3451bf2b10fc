import { expect, test } from 'vitest';
import type { LeaderTerm } from '@/lib/api/overview';
import { EnsembleHistory } from '@/lib/services/core/probes/leaders/ensemble-history';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { openDatabase } from '@/lib/services/core/databases/database';
import { TermStore } from '@/lib/services/core/databases/terms';

/** Infers why a leader stopped leading, and how long writes were unavailable, from readings five seconds apart. */

const elected = 12_300;
/** The next leader reports that it had no leader for 600 ms. */
const measured = 600;

function reading(at: number, role: ProbeReading['role'], more: Partial<ProbeReading> = {}): ProbeReading {
  return {
    ...nothingMeasured,
    at: at * 1_000,
    up: role !== 'down',
    role,
    source: 'mntr',
    probeMs: 3,
    fault: null,
    blindSpots: [],
    ...more,
  };
}
const silent = (at: number, silence: ProbeReading['silence']) => reading(at, 'down', { silence, fault: 'x' });
const zxid = (epoch: number) => ({ zxid: `0x${epoch}00000001` });
/** The readings of a process that started `age` seconds earlier. */
const up = (age: number) => ({ uptimeMs: age * 1_000, elections: 1 });

/** `a` leads until 5 s and `b` from 12.3 s. `after` holds the readings of `a` from 10 s on. */
function departure(
  after: readonly ProbeReading[],
  later: readonly ProbeReading[] = [],
): LeaderTerm['departure'] {
  const terms = new TermStore(openDatabase(':memory:'), (error) => {
    throw error;
  });
  const history = new EnsembleHistory('c', terms);
  const counted = { leaderlessCount: 1, leaderlessSumMs: 50, elections: 2 };
  for (const at of [0, 5]) {
    history.add('a', reading(at, 'leader', { ...zxid(1), ...up(100 + at) }));
    history.add('b', reading(at, 'follower', { ...zxid(1), ...counted }));
  }
  for (const one of after) history.add('a', one);
  const leads = { leaderUptimeMs: 15_000 - elected, leaderlessCount: 2, leaderlessSumMs: 50 + measured };
  history.add('b', reading(15, 'leader', { ...zxid(2), ...counted, ...leads }));
  for (const one of later) history.add('a', one);
  // Reads the term from the store, as a restarted console would.
  return new EnsembleHistory('c', terms).terms(1)[0]!.departure;
}

test('when the leader’s process exits, the write outage is the time that its successor measured', () => {
  const withoutWrites = { leastMs: measured, mostMs: measured };
  expect(departure([silent(10, 'refused')])).toEqual({ cause: 'ended', silence: null, withoutWrites });
  const back = departure([silent(10, 'refused')], [reading(40, 'follower', up(2))]);
  expect(back).toEqual({ cause: 'restarted', silence: { leastMs: 30_003, mostMs: 35_000 }, withoutWrites });
});

test('when the leader hangs, the write outage is estimated from its last response', () => {
  const withoutWrites = { leastMs: 2_300, mostMs: 7_297 };
  expect(departure([silent(10, 'hangs')])).toEqual({ cause: 'hung', silence: null, withoutWrites });
  const back = departure([silent(10, 'hangs')], [silent(20, 'hangs'), reading(21, 'follower', up(121))]);
  expect(back).toEqual({ cause: 'hung', silence: { leastMs: 11_003, mostMs: 16_000 }, withoutWrites });
});

test('an unreachable leader is classified as cut off', () => {
  expect(departure([silent(10, 'unreachable')])?.cause).toBe('cutOff');
});

test('detects a leader that restarted between two probes', () => {
  expect(departure([reading(10, 'looking'), reading(14, 'follower', up(3))])?.cause).toBe('restarted');
});

test('a leader that kept responding lost its quorum, and only a minimum outage is known', () => {
  expect(departure([reading(10, 'looking', up(110))], [reading(16, 'follower', up(116))])).toEqual({
    cause: 'lostQuorum',
    silence: null,
    withoutWrites: { leastMs: measured, mostMs: null },
  });
});

test('later failures of the old leader do not change the cause', () => {
  const later = [reading(16, 'follower', up(2)), silent(60, 'hangs'), reading(70, 'follower', up(56))];
  expect(departure([silent(10, 'refused')], later)?.cause).toBe('restarted');
});
