import { z } from 'zod';
import { epochMs, hexId } from './common';
import { clientsHead } from './reading';

/**
 * GET /sessions returns the last reading of all members' sessions, or null before the first. POST /sessions reads them
 * (`cons` on every member, `dump` on one), at most once per `readingEveryMs` across all browsers.
 */
export const sessionsShownMax = 20_000;
export const sessionPathsMax = 500;

export const sessionRow = z.object({
  id: hexId,
  /** `disconnected`: every member of the ensemble listed its connections, and none has this session. */
  state: z.enum(['connected', 'disconnected', 'unknown']),
  /** The client's `host:port` as its member sees it. Null if no responding member has a connection for it. */
  address: z.string().nullable(),
  host: z.string().nullable(),
  member: z.string().nullable(),
  timeoutMs: z.number().nullable(),
  queued: z.number().nullable(),
  received: z.number().nullable(),
  sent: z.number().nullable(),
  lastOp: z.string().nullable(),
  connectedAt: epochMs.nullable(),
  avgLatencyMs: z.number().nullable(),
  maxLatencyMs: z.number().nullable(),
  /** A lower bound for the time since its last response. */
  idleMs: z.number().nullable(),
  /** It has been idle for longer than a live client's ping interval. */
  silent: z.boolean(),
  /** When it expires if it stays idle. Only the leader reports this. */
  expiresAt: epochMs.nullable(),
  /** Null unless a member listed all ephemerals. */
  ephemerals: z.int().nullable(),
  /** Data watches in the last reading of watches. Null before the first, or if that reading may lack some. */
  watches: z.int().nullable(),
  local: z.boolean(),
  secure: z.boolean(),
  /** This is the console's own session. */
  own: z.boolean(),
});
export type SessionRow = z.infer<typeof sessionRow>;

export const sessionsReading = clientsHead.extend({
  sessions: z.array(sessionRow),
  /** `sessions` has at most `sessionsShownMax` of these. */
  total: z.int(),
  watchesAt: epochMs.nullable(),
});
export type SessionsReading = z.infer<typeof sessionsReading>;
const reason = z.object({ en: z.string(), zh: z.string() });
/** Clauses that say why a check in the background is off. A check that runs has none. */
const checksOff = z.object({
  /** Stuck locks and deadlocks. Only the last `followedLocksMax` locks that users opened are still checked. */
  locks: reason.optional(),
  /** Sessions with too many ephemerals. */
  largeSessions: reason.optional(),
});
export const sessionsResponse = z.object({
  reading: sessionsReading.nullable(),
  checksOff: checksOff.optional(),
});
export type SessionsResponse = z.infer<typeof sessionsResponse>;

/** A truncated list of paths. `outside` counts those outside the cluster's chroot, which cannot be opened. */
export const truncatedPaths = z.object({
  total: z.int(),
  /** Otherwise `total` is a lower bound. */
  isComplete: z.boolean(),
  outside: z.int(),
  paths: z.array(z.string()),
});
export type TruncatedPaths = z.infer<typeof truncatedPaths>;

/** GET /sessions/:id (`0x…` or decimal): one session from the last reading. It queries no member. */
export const sessionResponse = z.object({
  id: hexId,
  /** The id as a signed decimal, as it appears in other programs' logs. */
  decimal: z.string(),
  own: z.boolean(),
  head: clientsHead.nullable(),
  /** Null if the session is not in the last reading. */
  session: sessionRow.nullable(),
  /** These two are null if they were not read, or an incomplete reading has none. */
  ephemerals: truncatedPaths.nullable(),
  watches: truncatedPaths.nullable(),
  watchesAt: epochMs.nullable(),
});
export type SessionResponse = z.infer<typeof sessionResponse>;
