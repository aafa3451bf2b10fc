import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';

const slow: Condition = {
  cluster: 'c',
  kind: 'slowDisk',
  member: 'zk1',
  tone: 'warn',
  since: 0,
  text: 'Writes are slow',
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

test('firing and resolved notices always alternate at the target', async () => {
  const moments = fc.array(fc.record({ holds: fc.boolean(), refuses: fc.boolean(), later: fc.nat(90) }));
  await fc.assert(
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
  for (const seconds of [10, 200])
    rounds.update([], seconds * 1_000, never, () => ({ noEvidence: { en: '', zh: '' } }));
  expect(look(rounds, 210, [young])).toEqual([]);
  expect(look(rounds, 240, [young])).toEqual(['firing']);
  expect(look(rounds, 260, [young])).toEqual(['resolved']);
});

const fails: Condition = { ...slow, kind: 'check', member: null, check: 'closed', text: 'fails' };
const cannotRun: Condition = { ...fails, text: 'cannot run', cannotRun: true };

/** Each letter is a round of 10 s in which the check is unread, fails or passes. `!` restarts the console. */
function noticesFor(letters: string, tone: Condition['tone'] = 'warn', least = 'warn'): string[] {
  const readings: Record<string, Condition[]> = { u: [cannotRun], f: [{ ...fails, tone }], p: [] };
  let rounds = new AlertRounds([], 0);
  let stored = '[]';
  return letters.split('').flatMap((letter, index) => {
    const now = index * 10_000;
    if (letter === '!') {
      rounds = new AlertRounds(JSON.parse(stored), now);
      return [];
    }
    const hasChanged = rounds.update(
      readings[letter]!,
      now,
      (one) => least === 'danger' && one.tone !== least,
    );
    const notices = rounds.waiting();
    rounds.markSent(notices);
    if (hasChanged || notices.length > 0) stored = JSON.stringify(rounds.sentAlerts());
    return notices.map(({ event, condition }) => (event === 'ended' ? event : `${event} ${condition.text}`));
  });
}

test.each([
  ['uuuuffffpppppp', 'warn', ['opened cannot run', 'changed fails', 'ended']],
  ['uuuu!ffff!ffff', 'warn', ['opened cannot run', 'changed fails']],
  ['uuuuffuuuuuuuff', 'warn', ['opened cannot run']],
  [`uuuu${'fu'.repeat(20)}f`, 'warn', ['opened cannot run', 'changed fails']],
  ['ffffuuuuuuu!ffff', 'warn', ['opened fails', 'changed fails']],
  ['uuuufuuuuuuuffff', 'danger', ['opened cannot run', 'escalated fails', 'changed fails']],
] as const)('a check that could not run alerts when it fails: %s, %s', (letters, tone, notices) => {
  expect(noticesFor(letters, tone)).toEqual(notices);
});

test('each lasting failure of a check is sent once, and a check that cannot run is never resolved', async () => {
  const spell = fc.tuple(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 4, max: 9 }), fc.boolean());
  const target = fc.constantFrom(['warn', 'warn'], ['danger', 'warn'], ['danger', 'danger']);
  await fc.assert(
    fc.property(fc.array(spell, { minLength: 1 }), target, (spells, [tone, least]) => {
      const letters = spells.map(([u, f, restarts]) => 'u'.repeat(u) + (restarts ? '!' : '') + 'f'.repeat(f));
      const notices = noticesFor(`uuuu${letters.join('')}`, tone, least);
      const failures = spells.filter(([unread], index) => index === 0 || unread > 6);
      expect(notices.filter((one) => one.endsWith('fails'))).toHaveLength(failures.length);
      expect(notices).toHaveLength(failures.length + Number(least === 'warn'));
    }),
    { seed: 73, numRuns: 60 },
  );
});
