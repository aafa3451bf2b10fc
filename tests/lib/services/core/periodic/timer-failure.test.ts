import { expect, onTestFinished, test } from 'vitest';
import { clock } from '@/lib/config/clock';
import { startServices } from '../../../../support/console-host';
import { until } from '../../../../support/wait';

test('logs the failure of scheduled work instead of leaving an unhandled rejection', async () => {
  const host = startServices([]);
  onTestFinished(() => host.stop());
  clock.after(0, () => Promise.reject(new Error('EACCES: permission denied, rmdir')));
  await until('the failure is logged', async () => host.warnings[0]);
  expect(host.warnings).toEqual(['timerFailed']);
});
