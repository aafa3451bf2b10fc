import { z } from 'zod';
import { accessStatement, aclChangeFacts, lockoutPermissions } from './acl-change';
import { backupPart } from './backups';
import { certainty } from './certainty';
import { settingState } from './quotas';
import { changeKinds, copyEndpoints, nodeImage, shownKinds } from './changes';
import { aclEntry, epochMs, hexId, znodePath } from './common';
import { substitution } from './comparisons';
import { jobKinds } from './job-kinds';
import { encoding, listedEncodings } from './encodings';
import { childSkipReason, irreversibleReason, skippedZnode } from './job-reasons';
import { childAge } from './job-requests';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

/**
 * Bulk changes. POST /jobs creates a plan and changes nothing. The plan is built in the background (`planning`), from
 * the recorder's copy or with paced reads of the members. On /jobs/:id, GET returns the status, POST runs the job or resumes
 * a stopped or interrupted one, and DELETE stops it (without rollback) or abandons an interrupted one. All return a
 * `jobView`. GET /jobs omits discarded plans. GET /jobs/:id/items lists the operations, and …/items/:seq returns one in
 * full.
 */

export { jobRequest, type JobRequest, type JobRequestOf, type PlannedChange } from './job-requests';

/** The maximum number of znodes in one import or export file. */
export const jobNodesMax = 100_000;
/** The maximum length of the lists in a view. The counts include the rest. */
export const jobListedMax = 100;

export const jobOps = ['create', 'set', 'acl', 'delete'] as const;
export type JobOp = (typeof jobOps)[number];
/** The steps after the creates: a sequence counter advances, or a new parent gets the ACL that would have kept its children out. */
export const finishOps = ['counter', 'finalAcl'] as const;
export type FinishOp = (typeof finishOps)[number];
const itemOp = z.enum([...jobOps, ...finishOps]);
export type ItemOp = z.infer<typeof itemOp>;

/** Why a sequence counter does not advance. With `maybeQuota`, the job tries, because members may not enforce the quota. */
const counterGapReason = z.enum(['limit', 'acl', 'quota', 'maybeQuota', 'role']);
export type CounterGapReason = z.infer<typeof counterGapReason>;

export const jobState = z.enum([
  'planning',
  'planned',
  'running',
  'done',
  'failed',
  'cancelled',
  'interrupted',
  /** Waiting for approval. */
  'waiting',
  'refused',
]);
export type JobState = z.infer<typeof jobState>;

/** `znode` is where the reason was found. `restored` counts znodes that the job had deleted, and created again. */
const skippedChild = z.object({
  path: z.string(),
  why: childSkipReason,
  znode: z.string(),
  restored: z.int(),
});
export type SkippedChild = z.infer<typeof skippedChild>;
export const skippedChildren = z.object({
  children: z.int(),
  znodes: z.int(),
  listed: z.array(skippedChild),
});

const userNote = z.object({ name: z.string().nullable(), at: epochMs, note: z.string().nullable() });

/** The approval request and its decision. An emergency run has no approver. */
export const approvalView = z.object({
  asked: userNote,
  decided: userNote.extend({ how: z.enum(['approved', 'refused', 'emergency']) }).nullable(),
});
export type ApprovalView = z.infer<typeof approvalView>;

/** The changes that a job undoes. `session`, `client` and `address` need the `clients` permission. */
const undoScope = z.object({
  /** The history entry of the undone job or single change. */
  entry: z.object({ id: z.int(), kind: z.enum(changeKinds), at: epochMs }).optional(),
  /** The filter of the request. */
  session: hexId.optional(),
  client: z.string().optional(),
  zxid: hexId.optional(),
  from: epochMs.optional(),
  to: epochMs.optional(),
  kinds: z.array(z.enum(shownKinds)).optional(),
  /** The address of the session's client, if it is known. */
  address: z.string().optional(),
});
export type UndoScope = z.infer<typeof undoScope>;

const listedItems = z.object({
  count: z.int(),
  listed: z.array(z.object({ path: z.string(), seq: z.int() })),
});

