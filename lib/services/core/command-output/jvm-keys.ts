/**
 * Only PrometheusMetricsProvider reports the JVM, but then mntr and the AdminServer have its series too. These have
 * labels, so the console adds them up under keys of its own.
 */

/** The series that `jvmPartOf` reads, as a pattern. */
export const jvmSeries = String.raw`jvm_(?:memory|gc_collection)_\w+\{.*\}`;

/** Matches the console's own keys. */
export const jvmTotal = /^(heap|gc)_/;

/** Prometheus' Java client 1.0 moved the unit to the end of the name. */
const heapKeys = new Map([
  ['jvm_memory_bytes_used', 'heap_used_bytes'],
  ['jvm_memory_used_bytes', 'heap_used_bytes'],
  ['jvm_memory_bytes_max', 'heap_max_bytes'],
  ['jvm_memory_max_bytes', 'heap_max_bytes'],
]);

/** Returns the key that a series adds to, and its amount. An undefined limit is reported as -1. */
export function jvmPartOf(name: string, labels: string, value: number): [key: string, amount: number] | null {
  if (!(value >= 0)) return null;
  const heapKey = heapKeys.get(name);
  if (heapKey !== undefined) return labels.includes('area="heap"') ? [heapKey, value] : null;
  // The cycles of ZGC and Shenandoah run beside the server. Their pauses have a series of their own.
  if (labels.includes(' Cycles"')) return null;
  if (name === 'jvm_gc_collection_seconds_sum') return ['gc_time_ms', Math.round(value * 1_000)];
  return name === 'jvm_gc_collection_seconds_count' ? ['gc_runs', value] : null;
}
