import { z } from 'zod';
import { searchSyntaxes } from '@/lib/base/search-pattern';
import { epochMs, hexId, partError, znodePath } from './common';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

/**
 * POST /searches starts a search of a subtree, GET /searches/:id returns its progress and results, and DELETE stops it.
 * The search ends at `searchResultsMax` matches. A search by value reads every value below the path.
 */
export const searchResultsMax = 1_000;
export const skippedPathsMax = 1_000;

export const searchFields = ['name', 'path', 'value'] as const;
export type SearchField = (typeof searchFields)[number];

export const searchPattern = z.object({
  text: z.string().min(1).max(1_000),
  syntax: z
    .enum(searchSyntaxes)
    .default('text')
    .describe(
      'A glob matches a whole name or path, or a part of a line. A regex has the syntax of JavaScript',
    ),
  matchCase: z.boolean().default(false),
});

export const searchRequest = searchPattern.extend({
  path: znodePath,
  places: z.array(z.enum(searchFields)).min(1).max(3),
  words: z
    .boolean()
    .default(false)
    .describe(
      'A name or path matches if it has all words of the text, in any order. Only for the syntax text',
    ),
  previews: z.boolean().default(false).describe('Lists the matches in each value'),
  readMax: z
    .int()
    .positive()
    .optional()
    .describe('Stops as soon as the members have more znodes to read than this, or after 32 MiB of values'),
});
export type SearchRequest = z.input<typeof searchRequest>;

const valueMatch = z.object({
  line: z.int(),
  before: z.string(),
  /** The match, then the groups of a regular expression. Long ones end in an ellipsis. */
  groups: z.array(z.string()),
  after: z.string(),
  /** Locates the match even in an indented view: its start, and how often that text occurs before it. */
  anchor: z.object({ text: z.string(), skips: z.int() }),
});
export type ValueMatch = z.infer<typeof valueMatch>;

const valuePreview = z.object({
  /** `matches` lists only the first ones. */
  count: z.int(),
  matches: z.array(valueMatch),
  version: z.int(),
  czxid: hexId,
  /** Why a replacement leaves this value alone. `binary` is anything but plain text. With `escape`, only a part of an escape matches. */
  kept: z.enum(['binary', 'ephemeral', 'system', 'escape']).nullable(),
});
export type ValuePreview = z.infer<typeof valuePreview>;

export const searchResult = z.object({
  path: z.string(),
  places: z.array(z.enum(searchFields)),
  /** One line of the value around its first match. Null if the value does not match. */
  excerpt: z.string().nullable(),
  bytes: z.int(),
  modifiedAt: epochMs,
  preview: valuePreview.optional(),
});
export type SearchResult = z.infer<typeof searchResult>;

export const searchView = z.object({
  id: z.string(),
  path: z.string(),
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  startedAt: epochMs.optional(),
  /** `unreadable` counts the znodes whose value or children the console may not read. */
  read: z.int(),
  unreadable: z.int(),
  masked: z.int().describe('The unreadable znodes whose values are masked'),
  undecoded: z
    .int()
    .describe(
      'The values that are in no known format and not valid in their encoding. A match can be missed there',
    ),
  skipped: z
    .object({ masked: z.array(z.string()), unreadable: z.array(z.string()), undecoded: z.array(z.string()) })
    .describe(
      `Up to ${skippedPathsMax} paths each: masked znodes, other unreadable ones, and undecoded values`,
    ),
  expected: z
    .int()
    .nullable()
    .describe('The number of znodes below the path, including itself. Null if unknown'),
  results: z.array(searchResult),
  speed: workSpeed,
  /** The search ended at `searchResultsMax` matches. */
  full: z.boolean(),
  limited: z.boolean().describe('The search ended at `readMax`'),
  pattern: searchPattern.optional().describe('The pattern that the previews belong to'),
  error: partError.nullable(),
  ...treeOrigin.shape,
});
export type SearchView = z.infer<typeof searchView>;
