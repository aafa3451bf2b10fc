import { z } from 'zod';
import { backupKeep, destinationName } from '@/lib/api/backups';
import { secretEntry, type BackupDestination } from './backup-destinations';
import { checkCalendar } from './backup-schema';
import { filePath } from './fields';
import type { Secret } from './secret';

/** `archive` in the configuration file. It is never stored in the data folder, because it must outlive that folder. */

export const archiveEntry = z
  .strictObject({
    destination: destinationName.optional(),
    folder: filePath.optional(),
    name: destinationName.default('zoodeck'),
    key: secretEntry.optional(),
    when: z.string().max(200).default('every hour'),
    timeZone: z.string().max(100).optional(),
    keep: backupKeep.default(24),
    restore: z.boolean().default(true),
  })
  .refine(({ folder, destination }) => folder === undefined || destination === undefined, {
    error: 'cannot be combined with destination',
    path: ['folder'],
  })
  .superRefine(checkCalendar);
export type ArchiveEntry = z.output<typeof archiveEntry>;

export interface ArchiveSettings {
  /** An absolute folder, or a bucket. The archives are in its subfolder `name`. */
  readonly target: string | BackupDestination;
  readonly name: string;
  /** The first key encrypts, and all of them decrypt. */
  readonly keys: readonly Secret[];
  readonly when: string;
  readonly timeZone: string;
  readonly keep: number;
  readonly restore: boolean;
}
