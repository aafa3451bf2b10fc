/**
 * Defines how each member metric is read and stored. Add a row here for a new metric. The type check then asks for
 * its chart (components/metrics/chart-specs.ts) and its name in each language.
 *
 * The type check does not ask for the following. If all members report the same value, list the series in
 * components/metrics/shared-series.ts and in `commonNames` (lib/services/ensemble/metrics/fields.ts), so that an
 * address that leads to several members keeps it. A row of `findings` needs code that computes it, as in findings.ts
 * beside that file. key-kinds.ts there lists which keys are counters, for the charts that users add.
 */

export interface Gauge {
  /** Its key in mntr, without `zk_`; AdminServer's monitor has the same. Those of the JVM are sums (jvm-keys.ts). */
  readonly mntr: string;
  /** How readings are aggregated. Peaks must survive downsampling. */
  readonly merge: 'average' | 'least' | 'most';
  /** The Prometheus query. `[step]` is a point's window, and `$` the label matchers. p95 exists since ZooKeeper 3.10. */
  readonly prometheus?: string;
  /** The index in database rows. Use the next free one, and never change it. */
  readonly place: number;
}

export const gauges = {
  latencyMin: { mntr: 'min_latency', merge: 'least', prometheus: 'min_latency{$}', place: 0 },
  latencyAvg: { mntr: 'avg_latency', merge: 'average', prometheus: 'avg_latency{$}', place: 1 },
  latencyMax: {
    mntr: 'max_latency',
    merge: 'most',
    place: 2,
    prometheus: 'max_over_time(max_latency{$}[step])',
  },
  readP50: {
    mntr: 'p50_readlatency',
    merge: 'average',
    place: 3,
    prometheus: 'readlatency{$,quantile="0.5"}',
  },
  readP95: {
    mntr: 'p95_readlatency',
    merge: 'most',
    place: 4,
    prometheus: 'max_over_time(readlatency{$,quantile="0.95"}[step])',
  },
  readP99: {
    mntr: 'p99_readlatency',
    merge: 'most',
    place: 5,
    prometheus: 'max_over_time(readlatency{$,quantile="0.99"}[step])',
  },
  updateP50: {
    mntr: 'p50_updatelatency',
    merge: 'average',
    place: 6,
    prometheus: 'updatelatency{$,quantile="0.5"}',
  },
  updateP95: {
    mntr: 'p95_updatelatency',
    merge: 'most',
    place: 7,
    prometheus: 'max_over_time(updatelatency{$,quantile="0.95"}[step])',
  },
  updateP99: {
    mntr: 'p99_updatelatency',
    merge: 'most',
    place: 8,
    prometheus: 'max_over_time(updatelatency{$,quantile="0.99"}[step])',
  },
  outstanding: {
    mntr: 'outstanding_requests',
    merge: 'most',
    place: 9,
    prometheus: 'max_over_time(outstanding_requests{$}[step])',
  },
  connections: {
    mntr: 'num_alive_connections',
    merge: 'average',
    place: 10,
    prometheus: 'num_alive_connections{$}',
  },
  watches: {
    mntr: 'watch_count',
    merge: 'average',
    place: 11,
    prometheus: 'watch_count{$}',
  },
  znodes: {
    mntr: 'znode_count',
    merge: 'average',
    place: 12,
    prometheus: 'znode_count{$}',
  },
  ephemerals: {
    mntr: 'ephemerals_count',
    merge: 'average',
    place: 13,
    prometheus: 'ephemerals_count{$}',
  },
  dataBytes: {
    mntr: 'approximate_data_size',
    merge: 'average',
    place: 14,
    prometheus: 'approximate_data_size{$}',
  },
  openFiles: {
    mntr: 'open_file_descriptor_count',
    merge: 'average',
    place: 15,
    prometheus: 'open_file_descriptor_count{$}',
  },
  fsyncAvg: {
    mntr: 'avg_fsynctime',
    merge: 'average',
    place: 16,
    prometheus: 'fsynctime_sum{$} / fsynctime_count{$}',
  },
  heapBytes: {
    mntr: 'heap_used_bytes',
    merge: 'most',
    place: 47,
    prometheus:
      'max_over_time(jvm_memory_bytes_used{$,area="heap"}[step]) or max_over_time(jvm_memory_used_bytes{$,area="heap"}[step])',
  },
  heapMaxBytes: {
    mntr: 'heap_max_bytes',
    merge: 'most',
    place: 48,
    prometheus:
      'max_over_time(jvm_memory_bytes_max{$,area="heap"}[step]) or max_over_time(jvm_memory_max_bytes{$,area="heap"}[step])',
  },
} as const satisfies Record<string, Gauge>;
export type GaugeName = keyof typeof gauges;
export const gaugeNames = Object.keys(gauges) as GaugeName[];

export interface Counter {
  readonly mntr: string;
  /** The chart series for its increase per second. */
  readonly rate?: RateName;
  readonly prometheus?: string;
  readonly place: number;
}

