import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { RestoredArchive } from '@/lib/api/archive';
import { newArchiveState, readArchiveState, writeArchiveState } from '@/lib/archive/state';
import { escapeProperty } from '@/lib/base/properties';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { StartupError } from '../startup-error';
import { isNewerFormat, storedFormatOf, type StoredFormat } from '../stored-formats';
import type { Manifest } from './format';
import { UnusableArchive } from './read';

/** Checks that this release can use the unpacked data, and adapts it to the target folder. */

const journalName = 'console/changes.db';

export function adaptData(staging: string, manifest: Manifest, dataDir: string, keepsLogins: boolean): void {
  for (const { name } of manifest.files) {
    const file = path.join(staging, name);
    if (/^[^/]+\/zoo\.cfg$/.test(name)) movePaths(file, manifest.dataDir, dataDir);
    const format = storedFormatOf(staging, name);
    if (format === null) continue;
    requireKnownSchema(format);
    if (name === journalName) moveSchedules(file, manifest.dataDir, dataDir);
    if (name === journalName) markUnfinishedJobs(file, Date.parse(manifest.at));
    if (name === 'console/access.db' && !keepsLogins) endLogins(file);
  }
}

/** A trial never takes over. Without a mode, the console takes over unless the current one is alive. */
export type RestoreMode = 'trial' | 'takeover';

/** The restored console continues the same series of archives, and takes over from the generation `after` when it starts, unless it is a trial. */
export function noteRestore(
  staging: string,
  restored: RestoredArchive,
  after: number | null,
  mode: RestoreMode | undefined,
): void {
  const isTrial = mode === 'trial';
  const fresh = newArchiveState();
  let { installation, generation, attempts, pinned, extras } = fresh;
  try {
    ({ installation, generation, attempts, pinned, extras } = readArchiveState(staging));
  } catch {
    // A damaged file must not keep the rest of the data from being restored.
  }
  writeArchiveState(staging, {
    ...fresh,
    installation,
    generation,
    // Each scheduled archive has its own name there.
    attempts: attempts.slice(0, 1),
    pinned,
    extras,
    takeover: {
      after,
      isForced: !restored.isAtStart && !isTrial,
      ...(mode === 'takeover' && { isRequested: true }),
    },
    ...(isTrial && { isTrial }),
    confirmedSchedules: [],
    restored: { ...restored, isAudited: false },
  });
}

/** A login that ended after the archive was made must not work again. Its browser stays known. */
function endLogins(file: string): void {
  using db = connectDatabase(file);
  try {
    db.exec(`UPDATE logins SET ended = ${Date.now()}, idToken = NULL WHERE ended IS NULL`);
  } catch (error) {
    if (!(error as Error).message.includes('no such table')) throw error;
  }
}

/** Whatever could still run may have done so after the archive was made. The mark of an earlier restore stays. */
function markUnfinishedJobs(file: string, archivedAt: number): void {
  using db = connectDatabase(file);
  try {
    db.exec(
      `UPDATE jobs SET facts = json_insert(facts, '$.archivedAt', ${archivedAt}) WHERE json_valid(facts)
         AND (state IN ('planned', 'waiting', 'running', 'interrupted') OR (state = 'cancelled' AND head IS NOT NULL))`,
    );
  } catch (error) {
    if (!(error as Error).message.includes('no such table')) throw error;
  }
}

function requireKnownSchema(format: StoredFormat): void {
  const { name, version, known } = format;
  if (version === null && name.endsWith('.db'))
    throw new UnusableArchive(`${name} in the archive is not a SQLite database.`);
  if (!isNewerFormat(format)) return;
  throw new UnusableArchive(
    `A newer Zoodeck wrote the archive: ${name} has schema version ${version}, and this Zoodeck reads up to ${known}. ` +
      'Upgrade Zoodeck first.',
  );
}

/** Schedules name their folder by its absolute path. The archive may come from a system with the other separator. */
function moveSchedules(file: string, from: string, to: string): void {
  const before = [path.posix, path.win32].map((system) => system.join(from, 'backups'));
  using db = connectDatabase(file);
  try {
    db.prepare(
      `UPDATE backupSchedules SET settings = json_set(settings, '$.folder', ?)
       WHERE json_extract(settings, '$.folder') IN (?, ?)`,
    ).run(path.join(to, 'backups'), ...before);
  } catch (cause) {
    const { message } = cause as Error;
    // The first release had no schedules.
    if (!message.includes('no such table'))
      throw new StartupError(`${journalName} in the archive cannot be used: ${message}.`, { cause });
  }
}

/** After a reconfiguration, zoo.cfg is no longer rewritten at startup, so the member would use the original folder. */
function movePaths(config: string, from: string, to: string): void {
  const lines = readFileSync(config, 'utf8').split('\n');
  const old = escapeProperty(from);
  const moved = lines.map((line) => {
    const [, key = '', value = ''] = /^([^=]*=\s*)(.*)$/s.exec(line) ?? [];
    const rest = value.slice(old.length);
    const isOwnPath = value.startsWith(old) && /^[\\/]+(server|zk\d+)\b/.test(rest);
    return isOwnPath ? `${key}${escapeProperty(to)}${rest}` : line;
  });
  writeFileSync(config, moved.join('\n'));
}
