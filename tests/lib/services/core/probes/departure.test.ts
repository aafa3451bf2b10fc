import { expect, test } from 'vitest';
import type { LeaderTerm } from '@/lib/api/overview';
import { EnsembleHistory } from '@/lib/services/core/probes/ensemble-history';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/reading';
import { openDatabase } from '@/lib/services/core/databases/database';
import { TermStore } from '@/lib/services/core/databases/terms';

/** Why a leader stopped leading, and how long nobody acknowledged a write: told from readings five seconds apart. */

const elected = 12_300;
/** The next leader says that it was without one for 600 ms. */
const measured = 600;

function reading(at: number, role: ProbeReading['role'], more: Partial<ProbeReading> = {}): ProbeReading {
  return {
    ...nothingMeasured,
    ...{ at: at * 1_000, up: role !== 'down', role, source: 'mntr', probeMs: 3, fault: null, blindSpots: [] },
    ...more,
  };
}
const silent = (at: number, silence: ProbeReading['silence']) => reading(at, 'down', { silence, fault: 'x' });
const zxid = (epoch: number) => ({ zxid: `0x${epoch}00000001` });
/** Of a process that began `age` seconds before. */
const up = (age: number) => ({ uptimeMs: age * 1_000, elections: 1 });

/** `a` leads until 5 s and `b` from 12.3 s on; `after` is what `a` answers from 10 s on. */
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
  // As a console that restarts reads it.
  return new EnsembleHistory('c', terms).terms(1)[0]!.departure;
}

test('a process that ended: the next leader knows how long writes failed', () => {
  const withoutWrites = { leastMs: measured, mostMs: measured };
  expect(departure([silent(10, 'refused')])).toEqual({ cause: 'ended', silence: null, withoutWrites });
  const back = departure([silent(10, 'refused')], [reading(40, 'follower', up(2))]);
  expect(back).toEqual({ cause: 'restarted', silence: { leastMs: 30_003, mostMs: 35_000 }, withoutWrites });
});

test('one that hung: writes failed from its last answer on, long before the others noticed', () => {
  const withoutWrites = { leastMs: 2_300, mostMs: 7_297 };
  expect(departure([silent(10, 'hangs')])).toEqual({ cause: 'hung', silence: null, withoutWrites });
  const back = departure([silent(10, 'hangs')], [silent(20, 'hangs'), reading(21, 'follower', up(121))]);
  expect(back).toEqual({ cause: 'hung', silence: { leastMs: 11_003, mostMs: 16_000 }, withoutWrites });
});

test('one that nothing came back from was cut off', () => {
  expect(departure([silent(10, 'unreachable')])?.cause).toBe('cutOff');
});

test('one that was restarted between two probes', () => {
  expect(departure([reading(10, 'looking'), reading(14, 'follower', up(3))])?.cause).toBe('restarted');
});

test('one that always answered lost the others; then only the least time is known', () => {
  expect(departure([reading(10, 'looking', up(110))], [reading(16, 'follower', up(116))])).toEqual({
    ...{ cause: 'lostQuorum', silence: null, withoutWrites: { leastMs: measured, mostMs: null } },
  });
});

test('what happens to the old leader later does not change the cause', () => {
  const later = [reading(16, 'follower', up(2)), silent(60, 'hangs'), reading(70, 'follower', up(56))];
  expect(departure([silent(10, 'refused')], later)?.cause).toBe('restarted');
});