/** Counters are stored raw, never as rates. A decrease means a restart, and shows as a gap in the chart. */
export const counters = {
  packetsReceived: {
    mntr: 'packets_received',
    rate: 'receivedPerSecond',
    place: 17,
    prometheus: 'rate(packets_received{$}[step])',
  },
  packetsSent: {
    mntr: 'packets_sent',
    rate: 'sentPerSecond',
    place: 18,
    prometheus: 'rate(packets_sent{$}[step])',
  },
  uptimeMs: { mntr: 'uptime', place: 19 },
  // Index 20 stores the time of the reading.
  fsyncSumMs: { mntr: 'sum_fsynctime', place: 21 },
  fsyncCount: { mntr: 'cnt_fsynctime', place: 22 },
  updateSumMs: { mntr: 'sum_updatelatency', place: 23 },
  updateCount: { mntr: 'cnt_updatelatency', place: 24 },
  readSumMs: { mntr: 'sum_readlatency', place: 25 },
  readCount: { mntr: 'cnt_readlatency', place: 26 },
  rejectedConnections: { mntr: 'connection_rejected', place: 27 },
  notifications: { mntr: 'sum_node_changed_watch_count', place: 28 },
  quorumSumMs: { mntr: 'sum_quorum_ack_latency', place: 29 },
  quorumCount: { mntr: 'cnt_quorum_ack_latency', place: 30 },
  commitSumMs: { mntr: 'sum_commit_propagation_latency', place: 31 },
  commitCount: { mntr: 'cnt_commit_propagation_latency', place: 32 },
  gcMs: {
    mntr: 'gc_time_ms',
    rate: 'gcMsPerSecond',
    place: 49,
    prometheus: '1000 * sum by (instance) (rate(jvm_gc_collection_seconds_sum{$,gc!~".* Cycles"}[step]))',
  },
  gcCount: {
    mntr: 'gc_runs',
    rate: 'gcPerSecond',
    place: 50,
    prometheus: 'sum by (instance) (rate(jvm_gc_collection_seconds_count{$,gc!~".* Cycles"}[step]))',
  },
} as const satisfies Record<string, Counter>;
export type CounterName = keyof typeof counters;
export const counterNames = Object.keys(counters) as CounterName[];

/**
 * Average durations between two readings: the increase of a sum divided by the increase of a count. These show current
 * behaviour, whereas a member's own averages and percentiles cover the time since its statistics were reset.
 */
export const spans = {
  read: { sum: 'readSumMs', count: 'readCount', prometheus: 'readlatency' },
  update: { sum: 'updateSumMs', count: 'updateCount', prometheus: 'updatelatency' },
  /** A write to the log. */
  fsync: { sum: 'fsyncSumMs', count: 'fsyncCount', prometheus: 'fsynctime' },
  /** At the leader: until a quorum has a write. */
  quorum: { sum: 'quorumSumMs', count: 'quorumCount', prometheus: 'quorum_ack_latency' },
  /** At a follower: until it receives the commit. */
  commit: { sum: 'commitSumMs', count: 'commitCount', prometheus: 'commit_propagation_latency' },
} as const satisfies Record<string, { sum: CounterName; count: CounterName; prometheus: string }>;
export type SpanName = keyof typeof spans;
export const spanNames = Object.keys(spans) as SpanName[];

/** Metrics that are computed at sampling time, because they cannot be derived from aggregated rows later. */
export const findings = {
  /** The member's slowest response to a probe. */
  probeMs: { merge: 'most', place: 33 },
  /** The worst average between two readings. */
  readWorst: { merge: 'most', place: 34 },
  updateWorst: { merge: 'most', place: 35 },
  fsyncWorst: { merge: 'most', place: 36 },
  quorumWorst: { merge: 'most', place: 37 },
  commitWorst: { merge: 'most', place: 38 },
  /** The latency probe's requests, without the network's round trip and the console's own delay. */
  readProbeMs: { merge: 'most', place: 39 },
  syncProbeMs: { merge: 'most', place: 40 },
  writeProbeMs: { merge: 'most', place: 41 },
  /** The round trip between the console and the member. */
  networkMs: { merge: 'average', place: 42 },
  /** The console's connections, which `connections` leaves out. */
  ownConnections: { merge: 'average', place: 43 },
  /** How long the member had been stalled, at least. Absent without a stall. */
  stallMs: { merge: 'most', place: 46 },
  /** The ensemble's transactions, from the zxid. Only for an address that leads to several members. */
  writesPerSecond: { merge: 'average', place: 51 },
} as const satisfies Record<string, Pick<Gauge, 'merge' | 'place'>>;
export type FindingName = keyof typeof findings;
export const findingNames = Object.keys(findings) as FindingName[];

/** What the console counts itself since it started, by the index in database rows. */
export const ownCounters = { ownRequests: { place: 44 } } as const;
export type OwnCounterName = keyof typeof ownCounters;

/** `receivedPerSecond` leaves out the console's requests, which are `ownPerSecond`. */
export const rateNames = [
  'receivedPerSecond',
  'sentPerSecond',
  'ownPerSecond',
  'gcMsPerSecond',
  'gcPerSecond',
] as const;
export type RateName = (typeof rateNames)[number];

/** For the intervals within one point: the mean over all requests, and the median interval. */
export type SpanSeries = `${SpanName}Mean` | `${SpanName}Median`;

/** The bytes in a member's folders, from `conf`. They have a table of their own, because they are read rarely. */
export const folderSeries = ['dataDirSize', 'dataLogSize'] as const;
export type FolderSeries = (typeof folderSeries)[number];

export type SeriesName = GaugeName | RateName | FindingName | SpanSeries | FolderSeries;
/** In the order of the table of values. */
export const seriesNames: readonly SeriesName[] = [
  ...new Set<SeriesName>([
    'probeMs',
    'readProbeMs',
    'syncProbeMs',
    'writeProbeMs',
    'networkMs',
    'stallMs',
    'ownConnections',
    ...spanNames.flatMap((name) => [`${name}Mean`, `${name}Median`, `${name}Worst`] as const),
    ...gaugeNames,
    ...rateNames,
    ...findingNames,
    ...folderSeries,
  ]),
];
