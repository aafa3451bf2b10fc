import { expect, test } from 'vitest';
import { Rounds } from '@/lib/client/rounds';

const members = [
  { host: 'a', port: 2181 },
  { host: 'b', port: 2181 },
];

/** Returns the dialled hosts, each preceded by its delay if there is one. */
function dialled(rounds: Rounds, count: number, sessionTimeoutMs: number | null): string {
  const parts = Array.from({ length: count }, () => {
    const pauseMs = rounds.pauseMs(sessionTimeoutMs);
    return `${pauseMs > 0 ? `${pauseMs} ` : ''}${rounds.nextMember().host}`;
  });
  return parts.join(' ');
}

test('dials each member once per round, with growing delays between rounds', () => {
  const rounds = new Rounds(members, () => 0.9999);
  const [first, second] = dialled(rounds, 2, null).split(' ') as [string, string];
  expect([first, second].sort()).toEqual(['a', 'b']);
  expect(dialled(rounds, 6, null)).toBe(
    `500 ${first} ${second} 1000 ${first} ${second} 2000 ${first} ${second}`,
  );
  expect(rounds.isFailing).toBe(true);
  rounds.resetBackoff();
  expect(rounds.pauseMs(null)).toBe(0);
});

test('caps the delay at a quarter of the timeout while the session may still be alive', () => {
  const rounds = new Rounds(members, () => 0.9999);
  for (let count = 0; count < 40; count += 1) {
    expect(rounds.pauseMs(4_000)).toBeLessThanOrEqual(1_000);
    rounds.nextMember();
  }
  expect(rounds.pauseMs(null)).toBeGreaterThan(14_000);
});

test('dials a name once for each of its addresses before backing off', () => {
  const rounds = new Rounds([members[0]!], () => 0);
  rounds.countAddresses(rounds.nextMember(), 3);
  expect(rounds.isFailing).toBe(false);
  expect([rounds.pauseMs(null), rounds.nextMember(), rounds.pauseMs(null), rounds.nextMember()]).toEqual([
    0,
    members[0],
    0,
    members[0],
  ]);
  expect(rounds.isFailing).toBe(true);
  expect(rounds.pauseMs(null)).toBeGreaterThan(0);
  rounds.countAddresses(members[0]!, 1);
  rounds.nextMember();
  expect(rounds.pauseMs(null)).toBeGreaterThan(0);
});

test('allAreSilent is true only after every member in a row closed without responding', () => {
  const rounds = new Rounds(members, () => 0);
  rounds.markSilent();
  expect(rounds.allAreSilent).toBe(false);
  rounds.resetSilent();
  rounds.markSilent();
  expect(rounds.allAreSilent).toBe(false);
  rounds.markSilent();
  expect(rounds.allAreSilent).toBe(true);
});
