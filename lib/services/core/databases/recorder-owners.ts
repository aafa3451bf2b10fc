import 'server-only';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { updateFile } from '@/lib/store/files/durable-file';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { hasAddressOf, type Ensemble } from '../assignment/ensemble';
import { consoleFolder } from '../disk/disk-state';
import { ensembleRegistry } from './ensembles';
import { journalDatabase } from './journal-database';

/**
 * Knows which ensemble each recorder's folder belongs to. A folder keeps its name when ids change, so its owner is a row
 * that moves with the ensemble's other rows. The folder also names its ensemble, in case that row is lost.
 */

export const ownerFileName = 'ensemble.json';

const storedOwner = z.object({
  identity: z.string(),
  key: z.string(),
  members: z.array(z.string()),
  chroot: z.string(),
});
type Owner = z.output<typeof storedOwner>;

/** The folder that a cluster uses, even if its row could not be written. */
export const usedFolder = perCluster(
  'usedRecorderFolder',
  (_: string) => ({ name: null as string | null }),
  'forget',
);

export const recordersFolder = (): string => path.join(consoleFolder(), 'recorder');

/** Begins with a cluster's id. Anything else, such as `lost+found` or an operator's `main.bak`, is left alone. */
const namePattern = /^[a-z0-9][a-z0-9-]*$/;

export function recorderFolderNames(): string[] {
  try {
    const entries = readdirSync(/*turbopackIgnore: true*/ recordersFolder(), { withFileTypes: true });
    return entries.flatMap((one) => (!one.isFile() && namePattern.test(one.name) ? one.name : []));
  } catch {
    // Nothing has been recorded, or the recorders report why the folder cannot be used.
    return [];
  }
}

/** Returns null for a folder of an earlier release. */
function readOwnerFile(name: string): Owner | null {
  try {
    const file = path.join(recordersFolder(), name, ownerFileName);
    return parseStored(
      storedOwner,
      readFileSync(/*turbopackIgnore: true*/ file, 'utf8'),
      'owner of a recorder',
    );
  } catch {
    return null;
  }
}

export function writeOwnerFile(folder: string, { identity, key, members, chroot }: Ensemble): void {
  updateFile(path.join(folder, ownerFileName), JSON.stringify({ identity, key, members, chroot }));
}

/** The key of a folder that belongs to no known ensemble. */
export const keyWithoutOwner = (name: string): string => `${name}#folder`;

/** In order of certainty. Identities are new after the loss of both databases, so the address counts too. */
const matches: readonly ((owner: Owner, ensemble: Ensemble) => boolean)[] = [
  (owner, { identity }) => owner.identity === identity,
  (owner, ensemble) => owner.key === ensemble.key && hasAddressOf(owner, ensemble),
  hasAddressOf,
];

export function storeOwner(name: string, key: string): void {
  journalDatabase().prepare('INSERT OR IGNORE INTO recorderFolders VALUES (?, ?)').run(key, name);
}

function addNamedOwners(keys: Map<string, string>): void {
  const named = recorderFolderNames().flatMap((name) => {
    const owner = keys.has(name) ? null : readOwnerFile(name);
    return owner === null ? [] : { name, owner };
  });
  const withFolder = new Set(keys.values());
  const { ensembles, withholdsRows } = ensembleRegistry();
  for (const match of matches)
    for (const { name, owner } of named.filter((one) => !keys.has(one.name))) {
      const found = ensembles.find((one) => !withFolder.has(one.key) && match(owner, one));
      if (found === undefined) continue;
      keys.set(name, found.key);
      withFolder.add(found.key);
      // A merge of two records must see that both have a folder.
      if (!withholdsRows) tryWrite(() => storeOwner(name, found.key));
    }
  for (const { name } of named) if (!keys.has(name)) keys.set(name, keyWithoutOwner(name));
}

/** Returns the key of the ensemble for each folder name that is taken. */
export function recorderOwners(): Map<string, string> {
  const rows = journalDatabase().prepare('SELECT folder, cluster FROM recorderFolders').raw().all();
  const keys = new Map(rows as [string, string][]);
  for (const { id } of consoleHost().settings.clusters) {
    const name = usedFolder.made(id)?.name ?? null;
    if (name !== null && !keys.has(name)) keys.set(name, id);
  }
  addNamedOwners(keys);
  return keys;
}
