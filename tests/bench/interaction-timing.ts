import type { Page } from 'playwright-core';

/** The shortest duration that event timing reports. */
export const reportedFromMs = 16;

interface Timed {
  readonly interactionId: number;
  readonly duration: number;
}

export async function observeInteractions(page: Page): Promise<void> {
  await page.addInitScript((from) => {
    const timed: Timed[] = [];
    Object.assign(window, { timedEvents: timed });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        const { interactionId = 0, duration } = entry as PerformanceEntry & { interactionId?: number };
        if (interactionId > 0) timed.push({ interactionId, duration });
      }
    }).observe({ type: 'event', durationThreshold: from, buffered: true } as PerformanceObserverInit);
  }, reportedFromMs);
}

/** The longest event of each interaction since the last call, as INP counts it. `made` includes those that were too short to be reported. */
export async function interactionDurations(page: Page, made: number): Promise<number[]> {
  const timed = await page.evaluate(() =>
    (window as unknown as { timedEvents: Timed[] }).timedEvents.splice(0),
  );
  const longest = new Map<number, number>();
  for (const { interactionId, duration } of timed) {
    longest.set(interactionId, Math.max(duration, longest.get(interactionId) ?? 0));
  }
  return [...longest.values(), ...Array.from({ length: made - longest.size }, () => reportedFromMs)];
}
