import { existsSync, readFileSync } from 'node:fs';
import { cp, mkdir, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import type { BundledMember } from '@/lib/config/bundled';
import { syncFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { singleFolder } from './bundled-server';
import { StartupError } from './startup-error';
import { separateLogLine } from './zoo-cfg';

/**
 * Converts a standalone server's data folder to an ensemble's. Every member, including the observer, starts with the
 * same copy. If only one had it, two empty voters could form a majority first, and its data would be truncated. A
 * standalone server writes no epoch files, so each member derives its epoch from its last zxid, as in Apache.
 *
 * This is crash-safe. The copies are synced under a temporary name, then the original is moved aside, and only then are
 * the copies renamed. No server starts before all of that is done.
 */

const copyName = 'version-2.copying';
const keptName = 'data.before-ensemble';
/** The server's lock file, which must not be copied. */
const lockName = 'zoodeck.lock';

function storeOf(dataDir: string, member: BundledMember): string {
  return path.join(dataDir, member.name);
}

function dataOf(dataDir: string, members: readonly BundledMember[]) {
  const has = (name: string) =>
    members.filter((member) => existsSync(path.join(storeOf(dataDir, member), name)));
  const single = path.join(singleFolder(dataDir), 'data');
  return {
    single,
    hasSingle: existsSync(path.join(single, 'version-2')),
    copies: has(copyName),
    own: has('version-2'),
  };
}

/** Prevents a standalone server from starting empty next to an ensemble's data. */
export function refuseEnsembleData(dataDir: string, members: readonly BundledMember[]): void {
  const { own, copies } = dataOf(dataDir, members);
  const [first] = [...own, ...copies];
  if (first === undefined) return;
  throw new StartupError(
    `The data folder ${dataDir} holds an ensemble's data (${first.name} …), which a single server would not see. ` +
      'Start it without --single, or choose another folder with --data.',
  );
}

/** Copies a standalone server's data to all members before the ensemble starts, unless that is already done. */
export async function migrateStandaloneData(
  dataDir: string,
  members: readonly BundledMember[],
  printLine: (line: string) => void,
): Promise<void> {
  const { single, hasSingle, copies, own } = dataOf(dataDir, members);
  if (hasSingle && own.length > 0) {
    throw new StartupError(
      `${dataDir} holds both a single server's data (${single}) and an ensemble's (${own[0]!.name} …). ` +
        'Move one of them away: it is not known which is newer.',
    );
  }
  if (!hasSingle && copies.length === 0) return;
  try {
    if (hasSingle) await copyToAll(dataDir, single, members);
    for (const member of members) await adopt(storeOf(dataDir, member));
  } catch (cause) {
    if (cause instanceof StartupError) throw cause;
    const { code, message } = cause as NodeJS.ErrnoException;
    throw new StartupError(`The data of ${single} cannot be copied to the ensemble (${code ?? message}).`, {
      cause,
    });
  }
  const kept = path.join(singleFolder(dataDir), keptName);
  printLine(`The single server's data is now the ensemble's; the original is kept in ${kept}.`);
}

async function copyToAll(dataDir: string, single: string, members: readonly BundledMember[]): Promise<void> {
  refuseSeparateLog(path.join(singleFolder(dataDir), 'zoo.cfg'));
  for (const member of members) {
    const copy = path.join(storeOf(dataDir, member), copyName);
    await rm(copy, { recursive: true, force: true });
    await mkdir(path.dirname(copy), { recursive: true, mode: 0o700 });
    const filter = (source: string) => path.basename(source) !== lockName;
    await cp(path.join(single, 'version-2'), copy, { recursive: true, filter });
    await syncCopy(copy);
    syncFolderNow(path.dirname(copy));
  }
  const kept = path.join(singleFolder(dataDir), keptName);
  if (existsSync(kept)) throw new StartupError(`${kept} already exists; move it away first.`);
  await rename(single, kept);
  syncFolderNow(singleFolder(dataDir));
}

/** Renames the copy to its final name. Does nothing if that is already done. */
async function adopt(folder: string): Promise<void> {
  const copy = path.join(folder, copyName);
  if (!existsSync(copy)) return;
  await rename(copy, path.join(folder, 'version-2'));
  syncFolderNow(folder);
}

/** A transaction log in another folder would not be copied. */
function refuseSeparateLog(configFile: string): void {
  if (!existsSync(configFile)) return;
  const line = separateLogLine(readFileSync(configFile, 'utf8'));
  if (line === undefined) return;
  throw new StartupError(
    `${configFile} keeps the log elsewhere (${line}), so its data cannot be copied to an ensemble. ` +
      'Continue with --single, or move the log into the data folder and remove that line.',
  );
}

async function syncCopy(folder: string): Promise<void> {
  for (const entry of await readdir(folder)) syncFileNow(path.join(folder, entry));
  syncFolderNow(folder);
}
