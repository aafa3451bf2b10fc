import { expect, onTestFinished, test, vi } from 'vitest';
import { clockTickMs } from '@/lib/base/clock-history';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { retentionNow } from '@/lib/config/retention-clock';
import { defaultAudit } from '@/lib/config/audit-schema';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { ownChangesBetween } from '@/lib/services/core/journal/transaction-match';
import { journal } from '@/lib/services/core/journal/journal';
import { backgroundActor } from '@/lib/services/core/access/actor';
import { accounts } from '@/lib/services/core/access/accounts';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { addRun, comparisonRuns } from '@/lib/services/core/databases/comparison-store';
import { EventStore } from '@/lib/services/core/databases/events';
import { flushWrites } from '@/lib/services/core/databases/write-batch';
import { RateLimit } from '@/lib/services/ensemble/commands/run-command';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { Sampler } from '@/lib/services/ensemble/metrics/sampler';
import { LoginThrottle } from '@/lib/services/entry/login/login-throttle';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';
import { Random } from '../../sim/random';
import { cluster, startServices } from '../../support/console-host';
import { wrongOffset } from '../../support/wrong-clock';

/** The console's services while the machine's clock jumps. Timers keep their pace, as they do on a real machine. */

const clusters = [cluster('main', [1])];

function started() {
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  const state = { host: startServices(clusters), offsetMs: 0 };
  onTestFinished(async () => {
    vi.useRealTimers();
    await state.host.stop();
  });
  return {
    trueNow: () => Date.now() - state.offsetMs,
    setOffset(offsetMs: number): void {
      vi.setSystemTime(Date.now() - state.offsetMs + offsetMs);
      state.offsetMs = offsetMs;
    },
    async restart(): Promise<void> {
      const keptAs = `${state.host.dataDir}r`;
      await state.host.stop({ keptAs });
      state.host = startServices(clusters, keptAs);
    },
  };
}

test.each([1, 2])(
  'random jumps delete no sample or event, and hide no new minute (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const machine = started();
    const db = metricsDatabase();
    const began = Date.now();
    const samples = new SampleStore(db);
    const events = new EventStore(db);
    const sampler = new Sampler(minuteMs, samples, [events]);
    onTestFinished(() => sampler.stop());
    retentionNow();
    const right: number[] = [];
    const run = async (minutes: number): Promise<void> => {
      for (let minute = 0; minute < minutes; minute += 1) {
        const at = Date.now();
        if (at === machine.trueNow()) right.push(at);
        samples.addLater('main', [{ at, member: 'zk1', sample: { znodes: 5 } }]);
        events.add('main', { at, kind: 'memberUp', member: 'zk1', from: null, to: null });
        flushWrites(db);
        await vi.advanceTimersByTimeAsync(minuteMs);
      }
    };
    for (let jump = 0; jump < 6; jump += 1) {
      await run(random.int(1, 6));
      machine.setOffset(wrongOffset(random, machine.trueNow()));
      await run(random.int(1, 8));
      machine.setOffset(0);
    }
    await run(3);
    const range = { from: began, to: Date.now(), limit: 1_000 };
    const minuteOf = (at: number): number => Math.floor(at / minuteMs);
    expect(samples.samples('main', began, range.to).map(({ at }) => at)).toEqual(right);
    expect(events.list('main', range).map(({ at }) => at)).toEqual(right.toReversed());
    expect(samples.minutes('main', began - minuteMs, range.to).map(({ at }) => minuteOf(at))).toEqual(
      right.map(minuteOf),
    );
  },
);

test('a start with a wrong clock does not move retention, and a day of running after real downtime does', async () => {
  const machine = started();
  metricsDatabase();
  const stoppedAt = Date.now() + hourMs;
  retentionNow();
  await vi.advanceTimersByTimeAsync(hourMs);
  machine.setOffset(3_650 * dayMs);
  await machine.restart();
  expect(retentionNow()).toBeLessThanOrEqual(stoppedAt + clockTickMs);
  await vi.advanceTimersByTimeAsync(12 * hourMs);
  await machine.restart();
  expect(retentionNow()).toBeLessThanOrEqual(stoppedAt + 13 * hourMs);
  await vi.advanceTimersByTimeAsync(13 * hourMs);
  expect(retentionNow()).toBe(Date.now());
});

