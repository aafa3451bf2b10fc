import { expect, test } from 'vitest';
import type { TimelineEntry } from '@/lib/api/timeline';
import { withRestarts } from '@/lib/services/health/timeline/restart-entries';
import { planWith, stepOf } from '../../../../support/restart-plans';

const away = (member: string, at: number, until: number | null): TimelineEntry => ({
  kind: 'member',
  what: 'away',
  member,
  role: null,
  at,
  until,
  lasts: until === null,
});
const election = (at: number): TimelineEntry => ({
  kind: 'leader',
  at,
  until: null,
  lasts: false,
  before: 'zk2',
  term: {
    leader: 'zk1',
    epoch: 2,
    from: at,
    fromExact: true,
    to: null,
    withoutLeaderMs: null,
    withoutExact: false,
    departure: null,
  },
});
const steps = [stepOf('zk1', 'follower', 100_000, 150_000), stepOf('zk2', 'leader', 200_000, 230_000)];
const seen = { now: 400_000, showsAuthor: true };

test('a restart is one entry, and only the events that it caused belong to it', () => {
  const plan = planWith(steps, { state: 'done', endedAt: 230_000 });
  const caused = [away('zk1', 101_000, 145_000), away('zk2', 201_000, 220_000), election(202_000)];
  const unrelated = [away('zk3', 110_000, 120_000), election(120_000), away('zk1', 300_000, 310_000)];
  const entries = withRestarts([...caused, ...unrelated], [plan], seen);
  expect(entries.filter(({ partOf }) => partOf === undefined)).toEqual([
    ...unrelated,
    {
      kind: 'restart',
      at: 100_000,
      until: 230_000,
      lasts: false,
      restart: { id: 'plan', state: 'done', by: 'sam', done: 2, total: 2 },
    },
  ]);
  expect(withRestarts([], [plan], { ...seen, showsAuthor: false })).toMatchObject([
    { restart: { by: null } },
  ]);
});

test('a member that did not return in time keeps its own entry', () => {
  const open = [stepOf('zk1', 'follower', 100_000)];
  const partOf = (state: 'running' | 'stopped') =>
    withRestarts([away('zk1', 101_000, null)], [planWith(open, { state })], seen)[0]!.partOf;
  expect([partOf('running'), partOf('stopped')]).toEqual(['plan', undefined]);
});
