import { expect, test } from 'vitest';
import { reasonText } from '@/lib/base/reason';

test('an error’s reason includes the message of each cause once', () => {
  const refused = Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:9'), { code: 'ECONNREFUSED' });
  expect(reasonText(new TypeError('fetch failed', { cause: refused }))).toBe(
    'fetch failed: connect ECONNREFUSED 127.0.0.1:9',
  );
  const both = Object.assign(new AggregateError([refused, refused]), { code: 'ECONNREFUSED' });
  expect(reasonText(new TypeError('fetch failed', { cause: both }))).toContain(
    'connect ECONNREFUSED 127.0.0.1:9',
  );
  expect(reasonText(new Error('x: y', { cause: new Error('y') }))).toBe('x: y');
  const loop = new Error('loop');
  loop.cause = loop;
  expect(reasonText(loop)).toBe('loop');
  expect(reasonText('text')).toBe('text');
});
