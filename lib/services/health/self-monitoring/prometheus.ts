import type { BackgroundTask, ConsoleResponse } from '@/lib/api/console';
import type { Problem } from '@/lib/api/problems';
import type { BackupFigures } from '@/lib/services/bulk/backups/views';
import { type Meter, probeBuckets } from '@/lib/services/core/meter/meter';
import { family, labelText, type Sample } from './text-format';

/** The console's metrics in the Prometheus text format. Pure. */

/** The `cluster` is empty for a problem of the console. */
export type ClusterProblem = Pick<Problem, 'kind' | 'member' | 'tone' | 'check' | 'target' | 'sources'> & {
  readonly cluster: string;
};

export interface TargetFigures {
  readonly name: string;
  readonly type: string;
  readonly isFailing: boolean;
  readonly delivered: number;
  readonly failed: number;
}

/** Returns all metrics, ending with a line feed. */
export function prometheusText(
  report: ConsoleResponse,
  counts: Meter,
  backups: readonly BackupFigures[] = [],
  problems: readonly ClusterProblem[] = [],
  targets: readonly TargetFigures[] = [],
): string {
  const { clusters, databases } = report;
  const each = (value: (cluster: ConsoleResponse['clusters'][number]) => number | null): Sample[] =>
    clusters.map((cluster) => [{ cluster: cluster.id }, value(cluster)]);
  const seconds = (ms: number | null) => (ms === null ? null : ms / 1000);
  const lines = [
    ...family('zoodeck_info', 'gauge', 'Version of the console and of Node.', [
      [{ version: report.version, node: report.node }, 1],
    ]),
    ...family(
      'zoodeck_cluster_requests_total',
      'counter',
      'Requests to members by purpose, including four-letter words and AdminServer commands.',
      clusters.flatMap(({ id, requests }) =>
        requests.map(({ purpose, total }): Sample => [{ cluster: id, purpose }, total]),
      ),
    ),
    ...family(
      'zoodeck_cluster_connected',
      'gauge',
      'Whether the console has a session at the cluster. It ends ten minutes after the last visitor.',
      each(({ session }) => Number(session === 'connected' || session === 'readOnly')),
    ),
    ...family(
      'zoodeck_cluster_sessions',
      'gauge',
      'Sessions of the console at the cluster, without those of the latency probe.',
      each((c) => c.sessions),
    ),
    ...family(
      'zoodeck_cluster_watches',
      'gauge',
      'Watches of the console at the cluster.',
      each((c) => c.watches),
    ),
    ...family(
      'zoodeck_streams',
      'gauge',
      'Event streams kept for browsers.',
      each((c) => c.streams),
    ),
    ...family(
      'zoodeck_browsers',
      'gauge',
      'Browsers whose event stream is connected.',
      each((c) => c.browsers),
    ),
    ...family(
      'zoodeck_sampled_timestamp_seconds',
      'gauge',
      'When members were last sampled.',
      each((c) => seconds(c.sampledAt)),
    ),
    ...family(
      'zoodeck_job_items_total',
      'counter',
      'Znodes processed by jobs.',
      clusters.flatMap(({ id }): Sample[] => {
        const { done, failed } = counts.jobItemsOf(id);
        return [
          [{ cluster: id, outcome: 'done' }, done],
          [{ cluster: id, outcome: 'failed' }, failed],
        ];
      }),
    ),
    ...family(
      'zoodeck_probe_duration_seconds',
      'histogram',
      'Time to read a member, whether it answered or not.',
      clusters.flatMap(({ id }) => probeSamples(id, counts)),
    ),
    ...family(
      'zoodeck_database_bytes',
      'gauge',
      'Size of a database with its write-ahead log.',
      databases.map(({ name, bytes }): Sample => [{ database: name }, bytes]),
    ),
    ...consoleFamilies(problems, targets),
    ...backupFamilies(backups),
    ...taskFamilies(report, problems),
    ...processFamilies(report),
  ];
  return `${lines.join('\n')}\n`;
}

function problemFamily(problems: readonly ClusterProblem[]): string[] {
  return family(
    'zoodeck_problem',
    'gauge',
    '1 for each current problem of a cluster, including a member that is down and a missing leader, or of the console.',
    problems.map(({ cluster, kind, member, tone, check, target }) => [
      {
        cluster,
        kind,
        member: member ?? '',
        tone,
        ...(check !== undefined && { check }),
        ...(target !== undefined && { target }),
      },
      1,
    ]),
  );
}

