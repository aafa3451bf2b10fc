import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pauseDefaults } from '@/server/config/pause-keys';
import { BurstLog } from '@/server/runtime/burst-log';
import { createLog } from '@/server/runtime/log';
import { monitorPauses, type PauseSettings } from '@/server/runtime/pause-monitor';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function monitor(settings: Partial<PauseSettings> = {}) {
  const lines: string[] = [];
  const delays: number[] = [];
  let pausedMs = 0;
  const clock = { wallMs: () => Date.now(), monotonicMs: () => performance.now() + pausedMs };
  const log = new BurstLog(createLog((line) => lines.push(line.replace(/^\S+ /, ''))));
  const stop = monitorPauses({ ...pauseDefaults(), ...settings }, clock, log, (ms) => delays.push(ms));
  const pause = (ms: number): void => {
    pausedMs += ms;
    vi.advanceTimersByTime(500);
  };
  return { lines, delays, pause, stop };
}

test('logs each pause once, at the level of its length, and measures all delays', () => {
  const { lines, delays, pause } = monitor();
  for (const ms of [0, 1_000, 1_001, 0, 10_001]) pause(ms);
  expect(delays).toEqual([0, 1_000, 1_001, 0, 10_001]);
  expect(lines).toEqual([
    expect.stringMatching(
      /^INFO Detected pause in JVM or host machine \(eg GC\): pause of approximately 1001 ms\. .*Node\.js.* cpuMs=\d+\n$/,
    ),
    expect.stringMatching(/^WARN .* 10001 ms/),
  ]);
});

test('a change of the time of day is not a pause', () => {
  const { lines, pause } = monitor();
  vi.setSystemTime(Date.now() + 3_600_000);
  pause(0);
  expect(lines).toEqual([]);
});

test('a host that slept for a night gets one line', () => {
  const { lines, pause } = monitor();
  pause(8 * 3_600_000);
  vi.advanceTimersByTime(600_000);
  expect(lines).toHaveLength(1);
});

test('does nothing if it is disabled or stopped', () => {
  const disabled = monitor({ isEnabled: false });
  const stopped = monitor();
  stopped.stop();
  for (const { lines, delays, pause } of [disabled, stopped]) {
    pause(20_000);
    expect([lines, delays]).toEqual([[], []]);
  }
});
