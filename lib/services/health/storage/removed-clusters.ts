import 'server-only';
import { rm } from 'node:fs/promises';
import { ApiError } from '@/lib/api/errors';
import { bundledSwitch } from '@/lib/config/bundled-switch';
import { consoleHost } from '@/lib/config/host';
import { readStoredClusters } from '@/lib/config/stored-clusters';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { ensembleRegistry, forgetEnsemble, unusedEnsembles } from '@/lib/services/core/databases/ensembles';
import { journalDatabase, journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { journalKey, tablesWithJournalKeys } from '@/lib/services/core/databases/journal-keys';
import { journal } from '@/lib/services/core/journal/journal';
import type { Db } from '@/lib/store/sqlite/driver';
import { listedClusters } from '@/lib/config/listed-clusters';
import { ownedTables, visitRows, type OwnedTable, type RowRange } from './cluster-rows';
import { stepBytesMax } from './oldest-history';
import { recorderFolderKeys } from './recorder-folders';
import { betweenSteps, shrink } from './trimming';

/** The stored data of clusters that are no longer configured. Backup files and the audit log are not part of it. */

/** A cluster from the form that cannot be used, as after the loss of its key, has not been removed. */
function savedIds(): string[] | null {
  try {
    return readStoredClusters(consoleHost().settings.dataDir).clusters.map(({ entry }) => entry.id);
  } catch {
    return null;
  }
}

/** Returns a test for the keys of stored data. While the records are in doubt, nothing counts as removed. */
export function removalTest(): (key: string) => boolean {
  const saved = savedIds();
  if (saved === null || !journalIsDurable() || ensembleRegistry().withholdsRows) return () => false;
  const unused = new Set(unusedEnsembles().map(({ key }) => key));
  const inUse = new Set([
    ...saved,
    // The bundled servers may only be stopped.
    bundledSwitch()?.status().cluster,
    ...listedClusters(consoleHost().settings).map(({ id }) => id),
    ...ensembleRegistry().ensembles.flatMap(({ key }) => (unused.has(key) ? [] : key)),
  ]);
  return (key) => key !== '' && !inUse.has(key);
}

function deleteRange(db: Db, { name, owner }: OwnedTable, { where, values }: RowRange, key: string): void {
  const rows = `${name} NOT INDEXED WHERE ${where} AND ${owner} = ?`;
  const parameters = [...values, key];
  if (name === 'changes')
    return journal().drop(
      db
        .prepare<[number]>(`SELECT id FROM ${rows}`)
        .raw()
        .all(...parameters)
        .flat(),
    );
  // Another cluster's job must not run with a part of its plan, such as a move without its copies.
  if (name === 'jobItems')
    db.prepare(`DELETE FROM jobs WHERE id IN (SELECT job FROM ${rows})`).run(...parameters);
  db.prepare(`DELETE FROM ${rows}`).run(...parameters);
}

export async function deleteRemovedData(key: string): Promise<void> {
  let checked: unknown = null;
  const requireRemoved = (): void => {
    const { ensembles } = ensembleRegistry();
    if (checked === ensembles) return;
    const isSame = checked === null || ensembles.some((one) => one.key === key) === wasRecorded;
    if (!isSame || !removalTest()(key))
      throw new ApiError(
        'BAD_REQUEST',
        `The data of ${key} is in use. Only the data of a removed cluster can be deleted.`,
      );
    checked = ensembles;
  };
  const wasRecorded = ensembleRegistry().ensembles.some((one) => one.key === key);
  requireRemoved();
  // Files go first, because deleting them needs no room.
  for (const [folder, owner] of recorderFolderKeys()) {
    requireRemoved();
    if (owner === key) await rm(folder, { recursive: true, force: true });
  }
  for (const db of [metricsDatabase(), journalDatabase()]) {
    for (const table of ownedTables(db)) {
      const stored = tablesWithJournalKeys.includes(table.name) ? journalKey(db, key) : key;
      // Without a record of its own, the key may be the one under which another ensemble has its journal.
      if (
        !wasRecorded &&
        tablesWithJournalKeys.includes(table.name) &&
        ensembleRegistry().ensembles.some((one) => one.journalKey === key)
      )
        continue;
      await visitRows(db, table, async (bytes, range, isSingle) => {
        if (!bytes.has(stored)) return true;
        if (bytes.get(stored)! > stepBytesMax && !isSingle) return false;
        requireRemoved();
        deleteRange(db, table, range, stored);
        await betweenSteps(db);
        return true;
      });
    }
    await shrink(db, true);
  }
  requireRemoved();
  forgetEnsemble(key);
}
