import { z } from 'zod';
import { certainty } from './certainty';
import { nodeImage } from './changes';
import { epochMs, partFault, znodePath } from './common';
import { comparisonRulesMax } from './limits';

/**
 * Comparing two trees of any kind. POST /comparisons reads both sides in the background, GET /comparisons/:id tells how far it is and how many
 * znodes differ, DELETE /comparisons/:id stops it. PUT /comparisons/:id applies other rules to what was read. GET /comparisons/:id/differences
 * lists what differs a page at a time, GET /comparisons/:id/difference shows one in full. Paths are below the roots of both sides.
 */

/** Znodes of one side, and bytes of their values. */
export const comparedNodesMax = 2_000_000;
export const comparedBytesMax = 4 * 1024 ** 3;

const cluster = z.string().min(1).max(100);
/** Of a file: a znode below its root. */
const pathInFile = znodePath.default('/');

export const comparedSide = z.discriminatedUnion('kind', [
  /** A subtree as it is now, or as it was at a moment that the recorded history reaches. */
  z.strictObject({ kind: z.literal('tree'), cluster, path: znodePath, at: epochMs.optional() }),
  /** A file of a backup schedule; its newest without a name. */
  z.strictObject({
    kind: z.literal('backup'),
    cluster,
    schedule: z.string().min(1).max(100),
    file: z.string().max(300).optional(),
    path: pathInFile,
  }),
  /** A file that was uploaded (lib/api/transfer.ts): a backup, or what other programs write. */
  z.strictObject({
    kind: z.literal('upload'),
    upload: z.string().min(1).max(100),
    name: z.string().max(1_000).optional(),
    path: pathInFile,
  }),
]);
export type ComparedSide = z.output<typeof comparedSide>;

const rule = z.string().min(1).max(10_000);
export const comparisonRules = z.strictObject({
  /** Patterns of paths as in roles, or with a place inside values: `/app/x#$.server.host`. */
  ignore: z.array(rule).max(comparisonRulesMax).default([]),
  /** Text of the left side to replace: `dev-db=prod-db` in all values, or `/db#$.pool: 5=20` in one field. */
  substitute: z.array(rule).max(comparisonRulesMax).default([]),
  /** Ephemerals, sequential names and /zookeeper count too. */
  all: z.boolean().default(false),
});
export type ComparisonRules = z.output<typeof comparisonRules>;

export const comparisonRequest = comparisonRules.extend({ left: comparedSide, right: comparedSide });
export type ComparisonRequest = z.output<typeof comparisonRequest>;

/** `unread`: one side could not be read there, or whoever asks may not see it. */
export const comparisonLists = ['left', 'right', 'different', 'unread'] as const;
export const comparisonList = z.enum(comparisonLists);
export type ComparisonList = z.infer<typeof comparisonList>;

export const comparisonCounts = z.object({
  left: z.int(),
  right: z.int(),
  different: z.int(),
  unread: z.int(),
  equal: z.int(),
  /** Znodes that were left out because a name in their path looks sequential. Results of earlier releases have no count. */
  sequential: z.int().optional(),
});
export type ComparisonCounts = z.infer<typeof comparisonCounts>;

const sideView = z.object({
  side: comparedSide,
  /** Znodes read so far. */
  read: z.int(),
  /** How many there are; null where members cannot count them. */
  expected: z.int().nullable(),
  /** Znodes that somebody changed while the side was read. */
  changed: z.int(),
  /** Of a side at a moment. Znodes whose value is not certain are in the list `unread`. */
  certainty: certainty.optional(),
  /** False for files that have no ACLs. */
  hasAcls: z.boolean(),
  /** Of a backup: when it was made, and which znode it has as its root. */
  file: z.object({ name: z.string(), root: z.string().nullable() }).nullable(),
});

export const comparisonView = z.object({
  id: z.string(),
  /** In which cluster it was asked for. */
  cluster: z.string(),
  startedAt: epochMs,
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  /** Both sides are read, and znodes are compared. */
  isComparing: z.boolean(),
  left: sideView,
  right: sideView,
  rules: comparisonRules,
  /** Null until all znodes were compared. */
  counts: comparisonCounts.nullable(),
  error: partFault.nullable(),
});
export type ComparisonView = z.infer<typeof comparisonView>;

export const differencePart = z.enum(['value', 'acl', 'kind']);
export const differenceRow = z.object({
  seq: z.int(),
  path: z.string(),
  is: comparisonList,
  /** In what they differ; empty for a znode that only one side has. */
  in: z.array(differencePart),
});
export type DifferenceRow = z.infer<typeof differenceRow>;

/** GET /comparisons/:id/differences?is=&text=&after=&limit= : by path, a page after the row `after`. */
export const differencesQuery = z.object({
  is: comparisonList.optional(),
  /** Only paths with this text. */
  text: z.string().max(1_000).optional(),
  after: z.coerce.number().int().nonnegative().default(0),
  limit: z.coerce.number().int().min(1).max(1_000).default(100),
});
export type DifferencesQuery = z.output<typeof differencesQuery>;
export const differencesResponse = z.object({ differences: z.array(differenceRow), more: z.boolean() });
export type DifferencesResponse = z.infer<typeof differencesResponse>;

/** A place inside both values where they differ, and the rules that would make them equal there. */
export const placeRow = z.object({
  place: z.string(),
  left: z.string().nullable(),
  right: z.string().nullable(),
  ignore: z.string().nullable(),
  /** The substitution rule for this field alone. */
  substitute: z.string().nullable(),
  /** The same for all values; null for numbers and other common words. */
  substituteAll: z.string().nullable(),
  /** The words of both rules. */
  words: z.object({ from: z.string(), to: z.string() }).nullable(),
});
export type PlaceRow = z.infer<typeof placeRow>;

/** One replacement that a rule made. `at` is the offset of `to` in the new value, in UTF-16 code units. */
export const substitution = z.object({ at: z.int(), from: z.string(), to: z.string() });
export type Substitution = z.infer<typeof substitution>;

/** GET /comparisons/:id/difference?node=/db */
export const differenceQuery = z.object({ node: znodePath });
export const differenceResponse = z.object({
  difference: differenceRow,
  /** Null where the side has no such znode. */
  left: nodeImage.nullable(),
  right: nodeImage.nullable(),
  /** Null where a value is no JSON, YAML, XML or .properties. */
  places: z.array(placeRow).nullable(),
});
export type DifferenceResponse = z.infer<typeof differenceResponse>;
