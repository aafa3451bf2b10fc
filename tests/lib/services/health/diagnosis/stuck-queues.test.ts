import { expect, test } from 'vitest';
import type { Stat } from '@/lib/protocol/data';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import {
  backlogSince,
  newQueueUse,
  updateQueueUse,
  type QueueUse,
} from '@/lib/services/health/diagnosis/analysis/queue-uses';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

const minute = 60_000;
const now = 100 * minute;

/** The Stat of a parent that has had `added` children in total and has `entries` now. */
const statOf = (added: number, entries: number): Stat =>
  ({ cversion: 2 * added - entries, numChildren: entries }) as Stat;

/** A queue first seen half a minute ago, with 50 of its 200 entries left. */
const seen = (oldest: number): QueueUse =>
  newQueueUse('/jobs/render', statOf(200, 50), now - oldest, now - minute / 2);

const judged = (...queues: QueueUse[]) => diagnose(factsWith({ now, trails: [], queues }));

test('reports a growing queue without consumers and its rate, first as a note', () => {
  const [problem, ...others] = judged(updateQueueUse(seen(2 * minute), statOf(260, 110), now));
  expect(others).toEqual([]);
  expect(problem).toMatchObject({ tone: 'note', since: now - 2 * minute });
  expect(sentenceOf(problem!)).toBe(
    'No client is consuming /jobs/render: 110 entries are waiting, and 120 more arrive each minute',
  );
  const client = { address: '10.0.0.7:50123', session: '0x7', count: 5, isCertain: true };
  const withWriter = { ...problem!, origin: { place: problem!.origin!.place, client } };
  expect(nextStepOf(withWriter)).toMatch(/^10\.0\.0\.7:50123 writes there\. Check whether/);
  expect(judged(updateQueueUse(seen(20 * minute), statOf(260, 110), now))).toMatchObject([{ tone: 'warn' }]);
});

test.each<[string, QueueUse]>([
  ['a client consumes entries', updateQueueUse(seen(20 * minute), statOf(260, 109), now)],
  ['nothing is added', updateQueueUse(seen(20 * minute), statOf(200, 50), now)],
  ['its oldest entry is new', updateQueueUse(seen(minute / 2), statOf(260, 110), now)],
  ['it was deleted', updateQueueUse(seen(20 * minute), null, now)],
  ['it was seen only once', seen(20 * minute)],
])('does not report a queue if %s', (_, use) => expect(judged(use)).toEqual([]));

test('growth in persistent znodes triggers a search for queues, but growth in ephemerals does not', () => {
  const trail = (counts: readonly (readonly [znodes: number, ephemerals: number])[]) => {
    const readings = counts.map(([znodes, ephemerals], index): ProbeReading => ({
      ...nothingMeasured,
      up: true,
      role: 'follower',
      source: 'mntr',
      probeMs: 1,
      fault: null,
      at: now - (counts.length - 1 - index) * 10_000,
      blindSpots: [],
      znodes,
      ephemerals,
    }));
    return [{ name: 'zk1', readings }];
  };
  expect(backlogSince(trail([[500, 0], [480, 0], [490, 0], [500, 0]]), now)).toBe(now - 20_000); // prettier-ignore
  expect(backlogSince(trail([[500, 0], [600, 100], [700, 195]]), now)).toBe(null); // prettier-ignore
  expect(backlogSince(trail([]), now)).toBe(null);
});
