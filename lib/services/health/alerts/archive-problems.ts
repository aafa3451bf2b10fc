import 'server-only';
import { shortened } from '@/lib/api/errors';
import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { isOnStandby } from '@/lib/config/standby';
import { localize } from '@/lib/i18n/localize';
import { archiver } from '@/lib/services/bulk/archive/archiver';
import { succession } from '@/lib/services/bulk/archive/succession';
import { consoleFolder } from '@/lib/services/core/disk/disk-state';
import { volumeOf } from '@/lib/store/files/reserve';

/** The problems of the console's own archives. An archive that never ends is reported as a hanging task. */

/** Long enough to reach every alert target. Settings shows the restore from then on. */
const restoreShownMs = 60 * minuteMs;
/** Until then, a location that cannot be read only delays the deletion of old backups. */
const uncheckedMaxMs = 15 * minuteMs;
const common = { tone: 'warn', member: null, against: null, isCertain: true, value: 1 } as const;

const summary = () =>
  consoleHost().settings.archive === undefined && !isOnStandby() ? null : archiver().summary();

export function archiveFailingProblems(): ProblemOf<'archiveFailing'>[] {
  const { failure: ofSave, checkFailure } = summary() ?? {};
  const failure =
    ofSave ?? (checkFailure && clock.now() - checkFailure.since >= uncheckedMaxMs && checkFailure);
  if (!failure) return [];
  const words = { reason: shortened(failure.message, 400) };
  return [{ ...common, kind: 'archiveFailing', since: failure.since, words }];
}

export function archiveSharedProblems(): ProblemOf<'archiveShared'>[] {
  const since = summary()?.sharedSince ?? null;
  return since === null ? [] : [{ ...common, kind: 'archiveShared', since }];
}

export function consoleReplacedProblems(): ProblemOf<'consoleReplaced'>[] {
  const successor = summary()?.replacedBy;
  if (!successor || successor.generation === null) return [];
  const words = { successor: successor.console ?? 'no' };
  return [{ ...common, kind: 'consoleReplaced', since: successor.since, value: successor.generation, words }];
}

export function archiveSpaceProblems(): ProblemOf<'archiveSpaceLow'>[] {
  const shortage = summary()?.shortage;
  if (!shortage) return [];
  const { since, step, neededBytes: value, availableBytes: against } = shortage;
  return [{ ...common, kind: 'archiveSpaceLow', since, value, against, words: { step } }];
}

export function consoleRestoredProblems(): ProblemOf<'consoleRestored'>[] {
  const restored = summary()?.restored;
  if (!restored?.isAtStart || isOnStandby() || Math.abs(clock.now() - restored.at) > restoreShownMs)
    return [];
  const ageMs = restored.at - restored.archiveAt;
  const savedAt = `${new Date(restored.archiveAt).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  const words = { savedAt, hasAge: ageMs < 0 ? 'no' : 'yes', skipped: String(restored.skipped.length) };
  return [{ ...common, kind: 'consoleRestored', since: restored.at, value: Math.max(0, ageMs), words }];
}

const savesArchives = (): boolean => consoleHost().settings.archive !== undefined;

/** Only the location shows whether another console uses it. */
export function archiveLocationGap(): LocalizedText | null {
  if (!savesArchives()) return null;
  const { listing, failure } = succession();
  if (failure !== null) return localize('whyUnchecked.archiveLocation');
  return listing === null ? localize('whyUnchecked.notYet') : null;
}

/** A restart forgets the failure, but the stored state shows that the last attempt did not become an archive. */
export function archiveFailingGap(): LocalizedText | null {
  if (!savesArchives()) return null;
  if (isOnStandby()) return localize('whyUnchecked.replaced');
  const { attempts, last } = succession().state;
  const isSaved = last !== null && last.name === (attempts[0] ?? last.name) && !archiver().summary().isSaving;
  return archiveLocationGap() ?? (isSaved ? null : localize('whyUnchecked.archive'));
}

export function archiveSpaceGap(): LocalizedText | null {
  if (!savesArchives()) return null;
  if (isOnStandby()) return localize('whyUnchecked.replaced');
  return volumeOf(consoleFolder()) === null ? localize('whyUnchecked.disk') : null;
}
