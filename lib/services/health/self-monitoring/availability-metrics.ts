import 'server-only';
import type { AvailabilityFigure } from '@/lib/api/availability';
import type { ClusterSettings } from '@/lib/config/settings';
import { availabilityFigureOf } from '@/lib/services/core/probes/impact/impact-monitor';
import { family, type Sample } from './text-format';

/** Ends with a line feed, unless it is empty. */
export function availabilityMetricsText(clusters: readonly ClusterSettings[]): string {
  const figures = clusters.map((cluster) => [cluster.id, availabilityFigureOf(cluster)] as const);
  const gauge = (
    name: string,
    help: string,
    value: (figure: AvailabilityFigure) => number | null,
  ): string[] =>
    family(
      `zoodeck_cluster_${name}`,
      'gauge',
      help,
      figures.map(([cluster, figure]): Sample => [{ cluster }, figure === undefined ? null : value(figure)]),
    );
  return [
    ...gauge(
      'availability_ratio',
      'Share of the observed time of the last seven days without an outage.',
      ({ ratio }) => ratio,
    ),
    ...gauge(
      'observed_seconds',
      'Observed time of the last seven days.',
      ({ observedMs }) => observedMs / 1000,
    ),
    ...gauge('downtime_seconds', 'Downtime in the observed time.', ({ downMs }) => downMs / 1000),
  ]
    .map((line) => `${line}\n`)
    .join('');
}
