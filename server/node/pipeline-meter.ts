import { AwaitedAge, StageMeter, TxnAges, txnTimeMs } from './stage-meter';
import { namespaceOf, type ServerMetrics, type SummarySet } from '@/server/metrics/registry';
import type { ServerStats } from '@/server/metrics/server-stats';
import type { Summary } from '@/server/metrics/summary';
import type { PipelineMeter } from '@/server/processors/meter';
import type { Clock } from '@/server/runtime/clock';
import type { StorageEvents } from '@/server/storage/storage';
import type { ZabMeter } from '@/server/zab/options';
import { ops } from '@/lib/protocol/ops';
import { eventTypes } from '@/lib/protocol/proto';
import type { Counter } from '@/server/metrics/counter';

/** Feeds the pipeline's events into the counters of the four-letter words and the metrics of mntr. */
export function meterOf(
  stats: ServerStats,
  metrics: ServerMetrics,
  isMember: boolean,
  clock: Clock,
): PipelineMeter {
  const {
    bytes_received_count: received,
    stale_sessions_expired: expired,
    stale_requests: stale,
    stale_requests_dropped: staleDropped,
    connection_request_count: requested,
    connection_revalidate_count: reconnects,
    connection_rejected: rejected,
    request_throttle_wait_count: held,
    throttled_ops: refused,
    large_requests_rejected: tooLarge,
  } = metrics.counters;
  const { connection_token_deficit: deficit } = metrics.summaries;
  const { request_throttle_queue_time_ms: throttled } = metrics.percentiles;
  const { read_commitproc_time_ms: readWaited } = metrics.percentiles;
  const { outstanding_changes_queued: changed, outstanding_changes_removed: released } = metrics.counters;
  const { request_commit_queued: commits } = metrics.counters;
  const { ttl_node_created_count: ttlsCreated, ttl_node_deleted_count: ttlsDeleted } = metrics.counters;
  const stages = new StageMeter(metrics, isMember);
  const ages = new TxnAges(metrics.percentiles.propagation_latency);
  return {
    clockMs: () => Math.floor(clock.monotonicMs()),
    requestRead(bytes) {
      stats.packetsReceived.add();
      received.add(bytes);
    },
    ...replyMeter(stats, metrics, isMember),
    operationDone: operationMeter(metrics),
    ttlNodesChanged: (change) => (change > 0 ? ttlsCreated : ttlsDeleted).add(Math.abs(change)),
    prepBegins: (isClose) => stages.prepBegins(isClose),
    prepDone(changes) {
      stages.prepDone();
      changed.add(changes);
    },
    writeProposed: () => stages.proposed(),
    changesReleased: (changes) => released.add(changes),
    applyBegins(createdMs) {
      ages.add(createdMs);
      if (!isMember) return;
      commits.add();
      stages.applyBegins();
    },
    applyDone: () => stages.applyDone(),
    readWaited(waitedMs) {
      if (isMember) readWaited.add(waitedMs);
    },
    answerSent: () => stats.packetsSent.add(),
    sessionRequested(tokenDeficit, isReconnect) {
      requested.add();
      deficit.add(tokenDeficit);
      if (isReconnect) reconnects.add();
    },
    sessionRejected: () => rejected.add(),
    requestHeld: () => held.add(),
    requestThrottled(waitedMs, isRefused) {
      throttled.add(waitedMs);
      if (isRefused) refused.add();
    },
    requestStale: (isDropped) => (isDropped ? staleDropped : stale).add(),
    largeRequestRejected: () => tooLarge.add(),
    authFailed: () => stats.authFailed.add(),
    ensembleChecked: (result) => metrics.counters[`ensemble_auth_${result}`].add(),
    sessionExpired: () => expired.add(),
    quotaExceeded: (path) => metrics.quotaExceededPerNamespace.of(namespaceOf(path))?.add(),
    nodeRead: byNamespace(metrics, metrics.readPerNamespace),
    nodeWritten: byNamespace(metrics, metrics.writePerNamespace),
  };
}

function replyMeter(
  stats: ServerStats,
  metrics: ServerMetrics,
  isMember: boolean,
): Pick<PipelineMeter, 'readDone' | 'writeDone'> {
  const { response_bytes: sent } = metrics.counters;
  const { readlatency, updatelatency, write_commitproc_time_ms: waited } = metrics.percentiles;
  const { local_write_committed_time_ms: committed } = metrics.percentiles;
  const replied = (replyBytes: number): void => {
    stats.packetsSent.add();
    stats.addResponse(replyBytes);
    sent.add(replyBytes);
  };
  return {
    readDone(latencyMs, replyBytes) {
      replied(replyBytes);
      if (latencyMs === null) return;
      stats.requestLatency.add(latencyMs);
      readlatency.add(latencyMs);
    },
    writeDone(latencyMs, replyBytes) {
      replied(replyBytes);
      stats.requestLatency.add(latencyMs);
      updatelatency.add(latencyMs);
      if (!isMember) return;
      waited.add(latencyMs);
      committed.add(latencyMs);
    },
  };
}

