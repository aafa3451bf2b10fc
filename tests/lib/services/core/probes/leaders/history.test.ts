import { describe, expect, test } from 'vitest';
import type { LeaderTerm } from '@/lib/api/overview';
import { EnsembleHistory } from '@/lib/services/core/probes/leaders/ensemble-history';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { restartLoop } from '@/lib/services/core/probes/readings/restart-loop';
import { ZxidClock } from '@/lib/services/core/probes/readings/zxid-clock';
import { openDatabase } from '@/lib/services/core/databases/database';
import { TermStore, termRetentionMs } from '@/lib/services/core/databases/terms';
import { rowOf } from '@/tests/support/facts';

/** Leader terms and replication lag in time, as derived from probes. */

function reading(at: number, role: ProbeReading['role'], more: Partial<ProbeReading> = {}): ProbeReading {
  return {
    ...nothingMeasured,
    at,
    up: role !== 'down',
    role,
    source: 'mntr',
    probeMs: 3,
    fault: null,
    blindSpots: [],
    ...more,
  };
}
const leading = (at: number, epoch: number, more: Partial<ProbeReading> = {}) =>
  reading(at, 'leader', { zxid: `0x${epoch.toString(16)}00000000`, ...more });

function store(): TermStore {
  return new TermStore(openDatabase(':memory:'), (error) => {
    throw error;
  });
}
/** Formats each term as `leader epoch from–to gap`, newest first. */
function reported(terms: readonly LeaderTerm[]): string[] {
  return terms.map(({ leader, epoch, from, fromExact, to, withoutLeaderMs, withoutExact }) => {
    const gap = withoutLeaderMs === null ? 'unknown' : `${withoutExact ? '' : '≤'}${withoutLeaderMs}`;
    return `${leader} ${epoch} ${fromExact ? '' : '~'}${from}–${to ?? ''} ${gap}`;
  });
}

describe('leaders', () => {
  test('a term lasts until its leader goes down, and the next leader starts a new one', () => {
    const history = new EnsembleHistory('c', store());
    history.add('a', leading(1_000, 1));
    history.add('b', reading(1_000, 'follower'));
    history.add('a', leading(6_000, 1));
    expect(reported(history.terms(9))).toEqual(['a 1 ~1000– unknown']);
    history.add('a', reading(8_000, 'down'));
    expect(reported(history.terms(9))).toEqual(['a 1 ~1000–6000 unknown']);
    history.add('b', leading(9_000, 2));
    expect(reported(history.terms(9))).toEqual(['b 2 ~9000– ≤3000', 'a 1 ~1000–6000 unknown']);
  });

  test.each(['follower', 'looking', 'down'] as const)(
    'a term continues when another member is probed as %s',
    (role) => {
      const history = new EnsembleHistory('c', store());
      history.add('a', leading(1_000, 1));
      history.add('b', reading(2_000, role));
      expect(history.terms(9)).toMatchObject([{ leader: 'a', to: null }]);
    },
  );

  test('uses the uptime and leaderless time that a leader reports', () => {
    const history = new EnsembleHistory('c', store());
    history.add(
      'a',
      leading(60_000, 4, { leaderUptimeMs: 50_000, leaderlessCount: 1, leaderlessSumMs: 400, elections: 1 }),
    );
    history.add('b', reading(60_000, 'follower', { leaderlessCount: 2, leaderlessSumMs: 900, elections: 5 }));
    history.add(
      'b',
      leading(70_000, 5, { leaderUptimeMs: 4_000, leaderlessCount: 3, leaderlessSumMs: 1_250, elections: 6 }),
    );
    expect(reported(history.terms(9))).toEqual(['b 5 66000– 350', 'a 4 10000–65650 unknown']);
  });

  test('does not count a member’s startup time as time without a leader', () => {
    const history = new EnsembleHistory('c', store());
    history.add('a', leading(1_000, 1));
    history.add('a', reading(2_000, 'down'));
    history.add('b', leading(5_000, 2, { leaderlessCount: 1, leaderlessSumMs: 90_000, elections: 1 }));
    expect(reported(history.terms(1))).toEqual(['b 2 ~5000– ≤4000']);
  });

  test('neither a missed probe nor a stale leader starts a new term', () => {
    const history = new EnsembleHistory('c', store());
    history.add('a', leading(1_000, 1));
    history.add('a', reading(2_000, 'down'));
    history.add('a', leading(3_000, 1));
    history.add('b', leading(4_000, 2));
    history.add('a', leading(4_100, 1));
    expect(reported(history.terms(9)).map((term) => term.slice(0, 3))).toEqual(['b 2', 'a 1']);
    expect(reported(history.terms(1))).toEqual(['b 2 ~4000– ≤1000']);
  });

  test('a member can lead two terms in a row, and skipped epochs make the gap unknown', () => {
    const history = new EnsembleHistory('c', store());
    history.add('a', leading(1_000, 1));
    history.add('a', leading(2_000, 2));
    history.add('b', leading(3_000, 7));
    expect(reported(history.terms(9))).toEqual([
      'b 7 ~3000– unknown',
      'a 2 ~2000–2000 ≤1000',
      'a 1 ~1000–1000 unknown',
    ]);
  });

  test('identifies terms by leader and leader uptime if the epoch is unknown', () => {
    const history = new EnsembleHistory('c', store());
    const lead = (at: number, uptime: number) => reading(at, 'leader', { leaderUptimeMs: uptime });
    history.add('a', lead(10_000, 5_000));
    history.add('a', lead(20_000, 14_990));
    history.add('a', lead(30_000, 2_000));
    expect(reported(history.terms(9)).map((term) => term.split(' ')[2])).toEqual(['28000–', '5000–20000']);
  });

  test('a restarted console continues the current term and does not invent a gap', () => {
    const terms = store();
    new EnsembleHistory('c', terms).add('a', leading(1_000, 1));
    const again = new EnsembleHistory('c', terms);
    again.add('a', leading(9_000_000, 1));
    expect(reported(again.terms(9))).toEqual(['a 1 ~1000– unknown']);
    const later = new EnsembleHistory('c', terms);
    later.add('b', leading(90_000_000, 2));
    expect(reported(later.terms(1))).toEqual(['b 2 ~90000000– unknown']);
  });

  test('prunes terms by age and by count per cluster', () => {
    const terms = store();
    const now = termRetentionMs * 2;
    const put = (cluster: string, from: number) =>
      terms.put(cluster, {
        term: {
          leader: 'a',
          epoch: 1,
          from,
          fromExact: true,
          to: from,
          withoutLeaderMs: null,
          withoutExact: false,
          departure: null,
        },
        seenAt: from,
      });
    put('old', now - termRetentionMs - 1);
    for (let index = 0; index < 600; index += 1) put('busy', now - index);
    put('other', now);
    terms.prune(now);
    expect(terms.list('old', 9)).toEqual([]);
    expect(terms.list('busy', 9_999)).toHaveLength(500);
    expect(terms.list('busy', 1)[0]?.term.from).toBe(now);
    expect(terms.list('other', 9)).toHaveLength(1);
  });
});

