import { z } from 'zod';
import { epochMs, znodePath } from './common';

/**
 * GET /recorder tells whether everybody's changes are recorded, PUT /recorder starts or ends it. Both answer with this. Whoever may change
 * members may start it (right `members` for the whole cluster).
 */

/** How long changes are kept, and on how much disk, unless the configuration file says otherwise. */
export const historyDefaults = { days: 30, bytes: 2 * 1024 ** 3 };

export const recorderStates = [
  'off',
  'starting',
  /** No member says where a leader can be reached. */
  'waiting',
  'connecting',
  /** The leader sends what is missing; the first time its whole tree. */
  'receiving',
  'level',
  /** It is connected, and changes reach the history `behindSeconds` late. */
  'lagging',
  /** It left the leader until it has written what it has. */
  'behind',
  /** It stays away to protect the leader; see `pause`. */
  'paused',
  'failed',
] as const;
export type RecorderState = (typeof recorderStates)[number];

/**
 * Why no leader is followed, for pages to explain. With `standalone`, `keeper` and `closed` a recursive watch takes its place (`source` is
 * `watch` then).
 */
export const recorderFaults = [
  /** A single server has no leader. */
  'standalone',
  /** ClickHouse Keeper takes in no learners. */
  'keeper',
  /** Nobody answers at `addresses`. */
  'closed',
  /** No member names these; the configuration file can (`history.quorum`). */
  'unnamed',
  /** The members' own ports want TLS (`history.tls`), or another certificate. */
  'tls',
  /** The leader ended the connection: it may want a login (`history.sasl`). */
  'refused',
  /** Too many znodes for a watch. Choose `subtrees`. */
  'tooLarge',
  /** Recursive watches need ZooKeeper 3.6 or ClickHouse Keeper 25.12. */
  'noWatches',
  /** The recorder ended by itself; `reason` has its words. */
  'ended',
] as const;
export type RecorderFault = (typeof recorderFaults)[number];

export const recorderView = z.object({
  state: z.enum(recorderStates),
  /** `leader`: every transaction. `watch`: what a recursive watch tells, which may lack some, and does not say who. */
  source: z.enum(['leader', 'watch']),
  fault: z.enum(recorderFaults).nullable(),
  /** The same in the words of who found it. */
  reason: z.string().nullable(),
  /** How far it is behind the leader while it is `lagging`, or how long it has been `receiving`. */
  behindSeconds: z.int().nullable(),
  /** Why it is `paused`, and when it connects again. `snapshots`: the leader had to send its whole tree too often. */
  pause: z.object({ cause: z.enum(['slowLink', 'snapshots']), until: epochMs }).nullable(),
  /** The configuration file decides, so that the page cannot. */
  isConfigured: z.boolean(),
  /** Where it connects to. */
  addresses: z.array(z.string()),
  /** Under this id the leader's log and `mntr` know the console's recorder: an observer that is in no configuration. */
  serverId: z.int(),
  /** What is watched where no leader can be followed; empty for everything. */
  subtrees: z.array(z.string()),
  /** What the first connection costs the leader; null where members do not tell. */
  cost: z.object({ znodes: z.int().nullable(), bytes: z.int().nullable() }),
  /** What is kept: null before the first change. */
  kept: z
    .object({ since: epochMs, changes: z.int(), bytes: z.int(), bytesMax: z.int(), days: z.int() })
    .nullable(),
});
export type RecorderView = z.infer<typeof recorderView>;

export const recorderRequest = z.strictObject({
  on: z.boolean(),
  /** What to watch where no leader can be followed; as before where it is left out. */
  subtrees: z.array(znodePath).max(50).optional(),
});
export type RecorderRequest = z.infer<typeof recorderRequest>;
