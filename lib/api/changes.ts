import { z } from 'zod';
import { certainty } from './certainty';
import { aclEntry, base64, epochMs, hexId, znodePath } from './common';
import { previewIdsMax, searchLengthMax } from './change-limits';
import { moreInText, unchangedEnds } from './marked-change';
import { jobKinds, type JobKind } from './job-kinds';
import { changesPageMax } from './limits';

/**
 * The journal of changes made through this console. It stores hashes always, and values and ACLs up to the limits
 * below. Beyond `keptBytesMax`, the oldest entries are evicted. The per-znode entries of jobs have a separate budget,
 * so that a large job does not evict other history. They are retained or evicted as a whole job.
 */

/** For a larger value or a longer ACL, an entry stores only the length and the hash. */
export const journalValueBytesMax = 8 * 1_048_576;
export const journalAclEntriesMax = 200;
/** For the whole journal, across all clusters. */
export const keptBytesMax = 268_435_456;
export const keptEntriesMax = 500_000;
/** For the per-znode entries of all jobs. */
export const keptJobBytesMax = 536_870_912;

// The OpenAPI document lists the two deletions first.
const undoOfJobs = Object.fromEntries(
  ['deleteTree', 'deleteChildren', ...jobKinds].map((kind) => [kind, 'wholeJob']),
) as Readonly<Record<JobKind, 'wholeJob'>>;

/**
 * How each kind of change is undone: by another change of the znode, only with its whole job (`wholeJob`), or not at
 * all (`noWay`). An entry covers one znode, or summarizes a job or a znode created with its parents.
 */
export const undoOf = {
  create: 'delete',
  set: 'set',
  acl: 'acl',
  delete: 'create',
  quota: 'quota',
  /** A sequence counter was advanced. */
  counter: 'noWay',
  reconfig: 'noWay',
  command: 'noWay',
  restart: 'noWay',
  createPath: 'wholeJob',
  ...undoOfJobs,
  /** A period with unknown changes. Only the recorder reports it. */
  gap: 'noWay',
} as const;
export type ChangeKind = keyof typeof undoOf;
export const changeKinds = Object.keys(undoOf) as ChangeKind[];

/** `unknown`: the response was lost, the console stopped before it arrived, or `recorded.uncertain` is set. */
export const changeOutcome = z.enum(['done', 'failed', 'unknown']);
export type ChangeOutcome = z.infer<typeof changeOutcome>;

