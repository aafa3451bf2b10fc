import { expect, onTestFinished, test, vi } from 'vitest';
import { runAfter } from '@/lib/client/run-after';
import { clock } from '@/lib/config/clock';
import { clusterProbe } from '@/lib/services/core/latency/cluster-probe';
import { cluster, startServices } from '../../../../support/console-host';
import { takeWarnings } from '../../../../support/node-warnings';

/** Node warns of a delay that is NaN, negative or above 2^31 − 1, and runs its timer at once. */

test.each([
  ['runAfter', runAfter],
  ['clock.after', clock.after],
])('%s runs overdue work, and does not run work that is due in a month', async (_, after) => {
  const distant = vi.fn<() => void>();
  onTestFinished(after(30 * 86_400_000, distant));
  await new Promise<void>((resolve) => after(-5, resolve));
  expect(distant).not.toHaveBeenCalled();
  expect(await takeWarnings()).toEqual([]);
});

test('the latency probe sets no invalid timer if no member answers', async () => {
  const settings = { ...cluster('down', [1]), latencyProbe: true };
  const host = startServices([settings]);
  onTestFinished(() => host.stop());
  await clusterProbe(settings).run(new Map(), { at: clock.now(), everyMs: 10_000 });
  expect(await takeWarnings()).toEqual([]);
});
