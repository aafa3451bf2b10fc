import { expect, test } from 'vitest';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { ImpactRecord, storedImpact } from '@/lib/services/core/probes/impact/record';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../../support/facts';
import { forSeeds, trailsAt } from '../../../health/diagnosis/readings-model';

const silent = { up: false, role: 'down', source: 'none' } as const;
const states = {
  up: { outstanding: 0 },
  noLeader: { role: 'looking' },
  stopped: { ...silent, silence: 'refused' },
  unreachable: { ...silent, silence: 'unreachable' },
} satisfies Record<string, Partial<ProbeReading>>;
type State = keyof typeof states;

const conclusionOf = (state: State) =>
  factsWith({ now: 1, trails: trailsAt([0, 1], (at) => (at === 0 ? {} : states[state])) }).availability;
const conclusions = new Map(Object.keys(states).map((state) => [state, conclusionOf(state as State)]));

const start = 1_700_000_000_000;
const noProbe = () => () => [];
const restarted = (record: ImpactRecord, now: number) =>
  new ImpactRecord(noProbe, storedImpact.parse(JSON.parse(JSON.stringify(record))), now);

function watch(record: ImpactRecord, state: State, from: number, forMs: number, everyMs = 10_000): void {
  for (let at = from; at < from + forMs; at += everyMs)
    record.conclude(at, conclusions.get(state)!, 3 * everyMs, true);
}

test('each outage is recorded within one sample, and time without an answer or a console is left out', () => {
  forSeeds(25, (random, seed) => {
    let record = new ImpactRecord(noProbe);
    const truth = { observedMs: 0, downMs: 0, changes: 0 };
    let now = start + random.int(0, hourMs);
    for (let step = 0; step < 30; step += 1) {
      const state = random.pick(['up', 'up', 'noLeader', 'stopped', 'unreachable', 'away'] as const);
      const forMs = random.int(4, state === 'up' ? 500 : 100) * 10_000;
      if (state === 'away') record = restarted(record, now + forMs);
      else watch(record, state, now, forMs);
      now += forMs;
      truth.changes += 1;
      if (state === 'up' || state === 'noLeader') truth.observedMs += forMs;
      if (state === 'noLeader') truth.downMs += forMs;
      const { ratio, observedMs, downMs } = record.figure(now);
      expect(observedMs, seed).toBeLessThanOrEqual(truth.observedMs);
      expect(truth.observedMs - observedMs, seed).toBeLessThanOrEqual(truth.changes * 10_000);
      expect(Math.abs(downMs - truth.downMs), seed).toBeLessThanOrEqual(truth.changes * 10_000);
      expect(ratio, seed).toBe(observedMs === 0 ? null : 1 - downMs / observedMs);
    }
  });
});

test('an outage leaves the figure after seven days, and the record does not grow', () => {
  const record = new ImpactRecord(noProbe);
  watch(record, 'noLeader', start, 10 * minuteMs, minuteMs);
  watch(record, 'up', start + 10 * minuteMs, 6.9 * dayMs, minuteMs);
  expect(record.figure(0).downMs).toBe(9.5 * minuteMs);
  watch(record, 'up', start + 10 * minuteMs + 6.9 * dayMs, 3 * dayMs, minuteMs);
  expect(record.figure(0)).toMatchObject({ ratio: 1, downMs: 0 });
  expect(7 * dayMs - record.figure(0).observedMs).toBeLessThanOrEqual(hourMs);
  expect(JSON.stringify(record).length).toBeLessThan(6_000);
});

test('a clock that jumps a year ahead and back loses no downtime, and adds none', () => {
  const record = new ImpactRecord(noProbe);
  watch(record, 'noLeader', start, minuteMs);
  watch(record, 'up', start + minuteMs, minuteMs);
  const { downMs } = record.figure(0);
  watch(record, 'up', start + 365 * dayMs, 10 * minuteMs);
  expect(record.figure(0).downMs).toBe(0);
  watch(record, 'up', start + 12 * minuteMs, minuteMs);
  expect(record.figure(0)).toMatchObject({ downMs, observedMs: 160_000 });
});

test('time counts again after a clock that was ahead while no member answered', () => {
  const record = new ImpactRecord(noProbe);
  watch(record, 'unreachable', start + dayMs, minuteMs);
  watch(record, 'up', start, minuteMs);
  expect(record.figure(0)).toEqual({ ratio: 1, observedMs: 50_000, downMs: 0 });
});

test('an outage begins when a connection was lost, if that is known', () => {
  const record = new ImpactRecord(noProbe);
  watch(record, 'up', start, minuteMs);
  record.noteLoss(start + minuteMs - 1_000);
  watch(record, 'noLeader', start + minuteMs, 20_000);
  expect(record.figure(0).downMs).toBe(11_000);
});
