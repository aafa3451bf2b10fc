import type { ArchiveShortage } from '@/lib/api/archive';
import { reservedBytes, type ArchiveContent } from '@/lib/archive/messages';

/** Foresees that the volume is too small to save the next archive, or to restore the last one. Pure. */

/** The warning comes while the data can still grow by this factor. */
const copyMargin = 1.25;
const restoreMargin = 1.1;

export function shortageOf(
  archiveBytes: number,
  { totalBytes, largestBytes, copyBytes }: ArchiveContent,
  volume: { readonly totalBytes: number; readonly freeBytes: number },
): Omit<ArchiveShortage, 'since'> | null {
  // A restore shortens the downloaded archive after each file, so only one file exists twice.
  const restoreBytes = Math.ceil((totalBytes + Math.min(largestBytes, archiveBytes)) * restoreMargin);
  if (restoreBytes > volume.totalBytes)
    return { step: 'restore', neededBytes: restoreBytes, availableBytes: volume.totalBytes };
  const neededBytes = Math.ceil((copyBytes + reservedBytes) * copyMargin);
  return neededBytes > volume.freeBytes
    ? { step: 'save', neededBytes, availableBytes: volume.freeBytes }
    : null;
}
