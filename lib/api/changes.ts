import { z } from 'zod';
import { certainty } from './certainty';
import { aclEntry, base64, epochMs, hexId, znodePath } from './common';
import { changesPageMax } from './limits';

/**
 * The journal of what was changed through this console: who, when, where, why, before and after. Values up to
 * `keptValueBytes` and ACLs are kept whole, hashes always; beyond `keptBytesMax` in all, the oldest entries are dropped. What jobs
 * did to each znode has room of its own, so that a large job costs nobody else's history. There a job is kept whole or not at all.
 */

/** Bytes of a value, and entries of an ACL, that an entry keeps; of more only length and hash. */
export const keptValueBytes = 8 * 1_048_576;
export const keptAclEntries = 200;
/** All of the journal, over all clusters. */
export const keptBytesMax = 268_435_456;
export const keptEntriesMax = 500_000;
/** The znodes of all jobs. */
export const keptJobBytesMax = 536_870_912;

/**
 * How each kind of change is undone: by another change of the znode, only with its whole job (`wholeJob`), or not at all
 * (`noWay`). A change is of one znode, or the head of several: a job, or a znode created with its parents.
 */
export const undoOf = {
  create: 'delete',
  set: 'set',
  acl: 'acl',
  delete: 'create',
  quota: 'quota',
  reconfig: 'noWay',
  command: 'noWay',
  restart: 'noWay',
  createPath: 'wholeJob',
  deleteTree: 'wholeJob',
  aclTree: 'wholeJob',
  copyTree: 'wholeJob',
  moveTree: 'wholeJob',
  import: 'wholeJob',
  restore: 'wholeJob',
  undoChanges: 'wholeJob',
  bringOver: 'wholeJob',
  change: 'wholeJob',
  /** Nobody knows what happened; recorded changes alone. */
  gap: 'noWay',
} as const;
export type ChangeKind = keyof typeof undoOf;
export const changeKinds = Object.keys(undoOf) as ChangeKind[];

/** `unknown`: the answer was lost, or the console ended before it came. */
export const changeOutcome = z.enum(['done', 'failed', 'unknown']);
export type ChangeOutcome = z.infer<typeof changeOutcome>;

/** What a znode was at one time. Hashes are SHA-256 in hex; an ACL's is over its canonical text. */
export const nodeImage = z.object({
  data: base64.nullable(),
  /** Why `data` is null though the znode had some. */
  dataOmitted: z.enum(['tooLarge', 'noAuth', 'masked']).nullable(),
  dataLength: z.int(),
  dataHash: z.string().nullable(),
  acl: z.array(aclEntry).nullable(),
  aclHash: z.string().nullable(),
  version: z.int().nullable(),
  aversion: z.int().nullable(),
  czxid: hexId.nullable(),
  mzxid: hexId.nullable(),
  ephemeralOwner: hexId.nullable(),
});
export type NodeImage = z.infer<typeof nodeImage>;

/** From where a copy or move comes, and the znode that it becomes or (`into`) goes below. */
export const copyPlaces = z.object({
  from: z.object({ cluster: z.string(), path: znodePath }),
  to: znodePath,
  into: z.boolean(),
});
export type CopyPlaces = z.infer<typeof copyPlaces>;

export const changeRow = z.object({
  id: z.int(),
  at: epochMs,
  path: z.string(),
  kind: z.enum(changeKinds),
  /** As far as the console can know: the address it was asked from, and the name a proxy gave. */
  address: z.string().nullable(),
  name: z.string().nullable(),
  reason: z.string().nullable(),
  outcome: changeOutcome,
  code: z.string().nullable(),
  message: z.string().nullable(),
  /** The job it was part of, and for a job's head how many znodes it changed. */
  job: z.string().nullable(),
  /** Of a copy or move as a whole. */
  copy: copyPlaces.nullable(),
  items: z.int().nullable(),
  /** The change that this one undoes, and the one that undid this one. */
  undoes: z.int().nullable(),
  undoneBy: z.int().nullable(),
  /** Of a list of everybody's changes: what a recorder knows (docs/recorder.md). */
  client: z.string().nullable().optional(),
  session: hexId.nullable().optional(),
  zxid: hexId.nullable().optional(),
  recorded: z
    .object({
      /** The znode was an ephemeral, and went with its session. */
      sessionEnded: z.boolean(),
      /** Changes of the path that were left out just before this one. */
      thinned: z.int(),
      /** Where the time is not known exactly, as in a gap: it happened between this and `at`. */
      since: epochMs.nullable(),
      /** The user, where members' audit logs tell. */
      user: z.string().nullable(),
    })
    .nullable()
    .optional(),
});
export type ChangeRow = z.infer<typeof changeRow>;

