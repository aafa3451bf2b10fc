import { z } from 'zod';
import { certainty } from './certainty';
import { nodeImage } from './changes';
import { epochMs, partError, znodePath } from './common';
import { comparisonDefaults } from './comparison-defaults';
import { encoding, fileEncoding } from './encodings';
import { comparisonRulesMax } from './limits';
import { moreInText, unchangedEnds } from './marked-change';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';
import { textWriting } from './text-writing';

/**
 * Compares two trees of any kind. POST /comparisons reads both sides in the background. On /comparisons/:id, GET
 * returns progress and counts, DELETE stops it, and PUT applies new rules to the data already read. GET …/differences
 * lists the differences by page, and GET …/difference returns one in full. Paths are relative to the root of each side.
 */

const cluster = z.string().min(1).max(100);
/** Relative to the root of the file. */
const pathInFile = znodePath.default('/');

export const comparedSide = z.discriminatedUnion('kind', [
  /** A subtree as it is now, or at a point in time within the recorded history. */
  z.strictObject({ kind: z.literal('tree'), cluster, path: znodePath, at: epochMs.optional() }),
  /** A file of a backup schedule. The default is the newest. */
  z.strictObject({
    kind: z.literal('backup'),
    cluster,
    schedule: z.string().min(1).max(100),
    file: z.string().max(300).optional(),
    path: pathInFile,
  }),
  /** An uploaded file (lib/api/transfer.ts): a backup, or an export from another tool. */
  z.strictObject({
    kind: z.literal('upload'),
    upload: z.string().min(1).max(100),
    name: z.string().max(1_000).optional(),
    encoding: fileEncoding.optional(),
    path: pathInFile,
  }),
]);
export type ComparedSide = z.output<typeof comparedSide>;

const rule = z.string().min(1).max(10_000);
export const comparisonRules = z.strictObject({
  /** Path patterns as in roles, optionally with a field of the value: `/app/x#$.server.host`. */
  ignore: z.array(rule).max(comparisonRulesMax).default([]),
  /** Text of the left side to replace: `dev-db=prod-db` in all values, or `/db#$.pool: 5=20` in one field. */
  substitute: z.array(rule).max(comparisonRulesMax).default([]),
  ...textWriting.shape,
  /** Also compares ephemerals and /zookeeper. */
  all: z.boolean().default(comparisonDefaults.all),
  includeAcls: z
    .boolean()
    .default(comparisonDefaults.includeAcls)
    .describe('Also lists and syncs ACLs that differ. Otherwise they are only counted'),
  includeLayout: z
    .boolean()
    .default(comparisonDefaults.includeLayout)
    .describe('Also lists and syncs values that differ only in comments, layout or the order of keys'),
});
export type ComparisonRules = z.output<typeof comparisonRules>;

export const comparisonRequest = comparisonRules.extend({ left: comparedSide, right: comparedSide });
export type ComparisonRequest = z.output<typeof comparisonRequest>;
/** A request as it is sent, in which options with their default are left out. */
export type ComparisonBody = z.input<typeof comparisonRequest>;

/** `unread`: the znode could not be read on one side, or the caller may not see it. */
export const comparisonLists = ['left', 'right', 'different', 'unread'] as const;
export const comparisonList = z.enum(comparisonLists);
export type ComparisonList = z.infer<typeof comparisonList>;

export const comparisonCounts = z.object({
  left: z.int(),
  right: z.int(),
  different: z.int(),
  unread: z.int(),
  equal: z.int(),
  /** The znodes among `unread` whose value is masked, and which the caller may not reveal. */
  masked: z.int().optional(),
  /** Znodes whose ACLs differ, and values that differ only in layout, whether or not the rules include them. */
  acls: z.int().optional(),
  layout: z.int().optional(),
  /** Znodes whose ACLs may differ, because a side has none, or hides it or its digests from the console. */
  hiddenAcls: z.int().optional(),
  /** Znodes that are not plainly equal, with a value that is in no known format and not valid in its encoding. */
  undecoded: z.int().optional(),
});
export type ComparisonCounts = z.infer<typeof comparisonCounts>;

/** A rule that matches no znode, field or text. One that could match an unread or masked value is not listed. */
export const unmatchedRule = z.object({
  list: z.enum(['ignore', 'substitute']),
  index: z.int(),
  rule: z.string(),
  /** The rule without the root of a side, if it begins with one. Paths in rules begin below the roots. */
  suggestion: z.string().nullable(),
});
export type UnmatchedRule = z.infer<typeof unmatchedRule>;

const sideView = z.object({
  side: comparedSide,
  /** The side has no such root, and is compared as an empty tree. */
  isMissing: z.boolean(),
  /** Set for a file that covers only these subtrees of the side. Znodes outside them are not counted. */
  savedPaths: z.array(z.string()).optional(),
  /** Znodes read so far. */
  read: z.int(),
  /** The total, or null if it is not known in advance. */
  expected: z.int().nullable(),
  /** Znodes that changed while the side was being read. */
  changed: z.int(),
  /** Set for a side at a point in time. Znodes with an uncertain value are listed as `unread`. */
  certainty: certainty.optional(),
  hasAcls: z.boolean(),
  /** Set for a side that is a file: its name and root znode. */
  file: z.object({ name: z.string(), root: z.string().nullable() }).nullable(),
  /** Null for a file. For a point in time, both describe the current tree from which the changes were reverted. */
  source: treeOrigin.shape.source.nullable(),
  zxid: treeOrigin.shape.zxid,
});

