import { expect, onTestFinished, test, vi } from 'vitest';
import { Pulse } from '@/lib/client/pulse';

test('a member that does not reply gets one ping before it is dropped', () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const events: string[] = [];
  const pulse = new Pulse(
    () => events.push(`ping at ${Date.now()}`),
    (silentMs) => events.push(`silent for ${silentMs}`),
  );
  pulse.begin(10_000);
  vi.advanceTimersByTime(20_000);
  pulse.end();
  expect(events).toEqual(['ping at 10000', 'silent for 20000']);
});
