import 'server-only';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { consoleHost } from '@/lib/config/host';
import { localize } from '@/lib/i18n/localize';
import { heldAuditLines } from '@/lib/services/core/audit/held-lines';
import { fullDisk, hasDiskAcceptedWrites } from '@/lib/services/core/disk/disk-state';
import { diskReading } from '@/lib/services/health/storage/disk-monitor';

/** The problems of the console's own disk. The value is the free space, against the volume's size. */

function figures() {
  const { volume } = diskReading();
  return {
    member: null,
    isCertain: true,
    value: volume?.freeBytes ?? 0,
    against: volume?.totalBytes ?? null,
  };
}

const folder = (): string => consoleHost().settings.dataDir;

export function fullDiskProblems(): ProblemOf<'consoleDiskFull'>[] {
  const full = fullDisk();
  if (full === null) return [];
  const words = { cause: full.cause, folder: folder(), heldLines: String(heldAuditLines()) };
  return [{ ...figures(), kind: 'consoleDiskFull', tone: 'danger', since: full.since, words }];
}

export function fillingDiskProblems(): ProblemOf<'consoleDiskFilling'>[] {
  const { filling } = diskReading();
  if (filling === null || fullDisk() !== null) return [];
  const words = { cause: filling.cause, folder: folder(), hours: String(filling.hours ?? 0) };
  return [{ ...figures(), kind: 'consoleDiskFilling', tone: 'warn', since: filling.since, words }];
}

export const fullDiskGap = (): LocalizedText | null =>
  hasDiskAcceptedWrites() ? null : localize('whyUnchecked.disk');

export function fillingDiskGap({ isSeen }: { readonly isSeen: boolean }): LocalizedText | null {
  const { volume, isTrendPending } = diskReading();
  if (volume === null) return localize('whyUnchecked.disk');
  return isTrendPending && !isSeen ? localize('whyUnchecked.notYet') : null;
}

/** Everybody learns why changes are refused, but not how much the audit log grows. */
export const diskProblemWithin = (problem: Problem): Problem => ({
  ...problem,
  words: { ...problem.words, folder: 'no', heldLines: '0' },
});
