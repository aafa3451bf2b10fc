import { z } from 'zod';
import { epochMs } from './common';

export const restoredArchive = z.object({
  /** When the data folder was restored. */
  at: epochMs,
  /** When the archive was made, by the clock of the console that made it. */
  archiveAt: epochMs,
  name: z.string(),
  /** False after `zoodeck restore`. */
  isAtStart: z.boolean(),
  /** Newer archives that were damaged, or from a newer release. */
  skipped: z.array(z.string()),
});
export type RestoredArchive = z.infer<typeof restoredArchive>;

/** The console's archives of its own data. */
export const archiveStatus = z.object({
  /** Null if `archive` is not configured. */
  location: z.string().nullable(),
  last: z.object({ name: z.string(), at: epochMs, bytes: z.number() }).nullable(),
  /** Null if archives are saved only on request. */
  nextAt: epochMs.nullable(),
  isSaving: z.boolean(),
  /** Why the last attempt failed. */
  failure: z.object({ since: epochMs, message: z.string() }).nullable(),
  /** Since when another console writes to the same location. */
  sharedSince: epochMs.nullable(),
  /** Archives from before a loss of data, which retention keeps. */
  pinned: z.array(z.string()),
  /** The last restore of the data folder. */
  restored: restoredArchive.nullable(),
});
export type ArchiveStatus = z.infer<typeof archiveStatus>;
