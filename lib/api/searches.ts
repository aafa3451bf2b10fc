import { z } from 'zod';
import { epochMs, partError, znodePath } from './common';
import { treeOrigin } from './tree-origin';

/**
 * POST /searches starts a search of a subtree, GET /searches/:id returns its progress and results, and DELETE stops it.
 * The search ends at `searchResultsMax` matches. A search by value reads every value below the path.
 */
export const searchResultsMax = 1_000;

export const searchFields = ['name', 'path', 'value'] as const;
export type SearchField = (typeof searchFields)[number];

export const searchRequest = z.object({
  path: znodePath,
  text: z.string().min(1).max(1_000),
  places: z.array(z.enum(searchFields)).min(1).max(3),
  matchCase: z.boolean().default(false),
});

export const searchResult = z.object({
  path: z.string(),
  places: z.array(z.enum(searchFields)),
  /** One line of the value around its first match. Null if the value does not match. */
  excerpt: z.string().nullable(),
  bytes: z.int(),
  modifiedAt: epochMs,
});
export type SearchResult = z.infer<typeof searchResult>;

export const searchView = z.object({
  id: z.string(),
  path: z.string(),
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  /** `unreadable` counts the znodes whose value or children the console may not read. */
  read: z.int(),
  unreadable: z.int(),
  expected: z
    .int()
    .nullable()
    .describe('The number of znodes below the path, including itself. Null if unknown'),
  results: z.array(searchResult),
  /** The search ended at `searchResultsMax` matches. */
  full: z.boolean(),
  error: partError.nullable(),
  ...treeOrigin.shape,
});
export type SearchView = z.infer<typeof searchView>;
