import { expect, test } from 'vitest';
import { clock } from '@/lib/config/clock';
import { onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { startServices } from '../../support/console-host';
import { resetServices } from '../../support/singletons';
import { installTestClock } from '../../support/test-clock.ts';

test('a reset stops services that a file has left running, and drops their state and clock', async ({
  onTestFinished,
}) => {
  const host = startServices([]);
  onTestFinished(() => host.stop());
  await installTestClock().advance(3_600_000);
  const service = singleton('test.reset', () => {
    const state = { isStopped: false };
    onStop('work', () => void (state.isStopped = true));
    return state;
  });
  const first = service();

  await resetServices();
  expect(first.isStopped).toBe(true);
  expect(clock.now()).toBeLessThanOrEqual(Date.now());
  expect(singleton('test.reset', () => 'new')()).toBe('new');
});
