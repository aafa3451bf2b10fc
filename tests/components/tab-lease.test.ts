import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TabLease } from '@/components/watches/tab-lease';

/** Tabs that share one storage. Each has its own window, as in a browser. */

beforeEach(() => {
  vi.useFakeTimers();
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  });
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
});
const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

async function openTab() {
  const window = new EventTarget();
  vi.stubGlobal('window', window);
  const gaps: (number | null)[] = [];
  const lease = new TabLease('local', { gained: (ms) => gaps.push(ms), lost: () => {}, needed: () => {} });
  stops.push(lease.start());
  lease.setReady(true);
  await vi.advanceTimersByTimeAsync(1_000);
  const send = async (name: string): Promise<void> => {
    window.dispatchEvent(new Event(name));
    await vi.advanceTimersByTimeAsync(1_000);
  };
  return { lease, gaps, send };
}

test('the tab that was used last holds the lease, and another takes over without a gap', async () => {
  const [first, second] = [await openTab(), await openTab()];
  const holders = () => [first.lease.isHeld, second.lease.isHeld];
  expect(holders()).toEqual([false, true]);
  await first.send('focus');
  await vi.advanceTimersByTimeAsync(600_000);
  expect(holders()).toEqual([true, false]);
  await first.send('pagehide');
  expect(holders()).toEqual([false, true]);
  expect([...first.gaps, ...second.gaps]).toEqual([null, null, null, null]);
});

test('a later tab gets the duration for which no tab was watching', async () => {
  await (await openTab()).send('pagehide');
  await vi.advanceTimersByTimeAsync(4_000);
  expect((await openTab()).gaps).toEqual([5_000]);
});

test('the lease of a tab that crashed expires, and counts as a gap', async () => {
  localStorage.setItem('zoodeck.watch-tab:local', `crashed ${Date.now()}`);
  Object.assign(document, { hidden: true });
  await vi.advanceTimersByTimeAsync(10_000);
  const { lease, gaps } = await openTab();
  expect(lease.isHeld).toBe(false);
  await vi.advanceTimersByTimeAsync(120_000);
  expect(gaps).toEqual([10_000]);
});
