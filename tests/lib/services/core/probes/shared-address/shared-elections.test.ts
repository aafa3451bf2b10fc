import { expect, test } from 'vitest';
import type { SrvrAnswer } from '@/lib/services/core/command-output/state';
import { readingOf } from '@/lib/services/core/probes/readings/reading';
import { SharedElections } from '@/lib/services/core/probes/shared-address/shared-elections';
import { SharedProbe } from '@/lib/services/core/probes/shared-address/shared-probe';
import { electionsOf } from '@/lib/services/health/timeline/elections';

type Role = 'leader' | 'follower' | 'standalone' | 'looking' | 'down';
/** The member that answers a probe at a second, with its epoch and counter. */
type Answer = readonly [second: number, role: Role, epoch?: number, counter?: number];

/** One run of the console. */
function eventsOf(answers: readonly Answer[]) {
  const probe = new SharedProbe(() => Promise.resolve(true));
  const elections = new SharedElections();
  return answers.flatMap(([second, role, epoch, counter = 0]) => {
    const parts = { up: role !== 'down', role, source: 'srvr', fault: null, blindSpots: [] } as const;
    const zxid = `0x${((BigInt(epoch ?? 0) << 32n) + BigInt(counter)).toString(16)}`;
    const states = epoch === undefined ? [] : [{ zxid, mode: role, version: '3.9.3' } as SrvrAnswer];
    return elections.add(probe.complete(readingOf({ at: second * 1_000, probeMs: 1 }, parts), states, true));
  });
}

const electionsIn = (answers: readonly Answer[]): string[] =>
  eventsOf(answers).map(({ at, from, to }) => `${from} to ${to} at ${at / 1_000}`);

const led: Answer = [0, 'leader', 1, 5];
const leaderless = Array.from({ length: 60 }, (_, minute): Answer => [60 * minute + 10, 'looking']);

test.each<[string, Answer[], string[]]>([
  ['a new leader', [led, [10, 'leader', 2]], ['1 to 2 at 10']],
  [
    'only followers answer',
    [
      [0, 'follower', 1, 5],
      [10, 'follower', 1, 6],
      [20, 'follower', 2, 1],
    ],
    ['1 to 2 at 20'],
  ],
  [
    'two elections',
    [led, [10, 'leader', 2], [20, 'down'], [30, 'leader', 3]],
    ['1 to 2 at 10', '2 to 3 at 30'],
  ],
  ['an hour without a quorum', [led, ...leaderless, [3_600, 'leader', 2]], ['1 to 2 at 3600']],
  [
    'a follower keeps the former epoch',
    [led, [10, 'leader', 2], [20, 'follower', 1, 5], [90, 'follower', 1, 5], [100, 'leader', 2]],
    ['1 to 2 at 10'],
  ],
  [
    'the ensemble has begun again',
    [
      [0, 'leader', 7],
      [70, 'leader', 1],
      [80, 'leader', 2],
    ],
    ['1 to 2 at 80'],
  ],
  [
    'an epoch near the limit',
    [
      [0, 'leader', 0x7f_ff_ff_fe],
      [10, 'leader', 0x7f_ff_ff_ff],
    ],
    ['2147483646 to 2147483647 at 10'],
  ],
])('each election is recorded once: %s', (_, answers, expected) => {
  expect(electionsIn(answers)).toEqual(expected);
});

test.each<[string, Answer[]]>([
  [
    'the first epoch, also after a restart',
    [
      [0, 'leader', 4],
      [10, 'follower', 4, 9],
    ],
  ],
  [
    'a follower that answers before the leader of an idle ensemble',
    [
      [0, 'follower', 1, 5],
      [10, 'follower', 1, 5],
      [20, 'leader', 2],
    ],
  ],
  [
    'a member that lags',
    [
      [0, 'leader', 2, 1],
      [10, 'follower', 1, 5],
      [20, 'leader', 2, 1],
    ],
  ],
  ['a sleep of the console', [led, [900, 'leader', 2]]],
  ['a long time out of reach', [led, [200, 'down'], [400, 'down'], [600, 'leader', 2]]],
  [
    'standalone servers',
    [
      [0, 'standalone', 0, 1],
      [10, 'standalone', 0, 2],
      [20, 'standalone', 3, 1],
    ],
  ],
  ['rebuilt data', [led, [10, 'leader', 10_001]]],
])('no election is recorded for %s', (_, answers) => {
  expect(electionsIn(answers)).toEqual([]);
});

test('the timeline names the leader only if its own address has shown it', () => {
  const events = eventsOf([led, [10, 'leader', 2]]);
  expect(electionsOf([], events)).toEqual([
    { kind: 'election', at: 10_000, until: null, lasts: false, epoch: 2 },
  ]);
  const times = { from: 9_000, fromExact: true, to: null, withoutLeaderMs: null, withoutExact: false };
  const term = { leader: 'zk2:2181', epoch: 2, departure: null, ...times };
  expect(electionsOf([{ term, seenAt: 10_000 }], events)).toMatchObject([{ kind: 'leader', term }]);
});
