import { afterEach, describe, expect, test, vi } from 'vitest';
import { LeaderClock } from '@/lib/data/history/leader-clock';
import * as thin from '@/lib/data/history/thin';
import { HistoryWriter } from '@/lib/data/history/writer';
import { Rewind } from '@/lib/services/history/changes/rewind';
import * as undoPlan from '@/lib/services/history/changes/undo-plan';
import { Coverage } from '@/lib/services/history/recorder/coverage';
import { WatchRecorder } from '@/lib/services/history/recorder/watching/watch-recorder';
import { Random } from '../../../../sim/random';
import { extended } from '../../../../support/extended';
import { runModel, troubles, type Trouble } from './model/run';
import { longTest } from '../../../../support/wait';

/**
 * Checks every query about the past, and every undo, against a model (docs/develop/testing.md). `HISTORY_SEEDS=100..199` runs
 * other seeds, each with its own injected failures.
 *
 * Each answer must be right, refused or marked.
 */

type Scene = readonly [seed: number, troubles: readonly Trouble[]];

const usual: readonly Scene[] = [
  [227, ['chroot', 'killed', 'leader']],
  [2, ['hot']],
  [3, ['gap', 'behind']],
  [4, ['full']],
  [5, ['ahead', 'leader']],
  [6, ['watch', 'hot', 'gap']],
  [7, ['subtree', 'chroot']],
];

function asked(range: string): Scene[] {
  const [first = 1, last = first] = range.split('..').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => {
    const random = new Random(first + index);
    return [first + index, troubles.filter(() => random.chance(0.2))];
  });
}

const range = process.env.HISTORY_SEEDS;
/** With only these, the history is complete. */
const harmless: readonly Trouble[] = ['chroot', 'killed', 'leader'];

test.each(range === undefined ? usual : asked(range))('seed %i with %j', longTest, async (seed, chosen) => {
  const { faults, right, unsure } = await runModel(seed, chosen);
  expect(faults).toEqual([]);
  // Marking every answer as uncertain must not pass the test.
  expect(right).toBeGreaterThan(range === undefined ? 200 : 30);
  if (chosen.every((trouble) => harmless.includes(trouble))) expect(unsure).toBe(0);
});

describe('the model detects an injected bug', extended, () => {
  afterEach(() => void vi.restoreAllMocks());

  const { thinned } = thin;
  const { planUndo } = undoPlan;
  const { takeAway } = Rewind.prototype;
  const { settle } = WatchRecorder.prototype;
  const { add } = HistoryWriter.prototype;

  const bugs: readonly (readonly [string, Scene, RegExp, () => void])[] = [
    [
      'a thinned minute counts as exact',
      [2, ['hot']],
      /^read of \/t\/hot/,
      () =>
        vi.spyOn(Rewind.prototype, 'takeAway').mockImplementation(function (this: Rewind, change) {
          takeAway.call(this, { ...change, thinned: 0 });
        }),
    ],
    [
      'thinning does not distinguish sessions',
      [2, ['hot']],
      /^list of (a|the znodes of a) session/,
      () =>
        vi.spyOn(thin, 'thinned').mockImplementation((changes) => {
          const sessions = new Map(changes.map(({ id, session }) => [id, session]));
          const kept = thinned(changes.map((change) => ({ ...change, session: 1n })));
          return kept.map((change) => ({ ...change, session: sessions.get(change.id)! }));
        }),
    ],
    [
      'changes keep the time of the leader',
      [3, ['behind']],
      /^read of/,
      () => vi.spyOn(LeaderClock.prototype, 'date').mockImplementation(({ leaderMs }) => leaderMs),
    ],
    [
      'a gap is not recorded',
      [3, ['gap']],
      /^(read|list) of/,
      () =>
        vi.spyOn(HistoryWriter.prototype, 'add').mockImplementation(function (this: HistoryWriter, change) {
          if (change.kind !== 'gap') add.call(this, change);
        }),
    ],
    [
      'ACL changes that watches miss are not detected',
      [6, ['watch']],
      /^read of the ACL/,
      () =>
        vi.spyOn(WatchRecorder.prototype, 'settle').mockImplementation(function (this: WatchRecorder) {
          return settle.call(this, { stats: [] });
        }),
    ],
    [
      'unwatched znodes count as unchanged',
      [7, ['subtree']],
      /^read of/,
      () => vi.spyOn(Coverage.prototype, 'of').mockReturnValue('all'),
    ],
    [
      'undo overwrites a later change',
      [1, []],
      /^undo of the/,
      () =>
        vi.spyOn(undoPlan, 'planUndo').mockImplementation((change, now) => {
          if (change.after !== null && typeof now === 'object' && now !== null)
            Object.assign(change.after, { version: now.version, aversion: now.aversion });
          return planUndo(change, now);
        }),
    ],
  ];

  test.each(bugs)('%s', longTest, async (_, [seed, chosen], fault, plant) => {
    plant();
    const { faults } = await runModel(seed, chosen, (found) => found.some((one) => fault.test(one)));
    expect(faults).toContainEqual(expect.stringMatching(fault));
  });
});
