import {
  createWriteStream,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmdirSync,
  rmSync,
  statfsSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { syncFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { lockDataFolder, restoreMarkOf } from '../data-folder';
import { protectDataFolder } from '../private-data';
import { refuseServersIn } from '../servers-in-use';
import { StartupError } from '../startup-error';
import { adaptData, noteRestore, type RestoreMode } from './adapt';
import { filesAt, namesIn } from './capture';
import {
  isLockFile,
  isOwnFolder,
  isServerFolder,
  keptPrefix,
  stagingName,
  type ArchivedFile,
  type Manifest,
} from './format';
import { keepRevocations } from './keep-revocations';
import type { Archive } from './read';

/**
 * `zoodeck restore` unpacks and checks everything next to the existing data, and then only renames. The data folder
 * stays, because it may be a mount point, and so does `console`, which has the lock. Existing data is moved, not
 * deleted.
 */

export interface RestoreOptions {
  readonly dataDir: string;
  readonly force: boolean;
  readonly signal?: AbortSignal;
  /** A file of `zoodeck backup` keeps them, so that a planned move or upgrade logs nobody out. */
  readonly keepsLogins?: boolean;
  readonly mode?: RestoreMode | undefined;
  /** Set if the console restores by itself. Only `console` must then be empty, and other folders that have data stay. */
  readonly atStart?: { readonly skipped: readonly string[]; readonly generation: number };
}

export interface RestoredData {
  readonly manifest: Manifest;
  /** The folder with the data that was replaced, or null if there was none. */
  readonly kept: string | null;
  /** Sentences about users and tokens that differ from the archive, or that may have come back. */
  readonly accountNotes: readonly string[];
}

const scratchName = 'archive.zip';

/** `open` may write a decrypted copy to the file that it is given. The archive is closed afterwards. */
export async function restoreArchive(
  open: (scratchFile: string) => Promise<Archive>,
  options: RestoreOptions,
): Promise<RestoredData> {
  const { dataDir } = options;
  const consoleDir = path.join(dataDir, 'console');
  const created = [consoleDir, dataDir].filter((folder) => !existsSync(folder));
  const release = lockDataFolder(dataDir);
  const staging = path.join(dataDir, stagingName);
  let isRestored = false;
  try {
    rmSync(staging, { recursive: true, force: true });
    mkdirSync(staging, { mode: 0o700 });
    const archive = await open(path.join(staging, scratchName));
    const replaced = await replaceData(archive, staging, options).finally(() => archive.close());
    isRestored = true;
    protectDataFolder(dataDir);
    return { manifest: archive.manifest, ...replaced };
  } finally {
    rmSync(staging, { recursive: true, force: true, maxRetries: 3 });
    release();
    if (!isRestored) removeCreated(dataDir, created);
  }
}

const topOf = (name: string): string => name.split('/')[0]!;
/** The bundled servers' folders are restored together, or not at all. */
const groupOf = (name: string): string => (isServerFolder(topOf(name)) ? 'servers' : topOf(name));

async function replaceData(
  archive: Archive,
  staging: string,
  options: RestoreOptions,
): Promise<Omit<RestoredData, 'manifest'>> {
  const { dataDir, force, signal, atStart } = options;
  const hasData = (name: string): boolean => filesAt(dataDir, name).length > 0;
  const staying = new Set(
    atStart === undefined || force ? [] : partsOf(dataDir).filter(hasData).map(groupOf),
  );
  staying.delete('console');
  if (!archive.manifest.files.some(({ name }) => groupOf(name) === 'servers')) staying.add('servers');
  const files = archive.manifest.files.filter(({ name }) => !staying.has(groupOf(name)));
  const present = (): string[] => partsOf(dataDir).filter((name) => !staying.has(groupOf(name)));
  const used = present().find(hasData);
  if (used !== undefined && !force)
    throw new StartupError(
      `The data folder ${dataDir} already has data (${used}). Choose an empty folder with --data, ` +
        'or add --force, which moves the present data to a folder beside the restored data.',
    );
  await unpack(archive, files, staging, signal);
  adaptData(staging, { ...archive.manifest, files }, dataDir, options.keepsLogins === true);
  const accountNotes = force ? keepRevocations(staging, dataDir) : [];
  noteRestore(
    staging,
    {
      at: Date.now(),
      archiveAt: Date.parse(archive.manifest.at),
      name: path.basename(archive.file),
      isAtStart: atStart !== undefined,
      skipped: [...(atStart?.skipped ?? [])],
    },
    atStart?.generation ?? null,
    options.mode,
  );
  syncAll(staging, files);
  // Another server may have taken over a bundled member's folder.
  const servers = present()
    .filter(isServerFolder)
    .map((name) => path.join(dataDir, name));
  if (servers.length > 0) await refuseServersIn(servers.flatMap((one) => [one, path.join(one, 'data')]));
  // Reading the accounts can add a file beside them.
  return { kept: swap(dataDir, staging, present()), accountNotes };
}

/** The entries that are renamed as a whole. */
function partsOf(root: string): string[] {
  const inConsole = namesIn(path.join(root, 'console')).map((name) => `console/${name}`);
  const others = namesIn(root).filter((name) => isOwnFolder(name) && name !== 'console');
  return [...inConsole.filter((name) => !isLockFile(name)), ...others];
}

/** Begins with the last file, and cuts each one off a decrypted copy, so that the data is not on the volume twice. */
async function unpack(
  archive: Archive,
  files: readonly ArchivedFile[],
  staging: string,
  signal?: AbortSignal,
): Promise<void> {
  const dataDir = path.dirname(staging);
  const scratch = path.join(staging, scratchName);
  const scratchBytes = statSync(scratch, { throwIfNoEntry: false })?.size ?? 0;
  const lastFirst = files.toSorted((one, other) => archive.offsetOf(other) - archive.offsetOf(one));
  let needed = 0;
  let unpacked = 0;
  let freed = 0;
  for (const file of lastFirst) {
    unpacked += file.bytes;
    needed = Math.max(needed, unpacked - freed);
    freed = Math.max(0, scratchBytes - archive.offsetOf(file));
  }
  const { bavail, bsize } = statfsSync(dataDir);
  if (needed > bavail * bsize)
    throw new StartupError(
      `The archive needs ${needed} bytes in ${dataDir}, and ${bavail * bsize} are free.`,
    );
  for (const file of lastFirst) {
    const target = path.join(staging, file.name);
    mkdirSync(path.dirname(target), { recursive: true, mode: 0o700 });
    await pipeline(archive.read(file), createWriteStream(target, { flags: 'wx', mode: 0o600 }), { signal });
    if (scratchBytes > 0) truncateSync(scratch, archive.offsetOf(file));
  }
}

function syncAll(staging: string, files: readonly ArchivedFile[]): void {
  const folders = new Set<string>();
  for (const { name } of files) {
    syncFileNow(path.join(staging, name));
    for (let above = path.dirname(name); above !== '.'; above = path.dirname(above)) folders.add(above);
  }
  for (const folder of folders) syncFolderNow(path.join(staging, folder));
}

/** A failed rename undoes the earlier ones. After a crash, the mark keeps a console from starting on mixed data. */
function swap(dataDir: string, staging: string, present: readonly string[]): string | null {
  const time = new Date().toISOString().slice(0, 19).replaceAll(':', '');
  const kept = present.length === 0 ? null : mkdtempSync(path.join(dataDir, `${keptPrefix}${time}Z-`));
  const movesOf = (names: readonly string[], from: string, to: string) =>
    names.map((name) => ({ from: path.join(from, name), to: path.join(to, name) }));
  const moves = [
    ...(kept === null ? [] : movesOf(present, dataDir, kept)),
    ...movesOf(partsOf(staging), staging, dataDir),
  ];
  if (kept !== null) mkdirSync(path.join(kept, 'console'));
  const mark = restoreMarkOf(dataDir);
  const wasInterrupted = existsSync(mark);
  writeFileSync(mark, '');
  syncFolderNow(dataDir);
  const done: typeof moves = [];
  try {
    for (const move of moves) {
      renameSync(move.from, move.to);
      done.push(move);
    }
  } catch (error) {
    for (const { from, to } of done.reverse()) renameSync(to, from);
    if (!wasInterrupted) rmSync(mark);
    if (kept !== null) for (const folder of [path.join(kept, 'console'), kept]) rmdirSync(folder);
    throw error;
  }
  for (const folder of new Set(moves.map(({ to }) => path.dirname(to)))) syncFolderNow(folder);
  rmSync(mark);
  syncFolderNow(dataDir);
  return kept;
}

/** Removes the folders that taking the lock created. */
function removeCreated(dataDir: string, created: readonly string[]): void {
  if (created.length === 0) return;
  for (const name of namesIn(path.join(dataDir, 'console')))
    if (isLockFile(`console/${name}`)) rmSync(path.join(dataDir, 'console', name));
  for (const folder of created) if (namesIn(folder).length === 0) rmdirSync(folder);
}
