import type { KeyKind } from '@/lib/api/metrics';

/** mntr does not report a key's type, so it follows from the names in Apache's ServerMetrics. Keys have no `zk_`. */

const gaugeKeys = new Set([
  'approximate_data_size',
  'connection_drop_probability',
  'ephemerals_count',
  'followers',
  'global_sessions',
  'last_client_response_size',
  'last_proposal_size',
  'leader_uptime',
  'learners',
  'local_sessions',
  'num_alive_connections',
  'observer_master_id',
  'open_file_descriptor_count',
  'outstanding_requests',
  'outstanding_tls_handshake',
  'pending_syncs',
  'quorum_size',
  'synced_followers',
  'synced_non_voting_followers',
  'synced_observers',
  'uptime',
  'watch_count',
  'znode_count',
]);

const counterKeys = new Set([
  'add_dead_watcher_stall_time',
  'auth_failed_count',
  'bytes_received_count',
  'cnxn_closed_without_zk_server_running',
  'commit_count',
  'connection_drop_count',
  'connection_rejected',
  'connection_request_count',
  'connection_revalidate_count',
  'dead_watchers_cleared',
  'dead_watchers_queued',
  'diff_count',
  'digest_mismatches_count',
  'ensemble_auth_fail',
  'ensemble_auth_skip',
  'ensemble_auth_success',
  'fsync_threshold_exceed_count',
  'insecure_admin_count',
  'large_requests_rejected',
  'learner_commit_received_count',
  'learner_proposal_received_count',
  'looking_count',
  'non_mtls_local_conn_count',
  'non_mtls_remote_conn_count',
  'outstanding_changes_queued',
  'outstanding_changes_removed',
  'packets_received',
  'packets_sent',
  'prep_processor_request_queued',
  'proposal_count',
  'quit_leading_due_to_disloyal_voter',
  'request_commit_queued',
  'request_throttle_wait_count',
  'requests_not_forwarded_to_commit_processor',
  'response_bytes',
  'response_packet_cache_hits',
  'response_packet_cache_misses',
  'response_packet_get_children_cache_hits',
  'response_packet_get_children_cache_misses',
  'restore_error_count',
  'restore_rate_limited_count',
  'revalidate_count',
  'sessionless_connections_expired',
  'skip_learner_request_to_next_processor_count',
  'snap_count',
  'snapshot_error_count',
  'snapshot_rate_limited_count',
  'stale_replies',
  'stale_requests',
  'stale_requests_dropped',
  'stale_sessions_expired',
  'sync_processor_request_queued',
  'throttled_ops',
  'tls_handshake_exceeded',
  'ttl_node_created_count',
  'ttl_node_deleted_count',
  'unrecoverable_error_count',
  'unsuccessful_handshake',
  'watch_bytes',
]);

export function kindOfKey(key: string): KeyKind {
  // These begin with a znode's name, which may look like any prefix.
  if (/quota_(count|bytes)_(limit|usage)_per_namespace($|\{)/.test(key)) return 'gauge';
  if (/quota_exceeded_error_per_namespace($|\{)/.test(key)) return 'counter';
  if (gaugeKeys.has(key) || /^(avg|min|max|p\d+)_|[{,]quantile="/.test(key)) return 'gauge';
  return counterKeys.has(key) || /^(cnt|sum|op_count)_|_(sum|total)($|\{)/.test(key) ? 'counter' : 'unknown';
}

/** Whether the key contains the name of a top-level znode. */
export function namesZnode(key: string): boolean {
  return key.includes('_per_namespace');
}
