import { z } from 'zod';
import { certainty } from './certainty';
import {
  aclEntry,
  base64,
  epochMs,
  expectedCzxid,
  partError,
  provenance,
  statView,
  undoableChange,
  version,
  znodePath,
} from './common';
import { instance, override } from './instances';
import { aclEntriesMax, childrenPageMax, listedValuesMax, statsPageMax, ttlMsMax } from './limits';
import { encoding } from './encodings';
import { protobufHint } from './protobuf';

/** Larger values are only loaded with `full=1`. */
export const valueBytesEager = 262_144;

/**
 * Reads the state at this time (epoch ms) from the recorded history. A time outside the history fails with
 * MOMENT_UNKNOWN, and `details.oldest` or `details.certainty`. In the response, `provenance.at` is this time,
 * `provenance.member` is empty, and `certainty` is set.
 */
const pointInTime = epochMs.positive();
const pointInTimeParam = z.coerce.number().pipe(pointInTime).optional();

const masked = z.boolean().describe('Whether a mask covers the value, even if it is revealed or empty');

/** GET /node?path=&full=0|1&sync=0|1&at= */
export const nodeQuery = z.object({
  path: znodePath,
  full: z.enum(['0', '1']).default('0'),
  sync: z.enum(['0', '1']).default('0'),
  /** Returns a masked value too. The audit log records this. */
  reveal: z.enum(['0', '1']).default('0'),
  history: z.enum(['0', '1']).default('0').describe('Adds `mayHaveHistory`, unless `at` is set'),
  at: pointInTimeParam,
});
export const nodeResponse = z.object({
  path: z.string(),
  stat: statView,
  /** ZooKeeper distinguishes null data from empty data. This is also null if `dataOmitted` is set. */
  data: base64.nullable(),
  dataOmitted: z.enum(['tooLarge', 'noAuth', 'masked']).nullable(),
  masked,
  acl: z.array(aclEntry).nullable(),
  aclFault: partError.nullable(),
  /** A system znode such as /zookeeper, which cannot be deleted. */
  system: z.boolean(),
  protobuf: protobufHint.nullable(),
  encoding: encoding.describe('The encoding of text at this path: UTF-8, unless another is declared'),
  provenance,
  certainty: certainty.optional(),
  mayHaveHistory: z.boolean().optional().describe('False if GET changes has no row for the znode'),
});
export type NodeResponse = z.infer<typeof nodeResponse>;

/** The response for a path that is only visible as an ancestor of permitted paths, whether or not the znode exists. */
export const ancestorOnlyResponse = z.object({ path: z.string(), isWay: z.literal(true) });
export type AncestorOnlyResponse = z.infer<typeof ancestorOnlyResponse>;
export const nodeOrAncestorResponse = nodeResponse.or(ancestorOnlyResponse);

export const childSummary = z.object({
  name: z.string(),
  /** For a znode that is only an ancestor of permitted paths, both `stat` and `fault` are null. */
  stat: statView.nullable(),
  fault: partError.nullable(),
  /** A system znode such as /zookeeper, which cannot be deleted. */
  system: z.boolean(),
  certainty: certainty.optional(),
});
export type ChildSummary = z.infer<typeof childSummary>;

/** The further fields are only present on request. */
const childRow = childSummary.extend({
  node: nodeResponse.nullable().optional().describe('As in POST values. Null if the znode cannot be read'),
  instance: instance.nullable().optional().describe('The instance that the value describes'),
  label: z.string().nullable().optional().describe('A readable label for a name that is an id'),
});
export type ChildRow = z.infer<typeof childRow>;

/** GET /children?path=&offset=&limit=&filter=&rows=&at= : one page of sorted names. Sequence suffixes sort numerically. */
export const childrenQuery = z.object({
  path: znodePath,
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(1).max(childrenPageMax).default(childrenPageMax),
  filter: z.string().max(1000).default(''),
  rows: z.coerce
    .number()
    .int()
    .min(0)
    .max(listedValuesMax)
    .optional()
    .describe('Adds `rows` for this many of the first names, and `overrides`'),
  at: pointInTimeParam,
});
export const childrenResponse = z.object({
  path: z.string(),
  /** Null if `isWay` is true. */
  stat: statView.nullable(),
  /** The znode is only an ancestor of permitted paths. It is hidden, and only children that lead to them are listed. */
  isWay: z.boolean(),
  /** All children that are shown, before the filter. */
  total: z.int(),
  /** Those that match the filter (case-insensitive substring). */
  matching: z.int(),
  offset: z.int(),
  names: z.array(z.string()),
  rows: z.array(childRow).optional().describe('Absent if they could not be read'),
  overrides: z.array(override).optional().describe('Only if the children are Dubbo providers'),
  provenance,
  certainty: certainty.optional(),
});
export type ChildrenResponse = z.infer<typeof childrenResponse>;

/** POST /stats {path, names, details, at}: reads the Stats of the rows on screen. */
export const statsRequest = z.object({
  path: znodePath,
  names: z.array(z.string()).max(statsPageMax),
  details: z.boolean().optional().describe('Adds `node`, `instance` and `label` to each child'),
  at: pointInTime.optional(),
});
export const statsResponse = z.object({ path: z.string(), children: z.array(childRow) });
export type StatsResponse = z.infer<typeof statsResponse>;

