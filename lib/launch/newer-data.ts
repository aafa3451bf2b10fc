import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { restoreMarkOf } from './data-folder';
import { laterRelease } from './last-release';
import { StartupError } from './startup-error';
import { isNewerFormat, storedFormatOf } from './stored-formats';

/**
 * Refuses the data of a newer release. Only the files' schema versions count, so a release that changed none can be
 * rolled back. A file that is damaged or cannot be read is left to the console, which starts and reports it.
 */

const filesShown = 5;
/** As in `console/recorder/CLUSTER/watched/changes/FILE`. The limit also ends a loop of links. */
const recorderDepth = 4;

/** Follows links, because users move large folders to other disks. */
function namesBelow(dataDir: string, folder: string, depth: number): string[] {
  try {
    return readdirSync(path.join(dataDir, folder), { withFileTypes: true }).flatMap((entry) => {
      const name = `${folder}/${entry.name}`;
      return depth === 1 || entry.isFile() ? [name] : [name, ...namesBelow(dataDir, name, depth - 1)];
    });
  } catch {
    return [];
  }
}

/** Call it before anything writes to the folder, which locking does too. `start` is the command that users type. */
export function refuseNewerData(dataDir: string, release: string, start: string): void {
  // The newer files may be those that an interrupted restore was about to replace. That has its own refusal.
  if (existsSync(restoreMarkOf(dataDir))) return;
  const newer = [
    ...namesBelow(dataDir, 'console', 1),
    ...namesBelow(dataDir, 'console/recorder', recorderDepth),
  ]
    .flatMap((name) => storedFormatOf(dataDir, name) ?? [])
    .filter(isNewerFormat);
  if (newer.length === 0) return;
  const files = newer
    .slice(0, filesShown)
    .map(
      ({ name, version, known }) =>
        `  ${name} has schema version ${version}, and ${release} reads up to ${known}.`,
    );
  const later = laterRelease(dataDir, release);
  const writer = later === null ? 'a newer release' : `Zoodeck ${later}`;
  throw new StartupError(
    [
      `Zoodeck ${release} cannot start, because ${writer} wrote the data folder ${dataDir}. Nothing was changed.`,
      ...files,
      ...(newer.length > filesShown ? [`  In all, ${newer.length} files are newer.`] : []),
      `To keep all data, install ${later ?? 'the newer release'} again.`,
      `To go back to ${release}, restore a backup from before the upgrade. Changes since that backup are then lost:`,
      `  ${start} restore FILE --force --data "${dataDir}"`,
      'For a scheduled archive, add --key FILE. A copy of the data folder from before the upgrade works too.',
    ].join('\n'),
  );
}
