import { z } from 'zod';
import { changePreview, changeRow } from './changes';
import { aclEntry, base64, epochMs, hexId, znodePath } from './common';
import { encoding } from './encodings';
import { changesPageMax } from './limits';
import { watchLimits, watchScopes } from './watch-modes';

/**
 * A user's watches are saved filters on the recorded history. Without a login, they belong to the console. The stream
 * of GET /events sends `watched` when one of them has a new change or a new state.
 */

const scope = z.enum(watchScopes);

export const savedWatch = z.object({
  path: z.string(),
  mode: scope,
  /** The subtrees that it leaves out. */
  ignored: z.array(z.string()),
  /** Its changes are listed, but neither counted nor announced. */
  isMuted: z.boolean(),
  /** The name of the alert target that also gets its changes. */
  target: z.string().nullable(),
  /** Why the target does not get them: it was removed, the user lost a permission, or the last attempt failed. */
  targetFault: z.enum(['removed', 'forbidden', 'failing']).nullable(),
  /** When it was added, or last got another mode. */
  since: epochMs,
  /**
   * - `starting`: its znodes are being read.
   * - `offline`: no member answers. `recorder`: the recorder is not in sync. Both catch up later.
   * - `denied`: an ACL denies the console `READ`. `hidden`: the user's roles no longer show the path.
   * - `paused`: nobody has opened it for 30 days. Saving it resumes it.
   * - `failed`: see `reason`.
   */
  state: z.enum(['active', 'starting', 'offline', 'recorder', 'denied', 'hidden', 'paused', 'failed']),
  reason: z.string().nullable(),
  /** The watch's last pause or slow start, during which changes may be missing. `to` is null while it lasts. */
  pause: z.object({ from: epochMs, to: epochMs.nullable() }).nullable(),
  /** The znodes that it covers, including its own. Null if they are not counted, as with a recorder. */
  znodes: z.int().nullable(),
  /** The size of the values that are kept for it, and the znodes that were read for it in the last minute. Null like `znodes`. */
  bytes: z.int().nullable(),
  readsPerMinute: z.int().nullable(),
  /** Set while changes arrive faster than the console reads them. Those since this time come later, perhaps as net changes. */
  behindSince: epochMs.nullable(),
  /** The znodes within it that an ACL hides from the console. Their changes and their descendants are not reported. */
  unreadable: z.int(),
  /**
   * Set if the watch exceeds a limit. The znodes beyond the limit have no old values and no net changes after a gap
   * (`oldValues`). With one-time watches, their changes are not reported at all (`changes`). `isShared` means that the
   * limit is the one for all watches of the cluster together.
   */
  leavesOut: z
    .object({
      what: z.enum(['oldValues', 'changes']),
      limit: z.int(),
      unit: z.enum(['znodes', 'bytes']),
      isShared: z.boolean(),
    })
    .nullable(),
  /** The user has read the changes up to this id, and last did so at `seenAt`. */
  seen: z.int(),
  seenAt: epochMs.nullable(),
  /** Counted up to 100. */
  unread: z.int(),
  /** The number of rows in its list of differences since `seen`, without collapsed groups. Null while they are counted. */
  differences: z.int().nullable(),
});
export type SavedWatch = z.infer<typeof savedWatch>;

/** GET, PUT and DELETE /saved-watches, and PUT /saved-watches/seen, all return this. */
export const savedWatchesResponse = z.object({
  watches: z.array(savedWatch),
  /** For all watches, counted up to 100. A change that several of them report counts once. */
  unread: z.int(),
  /** Later changes have higher ids. */
  position: z.int(),
  /**
   * How changes are recorded. `leader` sees every transaction and its session. `watch` uses ZooKeeper watches, which
   * merge rapid changes and miss the ACL changes of other clients.
   */
  source: z.enum(['leader', 'watch']),
  /** With `memory`, a restart of the console loses the values. */
  values: z.enum(['disk', 'memory']),
});
export type SavedWatchesResponse = z.infer<typeof savedWatchesResponse>;

