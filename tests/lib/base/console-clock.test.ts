import { expect, test } from 'vitest';
import { consoleTime, noteConsoleTime } from '@/lib/base/console-clock';

test('corrects the browser’s clock to the console’s, and ignores a skew of two seconds', () => {
  const now = Date.parse('2026-11-29T12:00:00.400Z');
  const reported = (at: number) => noteConsoleTime(new Date(at).toUTCString(), now);
  reported(now);
  expect(consoleTime(now)).toBe(now);
  reported(now + 7_200_000);
  expect(Math.abs(consoleTime(now) - now - 7_200_000)).toBeLessThan(1_000);
  noteConsoleTime(null, now);
  noteConsoleTime('yesterday', now);
  expect(consoleTime(now)).toBeGreaterThan(now + 7_000_000);
  reported(now - 2_000);
  expect(consoleTime(now)).toBe(now);
});
