import { z } from 'zod';
import { certainty } from './certainty';
import { inForce } from './quotas';
import { readingHead } from './reading';
import { changesFilter, copyPlaces, nodeImage, shownKinds } from './changes';
import { aclEntry, base64, epochMs, hexId, znodePath } from './common';
import { comparisonLists, substitution } from './comparisons';
import { broughtLinesMax, jobRootsMax } from './limits';

/**
 * Changes of many znodes. POST /jobs plans one and changes nothing; the plan is read in the background (`planning`), a
 * bounded number of znodes at a bounded rate. POST /jobs/:id runs it, DELETE /jobs/:id stops it (what is done stays
 * done) or gives up one that was interrupted, GET /jobs/:id tells how it stands. One that was stopped, or that the
 * console's end interrupted, is run on by another POST. All answer with a `jobView`; GET /jobs lists what was not only
 * planned and dropped. GET /jobs/:id/items lists what a job does, GET /jobs/:id/items/:seq shows one of it in full.
 */

/** Znodes that one file of an import or export has at most. */
export const jobNodesMax = 100_000;
/** Paths, ephemerals and faults that a view lists; the counts tell the rest. */
export const jobListedMax = 100;

export const jobKinds = [
  'deleteTree',
  'aclTree',
  'copyTree',
  'moveTree',
  'import',
  'restore',
  'undoChanges',
  'bringOver',
  'change',
] as const;
export type JobKind = (typeof jobKinds)[number];
export const jobOps = ['create', 'set', 'acl', 'delete'] as const;
export type JobOp = (typeof jobOps)[number];

const paths = z.array(znodePath).min(1).max(jobRootsMax);
/** What is copied or moved, and where to: one to the path `to`, or (`into`) any number below it, under their own names. */
const copying = {
  from: z.object({ cluster: z.string().max(100), paths }),
  to: znodePath,
  into: z.boolean().default(false),
};
/** One change of one znode, over the version that the person saw. */
const plannedChange = z.discriminatedUnion('op', [
  z.object({ op: z.literal('set'), path: znodePath, data: base64.nullable(), version: z.int() }),
  z.object({
    op: z.literal('acl'),
    path: znodePath,
    acl: z.array(aclEntry).min(1).max(1000),
    aversion: z.int(),
  }),
  /** What undoes a change of the history, by its id. */
  z.object({ op: z.literal('undo'), path: znodePath, id: z.int().positive() }),
  /** A persistent znode, and the parents that it lacks. */
  z.object({
    op: z.literal('create'),
    path: znodePath,
    data: base64.nullable(),
    acl: z.array(aclEntry).min(1).max(1000).nullable(),
  }),
]);
export type PlannedChange = z.output<typeof plannedChange>;

export const jobRequest = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('change'), change: plannedChange }),
  z.object({ kind: z.literal('deleteTree'), paths }),
  z.object({ kind: z.literal('aclTree'), paths, acl: z.array(aclEntry).min(1).max(1000) }),
  z.object({ kind: z.literal('copyTree'), ...copying }),
  z.object({ kind: z.literal('moveTree'), ...copying }),
  /** Takes a job back, as far as the journal kept what was there before. */
  z.object({ kind: z.literal('restore'), job: z.string().max(100) }),
  /**
   * Takes back what was changed at and below the path, by whomever the filter names. What others changed there since stays. Without a filter
   * but `from`, the subtree becomes what it was then.
   */
  z.object({
    kind: z.literal('undoChanges'),
    path: znodePath,
    ...changesFilter,
    /** Only such changes: with `delete` alone, what was deleted comes back. */
    kinds: z.array(z.enum(shownKinds)).optional(),
  }),
  /**
   * Makes the right side of a comparison like the left one, as it is now: all lines of some lists, and single ones by their paths below the
   * sides' roots.
   */
  z.object({
    kind: z.literal('bringOver'),
    /** The root of the right side. */
    path: znodePath,
    comparison: z.string().max(100),
    lists: z.array(z.enum(comparisonLists).exclude(['unread'])).default([]),
    paths: z.array(znodePath).max(broughtLinesMax).default([]),
  }),
  z.object({
    kind: z.literal('import'),
    /** Where what the file holds goes; ZooNavigator's trees go below it, zkui's absolute paths too. */
    path: znodePath,
    /** The file itself, up to what a request may carry; or the id of one of any size that was uploaded (lib/api/transfer.ts). */
    file: base64.optional(),
    upload: z.string().max(100).optional(),
    /** Imports only this znode of the file and what is below it, which then goes to `path`. It is relative to the file's root. */
    subtree: znodePath.optional(),
    /** The file's name, for messages. */
    name: z.string().max(1_000).optional(),
    /** Whether the one folder that holds all others of a zip becomes a znode too. */
    keepTop: z.boolean().default(false),
    /** Whether the file becomes one znode with its name, and is not read. */
    asItIs: z.boolean().optional(),
    /** Whether a value or an ACL that differs is replaced. */
    overwrite: z.boolean(),
    /** Whether what the file does not have is deleted below the path. */
    prune: z.boolean(),
  }),
]);
export type JobRequest = z.output<typeof jobRequest>;