/** PUT adds or changes these watches, and keeps the others. An omitted field keeps its value. */
export const savedWatchesRequest = z.strictObject({
  watches: z
    .array(
      z.strictObject({
        path: znodePath,
        mode: scope.optional().describe('A new watch covers the subtree by default'),
        ignored: z
          .array(znodePath)
          .max(watchLimits.ignored)
          .optional()
          .describe(
            'Subtrees below the path that are neither read nor reported. A name can be `*` or end with `*`. Any other `*` is literal, and so is one that would ignore the whole watch',
          ),
        isMuted: z.boolean().optional(),
        target: z.string().max(200).nullable().optional().describe('Needs the permission `settings`'),
      }),
    )
    .max(watchLimits.watches),
});
export type SavedWatchesRequest = z.infer<typeof savedWatchesRequest>;

export const savedWatchQuery = z.object({ path: znodePath });

/** Marks the changes up to this id as read: of one watch, or of all. */
export const seenRequest = z.strictObject({ upTo: z.int().min(0), watch: znodePath.optional() });
export type SeenRequest = z.infer<typeof seenRequest>;

/** GET /saved-watches/changes: newest first. */
export const watchedChangesQuery = z.object({
  watch: znodePath.optional().describe('The path of one watch, instead of all'),
  before: z.coerce.number().int().positive().optional().describe('The `next` of the previous page'),
  after: z.coerce.number().int().min(0).optional().describe('The `position` of an earlier response'),
  only: z
    .enum(['values', 'lifetimes'])
    .optional()
    .describe('Only writes and ACL changes, or only creations and deletions'),
  limit: z.coerce.number().int().min(1).max(changesPageMax).default(50),
});
export type WatchedChangesQuery = z.output<typeof watchedChangesQuery>;

export const watchedChange = changeRow.extend({
  preview: changePreview.nullable(),
  /** The value's version after the change, if it is known. */
  version: z.int().optional(),
});
export type WatchedChange = z.infer<typeof watchedChange>;

export const watchedChangesResponse = z.object({
  changes: z.array(watchedChange),
  /** The `before` of the next page, or null at the end. A page may be short or empty if a longer search would be slow. */
  next: z.int().nullable(),
  /** Later changes have higher ids. */
  position: z.int(),
  /** On the last page: changes before this time have left the history. Null if none are missing. */
  expiredBefore: epochMs.nullable(),
});
export type WatchedChangesResponse = z.infer<typeof watchedChangesResponse>;

/** GET /changes/stream sends `ready` with the states of its watches, then `change`, `gap` and `state`. It resumes with Last-Event-ID. */
export const changeStreamQuery = z.object({
  path: znodePath.describe('Repeat it for up to 100 paths'),
  mode: scope.default('subtree'),
  lastEventId: z.string().optional().describe('Resumes after this event, like the Last-Event-ID header'),
});

/** Has one of `text`, `base64` and `omitted`. A znode without a value has the text null. */
export const streamedValue = z.object({
  text: z.string().nullable().optional(),
  encoding: encoding.optional().describe('The declared encoding from which `text` was decoded, unless UTF-8'),
  base64: base64.optional(),
  omitted: z.enum(['tooLarge', 'noAuth', 'masked', 'unknown']).optional(),
  version: z.int().nullable(),
  /** Only in a change of the ACL. Null if it is hidden. */
  acl: z.array(aclEntry).nullable().optional(),
});
export type StreamedValue = z.infer<typeof streamedValue>;

export const streamedChange = z.object({
  id: z.int(),
  at: epochMs,
  kind: z.enum(['create', 'set', 'acl', 'delete']),
  path: z.string(),
  zxid: hexId.nullable(),
  /** Null if the znode did not exist. */
  old: streamedValue.nullable(),
  new: streamedValue.nullable(),
  /** The number of writes just before this one that have no event of their own. */
  merged: z.int(),
  /** If the exact time is unknown, the change happened between `since` and `at`. */
  since: epochMs.nullable(),
  /** The user or the client's address, if it is known and the caller may see it. */
  author: z.string().nullable(),
});
export type StreamedChange = z.infer<typeof streamedChange>;

export const streamedGap = z.object({
  path: z.string(),
  /** Null if the start is unknown. */
  from: epochMs.nullable(),
  to: epochMs,
  /** Whether the console compared the znodes after the gap. If so, the events just before this one are its net changes. */
  compared: z.boolean(),
});
export type StreamedGap = z.infer<typeof streamedGap>;