export const jobView = z.object({
  id: z.string(),
  /** The cluster that the job changes. For a copy or move, this is the target. */
  cluster: z.string(),
  kind: z.enum(jobKinds),
  /** The root, or the common ancestor of several roots. */
  path: z.string(),
  roots: z.int(),
  copy: copyEndpoints.nullable().default(null),
  /** Set for a move, and for the undo of one: its clusters, and whether it is one transaction. */
  move: z.object({ from: z.string(), to: z.string(), isAtomic: z.boolean() }).optional(),
  /** The missing parents that the plan creates. */
  newParents: z.array(z.string()).optional(),
  /** New znodes whose own ACLs let everyone do what `parent`, the first protected znode above one, does not. */
  exposed: z
    .object({
      count: z.int(),
      parent: z.string(),
      permission: z.enum(['READ', 'WRITE']),
      /** How many of them `parentAcl` protects. The console may be unable to read an ACL, or to work under it. */
      protectable: z.int(),
      /** They get the parent's ACL. */
      isProtected: z.boolean(),
    })
    .optional(),
  /** Absent if nobody's access changes, and in plans of earlier releases. */
  access: accessStatement.optional(),
  /** The new znodes whose relatives have another ACL than the source, and the parent of the first. */
  inheritance: z
    .object({
      count: z.int(),
      parent: z.string(),
      isUsed: z.boolean(),
      /** The ACL that they get from their relatives, without hashes. Absent unless it is the same for all. */
      acl: z.array(aclEntry).optional(),
    })
    .optional(),
  /** The new znodes whose ACL `newAcl` must name. Without it, those with an `unknown` ACL are left out, and others fail the plan. */
  aclQuestion: z
    .object({
      why: z.enum(['noRelative', 'unknown']),
      count: z.int(),
      listed: z.array(z.string()),
      /** The ACLs of the first of them, without hashes. One is absent if it cannot be chosen for all. */
      parentAcl: z.array(aclEntry).optional(),
      sourceAcl: z.array(aclEntry).optional(),
      isAnswered: z.boolean(),
      /** How many of them the console cannot read under the chosen ACL. */
      unreadable: z.int().optional(),
    })
    .optional(),
  /** For znodes from another tree: who gains and loses access, compared with the existing znode above each. */
  parentAccess: accessStatement.omit({ opened: true }).optional(),
  /** The znodes that keep their ACL, although the source of a sync or an import has another one, or they had another before a move. */
  keptAcls: z.object({ count: z.int(), listed: z.array(z.string()) }).optional(),
  /**
   * Set for a copy that takes each value as it is when it is read: the sources that had changed, or were gone, by then.
   * Those that were gone are `skipped`, and no longer count in `items` and `total`.
   */
  liveSources: z.object({ changed: z.int(), gone: z.int() }).optional(),
  /** For a job that fails at a changed source: the sources that were written in the `minutes` before the plan. */
  recentlyWritten: z.object({ count: z.int(), minutes: z.int(), listed: z.array(z.string()) }).optional(),
  /** The masked values that the job puts where no mask covers them. Running or approving it needs `allowUnmasking`. */
  unmaskedCount: z.int().optional(),
  /** The first of their new paths. */
  unmasked: z.array(z.string()).optional(),
  undoes: undoScope.optional(),
  /** For an import, the time of the backup that it restores. For `undoChanges`, the point in time. */
  restoredTo: epochMs.optional(),
  /** For `deleteChildren` with an age: the children that are older than `before`. `recent` counts the others. */
  cleanup: z.object({ before: epochMs, ageOf: childAge, recent: z.int() }).optional(),
  /** The children that such a cleanup has skipped while it ran. They do not make it fail. */
  skipped: skippedChildren.optional(),
  /** The child that such a cleanup is deleting in several transactions. Stopping the job restores it. */
  partialChild: z.string().optional(),
  /** Where the plan read the tree. Absent until it has begun to read. */
  ...treeOrigin.partial().shape,
  /** A later job undid this one. */
  isUndone: z.boolean().default(false),
  state: jobState,
  plannedAt: epochMs,
  /** The user who last ran or planned the job, as recorded in the journal. */
  by: z.object({
    name: z.string().nullable(),
    address: z.string().nullable(),
    reason: z.string().nullable(),
  }),
  resumable: z.boolean(),
  /** The number of znodes read so far. */
  read: z.int(),
  /** The total to read, or null if the members cannot count znodes. */
  expected: z.int().nullable().default(null),
  ops: z.object({
    create: z.int(),
    set: z.int(),
    acl: z.int(),
    delete: z.int(),
    counter: z.int().optional(),
    finalAcl: z.int().optional(),
  }),
  items: z.int(),
  /** The minimum remaining run time, at the console's highest rate. */
  leastSeconds: z.int(),
  speed: workSpeed,
  unchanged: z.int(),
  bytes: z.int(),
  ephemeralCount: z.int(),
  ephemerals: z.array(z.object({ path: z.string(), owner: hexId })),
  /** The imported file has no ACLs, so new znodes get the ACL of a protected parent, or else the open one. */
  lacksAcls: z.boolean().default(false),
  /** The encoding in which the imported file was read, unless it is ASCII. */
  fileEncoding: encoding.optional(),
  /** The texts that get other bytes than in that file, because their znodes are UTF-8. */
  convertedToUtf8: z.int().optional(),
  /** What the imported backup lacks. */
  missing: z.array(backupPart).optional(),
  leftCount: z.int(),
  left: z.array(skippedZnode),
  /** How many of `leftCount` the request asked for. Ephemerals, for example, are left out on purpose. */
  omittedCount: z.int().optional(),
  /** Values whose requests exceed `limit`, the members' jute.maxbuffer. Their changes will fail. */
  oversized: z
    .object({
      count: z.int(),
      limit: z.int(),
      listed: z.array(z.object({ path: z.string(), bytes: z.int() })),
    })
    .optional(),
  /** It deletes znodes that may be containers or TTL znodes. An undo would restore those as persistent. */
  hasUnknownKinds: z.boolean().optional(),
  /** Set for a plan that is based on the recorded history. */
  certainty: certainty.optional(),
  /** Containers and TTL znodes that become persistent because the members cannot create them. */
  madePersistent: z.int().default(0),
  /** Parents whose sequence counter stays lower than in the source, or than the number of a restored child. */
  counterCount: z.int().default(0),
  counters: z.array(z.string()).default([]),
  /** The details of `counters`. With `breaksOrder`, new sequential children sort before restored ones, or are refused. */
  counterGaps: z
    .array(z.object({ path: z.string(), next: z.int(), why: counterGapReason, breaksOrder: z.boolean() }))
    .optional(),
  /** The `counter` steps: how many numbers they skip in total, and the first parents with their next numbers. */
  counterSteps: z
    .object({ numbers: z.int(), listed: z.array(z.object({ path: z.string(), next: z.int() })) })
    .optional(),
  /** Parents without numbered children, whose counters advance only with `counters: 'all'`. Empty ones are listed first. */
  unnumbered: z
    .object({ count: z.int(), empty: z.int(), numbers: z.int(), listed: z.array(z.string()) })
    .optional(),
  /** The first parents with a `finalAcl` step. `opensToAnyone`: the console has no identity that an ACL can name. */
  temporaryAcls: z.object({ listed: z.array(z.string()), opensToAnyone: z.boolean() }).optional(),
  /** For a resumed job: the changes of its earlier runs, and the user of the first one. */
  doneBefore: z.int().optional(),
  begunBy: z.string().optional(),
  /** When the console removes the temporary ACL entries of this stopped job, unless it is resumed or discarded before. */
  abandonAt: z.number().optional(),
  /** The entries are removed, so the job cannot be resumed. */
  isAbandoned: z.boolean().optional(),
  /** Znodes that an application writes all the time, and will soon write again. */
  busyCount: z.int().default(0),
  busy: z.array(z.string()).default([]),
  /** For a sync: the replacements that substitution rules make, and the first znodes that have some. */
  substitutions: z
    .object({
      count: z.int(),
      znodes: z.int(),
      listed: z.array(z.object({ path: z.string(), count: z.int() })),
    })
    .optional(),
  /** The values that are written to paths with another encoding than UTF-8. */
  encodings: listedEncodings.optional(),
  /** For a copy or move: the new paths at which another encoding is declared, each with that of its source. */
  encodingsLeft: listedEncodings.optional(),
  /** For a replacement: the values in which the new text gets quotes or escapes. */
  escapedCount: z.int().optional(),
  /** For a sync or a replacement: values that an application will not read as they were typed. The advice says what it reads. */
  misread: listedItems.optional(),
  /** The same for values that need `keyValueFormat`, because Java and dotenv would read them differently. */
  unknownFormats: listedItems.optional(),
  /** The masked or too large values that `brokenFormats` does not cover. Absent in plans of earlier releases. */
  uncheckedValues: z.int().optional(),
  /** Values that would no longer be valid in their format, such as JSON, and new ones that are not. */
  brokenFormats: z
    .object({ count: z.int(), listed: z.array(z.object({ path: z.string(), format: z.string() })) })
    .optional(),
  /** Znodes whose ACLs appear to deny the operation to the console. */
  refusedCount: z.int(),
  refused: z.array(z.string()),
  /** Hard quota limits that the plan would exceed, if the members enforce them. */
  quotas: z
    .array(
      z.object({
        path: znodePath,
        what: z.enum(['count', 'bytes']),
        used: z.int(),
        /** The peak amount that the plan adds. */
        added: z.int(),
        limit: z.int(),
        enforced: settingState,
      }),
    )
    // Plans from earlier versions lack this field.
    .default([]),
  /** For a copy or move: the sources that have a quota. It stays at the old path. */
  quotasLeft: z.array(z.string()).optional(),
  /** The changed znodes under /zookeeper/quota, and how many of them hold limits. Such a plan cannot be saved. */
  quotaChanges: z.object({ quotas: z.int(), znodes: z.int() }).optional(),
  /** Znodes whose previous state cannot be stored in the history. */
  lostCount: z.int().default(0),
  lost: z.array(z.object({ path: z.string(), why: irreversibleReason })).default([]),
  /** Whether the history can store the deleted data, so that the job can be undone. */
  undo: z
    .object({
      bytes: z.int(),
      /** The job is too large in total, so none of its values is stored. */
      isTooLarge: z.boolean(),
      /** The detail stored per znode: everything, everything except the value, only the path, or nothing. `partial` replaces `all` if the history lacks some of its changes. */
      kept: z.enum(['all', 'partial', 'versions', 'names', 'nothing']).default('all'),
    })
    .default({ bytes: 0, isTooLarge: false, kept: 'all' }),
  /** The job was unfinished in a restored archive of this time. It may have made changes that `done` and its undo lack. */
  archivedAt: z.number().optional(),
  /** For an undo: the `archivedAt` of the job that it undoes, so it may leave some of that job's changes. */
  undoneArchivedAt: z.number().optional(),
  /** Permissions that the console itself would lose; running needs `allowLockout`. */
  lockout: lockoutPermissions,
  aclChange: aclChangeFacts.optional(),
  sample: z.array(z.object({ op: itemOp, path: z.string() })),
  /** It changes znodes that the configuration names under `approval`. */
  needsApproval: z.boolean().default(false),
  approval: approvalView.nullable().default(null),
  /** Set if an assistant made the plan: the token's owner and the reason. */
  proposal: userNote.optional(),
  /** The caller may approve or reject the job. */
  mayDecide: z.boolean().default(false),
  /** The caller has the permissions to undo the job. It is false until the plan is complete. */
  mayUndo: z.boolean().default(false),
  /** The caller made the plan, or requested its approval. */
  isOwn: z.boolean().default(false),
  done: z.int(),
  /** `items`, and the znodes of `omittedCount`. */
  total: z.int(),
  /** The job has ended with only a part of `total` done. Its `state` may still be `done` or `failed`. */
  isPartial: z.boolean(),
  /** Changes that were sent without a reply, and could not be checked yet. They are not in `done`. */
  unanswered: z.int(),
  faultCount: z.int(),
  faults: z.array(z.object({ path: z.string(), code: z.string(), message: z.string() })),
  /** The error that ended the whole job. */
  error: z
    .object({
      code: z.string(),
      message: z.string(),
      /** The file was rejected because znodes cannot represent all of it. It can be imported as a single znode. */
      storable: z.literal(true).optional(),
      /** What the job's user lacks. If the job was running, somebody who has the permission can resume or undo it. */
      lost: z.enum(['account', 'permission', 'reveal']).optional(),
    })
    .nullable(),
});
export type JobView = z.infer<typeof jobView>;

