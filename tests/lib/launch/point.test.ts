import { expect, test } from 'vitest';
import { parsePoint } from '@/lib/launch/open/point';

test('--at accepts a zxid or a time and rejects anything else', () => {
  const timeMs = Date.UTC(2026, 0, 31, 14, 2);
  for (const text of ['0x100000007', '0X100000007', '4294967303'])
    expect(parsePoint(text)).toEqual({ zxid: '0x100000007' });
  for (const text of [
    '2026-01-31T14:02:00Z',
    '2026-01-31 22:02+08:00',
    '2026-01-31 14:02:00,000 UTC',
    `${timeMs}`,
  ])
    expect(parsePoint(text), text).toEqual({ timeMs });
  expect(parsePoint('2026-01-31T14:02')).toEqual({ timeMs: new Date(2026, 0, 31, 14, 2).getTime() });
  for (const text of [
    '',
    'yesterday',
    '14:02',
    '2026-01-31',
    '2026-02-31T14:02Z',
    '0x',
    '-1',
    `0x${'f'.repeat(16)}`,
  ])
    expect(() => parsePoint(text), text).toThrow('--at must be a zxid');
});
