import type { MemberLatency } from '@/lib/api/latency';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { family, labelText, type Sample } from './text-format';

/** The members' metrics in the Prometheus text format. Pure. */

interface RequestRates {
  readonly clients: number;
  readonly console: number;
}

export interface MemberFigures {
  readonly cluster: string;
  readonly member: string;
  readonly reading: ProbeReading;
  readonly latency: MemberLatency;
  readonly rates: RequestRates | null;
}

type Counted = Pick<ProbeReading, 'at' | 'packetsReceived' | 'ownRequests'>;

/** Readings are a little earlier or later than planned, and an open page adds some between the samples. */
const intervals = { least: 0.8, most: 6 };

/**
 * Returns the requests per second of the last sampling interval, or null if it has a gap or a reset. They are exported
 * as gauges, because the member's counter and the console's reset independently, so their difference is not a counter.
 */
export function requestRates(readings: readonly Counted[], everyMs: number): RequestRates | null {
  const last = readings.at(-1);
  if (last === undefined || last.packetsReceived === null || last.ownRequests === null) return null;
  let received = last.packetsReceived;
  for (let index = readings.length - 2; index >= 0; index -= 1) {
    const { at, packetsReceived, ownRequests } = readings[index]!;
    const ms = last.at - at;
    if (packetsReceived === null || ownRequests === null) return null;
    if (packetsReceived > received || ms > intervals.most * everyMs) return null;
    received = packetsReceived;
    if (ms < intervals.least * everyMs) continue;
    const all = last.packetsReceived - packetsReceived;
    // The console counts a request before the member does.
    const own = Math.min(all, last.ownRequests - ownRequests);
    return { clients: ((all - own) * 1000) / ms, console: (own * 1000) / ms };
  }
  return null;
}

/** Six digits keep the reply of a large fleet short. */
const rounded = (value: number | null | undefined): number | null =>
  typeof value === 'number' ? Math.round(value * 1e6) / 1e6 : null;
const seconds = (ms: number | null): number | null => (ms === null ? null : rounded(ms / 1000));

type Gauge = readonly [name: string, help: string, value: (member: MemberFigures) => number | null];

const gauges: readonly Gauge[] = [
  ['up', '1 if the member answered the console.', ({ reading }) => Number(reading.up)],
  [
    'network_round_trip_seconds',
    'Round trip between the console and the member.',
    ({ latency }) => seconds(latency.networkMs),
  ],
  [
    'client_connections',
    'Open connections, without those of the console.',
    ({ reading }) => reading.connections,
  ],
  ['console_connections', 'Open connections of the console.', ({ reading }) => reading.ownConnections],
  [
    'client_requests_per_second',
    'Requests and pings in the last sampling interval, without those of the console.',
    ({ rates }) => rounded(rates?.clients),
  ],
  [
    'console_requests_per_second',
    'Requests of the console in the last sampling interval.',
    ({ rates }) => rounded(rates?.console),
  ],
  ['outstanding_requests', 'Requests that the member has queued.', ({ reading }) => reading.outstanding],
  ['znodes', 'Znodes on the member.', ({ reading }) => reading.znodes],
  ['data_bytes', 'Approximate size of all paths and values.', ({ reading }) => reading.dataBytes],
  ['watches', 'Watches on the member, including those of the console.', ({ reading }) => reading.watches],
];

const operations = ['read', 'write', 'sync'] as const;

/** Ends with a line feed, unless it is empty. Values that were not read are absent. */
export function memberMetricsText(members: readonly MemberFigures[]): string {
  // Formatted once, because a large fleet has thousands of members.
  const labels = members.map(({ cluster, member }) => labelText({ cluster, member }));
  const withLabels = (index: number, more: string): string => `${labels[index]!.slice(0, -1)},${more}}`;
  const latencies = members.flatMap(({ latency }, index) =>
    operations.flatMap((operation) => {
      const figure = latency[operation];
      return figure === null
        ? []
        : { figure, labels: withLabels(index, `operation="${operation}",source="${figure.source}"`) };
    }),
  );
  const families = [
    ...gauges.map(([name, help, value]) =>
      family(
        `zoodeck_member_${name}`,
        'gauge',
        help,
        members.map((member, index): Sample => [labels[index]!, value(member)]),
      ),
    ),
    family(
      'zoodeck_member_role',
      'gauge',
      '1 for the role that the member reports.',
      members.map(({ reading: { role } }, index): Sample => [
        withLabels(index, `role="${role}"`),
        role === 'down' || role === 'unknown' ? null : 1,
      ]),
    ),
    family(
      'zoodeck_member_latency_seconds',
      'gauge',
      'Current latency: the mean of the last interval if the source is the member, or one request if it is the probe.',
      latencies.map(({ figure, labels: own }): Sample => [own, seconds(figure.ms)]),
    ),
    family(
      'zoodeck_member_latency_lower_bound',
      'gauge',
      '1 while a probe has no reply, so that its latency is a lower bound.',
      latencies.map(({ figure, labels: own }): Sample => [own, figure.atLeast ? 1 : null]),
    ),
  ];
  return families.map((lines) => (lines.length === 0 ? '' : `${lines.join('\n')}\n`)).join('');
}
