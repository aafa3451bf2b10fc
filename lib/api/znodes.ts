import { z } from 'zod';
import { certainty } from './certainty';
import { aclEntry, base64, epochMs, partFault, provenance, statView, version, znodePath } from './common';
import { childrenPageMax, statsPageMax, ttlMsMax } from './limits';
import { protobufHint } from './protobuf';

/** The tree: reading nodes and their children, and changing them. */

/** Values above this load only when asked for (`full=1`). */
export const valueBytesEager = 262_144;

/**
 * Answers as of this moment, in ms, from the history that a recorder keeps. Where it does not reach, the answer is MOMENT_UNKNOWN with
 * `details.oldest` or `details.certainty`. The `at` of its `provenance` is the moment, the `member` is empty, and it has a `certainty`.
 */
const moment = epochMs.positive();
const momentInQuery = z.coerce.number().pipe(moment).optional();

/** GET /node?path=&full=0|1&sync=0|1&at= */
export const nodeQuery = z.object({
  path: znodePath,
  full: z.enum(['0', '1']).default('0'),
  sync: z.enum(['0', '1']).default('0'),
  /** Also a value that is masked; the audit notes it. */
  reveal: z.enum(['0', '1']).default('0'),
  at: momentInQuery,
});
export const nodeResponse = z.object({
  path: z.string(),
  stat: statView,
  /** Null data and empty data are different things in ZooKeeper. Null also where `dataOmitted` says why. */
  data: base64.nullable(),
  dataOmitted: z.enum(['tooLarge', 'noAuth', 'masked']).nullable(),
  acl: z.array(aclEntry).nullable(),
  /** Why the ACL is null. */
  aclFault: partFault.nullable(),
  /** One of the members' own, such as /zookeeper: they let nobody delete it. */
  system: z.boolean(),
  /** The message that values here are, where somebody said so. */
  protobuf: protobufHint.nullable(),
  provenance,
  certainty: certainty.optional(),
});
export type NodeResponse = z.infer<typeof nodeResponse>;

/** A znode of which somebody sees only that it leads to what their roles grant. It comes too where there is none. */
export const wayResponse = z.object({ path: z.string(), isWay: z.literal(true) });
export type WayResponse = z.infer<typeof wayResponse>;
export const nodeOrWay = nodeResponse.or(wayResponse);

/** GET /children?path=&offset=&limit=&filter=&at= : names sorted (sequence suffixes numerically by their text), a page of them. */
export const childrenQuery = z.object({
  path: znodePath,
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(1).max(childrenPageMax).default(childrenPageMax),
  filter: z.string().max(1000).default(''),
  at: momentInQuery,
});
export const childrenResponse = z.object({
  path: z.string(),
  /** Null where `isWay`. */
  stat: statView.nullable(),
  /** Only the way to what roles grant: of the znode itself nothing is shown, and of its children those that lead on. */
  isWay: z.boolean(),
  /** All children that are shown, before the filter. */
  total: z.int(),
  /** Those that match the filter (case-insensitive substring). */
  matching: z.int(),
  offset: z.int(),
  names: z.array(z.string()),
  provenance,
  certainty: certainty.optional(),
});
export type ChildrenResponse = z.infer<typeof childrenResponse>;

/** POST /stats {path, names, at}: what rows on screen show; reads nothing else. */
export const statsRequest = z.object({
  path: znodePath,
  names: z.array(z.string()).max(statsPageMax),
  at: moment.optional(),
});
export const childSummary = z.object({
  name: z.string(),
  /** Null also of a znode that only leads on; then there is no fault. */
  stat: statView.nullable(),
  fault: partFault.nullable(),
  /** One of the members' own, such as /zookeeper: they let nobody delete it. */
  system: z.boolean(),
  certainty: certainty.optional(),
});
export type ChildSummary = z.infer<typeof childSummary>;
export const statsResponse = z.object({ path: z.string(), children: z.array(childSummary) });
export type StatsResponse = z.infer<typeof statsResponse>;

export const createModes = [
  'persistent',
  'ephemeral',
  'persistentSequential',
  'ephemeralSequential',
  'container',
  'persistentWithTtl',
  'persistentSequentialWithTtl',
] as const;
export type CreateMode = (typeof createModes)[number];

