import { counterNames, percentileNames, summaryNames } from '@/server/metrics/registry';
import type { PercentileSummary } from '@/server/metrics/summary';
import { javaDouble } from '@/lib/base/java-text';
import { gaugeMetrics, quotaGauges } from './mntr';
import type { ServerView } from './server-view';

/**
 * The metrics of `mntr` in Prometheus's text format 0.0.4, named as in Apache's PrometheusMetricsProvider. Counter
 * names and quantiles cover both ZooKeeper up to 3.9, and 3.10 or later.
 */

const median = [0.5];
const quantiles = [0.5, 0.9, 0.95, 0.99];

const head = (name: string, type: string): string => `# HELP ${name} ${name}\n# TYPE ${name} ${type}\n`;

const escaped = (text: string): string =>
  text.replace(/[\\"\n]/g, (character) => (character === '\n' ? '\\n' : `\\${character}`));

/** As in Apache, each of the `labels` ends with a comma. */
function summarySamples(
  name: string,
  summary: PercentileSummary,
  shares: readonly number[],
  labels = '',
): string {
  const inBraces = labels === '' ? '' : `{${labels}}`;
  const lines = shares.map((share) => {
    const value = summary.count === 0 ? NaN : summary.percentile(share);
    return `${name}{${labels}quantile="${share}",} ${javaDouble(value)}\n`;
  });
  lines.push(`${name}_count${inBraces} ${javaDouble(summary.count)}\n`);
  lines.push(`${name}_sum${inBraces} ${javaDouble(summary.sum)}\n`);
  return lines.join('');
}

function keyedSamples(name: string, type: string, values: Iterable<readonly [string, number]>): string {
  const lines = [...values].map(([key, value]) => `${name}{key="${escaped(key)}",} ${javaDouble(value)}\n`);
  return head(name, type) + lines.join('');
}

function* setSamples(
  name: string,
  set: ReadonlyMap<string, PercentileSummary>,
  shares: readonly number[],
): Iterable<string> {
  yield head(name, 'summary');
  for (const [key, summary] of set) yield summarySamples(name, summary, shares, `key="${escaped(key)}",`);
}

const counterNamesOf = (name: string): readonly string[] =>
  name.endsWith('_total') ? [name] : [name, `${name}_total`];

/** Yields all metrics. Gauges are omitted while the server is not serving requests. */
export function* prometheusText(view: ServerView): Iterable<string> {
  const { metrics } = view;
  if (view.isServing()) {
    for (const [name, value] of gaugeMetrics(view))
      yield `${head(name, 'gauge')}${name} ${javaDouble(Number(value))}\n`;
    for (const [name, set] of quotaGauges(view)) yield keyedSamples(name, 'gauge', set);
  }
  for (const counter of counterNames)
    for (const name of counterNamesOf(counter))
      yield `${head(name, 'counter')}${name} ${javaDouble(metrics.counters[counter].value)}\n`;
  for (const [counter, set] of Object.entries(metrics.counterSets)) {
    const values = [...set].map(([key, { value }]) => [key, value] as const);
    for (const name of counterNamesOf(counter)) yield keyedSamples(name, 'counter', values);
  }
  for (const name of summaryNames)
    yield `${head(name, 'summary')}${summarySamples(name, metrics.summaries[name], median)}`;
  for (const name of percentileNames)
    yield `${head(name, 'summary')}${summarySamples(name, metrics.percentiles[name], quantiles)}`;
  for (const [name, set] of Object.entries(metrics.summarySets)) yield* setSamples(name, set, median);
  for (const [name, set] of Object.entries(metrics.percentileSets)) yield* setSamples(name, set, quantiles);
}
