/** One request can be a few times slower than the mean. A write that waits for another one takes twice as long. */
const meanFactor = 3;
/** A garbage collection, or a wait for the console's own CPU, can delay one request this much. */
const noiseMs = 50;
/** A probe leaves out the quickest round trip. Others take longer, and the more so the longer the way is. */
const networkFactor = 2;

/**
 * Whether a probe was so much slower than the member's own mean that its clients cannot have seen that mean. For example,
 * Zoodeck's server before 0.8.0 reports a mean near 0 even when it is saturated.
 */
export function contradictsMean(probeMs: number, meanMs: number, networkMs: number | null): boolean {
  return probeMs > meanFactor * meanMs + noiseMs + networkFactor * (networkMs ?? 0);
}
