import { z } from 'zod';
import { aclIdentity } from './acl-change';
import { changesFilter, shownKinds } from './changes';
import { aclEntry, base64, expectedCzxid, znodePath } from './common';
import { fileEncoding } from './encodings';
import { comparisonLists } from './comparisons';
import { aclEntriesMax, cleanupDaysMax, syncPathsMax, jobRootsMax, setValuesMax } from './limits';
import { searchPattern, searchResultsMax } from './searches';
import { textWriting } from './text-writing';

/** The body of POST /jobs: one schema for each kind in job-kinds.ts. */

const paths = z.array(znodePath).min(1).max(jobRootsMax);
/** Each entry is applied to every znode. */
const aclChangesMax = 100;
const parentAcl = z
  .boolean()
  .optional()
  .describe(
    'Whether a new znode that would be open below a protected parent gets its ACL in place of the entries for everyone. On by default, except for an undo and a create with an ACL',
  );
/** lib/data/acls/new-acls.ts has the rule, and the defaults. */
const aclOptions = z.object({
  parentAcl,
  inheritAcl: z
    .boolean()
    .optional()
    .describe(
      'By default, a new znode from another tree gets the ACL of its parent or siblings. With `true`, a protected parent decides first. With `false`, new znodes keep the ACLs of the source',
    ),
  includeAcls: z
    .boolean()
    .optional()
    .describe(
      'Writes the ACLs of the source, also to existing znodes. On by default only if a backup returns to its own place',
    ),
  newAcl: z
    .enum(['parent', 'source'])
    .or(z.array(aclEntry).min(1).max(aclEntriesMax))
    .optional()
    .describe(
      'The ACL of the new znodes that `aclQuestion` lists: that of the parent, the source, or this one',
    ),
});
export type AclOptions = z.output<typeof aclOptions>;
const counters = z
  .enum(['numbered', 'all'])
  .optional()
  .describe(
    'Which sequence counters advance as in the source: only those of parents with numbered children, or all. By default, all but those of registries',
  );
/** Without `into`, one znode is copied or moved to `to`. With it, any number become children of `to`. */
const copyFields = {
  from: z.object({ cluster: z.string().max(100), paths }),
  to: znodePath,
  into: z.boolean().default(false),
  /** Creates the missing parents of the destination. */
  parents: z.boolean().optional(),
  ...aclOptions.shape,
};
/** A change of one znode, conditional on the version that the user saw. */
const plannedChange = z.discriminatedUnion('op', [
  z.object({
    op: z.literal('set'),
    path: znodePath,
    data: base64.nullable(),
    version: z.int(),
    czxid: expectedCzxid,
  }),
  z.object({
    op: z.literal('acl'),
    path: znodePath,
    acl: z.array(aclEntry).min(1).max(aclEntriesMax),
    aversion: z.int(),
    czxid: expectedCzxid,
  }),
  /** Undoes the journal entry with this id. */
  z.object({ op: z.literal('undo'), path: znodePath, id: z.int().positive() }),
  /** Plans the create that an assistant has proposed in this job again, for example with `parentAcl`. */
  z.object({ op: z.literal('proposed'), path: znodePath, job: z.string().max(100) }),
  /** Creates a persistent znode and its missing parents. Without an ACL, they get that of a protected parent. */
  z.object({
    op: z.literal('create'),
    path: znodePath,
    data: base64.nullable(),
    acl: z.array(aclEntry).min(1).max(aclEntriesMax).nullable(),
  }),
]);
export type PlannedChange = z.output<typeof plannedChange>;

/** A child's age is that of the last change in its subtree, or that of its own creation. */
export const childAge = z.enum(['subtree', 'creation']);

