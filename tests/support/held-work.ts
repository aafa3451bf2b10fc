import { onTestFinished, vi, type MockInstance } from 'vitest';
import { findCluster } from '@/lib/services/core/clusters/find';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { pacesOf } from '@/lib/services/core/clusters/paces';

/**
 * Holds bulk work of a console in this process, so that a test can act while it runs, however fast it is. `start` begins
 * the work, which is held once at least `after` znodes have passed. The result releases it.
 */

type Start = () => Promise<unknown>;
type Release = () => void;
type Pass = (count: number) => Promise<void>;

async function hold(after: number, start: Start, watch: (pass: Pass) => MockInstance): Promise<Release> {
  let reach!: () => void;
  let release!: Release;
  const reached = new Promise<void>((resolve) => (reach = resolve));
  const released = new Promise<void>((resolve) => (release = resolve));
  onTestFinished(() => release());
  let passed = 0;
  const spy = watch(async (count) => {
    if (passed < after) return void (passed += count);
    reach();
    await released;
  });
  await Promise.all([start(), reached]).finally(() => spy.mockRestore());
  return release;
}

/** Holds a transaction of a job, which is already in the journal. */
export function holdTransaction(cluster: string, after: number, start: Start): Promise<Release> {
  const load = loadMonitorOf(findCluster(cluster));
  const timeWrite = load.timeWrite.bind(load);
  return hold(after, start, (pass) =>
    vi
      .spyOn(load, 'timeWrite')
      .mockImplementation((count, send) => pass(count).then(() => timeWrite(count, send))),
  );
}

/** Holds a walk before a batch of reads. */
export function holdScan(cluster: string, after: number, start: Start): Promise<Release> {
  const { scans } = pacesOf(findCluster(cluster));
  const wait = scans.wait.bind(scans);
  return hold(after, start, (pass) =>
    vi.spyOn(scans, 'wait').mockImplementation((count, stop) => pass(count).then(() => wait(count, stop))),
  );
}
