import { expect, test } from 'vitest';
import { LoginThrottle, type LoginAttempter } from '@/lib/services/entry/login/login-throttle';

const attacker: LoginAttempter = { name: 'ann', address: '192.0.2.1', browser: null };

/** Tries as often as it is let, for so many seconds. */
function tries(guesses: LoginThrottle, from: (second: number) => LoginAttempter, seconds: number): number {
  return Array.from({ length: seconds }, (_, second) => guesses.take(from(second), second * 1_000)).filter(
    (waitMs) => waitMs === 0,
  ).length;
}

test('five wrong passwords cost nothing, then the wait doubles up to a minute', () => {
  const guesses = new LoginThrottle();
  for (let count = 0; count < 5; count += 1) expect(guesses.take(attacker, 0)).toBe(0);
  expect(guesses.take(attacker, 0)).toBe(1_000);
  expect(guesses.take(attacker, 1_000)).toBe(0);
  expect(guesses.take(attacker, 1_000)).toBe(2_000);
  expect(tries(new LoginThrottle(), () => attacker, 3_600)).toBeLessThan(80);
});

test('while one address guesses, the right person gets in from another and from their own browser', () => {
  const guesses = new LoginThrottle();
  tries(guesses, () => attacker, 600);
  expect(guesses.take(attacker, 600_000)).toBeGreaterThan(0);
  expect(guesses.take({ ...attacker, address: '192.0.2.2' }, 600_000)).toBe(0);
  expect(guesses.take({ ...attacker, browser: 'known' }, 600_000)).toBe(0);
});

test('while thousands of addresses guess one name, its owner waits a second at most', () => {
  const guesses = new LoginThrottle();
  const botnet = (second: number): LoginAttempter => ({ ...attacker, address: `10.0.${second % 250}.1` });
  tries(guesses, botnet, 3_000);
  expect(guesses.take({ ...attacker, address: '192.0.2.9' }, 3_000_000)).toBeLessThanOrEqual(1_000);
});

test('other spellings of a name and other addresses of one IPv6 network gain nothing', () => {
  const guesses = new LoginThrottle();
  const names = ['ann', 'Ann', 'ANN', 'aNn', 'anN'];
  names.forEach((name, index) =>
    expect(guesses.take({ name, address: `2001:db8:1:2::${index}`, browser: null }, 0)).toBe(0),
  );
  expect(guesses.take({ ...attacker, address: '2001:db8:1:2:ffff::1' }, 0)).toBeGreaterThan(0);
  expect(guesses.take({ ...attacker, address: '2001:db8:1:3::1' }, 0)).toBe(0);
});

test('one address that tries many names is slowed too, and a right password does not free it', () => {
  const guesses = new LoginThrottle();
  const spray = (second: number): LoginAttempter => ({ ...attacker, name: `user${second}` });
  expect(tries(guesses, spray, 600)).toBeLessThan(50);
  guesses.refund({ ...attacker, name: 'own' }, 600_000);
  expect(guesses.take({ ...attacker, name: 'next' }, 600_000)).toBeGreaterThan(0);
});

test('a right password forgets the wrong ones before it', () => {
  const guesses = new LoginThrottle();
  for (let count = 0; count < 5; count += 1) guesses.take(attacker, 0);
  guesses.forgive(attacker);
  expect(guesses.take(attacker, 0)).toBe(0);
});
