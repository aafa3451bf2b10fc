import { expect, test } from 'vitest';
import { describeSampleActivity } from '@/components/overview/sample/activity';
import type { SampleActivity, SampleActor, SampleRole } from '@/lib/api/sample';
import { sample as en } from '@/lib/i18n/en/sample';
import { sample as zhCN } from '@/lib/i18n/zh-CN/sample';

/** Tests how the overview describes the sample's clients. */

const actors = (role: SampleRole, ...doings: (SampleActivity | [SampleActivity, string])[]): SampleActor[] =>
  doings.map((one, index) => {
    const [doing, detail] = typeof one === 'string' ? [one, null] : one;
    const name = `${role}-${index + 1}`;
    return { name, role, recipe: '', path: '/', session: null, since: 0, doing, detail };
  });

test('names the lock holder and the waiters, or says that the lock is free', () => {
  const busy = actors('worker', 'waits', 'holds', 'waits');
  expect(describeSampleActivity('worker', busy, en)).toBe(
    'worker-2 has the lock. Waiting: worker-1, worker-3.',
  );
  expect(describeSampleActivity('worker', busy, zhCN)).toBe(
    'worker-2 持有锁。排队等待：worker-1、worker-3。',
  );
  expect(describeSampleActivity('worker', actors('worker', 'rests'), en)).toBe('The lock is free.');
});

test('names a client that crashed', () => {
  const now = describeSampleActivity('candidate', actors('candidate', 'crashed', 'leads'), en);
  expect(now).toBe('candidate-2 is the leader. candidate-1 crashed and will be back soon.');
});

test('lists subscribers by version while a change propagates', () => {
  const half = actors('subscriber', ['has', '4'], ['has', '3']);
  expect(describeSampleActivity('subscriber', half, en)).toBe(
    'Version 4 has reached subscriber-1. Version 3 has reached subscriber-2.',
  );
});

test('picks the newest order by numeric value, not by text order', () => {
  expect(describeSampleActivity('customer', actors('customer', ['orders', '9'], ['orders', '10']), en)).toBe(
    'The newest order has number 10.',
  );
});
