import { describe, expect, test } from 'vitest';
import { memberView as memberViewSchema } from '@/lib/api/overview';
import { advanceMemberRow, firstRow, memberView } from '@/lib/services/core/probes/readings/member-row';
import { fromMonitor, nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** The state that is derived from successive readings of one member. */

function reading(part: Partial<ProbeReading>): ProbeReading {
  return {
    ...nothingMeasured,
    at: 1_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    probeMs: 3,
    fault: null,
    blindSpots: [],
    ...part,
  };
}

describe('a member over time', () => {
  const steps = (...readings: ProbeReading[]) => {
    let row = firstRow('zk1:2181', 0);
    return readings.map((next) => {
      const step = advanceMemberRow(row, next);
      row = step.row;
      return { since: row.since, events: step.events.map(({ kind, from, to }) => [kind, from, to]) };
    });
  };

  test('does not report restarts or role changes for several members behind one address', () => {
    const leader = (at: number) => reading({ at, uptimeMs: at + 500_000, role: 'leader', sharedAt: at });
    const follower = (at: number) => reading({ at, uptimeMs: 900, role: 'follower', sharedAt: at });
    const reported = steps(
      follower(10_000),
      leader(20_000),
      follower(30_000),
      leader(40_000),
      follower(50_000),
    );
    expect(reported.flatMap(({ events }) => events)).toEqual([]);
    const { row } = advanceMemberRow(firstRow('zk:2181', 0), leader(20_000));
    const { blindSpots } = memberView(row, 20_000, { serverId: null, lag: null });
    expect(blindSpots.map(({ what }) => what)).toEqual(['sharedAddress']);
  });

  test('does not mistake a member that pauses during a probe for one that restarts', () => {
    const at = (time: number, probeMs: number) =>
      reading({ at: time, probeMs, uptimeMs: time + probeMs - 500 });
    const { row } = advanceMemberRow(
      advanceMemberRow(firstRow('zk:2181', 0), at(10_000, 3)).row,
      at(20_000, 3_800),
    );
    expect(advanceMemberRow(row, at(30_000, 3)).row.starts).toEqual([]);
  });

  test('reports going down and returning in another role once each', () => {
    const reported = steps(
      reading({ at: 1_000 }),
      reading({ at: 2_000, up: false, role: 'down' }),
      reading({ at: 3_000, up: false, role: 'down' }),
      reading({ at: 4_000, role: 'leader' }),
    );
    expect(reported).toEqual([
      { since: 1_000, events: [] },
      { since: 2_000, events: [['memberDown', 'follower', null]] },
      { since: 2_000, events: [] },
      {
        since: 4_000,
        events: [
          ['memberUp', null, 'leader'],
          ['roleChanged', 'follower', 'leader'],
        ],
      },
    ]);
  });

  test('detects a restart between two readings from the uptime', () => {
    const [, second] = steps(reading({ uptimeMs: 500_000 }), reading({ at: 6_000, uptimeMs: 4_000 }));
    expect(second?.events).toEqual([['memberRestarted', 'follower', 'follower']]);
    const [, steady] = steps(reading({ uptimeMs: 500_000 }), reading({ at: 6_000, uptimeMs: 499_500 }));
    expect(steady?.events).toEqual([]);
  });

  test('reports a restart once, even if the member was seen electing in between', () => {
    const before = reading({ uptimeMs: 500_000, elections: 1 });
    const electing = reading({ at: 5_000, role: 'unknown', uptimeMs: null });
    const after = { at: 6_000, uptimeMs: 900, elections: 1 };
    const kinds = (...readings: ProbeReading[]) =>
      steps(...readings).map(({ events }) => events.map(([kind]) => kind));
    expect(kinds(before, electing, reading(after))).toEqual([[], [], ['memberRestarted']]);
    expect(kinds(before, electing, reading({ ...after, elections: 2 }))).toEqual([[], [], []]);
    const down = reading({ at: 5_000, up: false, role: 'down', uptimeMs: null });
    expect(kinds(before, down, reading(after))).toEqual([[], ['memberDown'], ['memberUp']]);
  });

  test('keeps the since time after a hang, and resets it after a restart', () => {
    const before = reading({ at: 1_000, uptimeMs: 500_000, elections: 1 });
    const hung = reading({ at: 5_000, up: false, role: 'down', uptimeMs: null, elections: null });
    const sinceOf = (after: Partial<ProbeReading>) =>
      steps(before, hung, reading({ at: 16_000, ...after })).at(-1)!.since;
    expect(sinceOf({ uptimeMs: 515_000, elections: 1 })).toBe(1_000);
    // The leader hung: the others elected, and it joined them.
    expect(sinceOf({ uptimeMs: 900, elections: 2 })).toBe(1_000);
    expect(sinceOf({ uptimeMs: 900, elections: 1 })).toBe(16_000);
  });

  test('does not report a restart when an election resets the uptime', () => {
    const before = { uptimeMs: 500_000, elections: 1, observerSyncs: 0 };
    const after = { at: 6_000, uptimeMs: 4_000 };
    const kinds = (more: Partial<ProbeReading>) =>
      steps(reading(before), reading({ ...after, ...more }))[1]!.events.map(([kind]) => kind);
    expect(kinds({ elections: 2, observerSyncs: 0 })).toEqual([]);
    expect(kinds({ elections: 1, observerSyncs: 1 })).toEqual([]);
    expect(kinds({ elections: 1, observerSyncs: 0 })).toEqual(['memberRestarted']);
  });

  test('member views match the schema before and after the first reading', () => {
    const row = firstRow('zk1:2181', 5);
    const nowhere = { serverId: null, lag: null };
    expect(memberViewSchema.parse(memberView(row, 9, nowhere))).toMatchObject({
      role: 'unknown',
      up: false,
      source: 'none',
    });
    const read = advanceMemberRow(
      row,
      reading({ ...fromMonitor(new Map([['znode_count', '7']])), at: 8 }),
    ).row;
    const placed = { serverId: '3', lag: { ms: 1_500, atLeast: false } };
    expect(memberViewSchema.parse(memberView(read, 9, placed))).toMatchObject({
      ...placed,
      role: 'follower',
      znodes: 7,
      since: 8,
    });
  });
});
