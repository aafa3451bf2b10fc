import 'server-only';
import { archiveName, archivesAmong, keyIdOf, surplusOf, type StoredArchive } from '@/lib/archive/series';
import type { ArchiveState } from '@/lib/archive/state';
import { archiveStoreOf, type ArchiveStore } from '@/lib/archive/store';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { findDestination } from '../backups/s3/destinations';
import { dataMarks, hasLostData } from './data-marks';
import { encryptedArchive } from './writer-process';

/** Saves one archive, and deletes old ones. */

const attemptsKept = 20;
/** Two consoles with the same schedule save in either order, so one quiet interval proves nothing. */
const quietSavesNeeded = 2;

export interface StateHolder {
  readonly state: ArchiveState;
  /** Throws if the change cannot be stored. */
  update(change: Partial<ArchiveState>): void;
}

export const storeOf = (settings: ArchiveSettings): ArchiveStore =>
  archiveStoreOf(settings, (used) => {
    const current = findDestination(used.name)?.settings;
    return current?.url === used.url ? current : used;
  });

/** A console that restored this one's archive, or a copy of its disk, has the same installation. */
function sharedOf(
  { last, attempts, shared }: ArchiveState,
  archives: readonly StoredArchive[],
  location: string,
): ArchiveState['shared'] {
  if (last?.location !== location) return null;
  const isOthers = ({ name, sequence }: StoredArchive): boolean =>
    sequence >= last.sequence && name !== last.name && !attempts.includes(name);
  if (archives.some(isOthers)) return { since: shared?.since ?? clock.now(), quietSaves: 0 };
  if (shared === null || shared.quietSaves + 1 >= quietSavesNeeded) return null;
  return { ...shared, quietSaves: shared.quietSaves + 1 };
}

/** Returns the archives that are now in the location. */
export async function saveArchive(
  settings: ArchiveSettings,
  holder: StateHolder,
  signal: AbortSignal,
): Promise<StoredArchive[]> {
  const store = storeOf(settings);
  const { location } = store;
  const { log } = consoleHost();
  const sizes = await store.list();
  const archives = archivesAmong(sizes);
  const { installation, last, attempts } = holder.state;
  // Otherwise a console that started empty would become the one that the next restore finds.
  if (archives.some((one) => one.installation !== installation))
    throw new Error(
      `${location} has archives of another console. If they are this console's own, stop it, empty its data folder ` +
        'and start it again, which restores them. Otherwise choose another archive.name, or move those archives.',
    );
  const key = settings.keys[0]!;
  const [at, marks, accountsMark] = [clock.now(), dataMarks(), accounts().checksum()];
  const sequence = Math.max(archives[0]?.sequence ?? 0, last?.sequence ?? 0) + 1;
  const name = archiveName(sequence, at, installation, key);
  const shared = sharedOf(holder.state, archives, location);
  const pinned = new Set(holder.state.pinned.filter((one) => sizes.has(one)));
  if (last !== null && hasLostData(last.marks, marks)) {
    pinned.add(last.name);
    log.warn(
      { event: 'archiveKept', name: last.name },
      'data was lost after an archive, so retention keeps it',
    );
  }
  holder.update({ attempts: [name, ...attempts].slice(0, attemptsKept), pinned: [...pinned] });
  let bytes = 0;
  async function* counted(): AsyncGenerator<Buffer> {
    for await (const chunk of encryptedArchive(key, signal)) {
      bytes += chunk.length;
      yield chunk;
    }
  }
  const lastAttempt = attempts.indexOf(last?.name ?? '');
  await store.put(name, counted(), {
    signal,
    earlier: lastAttempt < 0 ? attempts : attempts.slice(0, lastAttempt),
  });
  holder.update({
    last: { name, sequence, at, bytes, location, keyId: keyIdOf(key), accounts: accountsMark, marks },
    shared,
  });
  log.info({ event: 'archiveSaved', location, name, bytes }, 'an archive of the console was saved');
  return archivesAmong(sizes.set(name, bytes));
}

/** Deletes nothing while two consoles write, because it is not known whose archives are the good ones. */
export async function dropSurplusArchives(
  settings: ArchiveSettings,
  { shared, pinned, restored }: ArchiveState,
  archives: readonly StoredArchive[],
): Promise<void> {
  if (shared !== null) return;
  const store = storeOf(settings);
  for (const { name } of surplusOf(archives, settings.keep, { pinned, unusable: restored?.skipped ?? [] }))
    await store.remove(name);
}
