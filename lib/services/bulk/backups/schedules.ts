import 'server-only';
import path from 'node:path';
import { exclusionFaultOf, exclusionFaultText } from '@/lib/api/backup-exclusions';
import type { BackupSettings } from '@/lib/api/backups';
import { ApiError } from '@/lib/api/errors';
import { backupTimesText, parseBackupTimes } from '@/lib/api/backup-times';
import { unusableData } from '@/lib/base/stored-json';
import { BackupCalendar } from '@/lib/config/backup-calendar';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { pathError } from '@/lib/protocol/path';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { archiver } from '../archive/archiver';
import { BackupStore, type FileContent } from './backup-store';
import { mayAccessBackup } from './access';
import { confirmRetention } from './hold';
import { destinations, findDestination, locationOf } from './s3/destinations';

/** The schedules of a cluster: first those from the configuration file, then those created in the console. */

/** The files of a schedule, or those in a bucket that belong to no schedule. */
export interface BackupSet {
  readonly id: string;
  readonly cluster: ClusterSettings;
  /** The name of the schedule. */
  readonly name: string | null;
  readonly destination: string | null;
  /** With a destination, files stay in this folder only until they are uploaded. */
  readonly localFolder: string | null;
  /** The folder or the place in a bucket, as shown to users. */
  readonly location: string;
}

export interface Schedule extends BackupSet {
  /** The schedule's mark in file names. */
  readonly id: string;
  readonly name: string;
  readonly localFolder: string;
  readonly origin: 'file' | 'page';
  readonly settings: BackupSettings;
  readonly calendar: BackupCalendar;
  readonly changedAt: number;
  /** The latest time at which its settings may have changed. For the configuration file, that is when they were read. */
  readonly correctedAt: number;
}

const schedulesMax = 50;

const readTimes = singleton('backupSettingsRead', () => new WeakMap<object, number>());

/** A reload replaces the list only if it has changed. */
function readAt(configured: readonly BackupSettings[]): number {
  const times = readTimes();
  return times.getOrInsertComputed(configured, () => clock.now());
}

export const backupStore = (): BackupStore => new BackupStore(journalDatabase());

/** Returns what this console knows about the files that it wrote. */
export const contentsOf = ({ cluster, name }: BackupSet): ReadonlyMap<string, FileContent> =>
  name === null ? new Map() : backupStore().contents(cluster.id, name);

function storageOf(cluster: ClusterSettings, { destination, folder = '' }: BackupSettings) {
  if (destination === undefined) return { destination: null, localFolder: folder, location: folder };
  const known = findDestination(destination);
  return {
    destination,
    localFolder: path.join(defaultBackupFolder(), 'not-uploaded'),
    location: known === null ? destination : locationOf(known.settings, cluster.id),
  };
}

/** Leaves out the stored schedules that cannot be used, and adds their errors to `unusable`. */
export function schedulesOf(cluster: ClusterSettings, unusable: Error[] = []): Schedule[] {
  if (awaitsItsRows(cluster.id)) return [];
  const store = backupStore();
  const make = (origin: Schedule['origin'], settings: BackupSettings, changedAt?: number): Schedule[] => {
    const calendar = BackupCalendar.of(settings.when, settings.timeZone);
    // The schedule was valid when it was created, but a newer runtime may not know its time zone.
    if (typeof calendar === 'string') {
      unusable.push(unusableData('backup schedule', calendar));
      return [];
    }
    const { mark, since } = store.markOf(cluster.id, settings.name, clock.now());
    const changed = changedAt ?? since;
    const { name, destination } = settings;
    const correctedAt = Math.max(
      origin === 'file' ? readAt(cluster.backups) : changed,
      destination === undefined ? 0 : (findDestination(destination)?.changedAt ?? 0),
    );
    const storage = storageOf(cluster, settings);
    return [
      { id: mark, cluster, name, ...storage, origin, settings, calendar, changedAt: changed, correctedAt },
    ];
  };
  const named = new Set(cluster.backups.map(({ name }) => name));
  return [
    ...cluster.backups.flatMap((settings) => make('file', settings)),
    ...store
      .schedules(cluster.id, unusable)
      .filter(({ settings }) => !named.has(settings.name))
      .flatMap(({ settings, changedAt }) => make('page', settings, changedAt)),
  ];
}

export const accessibleSchedules = (cluster: ClusterSettings): Schedule[] =>
  schedulesOf(cluster).filter(({ settings }) =>
    mayAccessBackup(currentPermissions(cluster.id), settings.paths),
  );

