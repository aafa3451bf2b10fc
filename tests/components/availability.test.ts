import { expect, test } from 'vitest';
import { minuteRuns, unknownMsOf } from '@/components/overview/availability-minutes';
import { percentOf } from '@/components/ui/availability';
import type { EpisodeView } from '@/lib/api/availability';
import { Random } from '../sim/random';

const minute = 60_000;
const episode = (kind: EpisodeView['kind'], from: number, to: number, isOutage = false): EpisodeView => ({
  kind,
  member: null,
  from,
  to,
  isOutage,
});

test('the strip has 60 minutes, shows each episode, and never shows unobserved time as good', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = new Random(seed);
    const to = 100 * minute + random.int(0, minute);
    const gap = { from: random.int(45 * minute, 80 * minute), to: random.int(80 * minute, 99 * minute) };
    const observed = [
      { from: 0, to: gap.from },
      { from: gap.to, to: to - random.int(0, 10_000) },
    ];
    const from = random.int(42 * minute, gap.from - 6_000);
    const stall = episode('stall', from, from + 6_000, true);
    const runs = minuteRuns({ from: to - 60 * minute, to, observed, episodes: [stall] });
    const minutes = runs.flatMap((run) =>
      run.minutes.map((state, index) => ({ state, at: run.from + index * minute })),
    );
    expect(minutes, `seed ${seed}`).toHaveLength(60);
    const unobserved = minutes.filter(({ at }) => at >= gap.from && at + minute <= gap.to);
    expect(
      unobserved.filter(({ state }) => state !== 'unknown'),
      `seed ${seed}`,
    ).toEqual([]);
    expect(
      runs.filter(({ kind }) => kind === 'trouble').map(({ episodes }) => episodes),
      `seed ${seed}`,
    ).toEqual([[stall]]);
    expect(minutes.at(-1)!.state, `seed ${seed}`).toBe('good');
  }
});

test('an outage is red, and probes that fail while the console is cut off are unknown', () => {
  const episodes = [
    episode('noLeader', 56.2 * minute, 56.4 * minute, true),
    episode('unanswered', 58.1 * minute, 58.9 * minute),
  ];
  const runs = minuteRuns({ from: 0, to: 60 * minute, observed: [{ from: 0, to: 58 * minute }], episodes });
  expect(runs.flatMap(({ minutes }) => minutes).slice(-5)).toEqual([
    'good',
    'danger',
    'good',
    'unknown',
    'unknown',
  ]);
});

test('a silence is unknown for its length, unless the members showed afterwards that they had worked', () => {
  const hour = { from: 0, to: 60 * minute, episodes: [episode('unanswered', 57 * minute, 59 * minute)] };
  const unknown = [
    { from: 0, to: 57 * minute },
    { from: 59 * minute, to: 60 * minute },
  ];
  const shown = (observed: typeof unknown) => [
    ...minuteRuns({ ...hour, observed })
      .flatMap(({ minutes }) => minutes)
      .slice(-4),
    unknownMsOf({ ...hour, observed }),
  ];
  expect(shown(unknown)).toEqual(['good', 'unknown', 'unknown', 'good', 2 * minute]);
  expect(shown([{ from: 0, to: 60 * minute }])).toEqual(['good', 'good', 'good', 'good', 0]);
});

test('only a cluster without downtime has 100%', () => {
  const ratios = [1, 1 - 3_000 / (7 * 86_400_000), 0.99935, 0.29, 0];
  expect(ratios.map((ratio) => percentOf(ratio, 'en'))).toEqual(['100', '99.999', '99.93', '29', '0']);
});