export const jobRequest = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('change'),
    change: plannedChange,
    ...aclOptions.pick({ parentAcl: true, newAcl: true }).shape,
  }),
  /** Sets all values in one transaction, or none if a znode is not the version that the user saw. */
  z.object({
    kind: z.literal('setValues'),
    values: z
      .array(
        z.object({ path: znodePath, data: base64.nullable(), version: z.int().min(0), czxid: expectedCzxid }),
      )
      .min(1)
      .max(setValuesMax),
  }),
  /** `czxid` needs a single path. */
  z.object({ kind: z.literal('deleteTree'), paths, czxid: expectedCzxid }),
  /** Deletes children with their subtrees, and keeps the znode. A mistyped key must not select all children. */
  z.strictObject({
    kind: z.literal('deleteChildren'),
    path: znodePath,
    /** Only older children, and none that is or has an ephemeral. */
    olderThanDays: z.number().positive().max(cleanupDaysMax).optional(),
    /** The default is `subtree`. */
    ageOf: childAge.optional(),
  }),
  z.object({ kind: z.literal('aclTree'), paths, acl: z.array(aclEntry).min(1).max(aclEntriesMax) }),
  /** Adds and removes permissions, and keeps all other entries. A mistyped `sameAs` must not grant everywhere. */
  z.strictObject({
    kind: z.literal('aclChange'),
    paths,
    grant: z.array(aclEntry).max(aclChangesMax).optional(),
    revoke: z.array(aclEntry).max(aclChangesMax).optional(),
    sameAs: aclIdentity
      .optional()
      .describe('On each znode, grants only the permissions that this identity has there'),
  }),
  z.object({ kind: z.literal('copyTree'), ...copyFields, counters }),
  z.object({ kind: z.literal('moveTree'), ...copyFields }),
  /** Undoes a job, as far as the journal has the previous states. */
  z.object({
    kind: z.literal('restore'),
    job: z.string().max(100),
    parentAcl,
    earlierAcls: z
      .boolean()
      .optional()
      .describe(
        'On by default: the undo of a move also restores the ACLs of znodes whose values have changed since',
      ),
  }),
  /**
   * Undoes the changes in the subtree that match the filter, and keeps later changes by others. If the only filter is
   * `from`, the subtree is restored to that time.
   */
  z.object({
    kind: z.literal('undoChanges'),
    path: znodePath,
    parentAcl,
    ...changesFilter,
    /** Only these kinds. For example, `delete` alone restores deleted znodes. */
    kinds: z.array(z.enum(shownKinds)).optional(),
  }),
  /** Replaces the matches of a search in these values. One that has changed since the search is left out. */
  searchPattern.extend({
    kind: z.literal('replaceText'),
    /** For a regular expression, `$1` to `$9` are its groups, `$&` is the match, and `$$` is a dollar sign. */
    replacement: z.string().max(1_000),
    ...textWriting.shape,
    znodes: z
      .array(z.object({ path: znodePath, version: z.int(), czxid: expectedCzxid }))
      .min(1)
      .max(searchResultsMax),
  }),
  /** Syncs a comparison from the current left side to the right side: whole `lists`, and single relative `paths`. */
  z.object({
    kind: z.literal('bringOver'),
    /** The root of the right side. */
    path: znodePath,
    ...aclOptions.omit({ includeAcls: true }).shape,
    counters,
    keyValueFormat: textWriting.shape.keyValueFormat,
    skipDoubtful: z
      .boolean()
      .optional()
      .describe(
        'On by default: leaves out binary values that may contain the text of a substitution, such as those that cannot be unpacked',
      ),
    keepAcls: z.boolean().optional().describe('Existing znodes keep their ACLs'),
    comparison: z.string().max(100),
    lists: z.array(z.enum(comparisonLists).exclude(['unread'])).default([]),
    paths: z.array(znodePath).max(syncPathsMax).default([]),
  }),
  z.object({
    kind: z.literal('import'),
    /** The import target. ZooNavigator's trees and zkui's absolute paths are created below it. */
    path: znodePath.describe(
      'Without `subtree`, an ancestor of the path that the file came from means that path',
    ),
    /** Either the file itself, within the request size limit, or the id of an upload of any size (transfer.ts). */
    file: base64.optional(),
    upload: z.string().max(100).optional(),
    /** Imports only this subtree to `path`. It is relative to the file's root. */
    subtree: znodePath.optional(),
    /** The file's name, for messages. */
    name: z.string().max(1_000).optional(),
    encoding: fileEncoding.optional(),
    /** Whether the single top-level folder of a zip also becomes a znode. */
    keepTop: z.boolean().optional().meta({ default: false }),
    /** Stores the file unparsed, as one znode with the file's name. */
    asItIs: z.boolean().optional(),
    quotas: z.boolean().optional().describe('With `false`, the quotas in the file are not set.'),
    /** Whether a value that differs is replaced. With `includeAcls`, so is an ACL. */
    overwrite: z.boolean(),
    /** Whether znodes below the path that are not in the file are deleted. */
    prune: z.boolean().optional(),
    ...aclOptions.shape,
  }),
]);
export type JobRequest = z.output<typeof jobRequest>;
export type JobRequestOf<Kind extends JobRequest['kind']> = Extract<JobRequest, { kind: Kind }>;