export const jobState = z.enum([
  'planning',
  'planned',
  'running',
  'done',
  'failed',
  'cancelled',
  'interrupted',
  /** A second person decides whether it runs. */
  'waiting',
  'refused',
]);
export type JobState = z.infer<typeof jobState>;

/** Why a znode is not in the plan. */
export const leftWhy = z.enum([
  'unreadable',
  'ephemeral',
  'aboveEphemeral',
  /** Something below it stays. */
  'aboveStaying',
  'notKept',
  /** Members hide the digests of its ACL from the console (`alice:x`). */
  'aclHidden',
  /** An ACL hid the old value, and the znode's present ACL would show it. */
  'valueHidden',
  'system',
  'differs',
  /** Its value is masked, and the person who plans may not reveal it. */
  'notCompared',
  /** Its value cannot be edited so that the ignored fields stay exactly as they are. */
  'onPurpose',
  /** Its value may have an ignored field, and cannot be parsed. */
  'unparsed',
  /** A substitution rule cannot be applied to its value exactly. */
  'substitution',
  /** Applying the rules to its value exceeds a limit of the parser. */
  'parserLimit',
  /** Its kind or TTL differs, and cannot be changed. */
  'kind',
  /** The file has a mask in place of its value. */
  'masked',
  /** The program that wrote the file took bytes for text. */
  'damaged',
  /** The export could not read it, so that it is not in the file says nothing. */
  'unread',
  /** A file that the operating system or an editor made for itself. */
  'junk',
  /** A symbolic link, which has no bytes of its own. */
  'link',
  /** What others did since stands against taking it back. */
  'exists',
  'gone',
  'changed',
  /** Only what was done after somebody else's change is undone. */
  'between',
  'hasChildren',
  'noParent',
  /** The history does not know for certain what it was. */
  'uncertain',
  /** Watches do not report when its ACL was changed, so the ACL stays. */
  'aclUncertain',
]);
export type LeftWhy = z.infer<typeof leftWhy>;

/** Why undo cannot restore a znode that the plan changes or deletes. */
export const lostWhy = z.enum(['unreadable', 'aclHidden', 'aclTooLong', 'tooLarge']);
export type LostWhy = z.infer<typeof lostWhy>;

const said = z.object({ name: z.string().nullable(), at: epochMs, note: z.string().nullable() });

/** Who asked for a second person, and who decided. In an emergency nobody does. */
export const approvalView = z.object({
  asked: said,
  decided: said.extend({ how: z.enum(['approved', 'refused', 'emergency']) }).nullable(),
});
export type ApprovalView = z.infer<typeof approvalView>;