export function findSchedule(cluster: ClusterSettings, id: string): Schedule {
  const schedule = accessibleSchedules(cluster).find((one) => one.id === id);
  if (schedule === undefined) throw new ApiError('UNKNOWN_BACKUP', 'This schedule no longer exists.', { id });
  return schedule;
}

/** The content of these files is unknown, so the caller needs the permission for the whole cluster. */
export function accessibleBuckets(cluster: ClusterSettings): (BackupSet & { destination: string })[] {
  if (!mayAccessBackup(currentPermissions(cluster.id), null)) return [];
  return destinations().map((destination) => ({
    id: `s3-${destination.name}`,
    cluster,
    name: null,
    destination: destination.name,
    localFolder: null,
    location: locationOf(destination, cluster.id),
  }));
}

export const findBackupSet = (cluster: ClusterSettings, id: string): BackupSet =>
  accessibleBuckets(cluster).find((one) => one.id === id) ?? findSchedule(cluster, id);

/** Returns the console's default folder, which it creates if necessary. */
export const defaultBackupFolder = (): string => path.join(consoleHost().settings.dataDir, 'backups');

/** Users may choose only these folders, so that they cannot write to arbitrary places on the console's machine. */
export function allowedFolders(): string[] {
  return [...new Set([defaultBackupFolder(), ...consoleHost().settings.backupFolders])];
}

function validated(cluster: ClusterSettings, settings: BackupSettings): BackupSettings {
  requirePermission(cluster, 'backups', { below: settings.paths });
  const reject = (message: string): never => {
    throw new ApiError('BAD_REQUEST', message);
  };
  for (const one of settings.paths) {
    const fault = pathError(one);
    if (fault !== null) reject(`${one.slice(0, 200)} cannot be backed up: ${fault}.`);
  }
  const exclusion = exclusionFaultOf(settings.paths, settings.exclude);
  if (exclusion !== null) reject(`${exclusionFaultText(exclusion)}.`);
  const calendar = BackupCalendar.of(settings.when, settings.timeZone);
  if (typeof calendar === 'string') reject(`The time is not valid: ${calendar}.`);
  const { folder, destination, ...rest } = settings;
  const times = parseBackupTimes(settings.when);
  const when = typeof times === 'string' ? settings.when : backupTimesText(times);
  if (destination !== undefined) {
    if (findDestination(destination) === null)
      reject(
        `There is no destination "${destination}". Add it to backupDestinations in the console's configuration.`,
      );
    return { ...rest, when, destination };
  }
  if (folder === undefined) reject('A schedule needs a folder or a destination.');
  else if (!allowedFolders().includes(folder))
    reject(
      `Backups may not be written to ${folder}. Add it to backupFolders in the console's configuration, or choose ` +
        `one of ${allowedFolders().join(', ')}.`,
    );
  return { ...rest, when, folder };
}

/** The name must be unused. */
export function addSchedule(cluster: ClusterSettings, settings: BackupSettings): void {
  const all = schedulesOf(cluster);
  if (all.some((one) => one.settings.name === settings.name))
    throw new ApiError(
      'BAD_REQUEST',
      `There is already a schedule "${settings.name}"; give this one another name.`,
    );
  if (all.length >= schedulesMax)
    throw new ApiError('TOO_MANY', `A cluster has at most ${schedulesMax} schedules; remove one first.`);
  const store = backupStore();
  const now = clock.now();
  store.put(cluster.id, validated(cluster, settings), now);
  const { mark, since } = store.markOf(cluster.id, settings.name, now);
  // No other console can have written files with a new mark.
  if (since === now) confirmRetention(mark);
}

function editableSchedule(cluster: ClusterSettings, id: string): Schedule {
  const schedule = findSchedule(cluster, id);
  if (schedule.origin === 'page') return schedule;
  throw new ApiError(
    'BAD_REQUEST',
    `The schedule "${schedule.settings.name}" is set in the console's configuration file; change it there.`,
  );
}

/** The name cannot change, because it links the schedule to its files. */
export function changeSchedule(cluster: ClusterSettings, id: string, settings: BackupSettings): void {
  const { name, keep } = editableSchedule(cluster, id).settings;
  backupStore().put(cluster.id, validated(cluster, { ...settings, name }), clock.now());
  if (settings.keep > keep) archiver().noteRaisedRetention();
}

/** The files are kept, and belong to the next schedule with this name. */
export function removeSchedule(cluster: ClusterSettings, id: string): void {
  backupStore().remove(cluster.id, editableSchedule(cluster, id).settings.name);
}
