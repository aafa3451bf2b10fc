import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ProbeReading, readingOf } from '@/lib/services/core/probes/readings/reading';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { judgeCriteria } from '@/lib/services/health/diagnosis/criteria';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { countedRefusals } from '@/lib/services/health/diagnosis/analysis/refusal-counts';
import { factsWith } from '../../../../support/facts';

/** tests/interop/incidents/admission.test.ts checks the counters of real servers. */

const now = Date.UTC(2026, 6, 1, 12);
const reading = (at: number, more: Partial<ProbeReading> = {}): ProbeReading =>
  readingOf(
    { at, probeMs: 2 },
    {
      up: true,
      role: 'standalone',
      source: 'mntr',
      fault: null,
      blindSpots: [],
      outstanding: 0,
      connections: 3,
      ...more,
    },
  );

/** What happens on a member between two readings. */
interface Step {
  readonly refused?: number;
  /** Sessions that open and close. Their clients do not wait for the last reply. */
  readonly brief?: number;
  readonly local?: number;
  readonly resumed?: number;
  readonly reads?: number;
  readonly writes?: number;
  /** Replies that have not been sent at the time of the reading. */
  readonly unsent?: number;
  readonly isReset?: boolean;
}

function readingsOf(steps: readonly Step[], hasMntr: boolean, role: ProbeReading['role'] = 'standalone') {
  let zxid = 0;
  let connects = 0;
  let reconnects = 0;
  let updateCount = 0;
  let readCount = 0;
  let received = 0;
  let sent = 0;
  return [{}, ...steps].map((step: Step, index) => {
    const { refused = 0, brief = 0, local = 0, resumed = 0, reads = 0, writes = 0, unsent = 0 } = step;
    if (step.isReset === true) received = sent = 0;
    zxid += 2 * brief + writes;
    connects += refused + brief + local + resumed;
    reconnects += resumed;
    updateCount += 2 * brief + writes;
    readCount += 2 * local + reads;
    const answered = brief + 2 * local + resumed + reads + writes + 2;
    received += answered + brief + refused;
    sent += answered;
    return reading(now - (steps.length - index) * 10_000, {
      role,
      zxid: `0x${zxid.toString(16)}`,
      packetsReceived: received,
      packetsSent: sent - Math.min(unsent, Math.floor(reads / 20)),
      ...(hasMntr && { connects, reconnects, updateCount, readCount }),
    });
  });
}

function judged(known: Partial<Facts>, readings = readingsOf([{}, {}, {}, {}], true)) {
  const facts = factsWith({ now, trails: [{ name: 'zk1', readings }], ...known });
  const problems = diagnose(facts);
  return { problems, because: judgeCriteria(facts, problems).admission.because };
}

test('the counters never show more refusals than there were', async () => {
  const some = (max: number) => fc.oneof(fc.constant(0), fc.nat(max));
  const step = fc.record({
    refused: some(30),
    brief: some(200),
    local: some(200),
    resumed: some(50),
    reads: some(50_000),
    writes: some(500),
    unsent: some(900),
    isReset: fc.integer({ min: 0, max: 9 }).map((one) => one === 0),
  });
  const property = fc.property(fc.array(step, { maxLength: 6 }), fc.boolean(), (steps, hasMntr) => {
    const harmless = steps.map((one) => ({ ...one, refused: 0 }));
    expect(countedRefusals(readingsOf(harmless, hasMntr, 'follower'), 0)).toBe(null);
    const counted = countedRefusals(readingsOf(steps, true, 'follower'), 0)?.count ?? 0;
    expect(counted).toBeLessThanOrEqual(steps.reduce((sum, { refused }) => sum + refused, 0));
  });
  await fc.assert(property, { seed: 71, numRuns: 300 });
});

test('refusals are a doubt at first, then a problem, and end with the last one', () => {
  const after = (...counts: number[]) =>
    judged(
      {},
      readingsOf(
        counts.map((refused) => ({ refused, reads: 3 })),
        true,
      ),
    );
  expect(after(0, 0, 0)).toEqual({ problems: [], because: 'sessionOpened' });
  expect(after(0, 0, 60)).toEqual({ problems: [], because: 'someRefused' });
  expect(after(0, 60, 60, 60)).toMatchObject({
    problems: [
      { kind: 'clientsAhead', value: 180, since: now - 30_000, candidates: [{ status: 'confirmed' }] },
    ],
    because: 'problem',
  });
  expect(after(60, 60, 60, 0, 0)).toEqual({ problems: [], because: 'sessionOpened' });
});

