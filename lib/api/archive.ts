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

/** The console that has replaced this one. */
export const successor = z.object({
  /** When this console noticed it. */
  since: epochMs,
  /** Null without a takeover: it saved a newer archive, as a copy of this console's disk does, or it was alive after a restore. */
  generation: z.int().nullable(),
  /** Its name and the time of its takeover, if they are known. */
  console: z.string().nullable(),
  at: epochMs.nullable(),
});
export type Successor = z.infer<typeof successor>;

/** Why the whole console is read-only. `console` names its successor, if that is known. */
export const standby = z.object({ cause: z.enum(['replaced', 'rehearsal']), console: z.string().nullable() });
export type Standby = z.infer<typeof standby>;

const archiveShortage = z.object({
  since: epochMs,
  step: z.enum(['save', 'restore']),
  /** Includes a margin. */
  neededBytes: z.number(),
  /** The free space for `save`, and the volume's size for `restore`. */
  availableBytes: z.number(),
});
export type ArchiveShortage = z.infer<typeof archiveShortage>;

const keyUse = z.object({
  /** The fourth part of an archive's name. */
  id: z.string(),
  /** Its place among the keys that the console has loaded, from 1. Null if the console lacks it. */
  position: z.int().nullable(),
  /** How many stored archives need it. */
  archives: z.int(),
});
export type KeyUse = z.infer<typeof keyUse>;

const failure = z.object({ since: epochMs, message: z.string() });

/** The console's archives of its own data. */
export const archiveStatus = z.object({
  /** Null if `archive` is not configured. */
  location: z.string().nullable(),
  last: z.object({ name: z.string(), at: epochMs, bytes: z.number() }).nullable(),
  /** Null if archives are saved only on request. */
  nextAt: epochMs.nullable(),
  isSaving: z.boolean(),
  /** Why the last attempt failed. */
  failure: failure.nullable(),
  /** Why the console cannot verify that it is the current one. It deletes no backup meanwhile. */
  checkFailure: failure.nullable(),
  /** Set while the volume is too small, or nearly so, to save or to restore an archive. */
  shortage: archiveShortage.nullable(),
  /** Null until the location has been read. */
  keys: z.array(keyUse).nullable(),
  /** 0 for the first console. Each takeover raises it. */
  generation: z.int(),
  replacedBy: successor.nullable(),
  isRehearsal: z.boolean(),
  /** Since when another console writes to the same location without a takeover. */
  sharedSince: epochMs.nullable(),
  /** Archives with data that this console lacks, which retention keeps. */
  pinned: z.array(z.string()),
  /** The last restore of the data folder. */
  restored: restoredArchive.nullable(),
});
export type ArchiveStatus = z.infer<typeof archiveStatus>;
