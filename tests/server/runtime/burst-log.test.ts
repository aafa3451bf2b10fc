import { afterEach, expect, test, vi } from 'vitest';
import { burstLinesMax, BurstLog } from '@/server/runtime/burst-log';
import { createLog } from '@/server/runtime/log';

afterEach(() => void vi.useRealTimers());

function burstLog() {
  const lines: string[] = [];
  const log = new BurstLog(createLog((line) => lines.push(line.trimEnd().replace(/^\S+ /, ''))));
  const expire = (count: number): void => {
    for (let id = 0; id < count; id += 1) log.info('Expiring session', `Expiring session ${id}`);
  };
  return { log, lines, expire };
}

const leftOut = (count: number): string =>
  `INFO Lines were left out, because the limit is 300 of a kind per minute. kind="Expiring session" count=${count}`;

test('reports the lines that it left out after a minute, although no further line comes', () => {
  vi.useFakeTimers();
  const { lines, expire } = burstLog();
  expire(burstLinesMax + 25);
  expect(lines.splice(0)).toHaveLength(burstLinesMax);
  vi.advanceTimersByTime(60_000);
  expect(lines.splice(0)).toEqual([leftOut(25)]);
  expire(1);
  expect(lines).toEqual(['INFO Expiring session 0']);
});

test('logs a sample every ten seconds while a burst continues', () => {
  vi.useFakeTimers();
  const { lines, expire } = burstLog();
  expire(burstLinesMax);
  for (let second = 0; second < 60; second += 1) {
    expire(10);
    vi.advanceTimersByTime(1_000);
  }
  expect(lines.slice(burstLinesMax)).toEqual([...Array(5).fill('INFO Expiring session 0'), leftOut(595)]);
});

test('adds nothing to a burst within the limit', () => {
  vi.useFakeTimers();
  const { lines, expire } = burstLog();
  expire(burstLinesMax);
  vi.advanceTimersByTime(60_000);
  expect(lines).toHaveLength(burstLinesMax);
});

test('limits each kind separately', () => {
  const { log, lines, expire } = burstLog();
  expire(burstLinesMax + 1);
  log.warn('Detected pause', 'Detected pause', { ms: 3 });
  expect(lines.at(-1)).toBe('WARN Detected pause ms=3');
  log.close();
});

test('reports the count once when it is closed', () => {
  vi.useFakeTimers();
  const { log, lines, expire } = burstLog();
  expire(burstLinesMax + 2);
  log.close();
  vi.advanceTimersByTime(60_000);
  expect(lines.slice(burstLinesMax)).toEqual([leftOut(2)]);
});

test('does not keep the process alive', () => {
  const timers = (): number => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length;
  const before = timers();
  const { log, expire } = burstLog();
  expire(burstLinesMax + 1);
  expect(timers()).toBe(before);
  log.close();
});
