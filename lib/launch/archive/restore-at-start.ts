import { existsSync } from 'node:fs';
import path from 'node:path';
import { highestGeneration, type Listing } from '@/lib/archive/generation';
import { archivesAmong, keyIdOf, type StoredArchive } from '@/lib/archive/series';
import { archiveStoreOf, type ArchiveStore } from '@/lib/archive/store';
import { formatDuration } from '@/lib/base/format';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import type { Log } from '@/lib/config/log';
import { restoreMarkOf } from '../data-folder';
import { StartupError } from '../startup-error';
import { decryptTo } from './encryption';
import { requireNoIncumbent, TakeoverRefused } from './incumbent';
import { Archive, damaged, UnusableArchive } from './read';
import { restoreArchive } from './restore';

/**
 * Restores the newest good archive into an empty data folder. The console starts empty only if the location responds and
 * has no archive. After any other failure it exits, and its service manager tries again. An interrupted restore begins
 * again at the next start. Metrics then have a gap, recordings may have one, and only a forwarded audit log has the lost entries.
 */

const retryAdvice =
  'If the cause is temporary, change nothing: the next start tries again, and systemd or Kubernetes repeats the start.';
const startEmptyAdvice =
  'To start without the earlier data, set archive.restore to false and choose another archive.name.';

/** A bucket has no folders, so a mistyped prefix or name cannot be distinguished from a first installation. */
const logNoArchive = (log: Log, { location }: ArchiveStore, dataDir: string): void =>
  log.warn(
    { event: 'noArchive', location },
    `there is no archive in ${location}, so the console starts as a new installation. If you expected a restore, stop the console, ` +
      `correct archive.name and the folder or the destination's prefix, delete ${path.join(dataDir, 'console')} and start again`,
  );

/** For a folder that has only what commands stored. A restore would discard that, and a start would ignore the archives. */
export async function requireFirstInstallation(
  settings: ArchiveSettings,
  dataDir: string,
  log: Log,
): Promise<void> {
  const store = archiveStoreOf(settings);
  const unused = `No console has run in the data folder ${dataDir}`;
  const { archives } = await listArchives(store).catch((cause: Error) => {
    throw new StartupError(
      `${unused}, and ${store.location} cannot be checked for archives. ${cause.message}\n${retryAdvice}\n${startEmptyAdvice}`,
      { cause },
    );
  });
  if (archives.length === 0) return logNoArchive(log, store, dataDir);
  throw new StartupError(
    `${unused}, and ${store.location} has archives. They were not restored, because a command such as "user add" has written to the folder.\n` +
      `To restore the newest archive, delete ${path.join(dataDir, 'console')} and start again.\n${startEmptyAdvice}`,
  );
}

interface EmptyStart {
  readonly dataDir: string;
  readonly log: Log;
  /** The folder stays empty while the current console is alive, so that a later start restores its last archive. */
  readonly asksFirst: boolean;
}

export async function restoreAtStart(
  settings: ArchiveSettings,
  { dataDir, log, asksFirst }: EmptyStart,
): Promise<void> {
  const store = archiveStoreOf(settings);
  try {
    const series = asksFirst ? await listArchives(store) : null;
    const installation = series?.archives[0]?.installation;
    if (series !== null && installation !== undefined)
      await requireNoIncumbent({ store, installation, schedule: settings }, series, log);
    await restoreNewest(store, settings, dataDir, log);
  } catch (cause) {
    if (cause instanceof TakeoverRefused) throw cause;
    throw new StartupError(
      `The data folder ${dataDir} is empty, and cannot be restored from ${store.location}. ${(cause as Error).message}\n` +
        `${retryAdvice}\n${startEmptyAdvice}`,
      { cause },
    );
  }
}

async function restoreNewest(
  store: ArchiveStore,
  settings: ArchiveSettings,
  dataDir: string,
  log: Log,
): Promise<void> {
  const { location } = store;
  const { archives, generation } = await listArchives(store);
  if (archives.length === 0) return logNoArchive(log, store, dataDir);
  const skipped: string[] = [];
  const reasons: string[] = [];
  for (const archive of archives) {
    const { name, bytes } = archive;
    log.info({ event: 'restoringArchive', location, name, bytes }, 'restoring the data folder');
    try {
      const open = (file: string): Promise<Archive> => download(store, archive, settings, file);
      const force = existsSync(restoreMarkOf(dataDir));
      const { manifest, accountNotes } = await restoreArchive(open, {
        dataDir,
        force,
        atStart: { skipped, generation },
      });
      const ageSeconds = Math.round((Date.now() - Date.parse(manifest.at)) / 1_000);
      const age =
        ageSeconds < 0
          ? 'whose age is unknown because a clock was wrong'
          : `that is ${formatDuration(ageSeconds * 1_000, 'en')} old`;
      const fields = {
        event: 'archiveRestored',
        location,
        name,
        archiveAt: manifest.at,
        ageSeconds,
        skipped,
        ...(accountNotes.length > 0 && { accountNotes }),
      };
      return log.warn(fields, `restored an archive ${age}; later changes to the console's data are lost`);
    } catch (error) {
      if (!(error instanceof UnusableArchive)) throw error;
      log.error({ event: 'archiveSkipped', location, name, reason: error.message }, 'skipped an archive');
      skipped.push(name);
      reasons.push(error.message);
    }
  }
  throw new Error(`No archive can be used (${archives.length} found). ${reasons[0]}`);
}

async function listArchives(store: ArchiveStore): Promise<Omit<Listing, 'record'>> {
  const sizes = await store.list();
  const archives = archivesAmong(sizes);
  const unknown = sizes.keys().find((name) => /\.(age|zip)$/.test(name));
  if (archives.length === 0 && unknown !== undefined)
    throw new Error(`This Zoodeck did not write ${unknown}. Restore it with "zoodeck restore", or move it.`);
  const installations = new Set(archives.map(({ installation }) => installation));
  if (installations.size > 1)
    throw new Error(
      `It has archives of several consoles, with ${[...installations].join(' and ')} in their names. ` +
        'Move those of the other consoles.',
    );
  return { archives, generation: highestGeneration(sizes, archives[0]?.installation ?? '') };
}

async function download(
  store: ArchiveStore,
  { name, bytes, keyId }: StoredArchive,
  { keys }: ArchiveSettings,
  file: string,
): Promise<Archive> {
  // An older archive that the key opens is no alternative, because the newer data is intact.
  if (!keys.some((key) => keyIdOf(key) === keyId))
    throw new Error(`The archive ${name} was encrypted with another key. Add that key to archive.key.`);
  if (bytes === 0) throw damaged(name, 'it is empty');
  async function* whole(): AsyncGenerator<Buffer> {
    let read = 0;
    for await (const chunk of store.read(name)) {
      read += chunk.length;
      yield chunk;
    }
    if (read !== bytes) throw new Error(`Only ${read} of the ${bytes} bytes of ${name} could be read.`);
  }
  await decryptTo(file, whole(), { label: name, keys, hasKey: true });
  return Archive.open(file, name);
}