describe('lag in time', () => {
  test('counts from when the ensemble passed the member’s zxid, interpolated between probes', () => {
    const clock = new ZxidClock();
    clock.observe(0x100000064n, 1_000);
    clock.observe(0x1000000c8n, 11_000);
    expect(clock.lag(0x100000096n, 12_000)).toEqual({ ms: 6_000, atLeast: false });
    expect(clock.lag(0x1000000c8n, 12_000)).toBeNull();
    expect(clock.lag(0x100000001n, 12_000)).toEqual({ ms: 11_000, atLeast: true });
  });

  test('starts at a new leader’s first write, not at its election', () => {
    const clock = new ZxidClock();
    clock.observe(0x100000005n, 1_000);
    clock.observe(0x200000000n, 2_000);
    expect(clock.lag(0x100000005n, 60_000)).toBeNull();
    clock.observe(0x200000001n, 61_000);
    expect(clock.lag(0x100000005n, 64_000)).toEqual({ ms: 3_000, atLeast: false });
  });

  test('is unknown without observations, and is a lower bound beyond the stored history', () => {
    const clock = new ZxidClock();
    expect(clock.lag(1n, 5)).toBeNull();
    for (let index = 1; index <= 1_000; index += 1) clock.observe(BigInt(index), index * 1_000);
    expect(clock.lag(1n, 1_000_000)).toMatchObject({ atLeast: true });
    expect(clock.lag(999n, 1_000_000)).toEqual({ ms: 1_000, atLeast: false });
  });
});

test.each([
  ['a', 59, 2_000],
  ['b', 59, 2_000],
  ['b', 59, null],
  ['a', 1, 2_000],
])(
  'after an empty restart, %s leads and nobody lags (epoch %i before, uptime %s)',
  (leader, epoch, leaderUptimeMs) => {
    const history = new EnsembleHistory('c', store());
    const zxid = `0x${epoch.toString(16)}00000087`;
    history.add('a', reading(1_000, 'leader', { zxid }));
    history.add('b', reading(1_000, 'follower', { zxid }));
    for (const name of ['a', 'b']) history.add(name, reading(5_000, 'down'));
    const back = reading(60_000, 'leader', { zxid: '0x100000001', leaderUptimeMs });
    history.add(leader, back);
    expect(history.terms(9)).toMatchObject([
      { leader, epoch: 1, to: null },
      { epoch, to: 1_000 },
    ]);
    expect(history.lag(back)).toBeNull();
    expect(history.lag({ zxid: '0x100000000', at: 61_000 })?.ms).toBe(1_000);
  },
);

test('a deposed leader does not start a new term when its successor stops', () => {
  const history = new EnsembleHistory('c', store());
  history.add('b', leading(50_000, 2));
  history.add('b', reading(51_000, 'down'));
  for (const leaderUptimeMs of [40_000, null]) history.add('a', leading(52_000, 1, { leaderUptimeMs }));
  expect(history.terms(9)).toMatchObject([{ leader: 'b' }]);
});

test('only restarts after a rebuild count towards a restart loop', () => {
  const startsIn = (...epochs: number[]) => {
    const readings = epochs.flatMap((epoch, index) => [
      reading(index * 60_000, 'down', { silence: 'refused' }),
      leading(index * 60_000 + 5_000, epoch),
    ]);
    const row = rowOf({ name: 'a', readings });
    return restartLoop(row, [row], readings.at(-1)!.at)?.starts;
  };
  expect([startsIn(1, 2, 3), startsIn(1, 2, 10_002), startsIn(1, 10_002, 10_003, 10_004)]).toEqual([
    3,
    undefined,
    3,
  ]);
});
