import { expect, test } from 'vitest';
import { describeSampleActivity } from '@/components/overview/sample/activity';
import type { SampleActivity, SampleActor, SampleRole } from '@/lib/api/sample';
import { sample as en } from '@/lib/i18n/en/sample';
import { sample as zhCN } from '@/lib/i18n/zh-CN/sample';

/** What the overview says of the sample's clients. */

const actors = (role: SampleRole, ...doings: (SampleActivity | [SampleActivity, string])[]): SampleActor[] =>
  doings.map((one, index) => {
    const [doing, detail] = typeof one === 'string' ? [one, null] : one;
    const name = `${role}-${index + 1}`;
    return { name, role, recipe: '', path: '/', session: null, since: 0, doing, detail };
  });

test('the lock has a holder and a queue, or nobody', () => {
  const busy = actors('worker', 'waits', 'holds', 'waits');
  expect(describeSampleActivity('worker', busy, en)).toBe(
    'worker-2 has the lock. Waiting: worker-1, worker-3.',
  );
  expect(describeSampleActivity('worker', busy, zhCN)).toBe('worker-2 持有锁。等待中：worker-1、worker-3。');
  expect(describeSampleActivity('worker', actors('worker', 'rests'), en)).toBe('The lock is free.');
});

test('a client that crashed is named', () => {
  const now = describeSampleActivity('candidate', actors('candidate', 'crashed', 'leads'), en);
  expect(now).toBe('candidate-2 is the leader. candidate-1 crashed and will be back soon.');
});

test('subscribers are told apart while a change is on its way', () => {
  const half = actors('subscriber', ['has', '4'], ['has', '3']);
  expect(describeSampleActivity('subscriber', half, en)).toBe(
    'Version 4 has reached subscriber-1. Version 3 has reached subscriber-2.',
  );
});

test('of the orders the newest counts, by its number and not as text', () => {
  expect(describeSampleActivity('customer', actors('customer', ['orders', '9'], ['orders', '10']), en)).toBe(
    'The newest order has number 10.',
  );
});
