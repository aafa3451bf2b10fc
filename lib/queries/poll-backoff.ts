const firstMs = 50;

/**
 * Returns the next poll interval for a job or search. Most finish almost immediately, so the interval starts short and
 * doubles up to `atMostMs`.
 */
export function pollBackoffMs(atMostMs: number, { dataUpdateCount }: { readonly dataUpdateCount: number }) {
  return Math.min(firstMs * 2 ** Math.max(0, dataUpdateCount - 1), atMostMs);
}