/** The state of a znode at one point in time. Hashes are SHA-256 in hex. An ACL is hashed as its canonical text. */
export const nodeImage = z.object({
  data: base64.nullable(),
  /** Why `data` is null although the znode had data. */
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

/** The source and target of a copy or move. With `into`, `to` is the new parent. */
export const copyEndpoints = z.object({
  from: z.object({ cluster: z.string(), path: znodePath }),
  to: znodePath,
  into: z.boolean(),
});
export type CopyEndpoints = z.infer<typeof copyEndpoints>;

export const changeRow = z.object({
  id: z.int(),
  at: epochMs,
  path: z.string(),
  kind: z.enum(changeKinds),
  /** The caller's address and name, if known. */
  address: z.string().nullable(),
  name: z.string().nullable(),
  reason: z.string().nullable(),
  outcome: changeOutcome,
  code: z.string().nullable(),
  message: z.string().nullable(),
  /** The job that the change belongs to. A job's summary row counts its znodes in `items`. */
  job: z.string().nullable(),
  /** Set on the summary row of a copy or move. */
  copy: copyEndpoints.nullable(),
  items: z.int().nullable(),
  /** Set on the summary row of a job that did only a part of its work: `items` of this many changes. */
  planned: z.int().optional(),
  /** The time of the backup (`import`) or the point in time (`undoChanges`) that its job restored. */
  restoredTo: epochMs.optional(),
  /** The change that this one undoes, and the one that undid this one. */
  undoes: z.int().nullable(),
  undoneBy: z.int().nullable(),
  /** With `by`, and in the details of a change: when it was undone, and by whom. */
  undone: z.object({ at: epochMs, name: z.string().nullable(), address: z.string().nullable() }).optional(),
  /** With `by`, and in the details: on the summary row of a job, another user who resumed it. */
  resumedBy: z.string().optional(),
  /** With `by`, and in the details of a change: the kind of the job, on the row of one of its znodes. */
  jobKind: z.enum(changeKinds).optional(),
  /** With `by`, and in the details: on the row of a planned change of one znode, the kind of that change. */
  itemKind: z.enum(changeKinds).optional(),
  /**
   * With `by`, and in the details: set on the summary row of a job that undid a deletion. `znodes` counts the znodes that
   * it restored, and is null for a very large job.
   */
  undoneDeletion: z.object({ znodes: z.int().nullable() }).optional(),
  /** With `by` or `watch`: set if the znode's value describes an instance of a service, and the caller may see it. */
  instance: z.object({ application: z.string(), address: z.string() }).optional(),
  /** Details from the recorder, in lists that include other clients' changes (docs/use/recorder.md). */
  client: z.string().nullable().optional(),
  session: hexId.nullable().optional(),
  zxid: hexId.nullable().optional(),
  recorded: z
    .object({
      /** The znode was ephemeral, and was deleted when its session ended. */
      sessionEnded: z.boolean(),
      /** Set if the znode is ephemeral. */
      ephemeral: z.literal(true).optional(),
      /** The number of changes of this path that were omitted just before this one. On a gap: of its list of children. */
      thinned: z.int(),
      /** If the exact time is unknown, as in a gap, the change happened between `since` and `at`. */
      since: epochMs.nullable(),
      /** The user, if the members' audit logs record one. */
      user: z.string().nullable(),
      /** Set if this console made the change. */
      own: z.literal(true).optional(),
      /** Set on a gap if the ensemble then had an older state or another tree. */
      replaced: z.literal(true).optional(),
      /** Set on a gap whose net changes are listed. */
      compared: z.literal(true).optional(),
      /** Set on a change of the ACL after which the console could no longer read the znode. */
      unreadable: z.literal(true).optional(),
      /** Set if the logs of an opened data folder do not show that the change was committed. */
      uncertain: z.literal(true).optional(),
    })
    .nullable()
    .optional(),
});
export type ChangeRow = z.infer<typeof changeRow>;

/** Selects recorded changes, to list them or to undo them together. */
export const changesFilter = {
  /** Made in this session, or by a client at this address. */
  session: hexId.optional(),
  client: z.string().min(1).max(300).optional(),
  zxid: hexId.optional(),
  /** `from` is inclusive, `to` is exclusive. */
  from: z.coerce.number().pipe(epochMs).optional(),
  to: z.coerce.number().pipe(epochMs).optional(),
};
export const shownKinds = ['create', 'set', 'acl', 'delete'] as const;

/**
 * GET /changes?path=&below=0|1&job=&before=&limit= : newest first. `job` lists the znodes of that job; otherwise each
 * job is one row, unless a filter matches only its znodes. `by=all` adds the recorded changes of other clients, and `by=others` lists only those. The filters
 * below need `by`.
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
  /** Omits these subtrees. Line feeds separate the paths. */
  hide: z
    .string()
    .max(10_000)
    .transform((text) => text.split('\n'))
    .optional(),
  /** `0` omits changes of ephemeral znodes. */
  ephemerals: z.enum(['0', '1']).optional(),
  /** Only the recorded changes that your watch of this path reports, or with `all` any of your watches. */
  watch: z.string().max(1_000_000).optional(),
  /** A part of a path, an instance's address, an author, a reason, or the old or new value. */
  q: z.string().max(searchLengthMax).optional(),
  path: z.string().max(1_000_000).optional(),
  below: z.enum(['0', '1']).default('0'),
  job: z.string().max(100).optional(),
  /** Only entries older than this id: the next page. */
  before: z.coerce.number().int().positive().optional(),
  /** Only entries newer than this id. */
  after: z.coerce.number().int().nonnegative().optional(),
  limit: z.coerce.number().int().min(1).max(changesPageMax).default(50),
});
export type ChangesQuery = z.output<typeof changesQuery>;

/** Watches do not report changes of ACLs, so `hasAcls` is false for them. */
const recordedPeriod = z.object({ since: epochMs, hasAcls: z.boolean() });
export type RecordedPeriod = z.infer<typeof recordedPeriod>;

export const changesResponse = z.object({
  changes: z.array(changeRow),
  more: z.boolean(),
  /** With `by`: the `before` of the next page. A page may be short or empty if a longer search would be slow. */
  next: z.int().nullable().optional(),
  /**
   * With `q`. `reached` is the time back to which this page has searched, or null at the end of the history. Pass
   * `position` in `after` to search only newer changes. That can return some changes again.
   */
  search: z.object({ position: z.int(), reached: epochMs.nullable() }).optional(),
  /** Totals of the journal. `dropped` counts evicted entries. Null if the caller sees only part of the journal. */
  kept: z
    .object({
      entries: z.int(),
      bytes: z.int(),
      bytesMax: z.int(),
      dropped: z.int(),
      isLimitedByBudget: z.boolean().optional(),
    })
    .nullable(),
  /** False if the journal is only in memory, because its file could not be opened. */
  durable: z.boolean(),
  /** With a recorder: whether the history has all changes that match the filter. */
  certainty: certainty.optional(),
  recordedPeriod: recordedPeriod
    .nullable()
    .optional()
    .describe(
      'On an empty list with `by=all` or `by=others`: since when all changes were recorded. Null if there may be changes that were not recorded',
    ),
});
export type ChangesResponse = z.infer<typeof changesResponse>;

