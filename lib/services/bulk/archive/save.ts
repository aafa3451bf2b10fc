import 'server-only';
import type { ArchiveContent } from '@/lib/archive/messages';
import { archiveName, keyIdOf, surplusOf } from '@/lib/archive/series';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { dataMarks, hasLostData } from './data-marks';
import { storeOf, succession } from './succession';
import { administrators } from './takeover-access';
import { encryptedArchive } from './writer-process';

/** Saves one archive, and deletes old ones. Both need proof that this console is the current one. */

const attemptsKept = 20;

/** `accounts`: only a change of accounts or of retention has made it due. */
export type ArchiveCause = 'schedule' | 'request' | 'accounts';

export interface SaveOptions {
  readonly signal: AbortSignal;
  readonly cause: ArchiveCause;
}

export async function saveArchive(settings: ArchiveSettings, { signal, cause }: SaveOptions): Promise<void> {
  const store = storeOf(settings);
  const holder = succession();
  const { location } = store;
  const { log } = consoleHost();
  const archives = await holder.requireCurrent(settings, cause === 'request');
  const isStored = (name: string): boolean => archives.some((one) => one.name === name);
  const { installation, generation, last, attempts, extras } = holder.state;
  const key = settings.keys[0]!;
  const at = clock.now();
  const marks = dataMarks();
  const { checksum, entries } = accounts().marks();
  const access = { administrators: administrators(), accounts: [...entries] };
  const sequence = archives.reduce((max, one) => Math.max(max, one.sequence), last?.sequence ?? 0) + 1;
  const name = archiveName(sequence, at, installation, key, generation);
  const pinned = new Set(holder.state.pinned);
  if (last !== null && hasLostData(last.marks, marks)) {
    pinned.add(last.name);
    log.warn(
      { event: 'archiveKept', name: last.name },
      'data was lost after an archive, so retention keeps it',
    );
  }
  holder.update({
    // An upload that seemed to fail may have arrived, and must never look like another console's.
    attempts: [name, ...attempts].filter((one, index) => index < attemptsKept || one === archives[0]?.name),
    pinned: [...pinned],
    access,
    extras: [...extras.filter(isStored), ...(cause === 'accounts' ? [name] : [])],
  });
  let bytes = 0;
  let content: ArchiveContent | undefined;
  async function* counted(): AsyncGenerator<Buffer> {
    for await (const chunk of encryptedArchive(key, signal, (found) => (content = found))) {
      bytes += chunk.length;
      yield chunk;
    }
  }
  const lastAttempt = attempts.indexOf(last?.name ?? '');
  await store.put(name, counted(), {
    signal,
    earlier: lastAttempt < 0 ? attempts : attempts.slice(0, lastAttempt),
  });
  // After a takeover in the meantime, no restore would choose this archive.
  await holder.requireCurrent(settings);
  signal.throwIfAborted();
  holder.update({
    last: {
      name,
      sequence,
      at,
      bytes,
      location,
      keyId: keyIdOf(key),
      accounts: checksum,
      administrators: access.administrators,
      marks,
      content,
    },
  });
  log.info({ event: 'archiveSaved', location, name, bytes }, 'an archive of the console was saved');
}

export async function dropSurplusArchives(settings: ArchiveSettings): Promise<void> {
  for (const removed = new Set<string>(); ;) {
    const archives = await succession().requireCurrent(settings);
    const { pinned, extras, restored } = succession().state;
    const surplus = surplusOf(archives, settings.keep, { pinned, extras, unusable: restored?.skipped ?? [] });
    const oldest = surplus.findLast(({ name }) => !removed.has(name));
    if (oldest === undefined) return;
    await storeOf(settings).remove(oldest.name);
    removed.add(oldest.name);
    consoleHost().log.info({ event: 'archiveDropped', name: oldest.name }, 'an old archive was deleted');
  }
}
