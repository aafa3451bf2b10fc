import { jvmPartOf, jvmSeries, jvmTotal } from './jvm-keys';

/**
 * Normalizes metric names to mntr's defaults (`avg_fsynctime`, `cnt_election_time`, `p99_readlatency`). With
 * metricsProvider.className=PrometheusMetricsProvider, mntr, AdminServer's monitor and the metrics endpoint call them
 * `fsynctime_sum`, `election_time_count` and `readlatency{quantile="0.99"}`. From ZooKeeper 3.10 on, that provider's
 * counters end in `_total`.
 */

const percentileOf: Readonly<Record<string, string>> = { '0.5': 'p50', '0.95': 'p95', '0.99': 'p99' };

/**
 * Collects metrics under their default names. Every probe passes hundreds of metrics, so this uses a single map and
 * runs a regular expression only if it can match.
 */
export class MetricNameNormalizer {
  private readonly values = new Map<string, string>();
  private readonly summed = new Set<string>();

  private put(name: string, value: string): void {
    this.values.set(name, value);
    if (name.startsWith('sum_')) this.summed.add(name.slice(4));
  }

  /** Accepts a default name or a Prometheus name. Per-key metrics of a set are ignored. */
  add(key: string, value: string): void {
    const [, name = key, labels] = (key.endsWith('}') && /^([^{]+)\{([^}]*)\}$/.exec(key)) || [];
    if (labels === undefined) {
      this.put(name, value);
      if (name.endsWith('_total')) this.put(name.slice(0, -6), value);
      if (name.endsWith('_sum')) this.put(`sum_${name.slice(0, -4)}`, value);
      else if (name.endsWith('_count')) this.put(`cnt_${name.slice(0, -6)}`, value);
    } else if (name.startsWith('jvm_') && !labels.startsWith('quantile=')) {
      const [total, amount] = jvmPartOf(name, labels, Number(value)) ?? [];
      if (total !== undefined) this.put(total, String(Number(this.values.get(total) ?? 0) + amount!));
    } else {
      const percentile = percentileOf[/^quantile="([\d.]+)",?$/.exec(labels)?.[1] ?? ''];
      if (percentile !== undefined) this.put(`${percentile}_${name}`, value);
    }
  }

  /** Returns all metrics, and derives missing averages from sums and counts. */
  all(): Map<string, string> {
    const { values } = this;
    for (const name of this.summed) {
      const count = Number(values.get(`cnt_${name}`) ?? 0);
      if (count > 0 && !values.has(`avg_${name}`))
        values.set(`avg_${name}`, String(Number(values.get(`sum_${name}`)) / count));
    }
    return values;
  }
}

/** Returns a pattern for the mntr lines of these metrics, under either provider's names. */
export function mntrLinesPattern(figures: readonly string[]): RegExp {
  const names = figures.flatMap((figure) => {
    const [, kind, name] = /^(sum|cnt|avg|p\d+)_(.+)$/.exec(figure) ?? [];
    if (kind === undefined) return [jvmTotal.test(figure) ? jvmSeries : figure];
    return [figure, ...(kind === 'avg' ? [`sum_${name}`, `cnt_${name}`] : []), `${name}(?:_sum|_count|{.*})`];
  });
  return new RegExp(`^zk_(${[...new Set(names)].join('|')})\\t(.*)$`, 'gm');
}

export function withDefaultNames(figures: ReadonlyMap<string, string>): Map<string, string> {
  const names = new MetricNameNormalizer();
  for (const [key, value] of figures) names.add(key, value);
  return names.all();
}

/** Removes the names that `withDefaultNames` adds for the JVM, and for keys like `znode_count`, which count no summary. */
export function withoutAliases(values: ReadonlyMap<string, string>): Map<string, string> {
  const isAlias = (name: string) => values.has(`${name}_count`) && !values.has(`${name}_sum`);
  const isAdded = (key: string) => jvmTotal.test(key) || (key.startsWith('cnt_') && isAlias(key.slice(4)));
  return new Map([...values].filter(([key]) => !isAdded(key)));
}

/** Returns mntr's keys as the member reports them, without `zk_`. A truncated last line is left out. */
export function reportedKeys(text: string): Map<string, string> {
  return new Map(
    Array.from(text.matchAll(/^zk_([^\t\n]+)\t(.*)\r?\n/gm), ([, key, value]) => [key!, value!]),
  );
}
