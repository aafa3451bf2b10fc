import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayMs, hourMs } from '@/lib/base/duration';
import { digestForPeople } from '@/lib/services/health/alerts/incident-messages';
import type { Absence, Condition, Notice } from '@/lib/services/health/alerts/notices';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';

const why = { en: 'a mask hides /kafka', zh: '' };
const noEvidence: Absence = { noEvidence: why };
const warning: Condition = {
  cluster: 'c',
  kind: 'kafka',
  member: null,
  tone: 'warn',
  since: 0,
  text: 'No leader',
};
const critical: Condition = { ...warning, tone: 'danger' };
const uncheckedSince = (since: number, condition = warning): Condition => ({
  ...condition,
  unchecked: { since, why },
});
const nameOf = ({ status, expired, condition }: Notice): string =>
  `${expired ? 'expired' : status} ${condition.tone}`;

/** A receiver's rounds, stored only when the delivery would store them. */
class Receiver {
  rounds = new AlertRounds([], 0);
  private stored = '[]';

  look(now: number, conditions: readonly Condition[], absence: Absence = 'ended', accepts = true): Notice[] {
    const hasChanged = this.rounds.update(
      conditions,
      now,
      () => false,
      () => absence,
    );
    const notices = accepts ? this.rounds.waiting() : [];
    this.rounds.markSent(notices);
    if (hasChanged || notices.length > 0) this.stored = JSON.stringify(this.rounds.sentAlerts());
    return notices;
  }

  restart(now: number): void {
    this.rounds = new AlertRounds(JSON.parse(this.stored), now);
  }
}

function alerted(condition = warning): Receiver {
  const receiver = new Receiver();
  receiver.look(0, [condition]);
  expect(receiver.look(30_000, [condition])).toHaveLength(1);
  return receiver;
}

test('an unchecked condition neither opens nor escalates an alert', () => {
  const fresh = new Receiver();
  fresh.look(0, [warning]);
  for (const now of [10_000, 100_000]) expect(fresh.look(now, [uncheckedSince(10_000)])).toEqual([]);
  const open = alerted();
  for (const now of [40_000, 100_000]) expect(open.look(now, [uncheckedSince(40_000, critical)])).toEqual([]);
  expect(open.rounds.sentAlerts()).toMatchObject([{ tone: 'warn', unchecked: { since: 40_000 } }]);
});

test('a checked warning behind an unchecked critical finding opens the alert, and outlasts it', () => {
  const both = { ...uncheckedSince(0, critical), checked: warning };
  const fresh = new Receiver();
  fresh.look(0, [both]);
  expect(fresh.look(30_000, [both]).map(nameOf)).toEqual(['firing warn']);
  const open = alerted(critical);
  expect(open.look(40_000, [both])).toEqual([]);
  expect(open.rounds.sentAlerts()).toMatchObject([{ tone: 'danger' }]);
  for (const now of [dayMs, dayMs + hourMs]) expect(open.look(now, [both])).toEqual([]);
});

test('a reading resolves an unchecked alert as promptly as any other', () => {
  const receiver = alerted();
  receiver.look(hourMs, [uncheckedSince(40_000)]);
  expect(receiver.look(hourMs + 50_000, [])).toEqual([]);
  expect(receiver.look(hourMs + 60_000, []).map(nameOf)).toEqual(['resolved warn']);
});

test('the day survives a restart, and a clock that is set back does not extend it', () => {
  const receiver = alerted();
  receiver.look(10 * dayMs, [], noEvidence);
  receiver.look(hourMs, [], noEvidence);
  receiver.restart(2 * hourMs);
  // The members have not been probed yet.
  receiver.look(2 * hourMs, [], 'outage');
  expect(receiver.look(hourMs + dayMs - 1, [], noEvidence)).toEqual([]);
  expect(receiver.look(hourMs + dayMs, [], noEvidence).map(nameOf)).toEqual(['expired warn']);
});

test('an outage keeps its alerts open for longer than a day', () => {
  const receiver = alerted({ ...critical, kind: 'noLeader' });
  receiver.look(40_000, [], noEvidence);
  for (const now of [hourMs, 3 * dayMs]) expect(receiver.look(now, [], 'outage')).toEqual([]);
  expect(receiver.look(3 * dayMs + 10_000, [], noEvidence)).toEqual([]);
});

test('an unchecked alert is sent again for a problem of other znodes, but not for its own', () => {
  const own = { ...warning, from: ['/a'] };
  const receiver = alerted(own);
  receiver.look(40_000, [uncheckedSince(40_000, own)]);
  expect(receiver.look(50_000, [own])).toEqual([]);
  receiver.look(60_000, [uncheckedSince(60_000, own)]);
  const other = { ...warning, text: 'No leader of b', from: ['/a', '/b'] };
  expect(receiver.look(70_000, [other])).toMatchObject([
    { status: 'firing', event: 'changed', condition: other },
  ]);
  expect(receiver.look(80_000, [other])).toEqual([]);
});

