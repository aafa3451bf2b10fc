import { expect, test } from 'vitest';
import { severityRankOf } from '@/components/layout/cluster-list';
import type { ProblemKind } from '@/lib/api/problem-kinds';

const problem = { member: null, since: 0, value: 900, against: 4, isCertain: true } as const;
const health = (found: { kind: ProblemKind; tone: 'warn' | 'danger' } | null) => ({
  ...{ at: 0, members: 3, down: [], leader: 'zk1', looking: false },
  problem: found && { ...problem, ...found },
});

test('the start page has the worst cluster first', () => {
  const standing = {
    silent: health({ kind: 'noneAnswers', tone: 'danger' }),
    leaderless: health({ kind: 'noLeader', tone: 'danger' }),
    oneDown: health({ kind: 'memberDown', tone: 'danger' }),
    grave: health({ kind: 'slowDisk', tone: 'danger' }),
    slow: health({ kind: 'slowDisk', tone: 'warn' }),
    unread: null,
    well: health(null),
  };
  const order = Object.entries(standing)
    .reverse()
    .sort(([, left], [, right]) => severityRankOf({ health: left }) - severityRankOf({ health: right }))
    .map(([name]) => name);
  expect(order).toEqual(Object.keys(standing));
});
