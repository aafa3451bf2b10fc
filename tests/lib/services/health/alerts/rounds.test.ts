import fc from 'fast-check';
import { expect, test } from 'vitest';
import { AlertRounds, type Condition } from '@/lib/services/health/alerts/rounds';

const slow: Condition = {
  ...{ cluster: 'c', kind: 'slowDisk', member: 'zk1', tone: 'warn', since: 0, text: 'Writes are slow' },
};
const never = () => false;

/** Runs one round, after which the target accepts or rejects the pending notices. */
function look(
  rounds: AlertRounds,
  seconds: number,
  conditions: readonly Condition[],
  { isHeldBack = never, refuses = false }: { isHeldBack?: () => boolean; refuses?: boolean } = {},
): string[] {
  rounds.update(conditions, seconds * 1_000, isHeldBack);
  const notices = rounds.waiting();
  if (!refuses) rounds.markSent(notices);
  return notices.map(({ status }) => status);
}

test('sends one firing notice when a problem persists, and one resolved notice when it ends', () => {
  const rounds = new AlertRounds([], 0);
  expect(look(rounds, 0, [slow])).toEqual([]);
  expect(look(rounds, 20, [])).toEqual([]);
  expect(look(rounds, 30, [slow])).toEqual(['firing']);
  expect(look(rounds, 40, [slow])).toEqual([]);
  expect(look(rounds, 90, [])).toEqual([]);
  expect(look(rounds, 100, [])).toEqual(['resolved']);
  expect(look(rounds, 110, [])).toEqual([]);
});

test('sends nothing for a short-lived problem', () => {
  const rounds = new AlertRounds([], 0);
  expect(look(rounds, 0, [slow])).toEqual([]);
  expect(look(rounds, 70, [])).toEqual([]);
});

test('after a restart, resends only undelivered alerts and resolves the delivered ones', () => {
  const before = new AlertRounds([], 0);
  const other = { ...slow, member: 'zk2' };
  look(before, 0, [slow, other]);
  look(before, 30, [slow]);
  expect(look(before, 40, [slow, other], { refuses: true })).toEqual(['firing']);
  expect(before.sentAlerts()).toMatchObject([slow]);
  const after = new AlertRounds(before.sentAlerts(), 100_000);
  expect(look(after, 100, [slow, other])).toEqual([]);
  expect(look(after, 140, [slow, other])).toEqual(['firing']);
  expect(look(after, 200, [])).toEqual(['resolved', 'resolved']);
  expect(after.sentAlerts()).toEqual([]);
});

test('sends both firing and resolved for a problem that ended while the target was failing', () => {
  const rounds = new AlertRounds([], 0);
  look(rounds, 0, [slow]);
  expect(look(rounds, 30, [slow], { refuses: true })).toEqual(['firing']);
  expect(look(rounds, 90, [], { refuses: true })).toEqual(['firing', 'resolved']);
  expect(look(rounds, 900, [])).toEqual(['firing', 'resolved']);
  expect(look(rounds, 910, [])).toEqual([]);
});

test('fires again for a problem that returns while its resolution is being sent', () => {
  const rounds = new AlertRounds([slow], 0);
  rounds.update([], 60_000, never);
  const end = rounds.waiting();
  rounds.update([slow], 70_000, never);
  rounds.markSent(end);
  expect(look(rounds, 80, [slow])).toEqual([]);
  expect(look(rounds, 100, [slow])).toEqual(['firing']);
});

test('sends a silenced problem when its silence ends', () => {
  const rounds = new AlertRounds([], 0);
  look(rounds, 0, [slow]);
  expect(look(rounds, 40, [slow], { isHeldBack: () => true })).toEqual([]);
  expect(look(rounds, 50, [slow])).toEqual(['firing']);
});

test('firing and resolved notices always alternate at the target', () => {
  const moments = fc.array(fc.record({ holds: fc.boolean(), refuses: fc.boolean(), later: fc.nat(90) }));
  fc.assert(
    fc.property(moments, (rows) => {
      const rounds = new AlertRounds([], 0);
      let seconds = 0;
      const taken: string[] = [];
      for (const { holds, refuses, later } of rows) {
        seconds += later;
        const notices = look(rounds, seconds, holds ? [slow] : [], { refuses });
        if (!refuses) taken.push(...notices);
      }
      taken.forEach((status, index) => expect(status).toBe(index % 2 === 0 ? 'firing' : 'resolved'));
    }),
    { seed: 5, numRuns: 500 },
  );
});

test('time without evidence neither resolves an alert nor counts towards one', () => {
  const rounds = new AlertRounds([slow], 0);
  const young = { ...slow, member: 'zk2' };
  look(rounds, 0, [slow, young]);
  for (const seconds of [10, 200]) rounds.update([], seconds * 1_000, never, () => 'noEvidence');
  expect(look(rounds, 210, [young])).toEqual([]);
  expect(look(rounds, 240, [young])).toEqual(['firing']);
  expect(look(rounds, 260, [young])).toEqual(['resolved']);
});
