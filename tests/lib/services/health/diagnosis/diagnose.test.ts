import { describe, expect, test } from 'vitest';

import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Baseline } from '@/lib/services/health/diagnosis/evidence/baselines';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

const minute = 60_000;
const now = 10 * minute;

/** Creates a reading every 10 seconds for five minutes. `at` builds each one from its index. */
function trail(name: string, at: (index: number) => Partial<ProbeReading>): MemberTrail {
  const readings = Array.from({ length: 31 }, (_, index): ProbeReading => ({
    ...nothingMeasured,
    at: now - (30 - index) * 10_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    probeMs: 2,
    fault: null,
    blindSpots: [],
    ...at(index),
  }));
  return { name, readings };
}

/** Ten log writes between two readings. From reading `from` on, each takes `slow` ms longer. */
const writes =
  (slow: number, from = 0) =>
  (index: number) => ({
    fsyncCount: index * 10,
    fsyncSumMs: index * 10 * 4 + Math.max(0, index - from) * 10 * slow,
  });

const judged = (trails: readonly MemberTrail[], baselines: readonly Baseline[] = []) =>
  diagnose(factsWith({ now, trails, baselines }));

describe('a diagnosis', () => {
  test('finds no problem in a healthy ensemble', () => {
    const calm = ['zk1', 'zk2', 'zk3'].map((name) => trail(name, writes(0)));
    expect(judged(calm)).toEqual([]);
  });

  test('names the member with a slow disk, the start time and the other members’ latency', () => {
    const trails = [trail('zk1', writes(1_500, 10)), trail('zk2', writes(0)), trail('zk3', writes(0))];
    expect(judged(trails)).toMatchObject([
      {
        kind: 'slowDisk',
        tone: 'danger',
        member: 'zk1',
        since: now - 200_000,
        value: 1_504,
        against: 4,
        isCertain: true,
      },
    ]);
  });

  test('forgets a slow disk that has recovered', () => {
    const recovered = trail('zk1', (index) => ({
      fsyncCount: index * 10,
      fsyncSumMs: Math.min(index, 20) * 15_000 + index * 40,
    }));
    expect(judged([recovered, trail('zk2', writes(0))])).toEqual([]);
  });

  test('distinguishes a hanging member from slow writes', () => {
    const updates = (index: number) => ({ updateCount: index * 10, updateSumMs: index * 10 * 900 });
    const hangs = trail('zk1', (index) => ({ ...updates(index), probeMs: index > 20 ? 1_200 : 2 }));
    expect(judged([hangs, trail('zk2', () => ({}))])).toMatchObject([
      { kind: 'hangs', member: 'zk1', since: now - 100_000, tone: 'danger' },
    ]);
    expect(judged([trail('zk1', updates), trail('zk2', () => ({}))])).toMatchObject([
      { kind: 'slowWrites', member: 'zk1', value: 900 },
    ]);
  });

  test('detects a member that hangs intermittently, but not a single slow probe', () => {
    const often = trail('zk1', (index) => ({ probeMs: index > 15 && index % 2 === 0 ? 900 : 3 }));
    expect(judged([often, trail('zk2', () => ({}))])).toMatchObject([
      { kind: 'hangs', member: 'zk1', since: now - 150_000, value: 900, against: 2 },
    ]);
    const once = trail('zk1', (index) => ({ probeMs: index === 29 ? 900 : 3 }));
    expect(judged([once, trail('zk2', () => ({}))])).toEqual([]);
  });

  test('names a member that is not serving while others are, but ignores a short election', () => {
    const looking = (name: string, from: number) =>
      trail(name, (index) => (index >= from ? { role: 'looking' } : {}));
    expect(judged([looking('zk1', 10), trail('zk2', () => ({}))])).toMatchObject([
      { kind: 'notServing', member: 'zk1', since: now - 200_000 },
    ]);
    expect(judged([looking('zk1', 10), looking('zk2', 10)]).map(({ kind }) => kind)).toEqual(['noLeader']);
    const all = [looking('zk1', 5), looking('zk2', 25), looking('zk3', 25)];
    expect(judged(all)).toMatchObject([{ kind: 'noLeader' }, { kind: 'notServing', member: 'zk1' }]);
    // With a full disk it closes some connections without an answer.
    const full = trail('zk1', (index) =>
      index < 10 ? {} : { role: index % 2 === 0 ? 'unknown' : 'looking' },
    );
    expect(judged([full, trail('zk2', () => ({}))])).toMatchObject([
      { kind: 'notServing', since: now - 200_000 },
    ]);
    // It hangs briefly, or is elected and fails at once. After that no member serves.
    for (const moment of [{ up: false, role: 'down' }, { role: 'leader' }] as const) {
      const mostly = trail('zk1', (index) => (index < 10 ? {} : index === 26 ? moment : { role: 'looking' }));
      expect(judged([mostly, looking('zk2', 25)])).toMatchObject([
        { kind: 'noLeader', words: { members: 'zk1' } },
        { kind: 'notServing', member: 'zk1', since: now - 200_000 },
      ]);
    }
    const refuses = trail('zk1', () => ({ role: 'unknown' }));
    expect(judged([refuses, trail('zk2', () => ({}))])).toEqual([]);
    expect(judged([looking('zk1', 29), trail('zk2', () => ({}))])).toEqual([]);
  });

  test('reports rejected clients, open files near the limit and watch storms', () => {
    const busy = trail('zk1', (index) => ({
      rejectedConnections: index < 25 ? 7 : 7 + (index - 24) * 3,
      openFiles: 9_000,
      openFilesMax: 10_000,
      notifications: index * 60_000,
    }));
    const found = judged([busy]);
    expect(found.map(({ kind, value }) => [kind, value])).toEqual([
      ['filesNearLimit', 9_000],
      ['watchStorm', 6_000],
      ['refusesClients', 18],
    ]);
  });

  test('compares with an hour and a day ago', () => {
    const grown = trail('zk1', () => ({ connections: 515, znodes: 200_000, watches: 900 }));
    const hour = { at: now - 60 * minute, figures: { connections: 500, znodes: 300, watches: 10 } };
    const day = { at: now - 1_440 * minute, figures: { connections: 14, znodes: 290, watches: 10 } };
    expect(judged([grown], [hour, day]).map(({ kind, since, against }) => [kind, since, against])).toEqual([
      ['moreConnections', day.at, 14],
      ['moreZnodes', hour.at, 300],
    ]);
  });

  test('reports nothing across a restart, which resets the counters', () => {
    const restarted = trail('zk1', (index) =>
      index < 30 ? writes(0)(index) : { fsyncCount: 1, fsyncSumMs: 900 },
    );
    expect(judged([restarted])).toEqual([]);
  });
});
