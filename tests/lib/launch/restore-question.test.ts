import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { out } from '@/lib/command/output';
import { askIsTrial } from '@/lib/launch/cli/restore-question';

/** The question's time limit. process/restore-question has the real terminal. */

let output: string;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  output = '';
  vi.spyOn(out, 'write').mockImplementation((text) => void (output += text));
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('a script with a terminal takes over after a minute, and says so', async () => {
  const isTrial = askIsTrial(new AbortController().signal, new PassThrough());
  expect(output).toContain('Without an answer in 60 s, this is a takeover.');
  await vi.advanceTimersByTimeAsync(59_999);
  expect(output).not.toContain('No answer');
  await vi.advanceTimersByTimeAsync(1);
  expect(await isTrial).toBe(false);
  expect(output).toContain('No answer came in 60 s, so this is a takeover');
});

test('someone who has typed a line has no time limit', async () => {
  const input = new PassThrough();
  const isTrial = askIsTrial(new AbortController().signal, input);
  input.write('what?\n');
  await vi.advanceTimersByTimeAsync(0);
  await vi.advanceTimersByTimeAsync(3_600_000);
  input.write('trial\n');
  expect(await isTrial).toBe(true);
});
