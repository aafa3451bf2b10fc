import { z } from 'zod';
import { backupPart } from './backups';
import { epochMs, znodePath } from './common';
import { encoding, fileEncoding } from './encodings';
import { jobRootsMax } from './limits';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

const exportPaths = z.array(znodePath).max(jobRootsMax);

export const exportFormats = ['backup', 'jsonl', 'csv', 'zip', 'properties', 'yaml', 'json'] as const;
export type ExportFormat = (typeof exportFormats)[number];
export type TextFormat = Extract<ExportFormat, 'properties' | 'yaml' | 'json'>;

/** `unreadable` includes masked znodes. `binary` is any value that is not text in its declared encoding, and `noValue` is null. */
export const leftOutReasons = ['unreadable', 'ephemeral', 'binary', 'noValue'] as const;
export type LeftOutReason = (typeof leftOutReasons)[number];
const leftOutZnode = z.object({ path: z.string(), why: z.enum(leftOutReasons) });
export type LeftOutZnode = z.infer<typeof leftOutZnode>;

/**
 * GET /export?path=&format= downloads a subtree. Repeat `path` for several subtrees; the file is
 * then rooted at their common ancestor. `backup` and `jsonl` can be imported byte for byte (docs/operate/backups.md). A failed
 * export ends with the reason, and its connection is aborted.
 */
export const exportQuery = z
  .object({
    path: exportPaths,
    format: z.enum(exportFormats).default('jsonl'),
    reveal: z
      .enum(['0', '1'])
      .default('0')
      .describe(
        'With `1`, a format for reading includes the credentials of known systems, as `backup` and `jsonl` do. Needs `reveal`',
      ),
    /** The id of an announced export. It replaces the paths, which may be too long for a URL. */
    id: z.string().max(100).optional(),
  })
  .refine(({ path, id }) => path.length > 0 || id !== undefined, 'path is missing');

/**
 * POST /exports announces an export, which begins when its file is fetched. It returns errors before the browser saves a file.
 * GET /exports/:id shows the progress and DELETE /exports/:id stops it.
 */
export const exportRequest = z.strictObject({ paths: exportPaths.min(1) });

export const exportView = z.object({
  id: z.string(),
  /** The root, or the common ancestor of several roots. */
  path: z.string(),
  at: epochMs,
  state: z.enum(['waiting', 'running', 'done', 'stopped', 'failed']),
  nodes: z.int(),
  /** Znodes that the console may not read. Their subtrees are missing too. */
  unread: z.int(),
  /** The size of the values. */
  bytes: z.int(),
  error: z.object({ code: z.string(), message: z.string() }).nullable(),
  /** What a file in the format `backup` or `jsonl` lacks. It is known once the download has begun. */
  missing: z.array(backupPart),
  /** The znodes that the file lacks. `first` has up to 100; the file names the unreadable ones, up to 1,000 in `jsonl`. */
  leftOut: z.object({ count: z.int(), first: z.array(leftOutZnode) }),
  /** The znodes of a `backup` or `jsonl` file whose ACL has digests that the console may not read. `first` has up to 100. */
  hiddenAcls: z.object({ count: z.int(), first: z.array(z.string()) }),
  /** Whether it is done, and could read every znode and digest. */
  complete: z.boolean(),
  speed: workSpeed,
  ...treeOrigin.shape,
});
export type ExportView = z.infer<typeof exportView>;

/**
 * Uploads an import file of any size. POST /uploads takes the file or its first chunk as application/octet-stream. PUT
 * /uploads/:id?at= appends from offset `at`, so that uploads pass proxies and can resume. An import then refers to the
 * id in `upload`. DELETE /uploads/:id removes the file; otherwise it expires an hour after its last use.
 */
export const uploadQuery = z.object({ at: z.coerce.number().int().nonnegative().default(0) });
/** GET /uploads/:id helps to choose the `encoding` of an import, once the whole file is there. */
export const readUploadQuery = z.object({
  language: z.string().max(35).optional().describe('With a tag such as `zh-CN`, the answer has `text`'),
  encoding: fileEncoding.optional(),
});
const fileReadings = z.object({
  of: z.enum(['text', 'names']).describe('`names` for the file names in a zip'),
  isUtf8: z.boolean().describe('If it is false, an import needs `encoding`'),
  readings: z.array(z.object({ encoding, start: z.string() })),
});
export type FileReadings = z.infer<typeof fileReadings>;
export const uploadView = z.object({
  id: z.string(),
  bytes: z.int(),
  /** The root znode of a backup. Null for other files. */
  root: z.string().nullable(),
  /** The id of the cluster that a backup or a plan was made of, if it says so. */
  cluster: z.string().optional(),
  text: fileReadings
    .optional()
    .describe('A line of the file in each possible encoding. Absent if there is no choice'),
});
export type UploadView = z.infer<typeof uploadView>;
