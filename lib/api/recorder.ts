import { z } from 'zod';
import { epochMs, znodePath } from './common';

/**
 * GET /recorder returns the recorder's status. PUT /recorder starts or stops it and returns the same. PUT needs the
 * `members` permission for the whole cluster.
 */

/** The default retention time and disk limit. */
export const historyDefaults = { days: 30, bytes: 2 * 1024 ** 3 };

/** The same for the snapshots and logs from which a whole ensemble can be restored. */
export const restoreDefaults = { hours: 24, bytes: 1024 ** 3 };

export const recorderStates = [
  'off',
  'starting',
  /** No member reports an address for the leader. */
  'waiting',
  'connecting',
  /** The leader is sending the missing changes, or its whole tree on the first connection. */
  'receiving',
  'level',
  /** It is connected, and changes reach the history `behindSeconds` late. */
  'lagging',
  /** It disconnected from the leader until it has written its backlog. */
  'behind',
  /** It stays disconnected to protect the leader. See `pause`. */
  'paused',
  'failed',
] as const;
export type RecorderState = (typeof recorderStates)[number];

/**
 * Why the recorder cannot follow a leader. For `standalone`, `keeper` and `closed`, it falls back to a recursive watch,
 * and `source` is `watch`.
 */
export const recorderFailures = [
  /** A single server has no leader. */
  'standalone',
  /** ClickHouse Keeper does not accept learners. */
  'keeper',
  /** Nothing responds at `addresses`. */
  'closed',
  /** No member reports the quorum addresses. Set them in `history.quorum`. */
  'unnamed',
  /** The quorum ports require TLS (`history.tls`), or a different certificate. */
  'tls',
  /** The leader closed the connection. It may require a login (`history.sasl`). */
  'refused',
  /** Too many znodes for a watch. Choose `subtrees`. */
  'tooLarge',
  /** A watch must start at a znode that the console may read. Choose `subtrees`. */
  'denied',
  /** Recursive watches need ZooKeeper 3.6. Those of ClickHouse Keeper do not name the znode that changed. */
  'noWatches',
  /** The recorder exited. `reason` has its message. */
  'ended',
] as const;
export type RecorderFailure = (typeof recorderFailures)[number];

export const recorderView = z.object({
  state: z.enum(recorderStates),
  /** `leader` records every transaction. `watch` may miss changes, and does not know who made them. */
  source: z.enum(['leader', 'watch']),
  fault: z.enum(recorderFailures).nullable(),
  /** The original error message. */
  reason: z.string().nullable(),
  /** How far it is behind the leader while it is `lagging`, or how long it has been `receiving`. */
  behindSeconds: z.int().nullable(),
  /** Why it is `paused`, and when it connects again. `snapshots`: the leader had to send its whole tree too often. */
  pause: z.object({ cause: z.enum(['slowLink', 'snapshots']), until: epochMs }).nullable(),
  /** The configuration file controls the recorder, so the page cannot. */
  isConfigured: z.boolean(),
  addresses: z.array(z.string()),
  /** The recorder's id in the leader's log and in `mntr`. It appears as an observer outside the configuration. */
  serverId: z.int(),
  /** The subtrees to watch if no leader can be followed. Empty means the whole tree. */
  subtrees: z.array(z.string()),
  /** The size of the snapshot that the first connection needs. Null if the members do not report it. */
  cost: z.object({ znodes: z.int().nullable(), bytes: z.int().nullable() }),
  /** The stored history, or null before the first change. */
  kept: z
    .object({
      since: epochMs,
      changes: z.int(),
      bytes: z.int(),
      bytesMax: z.int(),
      days: z.int(),
      isLimitedByBudget: z.boolean().optional(),
    })
    .nullable(),
});
export type RecorderView = z.infer<typeof recorderView>;

export const recorderRequest = z.strictObject({
  on: z.boolean(),
  /** The subtrees to watch if no leader can be followed. If omitted, the previous setting stays. */
  subtrees: z.array(znodePath).max(50).optional(),
});
export type RecorderRequest = z.infer<typeof recorderRequest>;
