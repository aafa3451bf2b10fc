import { z } from 'zod';
import { epochMs } from './common';
import { moreProblems, problem, silence } from './problems';

/** GET /alerts: a cluster's problems, and where their alerts go. POST /alert-targets/:id/test sends a test alert. */

/** Why a target did not accept a message. It quotes neither the target's address nor its response. */
export const deliveryFailure = z.object({
  why: z.enum([
    'status',
    'refused',
    'noAddress',
    'timeout',
    'tls',
    'login',
    'rejected',
    'proxyFailed',
    'proxyRefused',
    'proxyOrTarget',
    'other',
  ]),
  /** An HTTP or SMTP status, or an error code such as `ECONNRESET`. */
  code: z.string(),
  /** The host and port of the proxy, if `why` is about one. */
  proxy: z.string().optional(),
});
export type DeliveryFailure = z.infer<typeof deliveryFailure>;

export const alertTargetView = z.object({
  /** Unique, and the target's id in routes. */
  name: z.string(),
  type: z.enum(['webhook', 'slack', 'email', 'alertmanager']),
  /** The hosts or recipients. Empty if the URL is a secret, or without the `members` permission. */
  addresses: z.array(z.string()),
  /** The minimum severity. */
  least: z.enum(['warn', 'danger']),
  /** The patterns that it is limited to, or null if it has none. */
  paths: z.array(z.string()).nullable(),
  applications: z.array(z.string()).nullable(),
  /** False if the target is limited to other clusters. */
  coversCluster: z.boolean(),
  /** The last attempt since the console started, or null if there was none. */
  lastResult: z.object({ at: epochMs, isTest: z.boolean(), failure: deliveryFailure.nullable() }).nullable(),
  /** The addresses that fail, of `total`. Null if all accepted their last message. */
  failing: z.object({ since: epochMs, count: z.int(), total: z.int() }).nullable(),
  mayTest: z.boolean(),
});
export type AlertTargetView = z.infer<typeof alertTargetView>;

const heartbeatView = z.object({
  /** Null if the URL is a secret, or without the `members` permission. */
  host: z.string().nullable(),
  everySeconds: z.int(),
  /** True while it is withheld, because the console's probes or alert rounds do not advance. */
  isPaused: z.boolean(),
  /** When it was last accepted. Null if it has not been since the console started or its settings changed. */
  sentAt: epochMs.nullable(),
  failing: z.object({ since: epochMs, failure: deliveryFailure }).nullable(),
});
export type HeartbeatView = z.infer<typeof heartbeatView>;

export const pastProblem = z.object({ problem, began: epochMs, ended: epochMs, more: moreProblems });
export type PastProblem = z.infer<typeof pastProblem>;

export const alertsResponse = z.object({
  /** The cluster's and the console's problems, most severe first. */
  problems: z.array(problem),
  /** The problems that ended in the last `pastDays`, newest first. */
  past: z.array(pastProblem),
  pastDays: z.int(),
  /** Whether older problems were left out. */
  isPastCut: z.boolean(),
  /** Null without the `members` permission. */
  silences: z.array(silence).nullable(),
  /** Null without the `read` or `members` permission for the whole cluster. */
  targets: z.array(alertTargetView).nullable(),
  /** Null if none is configured, or if `targets` is null. */
  heartbeat: heartbeatView.nullable(),
  /** The address that links in alerts use because `publicUrl` is not set. Null if it is, or if `targets` is null. */
  assumedUrl: z.string().nullable(),
  refreshedAt: epochMs,
});
export type AlertsResponse = z.infer<typeof alertsResponse>;

export const alertTestResponse = z.object({
  /** Null if all addresses of the target accepted the alert. */
  failure: deliveryFailure.nullable(),
  target: alertTargetView,
});
export type AlertTestResponse = z.infer<typeof alertTestResponse>;