/** Operation codes start at −11. */
const typeOffset = 16;

function operationMeter({ counters }: ServerMetrics): PipelineMeter['operationDone'] {
  const byType: (Counter | undefined)[] = Array.from({ length: 128 });
  for (const { code, counter } of Object.values(ops))
    if (counter !== null) byType[code + typeOffset] = counters[`op_count_${counter}`];
  const { op_count_total: total } = counters;
  return (type) => {
    const counter = byType[type + typeOffset];
    if (counter === undefined) return;
    counter.add();
    total.add();
  };
}

/** Adds to the summary of a path's top-level znode. Caches the last one, because most requests use the same. */
function byNamespace(metrics: ServerMetrics, summaries: SummarySet<Summary>): PipelineMeter['nodeRead'] {
  let prefix = '';
  let last: Summary | undefined;
  return (path, bytes) => {
    if (last !== undefined && path.startsWith(prefix)) return last.add(bytes);
    metrics.addNamespace(summaries, path, bytes);
    const slash = path.indexOf('/', 1);
    last = slash < 0 ? undefined : summaries.get(path.slice(1, slash));
    prefix = path.slice(0, slash + 1);
  };
}

export function watchMeterOf({ summaries }: ServerMetrics): (eventType: number, watches: number) => void {
  const byType = new Map<number, Summary>([
    [eventTypes.NodeCreated, summaries.node_created_watch_count],
    [eventTypes.NodeDeleted, summaries.node_deleted_watch_count],
    [eventTypes.NodeDataChanged, summaries.node_changed_watch_count],
    [eventTypes.NodeChildrenChanged, summaries.node_children_watch_count],
  ]);
  return (eventType, watches) => byType.get(eventType)?.add(watches);
}

/** Records the transaction log's timings. A batch's times count once for each of its entries. */
export function logMeterOf({ counters, percentiles, summaries }: ServerMetrics): StorageEvents['onCommit'] {
  const { sync_processor_queue_flush_time_ms: flush, sync_processor_queue_time_ms: queue } = percentiles;
  const { sync_processor_queue_and_flush_time_ms: both } = percentiles;
  const { fsynctime, sync_processor_batch_size: batchSize, sync_processor_queue_size: queueSize } = summaries;
  const { sync_processor_request_queued: queued } = counters;
  return ({ entries, durationMs, waitedMs, behind }) => {
    const ms = Math.round(durationMs);
    fsynctime.add(ms);
    flush.add(ms);
    batchSize.add(entries);
    queueSize.add(behind);
    queued.add(entries);
    queue.add(Math.round(waitedMs), entries);
    both.add(Math.round(waitedMs + durationMs), entries);
  };
}

/** Records a member's replication metrics, including those of a leader's learners. */
export function zabMeterOf(metrics: ServerMetrics): ZabMeter {
  const { ackLatency, learnerQueueSize, learnerQueueTime, counters, summaries } = metrics;
  const { proposal_count: proposals, commit_count: commits } = counters;
  const { proposal_latency: proposalAge, commit_propagation_latency: commitAge } = metrics.percentiles;
  const ages = new AwaitedAge(metrics.percentiles.proposal_ack_creation_latency);
  const atQuorum = new TxnAges(metrics.percentiles.quorum_ack_latency);
  const atProposal = new TxnAges(proposalAge);
  const atCommit = new TxnAges(commitAge);
  const { learner_proposal_received_count: received, learner_commit_received_count: commitsIn } = counters;
  return {
    proposed(payload) {
      proposals.add();
      ages.await(payload);
    },
    committed(payload) {
      commits.add();
      atQuorum.add(txnTimeMs(payload));
    },
    synchronizing(mode, active) {
      const isSnap = mode === 'SNAP';
      (isSnap ? counters.snap_count : counters.diff_count).add();
      (isSnap ? summaries.inflight_snap_count : summaries.inflight_diff_count).add(active);
    },
    revalidated: () => counters.revalidate_count.add(),
    proposalReceived(payload) {
      received.add();
      atProposal.add(txnTimeMs(payload));
      ages.await(payload);
    },
    commitReceived(payload) {
      commitsIn.add();
      atCommit.add(txnTimeMs(payload));
    },
    selfAcknowledged: (zxid) => ages.reached(zxid),
    synchronized(isObserver, ms) {
      (isObserver ? summaries.observer_sync_time : summaries.follower_sync_time).add(Math.round(ms));
    },
    looking: () => counters.looking_count.add(),
    elected: (ms) => summaries.election_time.add(Math.round(ms)),
    available(isLeader, ms) {
      summaries.unavailable_time.add(Math.round(ms));
      if (isLeader) summaries.leader_unavailable_time.add(Math.round(ms));
    },
    acknowledged: (serverId, ms) => ackLatency.of(String(serverId))?.add(Math.round(ms)),
    queued: (serverId, packets) => learnerQueueSize.of(String(serverId))?.add(packets),
    waited: (serverId, ms) => learnerQueueTime.of(String(serverId))?.add(Math.round(ms)),
  };
}