test('the folder of an earlier release is safe in its first start with a wrong clock', async () => {
  const machine = started();
  metricsDatabase();
  machine.setOffset(30 * dayMs);
  await machine.restart();
  expect(retentionNow()).toBeLessThan(machine.trueNow() + hourMs);
});

test('runs of a comparison with future dates neither hide nor push out a new one', () => {
  started();
  const add = (at: number) => addRun('main', 'saved', { at, endedAt: at, counts: null, fault: 'Failed.' });
  for (let run = 0; run < 61; run += 1) add(Date.now() + 30 * dayMs + run);
  add(Date.now());
  expect(comparisonRuns('main', 'saved').map(({ at }) => at)).toEqual([Date.now()]);
});

test('a clock that is ahead deletes no audit line and no login, and its own login ends with it', () => {
  const machine = started();
  const { audit, logins } = accounts();
  const line = {
    who: 'ann',
    from: null,
    act: 'login',
    cluster: null,
    path: null,
    reason: null,
    details: null,
  };
  const write = () => audit.note({ ...line, at: Date.now(), result: 'done' });
  const logIn = () => logins.begin({ name: 'ann', groups: [], way: 'oidc', facts: {}, address: null });
  write();
  const before = logIn();
  retentionNow();
  machine.setOffset(3_650 * dayMs);
  for (let count = 0; count < 100; count += 1) write();
  const ahead = logIn();
  expect(logins.find(before)).toBeNull();
  machine.setOffset(0);
  expect([audit.range(), logins.find(before)?.name, logins.find(ahead)]).toEqual([[0, 101], 'ann', null]);
  // The lines with future dates expire with the next line, and no sooner.
  write();
  const expiry = Date.now() + defaultAudit.ageMs;
  audit.prune(expiry);
  expect(audit.range()).toEqual([0, 102]);
  audit.prune(expiry + 1);
  expect(audit.range()).toEqual([102, 102]);
});

test('a change after the correction of the clock is found by its time', () => {
  const machine = started();
  const change = {
    cluster: 'main',
    path: '/a',
    kind: 'set',
    actor: backgroundActor,
    before: null,
    after: null,
  } as const;
  const add = () => journal().add({ ...change, at: Date.now(), outcome: 'done' });
  add();
  machine.setOffset(30 * dayMs);
  add();
  machine.setOffset(0);
  const id = add();
  const found = ownChangesBetween('main', 'set', '/a', { fromMs: Date.now(), toMs: Date.now() });
  expect(found[0]?.row.id).toBe(id);
});

test('a rollback that was found while the clock was ahead refuses only what is older than the correction', () => {
  const machine = started();
  const lineage = lineageOf('main');
  retentionNow();
  machine.setOffset(30 * dayMs);
  for (const zxid of [9n, 1n])
    lineage.checkZxid(zxid, Date.now(), { member: 'zk1', members: 'zk1', config: null });
  machine.setOffset(0);
  expect([-1, 0].map((ms) => lineage.isKnownReplacedSince(Date.now() + ms))).toEqual([true, false]);
});

const now = Date.UTC(2026, 0, 1);
const ahead = now + 30 * dayMs;

test('alerts fire and resolve after the clock was set back', () => {
  const problem = (kind: string): Condition => ({
    cluster: 'main',
    kind,
    tone: 'warn',
    member: null,
    since: 0,
    text: '',
  });
  const ending = problem('slowDisk');
  const beginning = problem('slowReads');
  const rounds = new AlertRounds([ending], ahead);
  rounds.update([ending, beginning], ahead, () => false);
  for (const at of [now, now + minuteMs]) rounds.update([beginning], at, () => false);
  expect(rounds.waiting().map(({ status, condition }) => `${status} ${condition.kind}`)).toEqual([
    'resolved slowDisk',
    'firing slowReads',
  ]);
});

test('rate limits and login delays do not last until a wrong time', () => {
  const limit = new RateLimit(10_000);
  limit.reserve('main', ahead);
  expect([limit.reserve('main', now), limit.reserve('main', now)]).toEqual([0, 10_000]);
  const throttle = new LoginThrottle();
  const loginSource = { name: 'ann', address: '127.0.0.1', browser: null };
  while (throttle.take(loginSource, ahead) === 0);
  expect(throttle.take(loginSource, now)).toBe(0);
});
