import {
  counters,
  gauges,
  spanNames,
  spans,
  type Counter,
  type Gauge,
  type SeriesName,
} from '@/lib/api/measures';
import { listOf, recordOf } from '@/lib/services/core/command-output/text';
import type { Grid } from './series';

/**
 * Translates chart series to Prometheus queries, and parses the replies. Metric names are those of ZooKeeper's
 * metricsProvider, which Apache's server and the bundled one share.
 */

export const queries: Partial<Record<SeriesName, string>> = Object.fromEntries([
  ...Object.entries<Gauge | Counter>({ ...gauges, ...counters }).flatMap(([field, row]) =>
    row.prometheus === undefined ? [] : [[('rate' in row && row.rate) || field, row.prometheus]],
  ),
  ...spanNames.map((name) => {
    const { prometheus: metric } = spans[name];
    return [`${name}Mean`, `rate(${metric}_sum{$}[step]) / rate(${metric}_count{$}[step])`];
  }),
]);

/** A shorter rate window could fall between two scrapes. */
const windowMinMs = 300_000;

function quoted(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`;
}

const escapedPattern = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

export function queryOf(
  query: string,
  instances: readonly string[],
  labels: Readonly<Record<string, string>>,
  stepMs: number,
): string {
  const pattern = quoted(instances.map(escapedPattern).join('|'));
  const fixed = Object.entries(labels).map(([name, value]) => `${name}=${quoted(value)}`);
  const matchers = [`instance=~${pattern}`, ...fixed].join(',');
  const window = `[${Math.round(Math.max(stepMs, windowMinMs) / 1000)}s]`;
  return query.replaceAll('[step]', window).replaceAll('$', () => matchers);
}

/** Returns a reply's values on the grid by instance, with null for missing points. Null if it is not a matrix. */
export function valuesOf(reply: unknown, grid: Grid): Map<string, (number | null)[]> | null {
  const data = recordOf(recordOf(reply)['data']);
  if (data['resultType'] !== 'matrix') return null;
  const byInstance = new Map<string, (number | null)[]>();
  for (const item of listOf(data['result'])) {
    const { metric, values } = recordOf(item);
    const instance = recordOf(metric)['instance'];
    if (typeof instance !== 'string') continue;
    const points = byInstance.getOrInsertComputed(instance, () =>
      Array.from({ length: grid.count }, () => null as number | null),
    );
    for (const pair of listOf(values)) {
      const [at, text] = listOf(pair);
      const index = Math.round((Number(at) * 1000 - grid.first) / grid.stepMs);
      const value = Number(text);
      if (index >= 0 && index < grid.count && Number.isFinite(value)) points[index] = value;
    }
  }
  return byInstance;
}