function consoleFamilies(problems: readonly ClusterProblem[], targets: readonly TargetFigures[]): string[] {
  const has = (wanted: Problem['kind']): Sample[] => [
    [{}, Number(problems.some(({ kind }) => kind === wanted))],
  ];
  return [
    ...problemFamily(problems),
    ...family('zoodeck_overloaded', 'gauge', '1 if the console is overloaded.', has('consoleOverloaded')),
    ...family(
      'zoodeck_configuration_invalid',
      'gauge',
      '1 if the configuration file is invalid, and the previous settings apply.',
      has('configurationInvalid'),
    ),
    ...family(
      'zoodeck_alert_target_failing',
      'gauge',
      '1 if an address of an alert target did not accept its last message.',
      targets.map(({ name, type, isFailing }) => [{ target: name, type }, Number(isFailing)]),
    ),
    ...family(
      'zoodeck_alert_deliveries_total',
      'counter',
      'Attempts to send alerts to an address of a target.',
      targets.flatMap(({ name, type, delivered, failed }): Sample[] => [
        [{ target: name, type, outcome: 'delivered' }, delivered],
        [{ target: name, type, outcome: 'failed' }, failed],
      ]),
    ),
  ];
}

function taskFamilies({ tasks }: ConsoleResponse, problems: readonly ClusterProblem[]): string[] {
  const each = (value: (task: BackgroundTask) => number): Sample[] =>
    tasks.map((task) => [{ task: task.name }, value(task)]);
  return [
    ...family(
      'zoodeck_task_failing',
      'gauge',
      '1 if a background task keeps failing, or hangs.',
      each(({ state }) => Number(state !== 'ok')),
    ),
    ...family(
      'zoodeck_task_last_success_timestamp_seconds',
      'gauge',
      'When a background task last succeeded, or 0 if it has not since the start.',
      each(({ lastSuccessAt }) => (lastSuccessAt ?? 0) / 1000),
    ),
    ...family(
      'zoodeck_task_failures_total',
      'counter',
      'Failed runs of a background task.',
      each(({ failures }) => failures),
    ),
    ...family(
      'zoodeck_cluster_disabled',
      'gauge',
      '1 for each cluster that the console cannot use.',
      problems.flatMap(({ kind, sources = [], target: reason = '' }) =>
        kind === 'clustersDisabled' ? sources.map(({ cluster }): Sample => [{ cluster, reason }, 1]) : [],
      ),
    ),
  ];
}

function backupFamilies(backups: readonly BackupFigures[]): string[] {
  const each = (value: (one: BackupFigures) => number | null): Sample[] =>
    backups.map((one) => [{ cluster: one.cluster, schedule: one.schedule }, value(one)]);
  return [
    ...family(
      'zoodeck_backup_problem',
      'gauge',
      '1 if the last backup of a schedule failed, is late or incomplete, or its file is missing.',
      each(({ hasProblem }) => Number(hasProblem)),
    ),
    ...family(
      'zoodeck_backup_last_success_timestamp_seconds',
      'gauge',
      'Start time of the last complete backup of a schedule, or 0 if there is none.',
      each(({ lastGoodAt }) => (lastGoodAt ?? 0) / 1000),
    ),
    ...family(
      'zoodeck_backup_last_success_bytes',
      'gauge',
      'Size of the last complete backup.',
      each(({ bytes }) => bytes),
    ),
    ...family(
      'zoodeck_backup_last_success_znodes',
      'gauge',
      'Znodes in the last complete backup.',
      each(({ nodes }) => nodes),
    ),
  ];
}

function processFamilies({ process: own, startedAt }: ConsoleResponse): string[] {
  return [
    ...family('zoodeck_event_loop_delay_p99_seconds', 'gauge', 'Delay of the event loop.', [
      [{}, own.eventLoopP99Ms / 1000],
    ]),
    ...family(
      'zoodeck_event_loop_delay_max_seconds',
      'gauge',
      'Longest delay of the event loop in the last ten minutes.',
      [[{}, own.eventLoopLongestMs / 1000]],
    ),
    ...family('process_resident_memory_bytes', 'gauge', 'Resident memory.', [[{}, own.residentBytes]]),
    ...family('nodejs_heap_size_used_bytes', 'gauge', 'Heap in use.', [[{}, own.heapBytes]]),
    ...family('process_open_fds', 'gauge', 'Open file descriptors.', [[{}, own.openFiles]]),
    ...family('process_start_time_seconds', 'gauge', 'When the console started.', [[{}, startedAt / 1000]]),
  ];
}

function probeSamples(cluster: string, counts: Meter): Sample[] {
  return [...counts.probesOf(cluster)].flatMap(([member, durations]): Sample[] => {
    // Formatted once, because the buckets are most of the lines of a large fleet.
    const labels = labelText({ cluster, member });
    const upTo = (bound: number | string): string => `${labels.slice(0, -1)},le="${bound}"}`;
    return [
      ...probeBuckets.map((bound, index): Sample => [upTo(bound), durations.counts[index]!, '_bucket']),
      [upTo('+Inf'), durations.count, '_bucket'],
      [labels, durations.sumSeconds, '_sum'],
      [labels, durations.count, '_count'],
    ];
  });
}