test('with only srvr, replies that are missing in one interval may be on their way', () => {
  const because = (...counts: number[]) =>
    judged(
      {},
      readingsOf(
        counts.map((refused) => ({ refused, reads: 3 })),
        false,
      ),
    ).because;
  expect([because(0, 0, 60), because(0, 60, 60)]).toEqual(['sessionOpened', 'someRefused']);
});

test('a number of clients is no sign of a refusal, even on a member that counts no rejected connections', () => {
  for (const connections of [59, 60, 5_000])
    expect(judged({}, [reading(now, { connections })]).because).toBe('sessionOpened');
});

test('the console’s own refused session is not reported as that of a client', () => {
  const readings = readingsOf([{ refused: 9 }, { refused: 9 }, { refused: 9 }], true);
  for (const main of [
    { state: 'disconnected', since: now - 40_000 },
    { state: 'connected', since: now - 1_000 },
  ] as const)
    expect(judged({ ownSessions: { main, probes: [] } }, readings).problems).toEqual([]);
});

const logsOf = (message: string, seconds: readonly number[]) => {
  const text = seconds
    .map((age) => `${new Date(now - age * 1_000).toISOString()} WARN ${message}\n`)
    .join('');
  return analyseLog(text, now).clues.map((clue) => ({ ...clue, member: 'zk1' }));
};

test.each([
  [
    'clientsAhead',
    'clientAhead',
    'Refusing session request for client /10.0.0.9:1 as it has seen zxid 0x9 our last zxid is 0x1',
  ],
  ['refusesClients', 'hostLimit', 'Too many connections from /10.0.0.9 - max is 60'],
  ['refusesClients', 'totalLimit', 'Too many connections 500 - max is 500'],
  [
    'refusesClients',
    'throttled',
    'Closing session 0x0\norg.apache.zookeeper.server.ClientCnxnLimitException: Connection throttle',
  ],
  [
    'refusedLogins',
    'loginRequired',
    'Client authentication scheme(s) [ip] does not match with any of the expected authentication scheme [sasl]',
  ],
])('a series in the log is the problem %s with the cause %s', (kind, cause, message) => {
  const { problems, because } = judged({ logs: logsOf(message, [21, 16, 11, 6, 1]) });
  expect([problems.map((one) => one.kind), because]).toEqual([[kind], 'problem']);
  expect(problems[0]!.candidates![0]).toMatchObject({ cause, status: 'confirmed' });
  for (const seconds of [[1], [3, 3, 2, 2, 1], [61, 56, 51, 46, 41]])
    expect(judged({ logs: logsOf(message, seconds) }).problems).toEqual([]);
});

test('a member gives no session if three attempts failed while it served steadily', () => {
  const failing = (seconds: readonly number[], isLogin = false): Partial<Facts> => {
    const latest = seconds.map((age) => now - age * 1_000);
    const probes = [{ member: 'zk1', isOpen: false, failed: { since: latest[0]!, latest, isLogin } }];
    return { ownSessions: { main: { state: 'connected', since: 0 }, probes } };
  };
  expect(judged(failing([30, 20, 0]))).toMatchObject({
    problems: [{ kind: 'noSessions' }],
    because: 'problem',
  });
  expect(judged(failing([20, 10]))).toEqual({ problems: [], because: 'someRefused' });
  expect(judged(failing([5], true)).problems).toMatchObject([{ candidates: [{ cause: 'loginDiffers' }] }]);
  const readings = [reading(now - 40_000), reading(now - 15_000, { role: 'looking' }), reading(now)];
  expect(judged(failing([30, 20, 0]), readings).problems).toEqual([]);
});

test('without a session of the console, connected clients are the evidence', () => {
  const ownSessions = { main: { state: 'idle', since: 0 }, probes: [] } as const;
  expect(judged({ ownSessions }).because).toBe('clientsConnected');
  expect(judged({ ownSessions }, [reading(now, { connections: 0 })]).because).toBe('noSessionTried');
  expect(judged({ failedLogin: { since: now, reason: null, method: 'other' } }).because).toBe(
    'consoleRefused',
  );
});
