import type { PipelineMeter } from '@/server/processors/meter';
import type { PipelineSettings } from '@/server/processors/settings';

/** Measures nothing. */
export const silentMeter: PipelineMeter = {
  clockMs: () => 0,
  requestRead() {},
  readDone() {},
  writeDone() {},
  operationDone() {},
  ttlNodesChanged() {},
  prepBegins() {},
  prepDone() {},
  writeProposed() {},
  changesReleased() {},
  applyBegins() {},
  applyDone() {},
  readWaited() {},
  answerSent() {},
  sessionRequested() {},
  sessionRejected() {},
  requestHeld() {},
  requestThrottled() {},
  requestStale() {},
  largeRequestRejected() {},
  authFailed() {},
  ensembleChecked() {},
  sessionExpired() {},
  quotaExceeded() {},
  nodeRead() {},
  nodeWritten() {},
};

/** Limits nothing. */
export const noThrottle: PipelineSettings['throttle'] = {
  requestsMax: 0,
  opWaitMs: 0,
  dropsStale: true,
  isStaleUnconnected: true,
  isStaleOverdue: false,
  largeRequestBytes: -1,
  largeRequestsBytesMax: 0,
  multiReadOpsMax: 0,
  multiReadReplyBytesMax: 64 * 1024 * 1024,
  sessions: {
    tokens: 0,
    fillCount: 1,
    fillTimeMs: 1,
    freezeTimeMs: -1,
    dropIncrease: 0,
    dropDecrease: 0,
    decreaseRatio: 0,
    costs: { global: 1, local: 1, renewed: 1 },
  },
};
