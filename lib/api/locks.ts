import { z } from 'zod';
import { epochMs, hexId, znodePath } from './common';

/**
 * Locks and elections, recognized by the znode names of their recipes.
 *
 * GET /locks?path= returns the holders and waiters among the children of one znode. It reads only the children and
 * their Stats. Client and watch details come from the last cached reading.
 */
export const lockChildrenMax = 20_000;
/** The number of children whose Stats are read, starting at the head of the queue. */
export const lockEntriesMax = 1_000;

export const lockFamily = z.enum([
  'curator',
  'kazoo',
  'zoodeck',
  'hadoop',
  'kafka',
  'hbase',
  'hive',
  'plain',
]);
export const lockKind = z.enum(['lock', 'readWrite', 'latch', 'leader', 'lease', 'member', 'plain']);
/** What a queue is used for. Several recipes give elections and locks the same names, so the path also counts. */
export const lockUse = z.enum(['lock', 'readWrite', 'election', 'lease', 'member', 'plain']);

/** A deadlock: each session waits at its path for the next one in the cycle. */
const deadlockCycle = z.array(z.object({ session: hexId, address: z.string().nullable(), path: z.string() }));
export type DeadlockCycle = z.infer<typeof deadlockCycle>;

export const locksQuery = z.object({ path: znodePath });
/** The owner of a lock znode, from the last reading of sessions. */
const lockOwner = z.object({
  /** `0x0` if the owner is hidden, or no session owns the znode. */
  session: hexId,
  /** The znode is persistent, so it stays in the queue until it is deleted. */
  persists: z.boolean(),
  address: z.string().nullable(),
  member: z.string().nullable(),
  /**
   * `silent`: idle for longer than a live client's ping interval. `gone`: no member of the ensemble has a connection for it.
   * Both last until the session expires. Null if that is unknown, for example because a member was not read.
   */
  client: z.enum(['live', 'silent', 'gone']).nullable(),
  /** A lower bound for the time since its last response, as of the last reading. */
  idleMs: z.number().nullable(),
  timeoutMs: z.number().nullable(),
  /** When the session expires if it stays idle. Only the leader reports this. */
  expiresAt: epochMs.nullable(),
});
export type LockOwner = z.infer<typeof lockOwner>;

/** Some recipes reuse a name for each holder, so a release sends this too. Null if the znode was not read. */
const czxid = hexId.nullable();

export const lockEntry = lockOwner.extend({
  name: z.string(),
  czxid,
  /** The console may not read the znode, so only its queue position is known and `createdAt` is 0. */
  hidden: z.boolean(),
  /** The start of its value, if that is short text. By convention it names the owner. */
  value: z.string().nullable(),
  /** When it joined the queue. It may have acquired the lock later. */
  createdAt: epochMs,
  reads: z.boolean(),
  holds: z.boolean(),
  /** The name of the entry that blocks this one. */
  waitsFor: z.string().nullable(),
  /** Whether its session watches that entry. Null if watches were not read, or it is not waiting. */
  watches: z.boolean().nullable(),
  /** The names of the entries that acquire the lock when this one is deleted. */
  next: z.array(z.string()),
});
export type LockEntry = z.infer<typeof lockEntry>;
/** When clients started waiting, or null if the wait is not unusually long for this lock. */
const longWait = epochMs.nullable();
export const lockQueue = z.object({
  family: lockFamily,
  kind: lockKind,
  use: lockUse,
  longWait,
  entries: z.array(lockEntry),
});
export type LockQueue = z.infer<typeof lockQueue>;
export const locksResponse = z.object({
  path: z.string(),
  at: epochMs,
  children: z.int(),
  /** The sequence numbers that the znode has assigned to its children. */
  numbersUsed: z.int(),
  /** The number of children named by a known recipe. At most `lockEntriesMax` of them were inspected. */
  recognised: z.int(),
  queues: z.array(lockQueue),
  sessionsAt: epochMs.nullable(),
  watchesAt: epochMs.nullable(),
});
export type LocksResponse = z.infer<typeof locksResponse>;

/**
 * GET /lock-list: all locks, elections and groups, derived from the ephemerals in the last reading of sessions. For the
 * first `lockListMax`, the holder's znode is also read.
 */
export const lockListMax = 200;
export const lockListResponse = z.object({
  /** When ephemerals were read. Null before the first reading, or if no member reports them. */
  at: epochMs.nullable(),
  total: z.int(),
  /** Locks with problems first, then by number of waiters. */
  locks: z.array(
    z.object({
      path: z.string(),
      family: lockFamily,
      kind: lockKind,
      use: lockUse,
      /** The first holder. `createdAt` is null if its znode was not read. */
      holder: lockOwner.extend({
        name: z.string(),
        czxid,
        value: z.string().nullable(),
        createdAt: epochMs.nullable(),
      }),
      longWait,
      holding: z.int(),
      waiting: z.int(),
      /** The sequence numbers that the parent has assigned. Null if the names show that overflow is far away. */
      numbersUsed: z.int().nullable(),
      /** The sessions that acquire the lock when the holder's znode is deleted. */
      next: z.array(z.object({ session: hexId, address: z.string().nullable() })),
    }),
  ),
  deadlocks: z.array(deadlockCycle),
});
export type LockListResponse = z.infer<typeof lockListResponse>;
export type LockRow = LockListResponse['locks'][number];

/**
 * POST /lock-scans {path} searches a subtree for locks. A scan lists the children of at most `scanNodesMax` znodes, and
 * each cluster runs one at a time. GET /lock-scans/:id returns the progress, and DELETE cancels the scan.
 */
export const scanNodesMax = 20_000;
export const scanFoundMax = 500;
export const scanRequest = z.object({ path: znodePath });
export const scanView = z.object({
  id: z.string(),
  path: z.string(),
  state: z.enum(['running', 'done', 'cancelled', 'failed']),
  startedAt: epochMs,
  /** Znodes whose children were listed, and znodes still queued. */
  read: z.int(),
  left: z.int(),
  /** The scan reached a limit before it covered the subtree. */
  limited: z.boolean(),
  /** Znodes that could not be read, or have too many children to be listed. */
  skipped: z.int(),
  /** The znode at `path` does not exist. */
  missing: z.boolean(),
  found: z.array(
    z.object({
      path: z.string(),
      family: lockFamily,
      kind: lockKind,
      use: lockUse,
      holders: z.int(),
      waiting: z.int(),
      /** When the oldest waiter joined. */
      waitingSince: epochMs.nullable(),
    }),
  ),
  deadlocks: z.array(deadlockCycle),
  fault: z.string().nullable(),
});
export type ScanView = z.infer<typeof scanView>;
