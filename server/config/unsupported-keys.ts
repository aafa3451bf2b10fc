/**
 * The keys of Apache's zoo.cfg that this server does not support. They are ignored, with or without a warning. Keys
 * that would change the server's behaviour have a reader that rejects them.
 */

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** These tune behaviour that is automatic here, or does not apply. */
const silentlyIgnored = words(`
  quorum.cnxn.threads.size quorumCnxnTimeoutMs enableEagerACLCheck
  leader.ackLoggingFrequency leader.closeSocketAsync leader.maxTimeToWaitForEpoch leader.maxConcurrentSnapshots
  leader.maxConcurrentSnapshotTimeout leader.snapPingIntervalInSeconds leader.nodelay follower.nodelay
  learner.asyncSending learner.closeSocketAsync follower.skipLearnerRequestToNextProcessor
  commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout commitProcessor.maxReadBatchSize
  commitProcessor.maxCommitBatchSize admin.httpVersion kerberos.minReLoginTimeMs kerberos.shutdownTimeoutMs
`);

/** These configure threads, queues, caches and logs that only Apache's server has. */
const internal = words(`
  flushDelay maxWriteQueuePollTime maxBatchSize maxResponseCacheSize maxGetChildrenResponseCacheSize
  nio.numSelectorThreads nio.numWorkerThreads nio.directBufferBytes nio.workerShutdownTimeoutMS nio.shutdownTimeout
  serverCnxnFactory netty.advancedFlowControl.enabled netty.server.earlyDropSecureConnectionHandshakes
  watchManagerName watcherCleanThreadsNum watcherCleanThreshold watcherCleanIntervalInSeconds
  maxInProcessingDeadWatchers bitHashCacheSize intBufferStartingSizeBytes serializeLastProcessedZxid.enabled
  request_throttler.shutdownTimeout forward_learner_requests_to_commit_processor_disabled jute.maxbuffer.extrasize
  ssl.sslProvider ssl.quorum.sslProvider jaasLoginRenew kinit requireKerberosConfig
`);

/** Whole families of such keys, and client settings. */
const families =
  /^(jvm\.pause\.|jmx\.|metricsProvider\.|pathStats\.|requestPathMetricsCollector\.|messageTracker\.|config\.expiry|ssl\.(quorum\.)?tcnative\.|(client|sasl\.client|hostProvider|request\.timeout|server\.(principal|realm)|shuffleDnsResponse|disableAutoWatchReset|clientCnxnSocket)(\.|$)|sasl\.clientconfig$)/;

/** Maps the headings in Apache's manual to the real names of those settings. */
const manualNames: Readonly<Record<string, string>> = {
  advancedFlowControlEnabled: 'netty.advancedFlowControl.enabled',
  connectionDecreaseRatio: 'connection_throttle_decrease_ratio',
  connectionDropDecrease: 'connection_throttle_drop_decrease',
  connectionDropIncrease: 'connection_throttle_drop_increase',
  connectionFreezeTime: 'connection_throttle_freeze_time',
  connectionMaxTokens: 'connection_throttle_tokens',
  connectionTokenFillCount: 'connection_throttle_fill_count',
  connectionTokenFillTime: 'connection_throttle_fill_time',
  maxConcurrentDiffSyncs: 'leader.maxConcurrentDiffSyncs',
  maxConcurrentSnapSyncs: 'leader.maxConcurrentSnapSyncs',
  maxTimeToWaitForEpoch: 'leader.maxTimeToWaitForEpoch',
  requestStaleConnectionCheck: 'request_stale_connection_check',
  requestStaleLatencyCheck: 'request_stale_latency_check',
  requestThrottleDropStale: 'request_throttle_drop_stale',
  requestThrottleLimit: 'request_throttle_max_requests',
  requestThrottleStallTime: 'request_throttle_stall_time',
};

export type UnsupportedKey =
  | { readonly kind: 'silentlyIgnored' }
  | { readonly kind: 'ignored' }
  /** `meant` is the setting that was probably intended. Apache's server ignores unknown keys silently. */
  | { readonly kind: 'unknown'; readonly meant: string | null };

/** Classifies an unsupported key. `supported` lists the keys that have a reader. */
export function classifyUnsupportedKey(key: string, supported: Iterable<string>): UnsupportedKey {
  if (silentlyIgnored.has(key)) return { kind: 'silentlyIgnored' };
  if (internal.has(key) || families.test(key)) return { kind: 'ignored' };
  const lower = key.toLowerCase();
  const meant = [...supported, ...silentlyIgnored, ...internal].find((name) => name.toLowerCase() === lower);
  return { kind: 'unknown', meant: meant ?? (Object.hasOwn(manualNames, key) ? manualNames[key]! : null) };
}
