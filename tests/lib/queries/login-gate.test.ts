import { expect, test } from 'vitest';
import { LoginGate } from '@/lib/queries/login-gate';

test('requests wait for the next login and then resume together', async () => {
  const gate = new LoginGate();
  const waiting = [gate.wait(false), gate.wait(true)];
  expect(gate.get()).toBe('asking');
  gate.resume();
  expect(await Promise.all(waiting)).toEqual([true, true]);
  expect(gate.get()).toBe('open');
});

test('after "Not now" reads fail at once, and the next change asks again', async () => {
  const gate = new LoginGate();
  const first = gate.wait(false);
  gate.dismiss();
  expect(await first).toBe(false);
  expect(await gate.wait(false)).toBe(false);
  expect(gate.get()).toBe('dismissed');
  const change = gate.wait(true);
  expect(gate.get()).toBe('asking');
  gate.resume();
  expect(await change).toBe(true);
});