export const jobView = z.object({
  id: z.string(),
  /** The cluster that it changes; of a copy or move the one that it goes to. */
  cluster: z.string(),
  kind: z.enum(jobKinds),
  /** The one root, or the nearest znode above all of them. */
  path: z.string(),
  roots: z.int(),
  copy: copyPlaces.nullable().default(null),
  state: jobState,
  plannedAt: epochMs,
  /** Who ran it last, or planned it, as the journal tells it. */
  by: z.object({
    name: z.string().nullable(),
    address: z.string().nullable(),
    reason: z.string().nullable(),
  }),
  /** It ran, did not come to its end, and may be run on. */
  resumable: z.boolean(),
  /** Znodes read so far, or in all once planned. */
  read: z.int(),
  /** How many there are to read; null where members cannot count them. */
  expected: z.int().nullable().default(null),
  /** Operations by kind. */
  ops: z.object({ create: z.int(), set: z.int(), acl: z.int(), delete: z.int() }),
  items: z.int(),
  /** The rest of it runs at least so long, as the console holds back for the sake of others. */
  leastSeconds: z.int(),
  unchanged: z.int(),
  bytes: z.int(),
  ephemeralCount: z.int(),
  ephemerals: z.array(z.object({ path: z.string(), owner: hexId })),
  /** The file that is imported has no ACLs: new znodes get the open one. */
  lacksAcls: z.boolean().default(false),
  leftCount: z.int(),
  left: z.array(z.object({ path: z.string(), why: leftWhy })),
  /** Of a plan that is made from the recorded history. */
  certainty: certainty.optional(),
  /** Containers and znodes with a TTL that members cannot create, and that become persistent. */
  madePersistent: z.int().default(0),
  /** New znodes of an import whose sequential children begin at a lower number than where they were saved. */
  counterCount: z.int().default(0),
  counters: z.array(z.string()).default([]),
  /** Znodes that an application writes all the time, and will soon write again. */
  busyCount: z.int().default(0),
  busy: z.array(z.string()).default([]),
  /** Of a sync: the replacements that substitution rules make, and the first znodes that have some. */
  substitutions: z
    .object({
      count: z.int(),
      znodes: z.int(),
      listed: z.array(z.object({ path: z.string(), count: z.int() })),
    })
    .optional(),
  /** Of a sync: znodes that get ignored fields from the left side, because the right side has no value yet. */
  ignoredCopied: z.object({ count: z.int(), listed: z.array(z.string()) }).optional(),
  /** Znodes where the console's identity lacks the permission, as far as ACLs tell. */
  refusedCount: z.int(),
  refused: z.array(z.string()),
  /** Hard limits of quotas that the plan would go over, if the members enforce them. */
  quotas: z
    .array(
      z.object({
        path: znodePath,
        what: z.enum(['count', 'bytes']),
        used: z.int(),
        /** By how much the plan adds to it at its highest. */
        added: z.int(),
        limit: z.int(),
        enforced: inForce,
      }),
    )
    // Plans that an earlier version made have none.
    .default([]),
  /** Znodes whose state before the plan the history cannot keep. */
  lostCount: z.int().default(0),
  lost: z.array(z.object({ path: z.string(), why: lostWhy })).default([]),
  /** Whether the history can keep what the plan deletes, so that it can be undone. */
  undo: z
    .object({
      /** What the history keeps of it, in bytes. */
      bytes: z.int(),
      /** Too large as a whole: none of its values is kept. */
      isTooLarge: z.boolean(),
      /** Of each znode: everything, all but the values, only that it was changed, or nothing. */
      kept: z.enum(['all', 'versions', 'names', 'nothing']).default('all'),
    })
    .default({ bytes: 0, isTooLarge: false, kept: 'all' }),
  /** Permissions that the console itself would lose; running needs `allowLockout`. */
  lockout: z.array(z.enum(['ADMIN', 'READ'])),
  sample: z.array(z.object({ op: z.enum(jobOps), path: z.string() })),
  /** It changes znodes that the configuration names under `approval`. */
  needsApproval: z.boolean().default(false),
  approval: approvalView.nullable().default(null),
  /** An assistant made the plan: with whose token, and why. */
  proposal: said.optional(),
  /** Whoever asks for this view may approve or refuse it. */
  mayDecide: z.boolean().default(false),
  done: z.int(),
  faultCount: z.int(),
  faults: z.array(z.object({ path: z.string(), code: z.string(), message: z.string() })),
  /** What ended it as a whole. */
  error: z
    .object({
      code: z.string(),
      message: z.string(),
      /** The file is refused since znodes cannot keep all that it says; as one znode it can be imported. */
      storable: z.literal(true).optional(),
    })
    .nullable(),
});
export type JobView = z.infer<typeof jobView>;

