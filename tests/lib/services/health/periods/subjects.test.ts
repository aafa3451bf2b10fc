import { describe, expect, test } from 'vitest';
import { consoleViewer } from '@/lib/access/viewer';
import { startOf } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { openDatabase } from '@/lib/services/core/databases/database';
import { PeriodStore, problemsKeptMax } from '@/lib/services/health/periods/period-store';
import {
  beganOf,
  sinceOf,
  trackPeriods,
  withNewBounds,
  type Period,
} from '@/lib/services/health/periods/periods';
import { problemEntriesOf } from '@/lib/services/health/timeline/problem-entries';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { expectLinear } from '../../../../support/work';

/** The pages and the timeline give a problem one colour and one start, also when thousands begin at once. */

const start = Date.UTC(2026, 10, 22, 12, 0, 0);
const at = (seconds: number): number => start + seconds * 1_000;
const down = (target: string, more: Partial<Problem> = {}): Problem => ({
  kind: 'dubbo',
  tone: 'danger',
  member: null,
  target,
  since: start,
  value: 1,
  against: null,
  isCertain: true,
  words: { en: `${target} has no provider` },
  origin: { place: { path: '/dubbo', count: 0, watches: null }, client: null },
  ...more,
});
const newStore = () => new PeriodStore(openDatabase(':memory:', metricsMigrations));
const all = { from: 0, to: Infinity, limit: 100_000 };

/** Diagnoses every 10 s, as the recorder does. Returns what the pages and the timeline show at the end. */
function follow(...rounds: Problem[][]) {
  const store = newStore();
  let tracked: Period[] = [];
  let current: Problem[] = [];
  const end = at((rounds.length - 1) * 10);
  rounds.forEach((found, index) => {
    const now = at(index * 10);
    current = found
      .map((one) => ({ ...one, since: sinceOf(one, tracked, now, -Infinity) }))
      .map((one) => ({ ...one, began: beganOf(one, tracked, now, -Infinity) }));
    tracked = trackPeriods(tracked, current, now);
    store.put('c', tracked);
  });
  const entries = problemEntriesOf(store.list('c', all), current, consoleViewer, end);
  return { current, entries };
}

test('a subject keeps one start when its wording, counts and severity change', () => {
  const later = down('order-service', {
    tone: 'warn',
    since: at(15),
    words: { en: 'order-service has one provider' },
    origin: { place: { path: '/services', count: 0, watches: null }, client: null },
  });
  const rounds = [[down('order-service')], [down('order-service')], ...Array<Problem[]>(9).fill([later])];
  const { current, entries } = follow(...rounds);
  expect(current).toMatchObject([{ since: start, tone: 'warn' }]);
  expect(entries).toMatchObject([{ at: start, lasts: true, problem: current[0] }]);
  expect(follow(...rounds, []).entries).toMatchObject([
    {
      at: start,
      until: at(100),
      problem: { tone: 'danger', words: { en: 'order-service has no provider' } },
    },
  ]);
});

test('an outage lasts only while its subject is down, not during a finding before or after it', () => {
  const lagging = Array<Problem[]>(6).fill([down('broker 3', { tone: 'warn' })]);
  const outage = Array<Problem[]>(6).fill([down('broker 3', { tone: 'warn', isDown: true })]);
  expect(follow(...lagging, ...outage).current).toMatchObject([{ since: at(60), began: at(60) }]);
  const { entries } = follow(...lagging, ...outage, ...lagging, []);
  expect(entries.filter((one) => one.kind === 'problem' && one.problem.isDown)).toMatchObject([
    { at: at(60), until: at(110) },
  ]);
  expect(entries).toHaveLength(3);
});

test('subjects do not take each other’s times', () => {
  const order = down('order-service');
  const stock = down('acme-stock', { since: at(20) });
  expect(follow([order], [order], [order, stock], [stock]).entries).toMatchObject([
    { at: at(20), lasts: true, problem: { target: 'acme-stock' } },
    { at: start, until: at(20), problem: { target: 'order-service' } },
  ]);
});

test.each<[string, Partial<Problem>, Partial<Problem>]>([
  ['returns within a minute', { kind: 'noLeader' }, { since: at(20) }],
  ['becomes a warning', { kind: 'slowWrites' }, { tone: 'warn' }],
  ['is measured against yesterday', { kind: 'moreZnodes', since: at(-86_400) }, {}],
])('a problem that %s has the colour and the start of its timeline entry', (_, first, change) => {
  const one = down('', { target: undefined, ...first });
  const again = { ...one, ...change };
  const { current, entries } = follow([one], [], [again], [again]);
  expect([startOf(current[0]!), current[0]!.since]).toEqual([start, again.since]);
  expect(entries).toMatchObject([{ at: start, lasts: true, problem: { tone: again.tone } }]);
});

describe('a storm', () => {
  const storm = (size: number, since = start) =>
    Array.from({ length: size }, (_, index) => down(`app-${index}`, { affected: index, since }));
  const ended = (problem: Problem): Period => {
    const end = problem.since + 60_000;
    return { problem, began: problem.since, seen: end, ended: end };
  };

  test('is listed with its worst problems, and leaves the earlier history', async () => {
    const store = newStore();
    const earlier = ended(down('order-service', { since: at(-3_600) }));
    store.put('c', [earlier, ...storm(problemsKeptMax + 1_000).map(ended)]);
    await store.prune(at(600));
    expect(store.list('c', { ...all, limit: 200 }).at(-1)).toEqual(earlier);
    const entries = problemEntriesOf(store.list('c', all), [], consoleViewer, at(600));
    expect(entries.map((one) => one.kind === 'problem' && [one.problem.target, one.more])).toEqual([
      ...Array.from({ length: 9 }, (_, index) => [`app-${2_999 - index}`, undefined]),
      ['app-2990', 2_990],
      ['order-service', undefined],
    ]);
  });

  test('never removes a problem that lasts from the store', async () => {
    const store = newStore();
    const lasting = { ...ended(down('order-service', { since: at(-600) })), ended: null };
    const later = Array.from({ length: problemsKeptMax + 5 }, (_, index) =>
      down('flapping', { since: at(index * 600) }),
    );
    store.put('c', [lasting, ...later.map(ended)]);
    await store.prune(start);
    expect(store.open('c')).toEqual([lasting]);
    expect(store.list('c', all)).toHaveLength(problemsKeptMax + 1);
  });

  test('costs linear work when it begins, lasts and ends', () => {
    expectLinear(200, (size) => {
      const found = storm(size);
      return () => {
        const begun = trackPeriods([], found, start);
        for (const one of found) beganOf({ ...one, since: sinceOf(one, begun, at(10), 0) }, begun, at(10), 0);
        const halved = trackPeriods(begun, found.slice(size / 2), at(10));
        withNewBounds(begun, halved);
        problemEntriesOf(halved, found, consoleViewer, at(10));
      };
    });
  });
});