test('after a restart, an open alert is unchecked until the first round', () => {
  const receiver = alerted();
  receiver.restart(40_000);
  expect(receiver.rounds.uncheckedAlerts(why)).toMatchObject([{ unchecked: { since: 40_000, why } }]);
  receiver.look(50_000, [warning]);
  expect(receiver.rounds.uncheckedAlerts(why)).toEqual([]);
});

test('a changed list of subtrees is stored', () => {
  const receiver = alerted({ ...warning, from: ['/a'] });
  receiver.look(40_000, [{ ...warning, from: ['/b'] }]);
  receiver.restart(50_000);
  expect(receiver.rounds.sentAlerts()).toMatchObject([{ from: ['/b'] }]);
});

test('people do not read that an incident is resolved if one of its alerts ended unchecked', () => {
  const slow = { ...warning, kind: 'slowDisk', member: 'zk1', text: 'The disk is slow' };
  const down = { ...warning, kind: 'memberDown', member: 'zk2', text: 'zk2 is down' };
  const rounds = new AlertRounds([slow, down], 0);
  const read = (now: number, current: Condition[]): string[] => {
    rounds.update(
      current,
      now,
      () => false,
      ({ kind }) => (kind === 'slowDisk' ? noEvidence : 'ended'),
    );
    const alerts = { waiting: rounds.waiting(), sent: rounds.sentAlerts(), current, isSilenced: () => false };
    const { messages, skipped } = digestForPeople(alerts);
    rounds.markSent([...skipped, ...messages]);
    return messages.map((one) => `${nameOf(one)} ${one.event}: ${one.condition.text}`);
  };
  for (const now of [0, dayMs]) expect(read(now, [down])).toEqual([]);
  expect(read(dayMs + 60_000, [])).toEqual(['expired warn ended: The disk is slow']);
  expect(rounds.sentAlerts()).toEqual([]);
});

const step = fc.record({
  truth: fc.constantFrom('warn', 'danger', 'over'),
  reading: fc.constantFrom('complete', 'complete', 'unread', 'unread', 'outage'),
  laterMs: fc.constantFrom(10_000, 10_000, 30_000, 70_000, hourMs, 13 * hourMs),
  rounds: fc.integer({ min: 1, max: 4 }),
  restarts: fc.constantFrom(false, false, false, true),
  accepts: fc.constantFrom(true, true, true, false),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** Reports like a lens if it `remembers`: an unread finding stays for a day. Otherwise it just disappears. */
class Diagnosis {
  last: Step['truth'] = 'over';
  /** Whether a day without any reading has passed since the problem was last found. */
  hasLapsed = false;
  private unreadSince: number | null = null;
  private kept: Condition | null = null;

  constructor(private readonly remembers: boolean) {}

  restart(): void {
    this.kept = null;
  }

  read({ truth, reading }: Step, now: number): [Condition[], Absence] {
    this.hasLapsed ||= now - (this.unreadSince ?? now) >= dayMs;
    if (reading === 'complete') {
      this.last = truth;
      this.unreadSince = null;
      this.hasLapsed &&= truth === 'over';
      this.kept = truth === 'over' ? null : { ...warning, tone: truth };
      return [this.kept === null ? [] : [this.kept], 'ended'];
    }
    this.unreadSince ??= now;
    if (!this.remembers || this.kept === null) return [[], reading === 'outage' ? reading : noEvidence];
    const isKept = now - this.unreadSince < dayMs;
    return [
      isKept ? [uncheckedSince(this.unreadSince, this.kept)] : [],
      reading === 'outage' ? reading : 'ended',
    ];
  }
}

test('an alert ends only after a reading that shows it, or with the reason after a day without any', async () => {
  const ends = new Set<string>();
  const run = (steps: readonly Step[], remembers: boolean): void => {
    const receiver = new Receiver();
    const diagnosis = new Diagnosis(remembers);
    let now = 0;
    let isOpen = false;
    const play = (one: Step): void => {
      now += one.laterMs;
      for (const { status, event, expired } of receiver.look(now, ...diagnosis.read(one, now), one.accepts)) {
        expect(isOpen).toBe(event !== 'opened');
        isOpen = status === 'firing';
        if (status === 'firing') continue;
        ends.add(expired ? 'expired' : 'resolved');
        expect(one.reading).not.toBe('outage');
        if (expired) expect(diagnosis.hasLapsed).toBe(true);
        else expect(diagnosis.last).toBe('over');
      }
    };
    for (const one of steps) {
      if (one.restarts) {
        receiver.restart(now);
        diagnosis.restart();
      }
      for (let round = 0; round < one.rounds; round += 1) play(one);
    }
    // No number of restarts keeps an unread alert open.
    const unread: Step = {
      truth: 'warn',
      reading: 'unread',
      laterMs: 7 * hourMs,
      rounds: 1,
      restarts: true,
      accepts: true,
    };
    for (let round = 0; round < 5; round += 1) {
      receiver.restart(now);
      diagnosis.restart();
      play(unread);
    }
    expect(isOpen).toBe(false);
  };
  await fc.assert(fc.property(fc.array(step, { maxLength: 30, size: 'max' }), fc.boolean(), run), {
    numRuns: 1_000,
  });
  expect([...ends].sort()).toEqual(['expired', 'resolved']);
});
