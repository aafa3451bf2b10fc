import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withDefaultNames, withoutAliases } from '@/lib/services/core/command-output/monitor-keys';
import { mntrReader } from '@/lib/services/core/command-output/state';
import { flatten } from '@/lib/services/core/probes/sources/admin-server';
import { monitorOf } from '@/lib/services/core/probes/sources/prometheus';
import { fromMonitor, monitorKeys, readingOf } from '@/lib/services/core/probes/readings/reading';
import { sampleOf } from '@/lib/services/ensemble/metrics/fields';
import { gridOf, seriesOf } from '@/lib/services/ensemble/metrics/series';
import { storedSample, storedText } from '@/lib/services/ensemble/metrics/stored-sample';

// The replies are of Apache's server with PrometheusMetricsProvider, -Xmx128m and G1.
const captured = (name: string): string =>
  readFileSync(new URL(`../../core/command-output/${name}.txt`, import.meta.url), 'utf8');
const readMntr = mntrReader(monitorKeys);

function jvmOf(values: ReadonlyMap<string, string>): (number | null)[] {
  const { heapBytes, heapMaxBytes, gcMs, gcCount } = fromMonitor(values);
  return [heapBytes, heapMaxBytes, gcMs, gcCount];
}

test('mntr, the AdminServer and the endpoint report the JVM, but only with the Prometheus provider', () => {
  const admin = withDefaultNames(flatten(JSON.parse(captured('apache-3.9.4/provider-admin-monitor')), ''));
  const rest = [128 * 2 ** 20, 18, 3];
  expect(jvmOf(readMntr(captured('apache-3.9.4/provider-mntr')))).toEqual([24_459_264, ...rest]);
  expect(jvmOf(admin)).toEqual([25_507_840, ...rest]);
  expect(jvmOf(monitorOf(captured('apache-3.9.4/provider-metrics')))).toEqual([26_556_416, ...rest]);
  expect(jvmOf(readMntr(captured('apache-3.8.0/standalone-mntr')))).toEqual([null, null, null, null]);
  expect(jvmOf(withoutAliases(admin))).toEqual([null, null, null, null]);
});

test('collectors add up without their concurrent cycles, and an undefined limit is absent', () => {
  const lines = [
    'jvm_memory_used_bytes{area="heap"} 5.0E6',
    'jvm_memory_max_bytes{area="heap"} -1.0',
    ...['Minor Pauses', 'Major Pauses', 'Major Cycles'].flatMap((name) => [
      `jvm_gc_collection_seconds_sum{gc="ZGC ${name}"} 0.007`,
      `jvm_gc_collection_seconds_count{gc="ZGC ${name}"} 2`,
    ]),
  ];
  expect(jvmOf(monitorOf(lines.join('\n')))).toEqual([5_000_000, null, 14, 4]);
});

test('stored samples give the heap and the rates of collections, with gaps for older rows and a restart', () => {
  const read = (at: number, seconds: number, count: number) => {
    const text = captured('apache-3.9.4/provider-mntr')
      .replace('Old Generation"}\t0.0\n', `Old Generation"}\t${count}\n`)
      .replace('Old Generation"}\t0.0\n', `Old Generation"}\t${seconds}\n`)
      .replace(/^zk_uptime\t.*$/m, `zk_uptime\t${at}`);
    const parts = { up: true, role: 'standalone', source: 'mntr', fault: null, blindSpots: [] } as const;
    const measured = fromMonitor(readMntr(text));
    const reading = readingOf({ at, probeMs: 1 }, parts, measured);
    return storedText(sampleOf(reading, [reading], 0)!);
  };
  const withoutJvm = JSON.stringify((JSON.parse(read(0, 0, 0)) as unknown[]).slice(0, 47));
  const texts = [withoutJvm, read(10_000, 1, 1), read(20_000, 3.5, 6), read(30_000, 0, 0)];
  const rows = texts.map((text, index) => ({
    at: index * 10_000,
    member: 'zk1',
    sample: storedSample(text),
  }));
  const grid = gridOf(0, 30_000, 10_000);
  expect(seriesOf(rows, grid, 25_000)).toMatchObject({
    heapBytes: [null, 24_459_264, 24_459_264, 24_459_264],
    gcMsPerSecond: [null, null, 250, null],
    gcPerSecond: [null, null, 0.5, null],
  });
  expect(
    Object.keys(seriesOf(rows.slice(0, 1), grid, 25_000)).filter((name) => /^(heap|gc)/.test(name)),
  ).toEqual([]);
});