/** POST /values {paths, at}: reads the rows on screen like GET /node, but omits all values that are not short. */
export const valuesRequest = z.object({
  paths: z.array(znodePath).max(listedValuesMax),
  at: pointInTime.optional(),
});
const listedValue = z.object({
  path: z.string(),
  /** For a znode that is only an ancestor of permitted paths, both `node` and `fault` are null. */
  node: nodeResponse.nullable(),
  fault: partError.nullable(),
});
export type ListedValue = z.infer<typeof listedValue>;
export const valuesResponse = z.object({ values: z.array(listedValue) });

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

/** POST /node. Ephemerals belong to the console's session, and are deleted when it ends. */
export const createNodeRequest = z.object({
  path: znodePath,
  data: base64.nullable(),
  mode: z.enum(createModes),
  ttlMs: z.int().min(1).max(ttlMsMax).nullable().default(null),
  /** Null means the ACL of a protected parent, or else world:anyone:cdrwa. */
  acl: z.array(aclEntry).min(1).nullable(),
  /** Also creates missing parents in the same transaction. They are persistent, without data, and have the same ACL. */
  parents: z.boolean().default(false),
  /** With `parents`, creates them only below this ancestor. If another one is missing, the request fails with NO_NODE. */
  parentsBelow: znodePath.optional(),
});
export type CreateNodeRequest = z.input<typeof createNodeRequest>;
export const createNodeResponse = z.object({
  path: z.string(),
  stat: statView.nullable(),
  change: undoableChange,
  provenance,
});
export type CreateNodeResponse = z.infer<typeof createNodeResponse>;

/** GET /missing-parents?path= : the ancestors that creating this path would also create, from the top down. */
export const missingParentsQuery = z.object({ path: znodePath });
export const missingParentsResponse = z.object({ missing: z.array(z.string()), masked });
export type MissingParentsResponse = z.infer<typeof missingParentsResponse>;

/** GET /create-modes?path= , the path of the parent. */
export const createModesQuery = z.object({ path: znodePath });

const parentAcl = z.object({
  state: z
    .enum(['usable', 'lockout', 'unreadable', 'unknown'])
    .describe(
      '`lockout`: the console would lack READ or ADMIN. `unreadable`: the member hides the ACL or its digests. `unknown`: the caller’s roles hide it',
    ),
  acl: z.array(aclEntry).nullable(),
});
export type ParentAcl = z.infer<typeof parentAcl>;

/** The modes that the member supports there, with the configuration line that would enable the others. */
export const createModesResponse = z.object({
  modes: z.array(
    z.object({ mode: z.enum(createModes), supported: z.boolean(), enableWith: z.string().nullable() }),
  ),
  parentAcl,
});
export type CreateModesResponse = z.infer<typeof createModesResponse>;

/** The evidence from which the console decides whether a write with a lost response was applied. */
const outcomeEvidence = z.enum([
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
export type OutcomeEvidence = z.infer<typeof outcomeEvidence>;

/**
 * `details.check` of OUTCOME_UNKNOWN: the result of rereading the znode after a write's response was lost.
 * `unclear`: the znode's state proves neither outcome. `unreachable`: the console could not read it.
 */
export const outcomeCheck = z.object({
  found: z.enum(['applied', 'notApplied', 'unclear', 'unreachable']),
  why: outcomeEvidence,
  message: z.string(),
  /** The affected znode, if known. For a sequential create, this is the generated path. */
  path: z.string().nullable(),
  stat: statView.nullable(),
});
export type OutcomeCheck = z.infer<typeof outcomeCheck>;

/** PUT /data. `version` is the one that the editor loaded. -1 (any version) is rejected. */
export const setDataRequest = z.object({
  path: znodePath,
  data: base64.nullable(),
  version: version.min(0),
  czxid: expectedCzxid,
});
export type SetDataRequest = z.infer<typeof setDataRequest>;
export const setDataResponse = z.object({
  path: z.string(),
  stat: statView,
  change: undoableChange,
  provenance,
});
export type SetDataResponse = z.infer<typeof setDataResponse>;

/** The details of VERSION_CONFLICT: the znode's current state, for a three-way diff. */
export const conflictDetails = z.object({
  path: z.string(),
  expectedVersion: z.int(),
  stat: statView.nullable(),
  data: base64.nullable(),
  /** Set if `data` is null because the value is not shown. */
  dataOmitted: z.enum(['noAuth', 'masked']).optional(),
  acl: z.array(aclEntry).nullable(),
});
export type ConflictDetails = z.infer<typeof conflictDetails>;

/** PUT /acl. `allowLockout` overrides a LOCKOUT error, which means that the console would lose ADMIN or READ. */
export const setAclRequest = z.object({
  path: znodePath,
  acl: z.array(aclEntry).min(1).max(aclEntriesMax),
  aversion: version.min(0),
  czxid: expectedCzxid,
  allowLockout: z.boolean().default(false),
});
export type SetAclRequest = z.input<typeof setAclRequest>;
export const setAclResponse = z.object({
  path: z.string(),
  stat: statView,
  acl: z.array(aclEntry),
  change: undoableChange,
  provenance,
});
export type SetAclResponse = z.infer<typeof setAclResponse>;

/** POST /digest {user, password}: computes the id for the digest scheme. Nothing is logged or stored. */
export const digestRequest = z.object({
  user: z.string().min(1).max(1000),
  password: z.string().max(10_000),
});
export const digestResponse = z.object({ id: z.string() });

/** POST and DELETE /sample: the sample tree under `samplePath`, marked by that node's data. */
export const samplePath = '/zoodeck-sample';
export const sampleResponse = z.object({ path: z.string(), nodes: z.int() });
export type SampleResponse = z.infer<typeof sampleResponse>;