export const comparisonView = z.object({
  id: z.string(),
  /** The cluster in which the comparison was started. */
  cluster: z.string(),
  startedAt: epochMs,
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  /** Both sides have been read, and their znodes are being compared. */
  isComparing: z.boolean(),
  speed: workSpeed,
  left: sideView,
  right: sideView,
  rules: comparisonRules,
  /** Null until all znodes were compared. */
  counts: comparisonCounts.nullable(),
  /** Empty until all znodes were compared. */
  unmatchedRules: z.array(unmatchedRule),
  firstUndecoded: z.object({ side: z.enum(['left', 'right']), path: z.string() }).optional(),
  /** The result so far, while znodes are being compared or after that was stopped. `compared` counts the znodes of both sides. */
  partial: z.object({ counts: comparisonCounts, compared: z.int() }).nullable(),
  error: partError.nullable(),
  /** `members` if any side was read from members. Otherwise that of the first side that is not a file, or null. */
  source: treeOrigin.shape.source.nullable(),
  zxid: treeOrigin.shape.zxid,
});
export type ComparisonView = z.infer<typeof comparisonView>;

/** `layout` comes with `value`, and only with `includeLayout`. */
export const differencePart = z.enum(['value', 'acl', 'kind', 'layout']);
/** The first field that differs, or an excerpt of the whole values. A side that lacks the field or the znode is null. */
const differencePreview = z.object({
  field: z.string().nullable(),
  /** After substitutions. */
  left: z.string().nullable(),
  right: z.string().nullable(),
  /** The number of further fields that differ. */
  more: z.int(),
  unchanged: unchangedEnds.optional(),
  moreInText: moreInText.optional(),
});
export type DifferencePreview = z.infer<typeof differencePreview>;

/** The caller lacks `reveal`; an ACL or the file withholds the znode; the caller lacks `read`; the history has a gap. */
export const unreadReasons = ['masked', 'unreadable', 'forbidden', 'unrecorded'] as const;

export const differenceRow = z.object({
  seq: z.int(),
  path: z.string(),
  is: comparisonList,
  /** The parts that differ. Empty for a znode that only one side has. */
  in: z.array(differencePart),
  /** Only in the list `unread`. */
  why: z.enum(unreadReasons).optional(),
  /** A mask covers the znode on either side, so neither value is returned. */
  isMasked: z.literal(true).optional(),
  /** A sync leaves this znode out, because an ancestor that the right side lacks is ignored. */
  isBelowIgnored: z.literal(true).optional(),
  /** Only with `fold=1`: the number of its descendants in the same list, which have no rows of their own. */
  descendants: z.int().optional(),
  /** Only with `preview=1`, and only for small text values that the caller may see. */
  preview: differencePreview.optional(),
});
export type DifferenceRow = z.infer<typeof differenceRow>;

/** GET /comparisons/:id/differences?is=&text=&after=&limit=&preview=1 : the page after row `after`, sorted by path. */
export const differencesQuery = z.object({
  is: comparisonList.optional(),
  /** Only paths that contain this text. */
  text: z.string().max(1_000).optional(),
  /** With 1, a subtree that only one side has is one row. */
  fold: z.enum(['0', '1']).optional(),
  /** Only the descendants of this znode. */
  below: znodePath.optional(),
  after: z.coerce.number().int().nonnegative().default(0),
  limit: z.coerce.number().int().min(1).max(1_000).default(100),
  preview: z.enum(['0', '1']).optional(),
  /** With 1, lists the differences found so far if the comparison is not complete. */
  partial: z.enum(['0', '1']).optional(),
});
export type DifferencesQuery = z.output<typeof differencesQuery>;
export const differencesResponse = z.object({
  differences: z.array(differenceRow),
  more: z.boolean(),
  /** Only with `fold=1` and without `text` and `below`: the number of rows on all pages. */
  total: z.int().optional(),
});
export type DifferencesResponse = z.infer<typeof differencesResponse>;

/** A field in which the two values differ, and the rules that would remove the difference. */
export const fieldDifferenceRow = z.object({
  place: z.string(),
  left: z.string().nullable(),
  right: z.string().nullable(),
  ignore: z.string().nullable(),
  /** The substitution rule for this field alone. */
  substitute: z.string().nullable(),
  /** The same for all values; null for numbers and other common words. */
  substituteAll: z.string().nullable(),
  /** The texts that both substitution rules replace and insert. */
  words: z.object({ from: z.string(), to: z.string() }).nullable(),
});
export type FieldDifferenceRow = z.infer<typeof fieldDifferenceRow>;

/** One replacement that a rule made. `at` is the offset of `to` in the new value, in UTF-16 code units. */
export const substitution = z.object({ at: z.int(), from: z.string(), to: z.string() });
export type Substitution = z.infer<typeof substitution>;

/** GET /comparisons/:id/difference?node=/db */
export const differenceQuery = z.object({ node: znodePath });
export const differenceResponse = z.object({
  difference: differenceRow,
  /** Null if the side has no such znode. */
  left: nodeImage.nullable(),
  right: nodeImage.nullable(),
  /** The left znode with the value that a sync would write under the rules. Null without rules, or if it would write none. */
  synced: nodeImage.nullable().default(null),
  /** The encodings of the two sides at this path. `synced` has that of the right side. */
  encodings: z.object({ left: encoding, right: encoding }),
  /** Null if a value is not JSON, YAML, XML or .properties. */
  places: z.array(fieldDifferenceRow).nullable(),
});
export type DifferenceResponse = z.infer<typeof differenceResponse>;