/** POST /node. Ephemerals belong to the console's session and go with it; the screen says so. */
export const createNodeRequest = z.object({
  path: znodePath,
  data: base64.nullable(),
  mode: z.enum(createModes),
  ttlMs: z.int().min(1).max(ttlMsMax).nullable().default(null),
  /** Null: world:anyone:cdrwa. */
  acl: z.array(aclEntry).min(1).nullable(),
  /** Creates the parents that are missing too: persistent, without data, with the same ACL, in one transaction. */
  parents: z.boolean().default(false),
});
export type CreateNodeRequest = z.input<typeof createNodeRequest>;
export const createNodeResponse = z.object({ path: z.string(), stat: statView.nullable(), provenance });
export type CreateNodeResponse = z.infer<typeof createNodeResponse>;

/** GET /missing-parents?path= , the path of the znode to be created: what would be made above it, the topmost first. */
export const missingParentsQuery = z.object({ path: znodePath });
export const missingParentsResponse = z.object({ missing: z.array(z.string()) });
export type MissingParentsResponse = z.infer<typeof missingParentsResponse>;

/** GET /create-modes?path= , the path of the parent. */
export const createModesQuery = z.object({ path: znodePath });

/** Which modes the member supports there, with the line that would enable the others. */
export const createModesResponse = z.object({
  modes: z.array(
    z.object({ mode: z.enum(createModes), supported: z.boolean(), enableWith: z.string().nullable() }),
  ),
});
export type CreateModesResponse = z.infer<typeof createModesResponse>;

/** What the console saw after an answer was lost, by which it tells whether the change was made. */
const lostReason = z.enum([
  'created',
  'saved',
  'deleted',
  'notCreated',
  'existed',
  'notSaved',
  'overtaken',
  'notDeleted',
  'absent',
  'alike',
  'changed',
  'gone',
  'hidden',
  'replaced',
  'unreachable',
]);
export type LostReason = z.infer<typeof lostReason>;

/**
 * Details of OUTCOME_UNKNOWN, as `details.check`: what the console found when it looked again after the answer to a
 * write was lost. `unclear`: the node changed in a way that is neither; `unreachable`: it could not look.
 */
export const outcomeCheck = z.object({
  found: z.enum(['applied', 'notApplied', 'unclear', 'unreachable']),
  why: lostReason,
  message: z.string(),
  /** The node it is about, where known: a sequential create that happened has a name of its own. */
  path: z.string().nullable(),
  stat: statView.nullable(),
});
export type OutcomeCheck = z.infer<typeof outcomeCheck>;

/** PUT /data. `version` is the one the editor started from; -1 (blind) is refused. */
export const setDataRequest = z.object({ path: znodePath, data: base64.nullable(), version: version.min(0) });
export type SetDataRequest = z.infer<typeof setDataRequest>;
export const setDataResponse = z.object({ path: z.string(), stat: statView, provenance });
export type SetDataResponse = z.infer<typeof setDataResponse>;

/** Details of VERSION_CONFLICT: what stands there now, so that base, yours and theirs can be shown. */
export const conflictDetails = z.object({
  path: z.string(),
  expectedVersion: z.int(),
  stat: statView.nullable(),
  data: base64.nullable(),
  acl: z.array(aclEntry).nullable(),
});
export type ConflictDetails = z.infer<typeof conflictDetails>;

/** PUT /acl. `allowLockout` is the answer to a LOCKOUT error: the change would leave this console without ADMIN or READ. */
export const setAclRequest = z.object({
  path: znodePath,
  acl: z.array(aclEntry).min(1).max(1000),
  aversion: version.min(0),
  allowLockout: z.boolean().default(false),
});
export type SetAclRequest = z.input<typeof setAclRequest>;
export const setAclResponse = z.object({
  path: z.string(),
  stat: statView,
  acl: z.array(aclEntry),
  provenance,
});
export type SetAclResponse = z.infer<typeof setAclResponse>;

/** POST /digest {user, password}: the id that the digest scheme stores. Computed, never logged, never kept. */
export const digestRequest = z.object({
  user: z.string().min(1).max(1000),
  password: z.string().max(10_000),
});
export const digestResponse = z.object({ id: z.string() });

/** POST and DELETE /sample: the sample tree under `samplePath`, marked by that node's data. */
export const samplePath = '/zoodeck-sample';
export const sampleResponse = z.object({ path: z.string(), nodes: z.int() });
export type SampleResponse = z.infer<typeof sampleResponse>;