export const jobItemRow = z.object({
  /** Items run in this order. It can be negative, and have gaps. */
  seq: z.int(),
  op: itemOp,
  path: z.string(),
  state: z.enum(['pending', 'done', 'failed', 'skipped']),
  code: z.string().nullable(),
  message: z.string().nullable(),
});
export type JobItemRow = z.infer<typeof jobItemRow>;

/** GET /jobs/:id/report */
export const jobReportQuery = z.object({
  steps: z.enum(['true', 'false']).optional().describe('With `false`, omits `counter` and `finalAcl` items.'),
});

/** GET /jobs/:id/items?after=&op=&limit= : the page after item `after`, in execution order. `rest` omits done items, and ignores `op`. */
export const jobItemsQuery = jobReportQuery.extend({
  after: z.coerce.number().int().optional(),
  op: itemOp.optional(),
  rest: z.enum(['true', 'false']).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(100),
});
export type JobItemsQuery = z.output<typeof jobItemsQuery>;
export const jobItemsResponse = z.object({ items: z.array(jobItemRow), more: z.boolean() });
export type JobItemsResponse = z.infer<typeof jobItemsResponse>;

/** GET /jobs/:id/items/:seq: the znode before and after. A pending item uses its live state, a done one the history. */
export const jobItemResponse = z.object({
  item: jobItemRow,
  /** False if the history did not store the states. */
  isKnown: z.boolean(),
  /** Null if the znode does not exist. */
  before: nodeImage.nullable(),
  after: nodeImage.nullable(),
  encoding: encoding.optional(),
  /** For a sync: the replacements in the value of `after`, if that is shown. */
  substitutions: z.array(substitution).optional(),
  /** Why the operation would fail now. */
  fault: z.object({ code: z.string(), message: z.string() }).nullable(),
});
export type JobItemResponse = z.infer<typeof jobItemResponse>;

/** Destructive jobs need `confirm`: the name of the root, or the number of roots. */
export const jobRunRequest = z.strictObject({
  confirm: z.string().max(100_000).optional(),
  allowLockout: z.boolean().default(false),
  allowUnmasking: z.boolean().default(false),
  /** For a plan that needs approval: `ask` requests it, and `emergency` runs the plan now and sends an alert. */
  without: z.enum(['ask', 'emergency']).optional(),
});
export type JobRunRequest = z.input<typeof jobRunRequest>;

/** GET /jobs: the recent jobs and all that need attention. With `path`, the approval requests for that znode or a new child. */
export const jobsQuery = z.object({ path: znodePath.optional() });
export type JobsQuery = z.output<typeof jobsQuery>;
export const jobsResponse = z.object({ jobs: z.array(jobView) });
export type JobsResponse = z.infer<typeof jobsResponse>;

/** POST /jobs/:id/approval. The caller must not be the requester. */
export const approvalRequest = z.strictObject({
  decision: z.enum(['approve', 'refuse']),
  note: z.string().max(1_000).default(''),
  allowUnmasking: z.boolean().default(false),
});
export type ApprovalRequest = z.input<typeof approvalRequest>;