/** GET /changes/previews?ids=7,9 */
export const previewsQuery = z.object({
  ids: z
    .string()
    .regex(/^[\d,]*$/)
    .transform((text) => (text.match(/\d+/g) ?? []).map(Number))
    .pipe(z.array(z.int()).max(previewIdsMax))
    .optional(),
});

const { permissions } = aclEntry.shape;

/** One line about a change of a value or an ACL. Long texts are shortened. */
const valueChange = z.object({
  /** The first field that differs, in JSON, YAML or properties. `more` counts the other ones. */
  field: z.string().optional(),
  more: z.int().optional(),
  before: z.string().optional(),
  after: z.string().optional(),
  unchanged: unchangedEnds.optional(),
  moreInText: moreInText.optional(),
});
export const changePreview = z.object({
  id: z.int(),
  ...valueChange.shape,
  /** Only in a watch's message with several differences: up to three fields whose hidden secrets differ. */
  secrets: z.array(z.string()).optional(),
  /** On a creation within a minute of a deletion: the first field that differs from the deleted value. */
  recreated: valueChange.optional(),
  /** Why there are no texts. */
  omitted: z.enum(['tooLarge', 'noAuth', 'masked', 'same']).optional(),
  /** The history lacks the old value of a write, or both values. */
  unknown: z.enum(['old', 'both']).optional(),
  /** The permissions that identities lost and gained. A digest has no hash. `more` counts the unlisted identities. */
  acl: z
    .object({
      changes: z.array(
        aclEntry.omit({ permissions: true }).extend({ lost: permissions, gained: permissions }),
      ),
      more: z.int(),
      /** The permissions that everyone has after the change. */
      open: permissions,
    })
    .optional(),
});
export type ChangePreview = z.infer<typeof changePreview>;
/** Has no entry for an unknown or hidden change, or for one without a value. */
export const previewsResponse = z.object({ previews: z.array(changePreview) });
export type PreviewsResponse = z.infer<typeof previewsResponse>;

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
  /** A move created the znode, so only the whole move can be undone. */
  'partOfMove',
  'otherCluster',
  'noWay',
  'changedSince',
  'gone',
  'exists',
  'hasChildren',
  'noParent',
  /** The console may not read the znode, so it cannot check for later changes. */
  'hidden',
  /** The caller lacks a permission that the undo needs. */
  'notGranted',
]);
export type UndoBlock = z.infer<typeof undoBlock>;
export const undoLoss = z.enum([
  'czxid',
  'mzxid',
  'versions',
  'sequence',
  'kind',
  'children',
  'value',
  /** An application writes the znode all the time, and will soon write it again. */
  'busy',
  /** The change was recorded by watches, so the ACL may have changed after it was last read. */
  'acl',
]);
export type UndoLoss = z.infer<typeof undoLoss>;

/** The start of the deletion of a subtree, or of the repeats, that led up to a recorded change. */
export const groupStart = z.object({
  kind: z.enum(['subtree', 'repeats']),
  /** Null if the search for it ended early. The change may then be in no group. */
  first: z.object({ at: epochMs, zxid: hexId.nullable() }).nullable(),
});
export type GroupStart = z.infer<typeof groupStart>;

/** `group=1` also searches the history for the start of the change's group. */
export const changeQuery = z.object({ group: z.enum(['0', '1']).optional() });

/** GET /changes/:id: the change in full, and whether it can be undone now. */
export const changeResponse = z.object({
  change: changeRow,
  before: nodeImage.nullable(),
  after: nodeImage.nullable(),
  /** Whether `before` is exactly the state before this change. */
  certainty,
  undo: z.object({
    /** The operation that the undo would perform. */
    does: z.enum(['create', 'set', 'acl', 'delete', 'quota']).nullable(),
    block: undoBlock.nullable(),
    loses: z.array(undoLoss),
    /** The sequence counters that the undo advances, with the number of the next sequential child. */
    counters: z.array(z.object({ path: z.string(), next: z.int() })).optional(),
    /** Set if a counter needs a job, which advances it or says why it cannot. */
    needsPlan: z.literal(true).optional(),
  }),
  /** Set if an undo must be planned as a job, and approved. */
  needsApproval: z.literal(true).optional(),
  /** With `group=1`. Null if the change is in no group. */
  group: groupStart.nullable().optional(),
});
export type ChangeResponse = z.infer<typeof changeResponse>;

/** POST /changes/:id/undo: requires the version that the change produced. Returns the journal entry of the undo. */
export const undoResponse = z.object({ change: changeRow });
export type UndoResponse = z.infer<typeof undoResponse>;
