const firstMs = 50;

/** The poll interval starts short and doubles up to `atMostMs`, because most jobs and searches finish quickly. */
export function pollBackoffMs(atMostMs: number, { dataUpdateCount }: { readonly dataUpdateCount: number }) {
  return Math.min(firstMs * 2 ** Math.max(0, dataUpdateCount - 1), atMostMs);
}
