import path from 'node:path';
import { archiveEntry, type ArchiveEntry, type ArchiveSettings } from './archive-settings';
import { systemTimeZone } from './backup-calendar';
import type { BackupDestination } from './backup-destinations';
import type { ConfigIssueCollector } from './collector';
import { Secret } from './secret';
import { ownedBy } from './secret-memory';
import { secretOf, type SecretInputs } from './secrets';

interface ArchiveInputs extends SecretInputs {
  readonly file: { readonly name: string; readonly content: { archive?: ArchiveEntry | undefined } } | null;
  readonly absolutePath: (name: string, from: 'file' | 'workingDirectory') => string;
}

const keyLinesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

/** Checks a text in the format of age's identity files. The error never quotes it. */
export function archiveKeysError(text: string): string | null {
  const lines = keyLinesOf(text);
  return lines.length > 0 && lines.every((line) => /^AGE-SECRET-KEY-(PQ-)?1[A-Z0-9]{58}$/.test(line))
    ? null
    : 'must have one key per line, which begins with AGE-SECRET-KEY-; "zoodeck archive-key" creates one';
}

export const parseArchiveKeys = (text: string): Secret[] => keyLinesOf(text).map((line) => new Secret(line));

/** Returns no keys if none is configured, or if they are invalid. */
export function archiveKeysOf(inputs: ArchiveInputs, collect: ConfigIssueCollector): Secret[] {
  const given = inputs.env.ZOODECK_ARCHIVE_KEY;
  if (given) {
    const message = archiveKeysError(given);
    if (message === null) return parseArchiveKeys(given);
    collect.faults.push({ source: 'ZOODECK_ARCHIVE_KEY', field: '', message });
    return [];
  }
  const reference = inputs.file?.content.archive?.key;
  const text =
    reference && secretOf(reference, 'archive.key', ownedBy(inputs, 'archive'), collect, archiveKeysError);
  return parseArchiveKeys(text ?? '');
}

function isInside(folder: string, parent: string): boolean {
  const relative = path.relative(parent, folder);
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
}

export function archiveOf(
  inputs: ArchiveInputs,
  dataDir: string,
  destinations: readonly BackupDestination[],
  collect: ConfigIssueCollector,
): ArchiveSettings | undefined {
  const { env, file, absolutePath } = inputs;
  const givenFolder = env.ZOODECK_ARCHIVE_FOLDER || undefined;
  if (file?.content.archive === undefined && givenFolder === undefined) return undefined;
  const { destination, folder, key, timeZone, ...rest } = file?.content.archive ?? archiveEntry.parse({});
  const fail = (field: string, message: string): undefined => {
    const source = file?.content.archive === undefined ? 'ZOODECK_ARCHIVE_FOLDER' : file.name;
    collect.faults.push({ source, field: `archive.${field}`, message });
  };
  const keys = archiveKeysOf(inputs, collect);
  if (key === undefined && !env.ZOODECK_ARCHIVE_KEY)
    fail('key', 'is required, unless ZOODECK_ARCHIVE_KEY is set: archives are always encrypted');
  const target =
    (givenFolder && absolutePath(givenFolder, 'workingDirectory')) ??
    (folder && absolutePath(folder, 'file')) ??
    destinations.find(({ name }) => name === destination);
  if (target === undefined)
    return destination === undefined
      ? fail('folder', 'must be set, or else destination')
      : fail('destination', `"${destination}" is not in backupDestinations`);
  if (
    typeof target === 'string' &&
    isInside(path.join(/* turbopackIgnore: true */ target, rest.name), dataDir)
  )
    return fail('folder', `${target} is inside the data folder ${dataDir}, and would be lost with it`);
  return { ...rest, target, keys, timeZone: timeZone ?? systemTimeZone() };
}