/** What is done to one znode, and what became of it. */
export const jobItemRow = z.object({
  seq: z.int(),
  op: z.enum(jobOps),
  path: z.string(),
  state: z.enum(['pending', 'done', 'failed']),
  code: z.string().nullable(),
  message: z.string().nullable(),
});
export type JobItemRow = z.infer<typeof jobItemRow>;

/** GET /jobs/:id/items?after=&op=&limit= : in the order in which they are done, a page after the item `after`. */
export const jobItemsQuery = z.object({
  after: z.coerce.number().int().nonnegative().optional(),
  op: z.enum(jobOps).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(100),
});
export type JobItemsQuery = z.output<typeof jobItemsQuery>;
export const jobItemsResponse = z.object({ items: z.array(jobItemRow), more: z.boolean() });
export type JobItemsResponse = z.infer<typeof jobItemsResponse>;

/**
 * GET /jobs/:id/items/:seq: the znode before and after. Of an item that is still to be done, as the znode is now and as it will
 * be; of one that was done, as the history keeps it.
 */
export const jobItemResponse = z.object({
  item: jobItemRow,
  /** False where the history did not keep it. */
  isKnown: z.boolean(),
  /** Null where there is no znode. */
  before: nodeImage.nullable(),
  after: nodeImage.nullable(),
  /** Of a sync: the replacements in the value of `after`, if that is shown. */
  substitutions: z.array(substitution).optional(),
  /** Why it could not be done now. */
  fault: z.object({ code: z.string(), message: z.string() }).nullable(),
});
export type JobItemResponse = z.infer<typeof jobItemResponse>;

/** POST /jobs/:id/effects: whom the plan reaches, read from the members now; changes nothing. */
export const jobEffects = readingHead.extend({
  /** Watches of data on znodes that are created, set or deleted: how many, on how many znodes, of how many sessions. */
  watches: z.int(),
  watchedPaths: z.int(),
  sessions: z.int(),
  /** The most watched first, at most `jobListedMax`. */
  paths: z.array(z.object({ path: z.string(), watchers: z.int() })),
  /** Whose the listed ephemerals are, and where their clients are, as far as members tell. */
  owners: z.array(
    z.object({
      id: hexId,
      ephemerals: z.int(),
      address: z.string().nullable(),
      member: z.string().nullable(),
    }),
  ),
});
export type JobEffects = z.infer<typeof jobEffects>;

/** `confirm` is the name of the root, or the number of roots, as typed by the person; checked for what destroys. */
export const jobRunRequest = z.strictObject({
  confirm: z.string().max(100_000).optional(),
  allowLockout: z.boolean().default(false),
  /** Of a plan that needs approval: `ask` leaves it to a second person, `emergency` runs it now and alerts the others. */
  without: z.enum(['ask', 'emergency']).optional(),
});
export type JobRunRequest = z.input<typeof jobRunRequest>;

export const jobsResponse = z.object({ jobs: z.array(jobView) });
export type JobsResponse = z.infer<typeof jobsResponse>;

/** POST /jobs/:id/approval, by somebody else than the one who asked. */
export const approvalRequest = z.strictObject({
  decision: z.enum(['approve', 'refuse']),
  note: z.string().max(1_000).default(''),
});
export type ApprovalRequest = z.input<typeof approvalRequest>;
