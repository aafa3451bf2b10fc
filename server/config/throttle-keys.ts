import { int31, readersOf, type KeyReader } from './readers';
import type { ThrottleConfig } from './server-config';

/** The throttles for requests (RequestThrottler), large requests and sessions (BlueThrottle). */

export interface ThrottleDraft {
  requestsMax: number;
  opWaitMs: number;
  dropsStale: boolean;
  isStaleUnconnected: boolean;
  isStaleOverdue: boolean;
  largeRequestBytes: number;
  largeRequestsBytesMax: number;
  multiReadOpsMax: number;
  multiReadReplyBytesMax: number;
  tokens: number;
  fillTimeMs: number;
  fillCount: number;
  freezeTimeMs: number;
  dropIncrease: number;
  dropDecrease: number;
  decreaseRatio: number;
  isWeighted: boolean;
  globalWeight: number;
  localWeight: number;
  renewWeight: number;
}

export function throttleDefaults(): ThrottleDraft {
  return {
    requestsMax: 0,
    opWaitMs: 0,
    dropsStale: true,
    isStaleUnconnected: true,
    isStaleOverdue: false,
    largeRequestBytes: -1,
    largeRequestsBytesMax: 100 * 1024 * 1024,
    // Apache's server allows at most 1000 operations since 3.9.7.
    multiReadOpsMax: 0,
    multiReadReplyBytesMax: 64 * 1024 * 1024,
    tokens: 0,
    fillTimeMs: 1,
    fillCount: 1,
    freezeTimeMs: -1,
    dropIncrease: 0.02,
    dropDecrease: 0.002,
    decreaseRatio: 0,
    isWeighted: false,
    globalWeight: 3,
    localWeight: 1,
    renewWeight: 2,
  };
}

const { amount, duration, property } = readersOf<ThrottleDraft>();

const share =
  (field: 'dropIncrease' | 'dropDecrease' | 'decreaseRatio'): KeyReader<ThrottleDraft> =>
  (draft, key, value, faults) => {
    const read = /^\+?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value) ? Number(value) : NaN;
    if (read >= 0 && read <= 1) draft[field] = read;
    else faults.add(`${key}=${value}: must be a number from 0 to 1, such as 0.02.`);
  };

/** System properties without the `zookeeper.` prefix. */
export const throttlePropertyKeys: Record<string, KeyReader<ThrottleDraft>> = {
  request_throttle_max_requests: amount('requestsMax', 0, int31),
  // Ignored: a waiting request continues as soon as there is room, without polling.
  request_throttle_stall_time: () => {},
  request_throttle_drop_stale: property('dropsStale'),
  request_stale_connection_check: property('isStaleUnconnected'),
  request_stale_latency_check: property('isStaleOverdue'),
  throttled_op_wait_time: duration('opWaitMs', 0, int31),
  largeRequestThreshold: amount('largeRequestBytes', -1, int31),
  'multiRead.maxOps': amount('multiReadOpsMax', -int31, int31),
  'multiRead.maxResponseBytes': amount('multiReadReplyBytesMax', 1, int31),
  largeRequestMaxBytes: amount('largeRequestsBytesMax', 1, int31),
  connection_throttle_tokens: amount('tokens', 0, int31),
  connection_throttle_fill_time: duration('fillTimeMs', 1, int31),
  connection_throttle_fill_count: amount('fillCount', 0, int31),
  connection_throttle_freeze_time: duration('freezeTimeMs', -1, int31),
  connection_throttle_drop_increase: share('dropIncrease'),
  connection_throttle_drop_decrease: share('dropDecrease'),
  connection_throttle_decrease_ratio: share('decreaseRatio'),
  connection_throttle_weight_enabled: property('isWeighted'),
  connection_throttle_global_session_weight: amount('globalWeight', 1, int31),
  connection_throttle_local_session_weight: amount('localWeight', 1, int31),
  connection_throttle_renew_session_weight: amount('renewWeight', 1, int31),
};

/** The token settings count global sessions, so with weights they are multiplied by a global session's weight. */
export function makeThrottle(draft: ThrottleDraft): ThrottleConfig {
  const { requestsMax, opWaitMs, largeRequestBytes, largeRequestsBytesMax, isWeighted, ...rest } = draft;
  const { multiReadOpsMax, multiReadReplyBytesMax } = draft;
  const { dropsStale, isStaleUnconnected, isStaleOverdue } = draft;
  const local = draft.localWeight;
  const globalCost = Math.max(draft.globalWeight, local);
  const factor = isWeighted ? globalCost : 1;
  const { fillTimeMs, freezeTimeMs, dropIncrease, dropDecrease, decreaseRatio } = rest;
  return {
    requestsMax,
    opWaitMs,
    dropsStale,
    isStaleUnconnected,
    isStaleOverdue,
    largeRequestBytes,
    largeRequestsBytesMax,
    multiReadOpsMax,
    multiReadReplyBytesMax,
    sessions: {
      tokens: draft.tokens * factor,
      fillCount: draft.fillCount * factor,
      fillTimeMs,
      freezeTimeMs,
      dropIncrease,
      dropDecrease,
      decreaseRatio,
      costs: isWeighted
        ? { global: globalCost, local, renewed: Math.max(draft.renewWeight, local) }
        : { global: 1, local: 1, renewed: 1 },
    },
  };
}
