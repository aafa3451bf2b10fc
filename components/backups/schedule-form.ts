import {
  backupTimesText,
  parseBackupTimes,
  type BackupTimes,
  type HourStep,
  type Weekday,
} from '@/lib/api/backup-times';
import { isZone } from '@/lib/base/format';
import { exclusionFaultOf, type ExclusionFault } from '@/lib/api/backup-exclusions';
import type { BackupSettings } from '@/lib/api/backups';
import { backupKeepMax, backupNameMax, backupPathsMax } from '@/lib/api/limits';
import { pathError } from '@/lib/protocol/path';

/** The values of the schedule form, as text that may still be invalid. */

export interface ScheduleForm {
  readonly name: string;
  /** One path per line. */
  readonly paths: string;
  /** One pattern per line. */
  readonly exclude: string;
  readonly kind: BackupTimes['kind'];
  readonly every: HourStep;
  readonly at: string;
  readonly day: Weekday;
  readonly line: string;
  readonly timeZone: string;
  readonly folder: string;
  /** Replaces the folder, if set. */
  readonly destination?: string | undefined;
  readonly keep: string;
}

const defaultTimes = { kind: 'daily', every: 6, at: '02:30', day: 'sunday', line: '30 2 * * 1-5' } as const;
const defaultKeepCount = 7;

export function scheduleFormOf(
  settings: BackupSettings | null,
  defaults: Pick<ScheduleForm, 'name' | 'paths' | 'timeZone' | 'folder'>,
): ScheduleForm {
  if (settings === null) return { ...defaultTimes, ...defaults, exclude: '', keep: String(defaultKeepCount) };
  const times = parseBackupTimes(settings.when);
  return {
    ...defaultTimes,
    ...(typeof times === 'string' ? { kind: 'cron', line: settings.when } : times),
    name: settings.name,
    paths: settings.paths.join('\n'),
    exclude: settings.exclude?.join('\n') ?? '',
    timeZone: settings.timeZone,
    folder: settings.destination === undefined ? (settings.folder ?? '') : defaults.folder,
    destination: settings.destination,
    keep: String(settings.keep),
  };
}

const linesOf = (text: string): string[] => [
  ...new Set(
    text
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== ''),
  ),
];

export const pathsOf = ({ paths }: ScheduleForm): string[] => linesOf(paths);

function timesOf({ kind, every, at, day, line }: ScheduleForm): BackupTimes {
  switch (kind) {
    case 'hours':
      return { kind, every };
    case 'daily':
      return { kind, at };
    case 'weekly':
      return { kind, day, at };
    case 'cron':
      return { kind, line: line.trim() };
    case 'manual':
      return { kind };
  }
}

/** Also accepts `UTC`, which `isZone` knows only in lower case. */
function isTimeZone(name: string): boolean {
  return isZone(name.toUpperCase() === 'UTC' ? 'utc' : name);
}

export interface ScheduleFormErrors {
  /** The first invalid path. */
  readonly path: string | null;
  readonly tooManyPaths: boolean;
  readonly exclude: ExclusionFault | null;
  readonly keep: boolean;
  readonly timeZone: boolean;
}

export function scheduleFormErrorsOf(form: ScheduleForm): ScheduleFormErrors {
  const paths = pathsOf(form);
  const keep = Number(form.keep);
  return {
    path: paths.find((path) => pathError(path) !== null) ?? null,
    tooManyPaths: paths.length > backupPathsMax,
    exclude: exclusionFaultOf(paths, linesOf(form.exclude)),
    keep: !Number.isInteger(keep) || keep < 1 || keep > backupKeepMax,
    timeZone: !isTimeZone(form.timeZone.trim()),
  };
}

export function settingsOf(form: ScheduleForm): BackupSettings {
  const { name, timeZone, folder, destination, keep } = form;
  const when = backupTimesText(timesOf(form));
  const exclude = linesOf(form.exclude);
  return {
    name: name.trim(),
    paths: pathsOf(form),
    ...(exclude.length > 0 && { exclude }),
    when,
    timeZone: timeZone.trim(),
    ...(destination === undefined ? { folder } : { destination }),
    keep: Number(keep),
  };
}

/** The name that a new schedule has until the user types one. */
export function suggestedName(paths: string, wholeTree: string): string {
  const listed = linesOf(paths);
  return listed.includes('/') ? wholeTree : listed.join(', ').slice(0, backupNameMax);
}