/** Which of everybody's changes are meant, in lists and for undoing them together. */
export const changesFilter = {
  /** Made in this session, or by a client at this address. */
  session: hexId.optional(),
  client: z.string().min(1).max(300).optional(),
  zxid: hexId.optional(),
  /** From this moment on, and before this one. */
  from: z.coerce.number().pipe(epochMs).optional(),
  to: z.coerce.number().pipe(epochMs).optional(),
};
export const shownKinds = ['create', 'set', 'acl', 'delete'] as const;

/**
 * GET /changes?path=&below=0|1&job=&before=&limit= : newest first. With a job its znodes, else jobs as one row each. With `by=all` also what
 * others changed, as far as it is recorded, and with `by=others` nothing else. The filters below need `by`.
 */
export const changesQuery = z.object({
  by: z.enum(['all', 'console', 'others']).optional(),
  ...changesFilter,
  /** `set,delete` */
  kinds: z
    .string()
    .max(100)
    .transform((text) => text.split(','))
    .pipe(z.array(z.enum(shownKinds)))
    .optional(),
  path: z.string().max(1_000_000).optional(),
  below: z.enum(['0', '1']).default('0'),
  job: z.string().max(100).optional(),
  /** Only entries older than this id: the next page. */
  before: z.coerce.number().int().positive().optional(),
  limit: z.coerce.number().int().min(1).max(changesPageMax).default(50),
});
export type ChangesQuery = z.output<typeof changesQuery>;
export const changesResponse = z.object({
  changes: z.array(changeRow),
  more: z.boolean(),
  /** With `by`: the `before` of the next page. A page may be short, or empty, where looking for more would take long. */
  next: z.int().nullable().optional(),
  /** What is kept in all: `dropped` entries gave way to newer ones. Null for who sees only a part. */
  kept: z.object({ entries: z.int(), bytes: z.int(), bytesMax: z.int(), dropped: z.int() }).nullable(),
  /** False where the journal lives in memory only, because its file could not be opened. */
  durable: z.boolean(),
  /** With a recorder: whether the history has all the changes that the filter means. */
  certainty: certainty.optional(),
});
export type ChangesResponse = z.infer<typeof changesResponse>;

/** Why a change cannot be undone. */
export const undoBlock = z.enum([
  'notDone',
  'alreadyUndone',
  'ephemeral',
  'valueNotKept',
  'aclNotKept',
  'aclHidden',
  /** An ACL hid the old value, and the znode's present ACL would show it. */
  'valueHidden',
  'wholeJob',
  'otherCluster',
  'noWay',
  'changedSince',
  'gone',
  'exists',
  'hasChildren',
  /** Its parent is gone too. */
  'noParent',
  /** The console may not look at the znode, so that it cannot tell whether somebody changed it. */
  'hidden',
  /** Whoever asks has no right to do what undoing needs. */
  'notGranted',
]);
export type UndoBlock = z.infer<typeof undoBlock>;
/** What an undo does not restore. */
export const undoLoss = z.enum([
  ...(['czxid', 'mzxid', 'versions', 'sequence', 'kind', 'children', 'value'] as const),
  /** An application writes the znode all the time, and will soon write it again. */
  'busy',
  /** Watches recorded it, and the ACL may have been changed after it was last read. */
  'acl',
]);
export type UndoLoss = z.infer<typeof undoLoss>;

/** GET /changes/:id: the change in full, and whether it can be undone now. */
export const changeResponse = z.object({
  change: changeRow,
  before: nodeImage.nullable(),
  after: nodeImage.nullable(),
  /** Whether `before` is the znode as this change found it. */
  certainty,
  undo: z.object({
    /** What would be done. */
    does: z.enum(['create', 'set', 'acl', 'delete', 'quota']).nullable(),
    block: undoBlock.nullable(),
    loses: z.array(undoLoss),
  }),
});
export type ChangeResponse = z.infer<typeof changeResponse>;

/** POST /changes/:id/undo: checked against the version that the change left; answers with the entry of the undoing. */
export const undoResponse = z.object({ change: changeRow });
export type UndoResponse = z.infer<typeof undoResponse>;
