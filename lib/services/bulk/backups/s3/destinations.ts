import 'server-only';
import { clock } from '@/lib/config/clock';
import type { BackupDestination } from '@/lib/config/backup-destinations';
import { consoleHost } from '@/lib/config/host';
import { isSameSetting } from '@/lib/config/same-setting';
import { singleton } from '@/lib/config/singleton';
import { bucketFolderName } from '@/lib/services/core/databases/ensembles';

/** The destinations of the running configuration. */

export const destinations = (): readonly BackupDestination[] =>
  consoleHost().settings.backupDestinations ?? [];

export interface KnownDestination {
  /** The same object for as long as reloads leave the destination unchanged. */
  readonly settings: BackupDestination;
  readonly changedAt: number;
}

const knownDestinations = singleton('backupDestinations', () => new Map<string, KnownDestination>());

export function findDestination(name: string): KnownDestination | null {
  const known = knownDestinations();
  const settings = destinations().find((one) => one.name === name);
  if (settings === undefined) return null;
  if (!isSameSetting(known.get(name)?.settings, settings))
    known.set(name, { settings, changedAt: clock.now() });
  return known.get(name)!;
}

/** Each cluster has a folder, so that a listing never has to page through the others. */
export const keyPrefixOf = ({ prefix }: BackupDestination, cluster: string): string =>
  `${prefix}${bucketFolderName(cluster)}/`;

export const locationOf = (destination: BackupDestination, cluster: string): string =>
  `s3://${destination.bucket}/${keyPrefixOf(destination, cluster)}`;
