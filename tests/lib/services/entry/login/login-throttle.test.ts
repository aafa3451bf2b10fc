import { expect, test } from 'vitest';
import { LoginThrottle, type LoginSource } from '@/lib/services/entry/login/login-throttle';

const attacker: LoginSource = { name: 'ann', address: '192.0.2.1', browser: null };

/** Tries once a second for `seconds` seconds and returns the number of allowed attempts. */
function tries(guesses: LoginThrottle, from: (second: number) => LoginSource, seconds: number): number {
  return Array.from({ length: seconds }, (_, second) => guesses.take(from(second), second * 1_000)).filter(
    (waitMs) => waitMs === 0,
  ).length;
}

test('allows five wrong passwords without delay, then doubles the wait up to a minute', () => {
  const guesses = new LoginThrottle();
  for (let count = 0; count < 5; count += 1) expect(guesses.take(attacker, 0)).toBe(0);
  expect(guesses.take(attacker, 0)).toBe(1_000);
  expect(guesses.take(attacker, 1_000)).toBe(0);
  expect(guesses.take(attacker, 1_000)).toBe(2_000);
  expect(tries(new LoginThrottle(), () => attacker, 3_600)).toBeLessThan(80);
});

test('a throttled attacker does not block the user on another address or a known browser', () => {
  const guesses = new LoginThrottle();
  tries(guesses, () => attacker, 600);
  expect(guesses.take(attacker, 600_000)).toBeGreaterThan(0);
  expect(guesses.take({ ...attacker, address: '192.0.2.2' }, 600_000)).toBe(0);
  expect(guesses.take({ ...attacker, browser: 'known' }, 600_000)).toBe(0);
});

test('while many addresses attack one name, its owner waits at most a second', () => {
  const guesses = new LoginThrottle();
  const botnet = (second: number): LoginSource => ({ ...attacker, address: `10.0.${second % 250}.1` });
  tries(guesses, botnet, 3_000);
  expect(guesses.take({ ...attacker, address: '192.0.2.9' }, 3_000_000)).toBeLessThanOrEqual(1_000);
});

test('case variants of a name and addresses in one IPv6 network share a limit', () => {
  const guesses = new LoginThrottle();
  const names = ['ann', 'Ann', 'ANN', 'aNn', 'anN'];
  names.forEach((name, index) =>
    expect(guesses.take({ name, address: `2001:db8:1:2::${index}`, browser: null }, 0)).toBe(0),
  );
  expect(guesses.take({ ...attacker, address: '2001:db8:1:2:ffff::1' }, 0)).toBeGreaterThan(0);
  expect(guesses.take({ ...attacker, address: '2001:db8:1:3::1' }, 0)).toBe(0);
});

test('throttles an address that tries many names, even after a successful login', () => {
  const guesses = new LoginThrottle();
  const spray = (second: number): LoginSource => ({ ...attacker, name: `user${second}` });
  expect(tries(guesses, spray, 600)).toBeLessThan(50);
  guesses.refund({ ...attacker, name: 'own' }, 600_000);
  expect(guesses.take({ ...attacker, name: 'next' }, 600_000)).toBeGreaterThan(0);
});

test('a successful login resets the count of failures', () => {
  const guesses = new LoginThrottle();
  for (let count = 0; count < 5; count += 1) guesses.take(attacker, 0);
  guesses.forgive(attacker);
  expect(guesses.take(attacker, 0)).toBe(0);
});
