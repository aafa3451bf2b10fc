import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { PeriodStore } from '@/lib/services/health/periods/period-store';
import { sinceOf, trackPeriods, withNewBounds, type Period } from '@/lib/services/health/periods/periods';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';

/** A row of the history has the text that was true at its start. */

let host: ServicesHost;
beforeEach(() => {
  host = startServices([cluster('a', [1])]);
});
afterEach(() => host.stop());

const start = Date.UTC(2026, 10, 22, 12, 0, 0);
const at = (seconds: number): number => start + seconds * 1_000;
const problem = (kind: Problem['kind'], more: Partial<Problem>): Problem => ({
  kind,
  tone: 'danger',
  member: null,
  since: start,
  value: 1,
  against: 3,
  isCertain: true,
  ...more,
});
const electing = problem('noLeader', { value: 3, words: { lost: 'no', some: 'no', members: '' } });
const lost = problem('noLeader', { words: { lost: 'yes', some: 'yes', members: 'zk1, zk2' } });
const down = (how: string, since = start): Problem =>
  problem('memberDown', { member: 'zk1', since, words: { how } });
const times = (count: number, one: Problem | null): (Problem | null)[] => Array(count).fill(one);

let runs = 0;
/** Diagnoses every 10 s, and stores the periods as the recorder does. Returns them oldest first. */
function recorded(found: readonly (Problem | null)[]): Period[] {
  const store = new PeriodStore(metricsDatabase());
  const id = `run-${(runs += 1)}`;
  let tracked: Period[] = [];
  [...found, null].forEach((one, index) => {
    const before = tracked;
    tracked = trackPeriods(before, one ? [one] : [], at(index * 10), -Infinity, ({ kind, member }) =>
      store.last(id, kind, member),
    );
    store.put(id, withNewBounds(before, tracked));
  });
  return store.list(id, { from: 0, to: at(86_400), limit: 100 }).reverse();
}

const history = (...found: (Problem | null)[][]): string[] =>
  recorded(found.flat()).map(
    (one) => `${(one.began - start) / 1_000}–${(one.ended! - start) / 1_000} ${sentenceOf(one.problem)}`,
  );
const electingText = sentenceOf(electing);
const lostText = sentenceOf(lost);

test('the election that ends a lost quorum does not replace its text', () => {
  expect(history(times(6, lost), times(1, electing))).toEqual([`0–60 ${lostText}`]);
});

test('a member that is found to work at the end of its silence has not worked since its start', () => {
  const working = problem('outOfReach', { member: 'zk1', tone: 'warn', words: { how: 'refused' } });
  const rows = recorded([...times(7, down('refused')), ...times(2, working)]);
  expect(rows.map(({ problem: { kind }, began }) => [kind, began])).toEqual([
    ['memberDown', start],
    ['outOfReach', at(60)],
  ]);
});

test('a quorum that is lost during an election has its own start, however brief it is', () => {
  expect(history(times(12, electing), times(2, lost))).toEqual([
    `0–120 ${electingText}`,
    `120–130 ${lostText}`,
  ]);
});

test('a member that fails in another way gets another row if that lasts', () => {
  const growing = (how: string, count: number, from: number): Problem[] =>
    Array.from({ length: count }, (_, index) => ({ ...down(how), value: (from + index) * 10_000 }));
  const refused = '0–60 zk1 does not answer: its port refuses connections';
  expect(history(growing('refused', 6, 0), growing('closes', 1, 6))).toEqual([refused]);
  expect(history(growing('refused', 6, 0), growing('noAddress', 6, 6))).toEqual([
    refused,
    '60–110 zk1 does not answer: its host name does not resolve',
  ]);
});

test('a problem that was hidden for minutes neither overwrites nor repeats its earlier row', () => {
  const first = [times(4, down('refused')), times(12, null)];
  expect(history(...first, times(2, down('refused')))).toEqual([`0–170 ${sentenceOf(down('refused'))}`]);
  expect(history(...first, times(2, down('hangs')))).toEqual([
    `0–30 ${sentenceOf(down('refused'))}`,
    `160–170 ${sentenceOf(down('hangs'))}`,
  ]);
});

test('another znode has its own start, and a rising figure makes no new row', () => {
  const quota = (path: string, since: number, value: number): Problem =>
    problem('quotaZnodesNearLimit', {
      since,
      value,
      against: 100,
      origin: { place: { path, count: 0, watches: null }, client: null },
    });
  const rows = recorded([
    quota('/a', start, 91),
    ...times(5, quota('/a', start, 92)),
    ...times(5, quota('/b', at(55), 99)),
  ]);
  expect(rows.map((one) => [one.began, one.problem.origin?.place?.path, one.problem.value])).toEqual([
    [start, '/a', 92],
    [at(55), '/b', 99],
  ]);
});

test('an application’s other finding is another row, but its other figures are not', () => {
  const kafka = (en: string): Problem => problem('kafka', { words: { en, named: 'yes', others: 'no' } });
  const lagging = [times(4, kafka('A move has taken 59 s')), times(4, kafka('A move has taken 1 min 39 s'))];
  expect(history(...lagging, times(4, kafka('There is no controller')))).toEqual([
    '0–80 A move has taken 59 s',
    '80–110 There is no controller',
  ]);
});

test('the worst value is that of the highest severity, and may be the lowest', () => {
  const slow = (tone: Problem['tone'], value: number): Problem => problem('slowWrites', { tone, value });
  expect(recorded([slow('danger', 900), slow('warn', 950)])[0]!.problem.tone).toBe('danger');
  const gone = (value: number): Problem => problem('clientsGone', { value, against: 220 });
  expect(history([gone(27), gone(3), gone(100)])).toEqual(['0–20 Connections fell from 220 to 3']);
});

test('a start that is corrected to an earlier time moves the row, and one that drifts later does not', () => {
  const rows = recorded([lost, { ...lost, since: at(-45) }, { ...lost, since: at(15), value: 1 }]);
  expect(rows.map((one) => [one.began, one.problem.since])).toEqual([[at(-45), at(-45)]]);
});

test('the end of a problem is stored although another with the same start has already ended', () => {
  const both = trackPeriods([], [lost, down('refused')], start);
  const one = trackPeriods(both, [lost], at(10));
  expect(withNewBounds(one, trackPeriods(one, [lost], at(20)))).toEqual([]);
  expect(withNewBounds(one, trackPeriods(one, [], at(20)))).toMatchObject([{ problem: lost, ended: at(10) }]);
});

test('after a restart, a problem keeps the start of its first phase', () => {
  const [, later] = recorded([...times(12, electing), lost]);
  expect(sinceOf({ ...lost, since: at(131) }, [later!], at(135), at(130))).toBe(start);
});

test('rows never overlap, and each has the text of the diagnosis at its start', async () => {
  const step = fc.tuple(fc.integer({ min: 1, max: 9 }), fc.constantFrom(electing, lost, null));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 10 }), (steps) => {
      const found = [electing, ...steps.flatMap(([count, one]) => times(count, one))];
      const rows = recorded(found);
      rows.forEach(({ began, problem: shown }, index) => {
        expect(sentenceOf(shown)).toBe(sentenceOf(found[(began - start) / 10_000]!));
        expect(began).toBeGreaterThanOrEqual(rows[index - 1]?.ended ?? start);
      });
      expect(rows.at(-1)!.ended).toBe(at(found.findLastIndex((one) => one !== null) * 10));
    }),
    { seed: 117 },
  );
});
