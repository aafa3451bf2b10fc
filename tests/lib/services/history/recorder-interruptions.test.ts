import { expect, test } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { Interruptions, type RecorderReading } from '@/lib/services/history/recorder/interruptions';

const caughtUp: RecorderReading = {
  state: 'level',
  fault: null,
  reason: null,
  behindSeconds: null,
  pause: null,
};

test.each<[Partial<RecorderReading>, number, string]>([
  [{ state: 'connecting', fault: 'tls' }, 1, 'tls'],
  [{ state: 'failed', fault: 'tooLarge' }, 1, 'tooLarge'],
  [{ state: 'paused', pause: 'slowLink' }, 1, 'slowLink'],
  [{ state: 'lagging', behindSeconds: 60 }, 1, 'lagging'],
  [{ state: 'receiving', fault: 'ended' }, 30, 'other'],
  [{ state: 'waiting' }, 30, 'other'],
])('a recorder with %o has stopped after %i minutes, until it is in sync', (more, minutes, why) => {
  const interruptions = new Interruptions();
  const reading = { ...caughtUp, ...more };
  expect(interruptions.read(0, reading)).toBeNull();
  expect(interruptions.read(minutes * minuteMs - 1, reading)).toBeNull();
  expect(interruptions.read(minutes * minuteMs, reading)).toMatchObject({ since: 0, why });
  expect(interruptions.read(minutes * minuteMs, caughtUp)).toBeNull();
});

test('three exits in ten minutes are a problem even between them, and rare exits are not', () => {
  const interruptions = new Interruptions();
  const whyAfterExitAt = (minute: number) => {
    interruptions.noteExit(minute * minuteMs, 'out of memory');
    return interruptions.read(minute * minuteMs + 1, caughtUp)?.why;
  };
  expect([0, 6, 12, 18].map(whyAfterExitAt)).toEqual([undefined, undefined, undefined, undefined]);
  expect(whyAfterExitAt(19)).toBe('crashing');
  expect(interruptions.read(24 * minuteMs, caughtUp)).toBeNull();
});
