import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultPace, fastestPace, PaceControl, type Pace } from '@/lib/data/subtree/pace-control';

/** Simulates a scan that shares one member with other clients. The member's counters include both. */

interface Phase {
  readonly forMs: number;
  readonly othersPerSecond?: number;
  readonly outstanding?: number;
  readonly latencyMs?: number;
  readonly roundTripMs?: number;
  readonly isSilent?: boolean;
}

const member = fc.record({
  capacityPerSecond: fc.integer({ min: 5_000, max: 300_000 }),
  receivedBefore: fc.integer({ min: 0, max: 10_000_000 }),
  connections: fc.integer({ min: 1, max: 2_000 }),
  roundTripMs: fc.integer({ min: 1, max: 80 }),
  leadMs: fc.integer({ min: 2_000, max: 5_000 }),
});
type Member = typeof member extends fc.Arbitrary<infer Value> ? Value : never;

const stepMs = 10;

/** Returns the pace at each step of each phase. */
function simulate(given: Member, phases: readonly Phase[]): Pace[][] {
  const control = new PaceControl();
  let [now, dueAt, own, received] = [0, 0, 0, given.receivedBefore];
  let latencySum = received * 0.4;
  return phases.map((phase) =>
    Array.from({ length: Math.round(phase.forMs / stepMs) }, () => {
      const { othersPerSecond = 0, outstanding = 0, latencyMs = 0.4, roundTripMs = 0 } = phase;
      if (now >= dueAt) {
        const averageLatencyMs = Number((latencySum / Math.max(1, received)).toFixed(4));
        const counts = { received: Math.round(received), connections: given.connections, outstanding };
        const report = { atMs: now, ...counts, averageLatencyMs, own: { least: own, most: own } };
        if (phase.isSilent !== true) control.noteReport('zk1', report);
        control.decide(now);
        dueAt = now + (control.needsReport ? 150 : 400);
      }
      const pace = control.paceAt(now);
      const sent = Math.round((Math.min(pace.readsPerSecond, given.capacityPerSecond) * stepMs) / 1_000);
      // Each session pings every ten seconds.
      const all = sent + ((othersPerSecond + given.connections / 10) * stepMs) / 1_000;
      own += sent;
      received += all;
      latencySum += all * latencyMs;
      control.noteRoundTrip(given.roundTripMs + roundTripMs);
      now += stepMs;
      return pace;
    }),
  );
}

const after = (ms: number, paces: readonly Pace[]): number[] =>
  paces.slice(ms / stepMs).map(({ readsPerSecond }) => readsPerSecond);

test('a scan is not slowed by its own requests or by pings of idle sessions', () => {
  fc.assert(
    fc.property(member, (given) => {
      const [idle] = simulate(given, [{ forMs: 10_000 }]);
      expect(Math.min(...after(200, idle!))).toBe(fastestPace.readsPerSecond);
    }),
  );
});

const trouble = fc.oneof(
  fc.record({ othersPerSecond: fc.integer({ min: 1_000, max: 100_000 }) }),
  fc.record({ outstanding: fc.integer({ min: 10, max: 1_000 }) }),
  fc.record({ latencyMs: fc.integer({ min: 60, max: 2_000 }) }),
  fc.record({ roundTripMs: fc.integer({ min: 200, max: 2_000 }) }),
);

/** One report has an average latency that is a whole number. */
const wholeAverage: [Member, { latencyMs: number }] = [
  { capacityPerSecond: 199_950, receivedBefore: 1_801_239, connections: 1, roundTripMs: 1, leadMs: 4_985 },
  { latencyMs: 63 },
];

test('a scan backs off within a second, never stops, and speeds up again', () => {
  fc.assert(
    fc.property(member, trouble, (given, load) => {
      const [, busy, idle] = simulate(given, [
        { forMs: given.leadMs },
        { forMs: 4_000, ...load },
        { forMs: 5_000 },
      ]);
      const allowed = 'othersPerSecond' in load ? Math.max(500, load.othersPerSecond / 20) : 1_600;
      expect(Math.max(...after(1_000, busy!))).toBeLessThanOrEqual(allowed);
      if (!('othersPerSecond' in load)) expect(after(2_000, busy!)[0]).toBe(250);
      expect(Math.min(...after(0, busy!))).toBeGreaterThanOrEqual(250);
      expect(idle!.at(-1)).toEqual(fastestPace);
    }),
    { examples: [wholeAverage] },
  );
});

test('a scan that starts on busy members keeps a low read and write rate', () => {
  fc.assert(
    fc.property(member, (given) => {
      const [busy] = simulate(given, [{ forMs: 3_000, othersPerSecond: 3_000 }]);
      expect(new Set(busy!.map((pace) => JSON.stringify(pace)))).toEqual(
        new Set([
          JSON.stringify({ readsPerSecond: 500, writesPerSecond: 500, batchSize: 8, transactionSize: 32 }),
        ]),
      );
    }),
  );
});

test('uses the default pace when there are no load reports', () => {
  fc.assert(
    fc.property(member, (given) => {
      const silent = { forMs: 5_000, isSilent: true };
      const [first, , later] = simulate(given, [silent, { forMs: given.leadMs }, silent]);
      expect([first!.at(-1), later!.at(-1)]).toEqual([defaultPace, defaultPace]);
    }),
  );
});
