import 'server-only';
import path from 'node:path';
import type { StorageKind } from '@/lib/api/storage';
import { consoleHost } from '@/lib/config/host';
import { consoleFolder } from '@/lib/services/core/disk/disk-state';
import { databaseUsage, deviceOf, namesIn, usageOf } from './folder-usage';
import { recorderFolders, type RecorderFolder } from './recorder-folders';

/** Measures the files of the data folder by kind. */

export interface Inventory {
  readonly bytes: Readonly<Record<StorageKind, number>>;
  /** The audit log, backups and bundled members on the console's volume. The budget cannot remove them. */
  readonly keptBytes: number;
  /** The device of the console's volume. Anything that was moved to another one is outside the budget. */
  readonly device: number | null;
  readonly recorders: readonly RecorderFolder[];
}

const databases = { metrics: 'metrics.db', history: 'changes.db', accounts: 'access.db' } as const;

export const databaseFile = (kind: keyof typeof databases): string =>
  path.join(/* turbopackIgnore: true */ consoleFolder(), databases[kind]);

/** Other folders in the data folder may belong to other programs. */
const isBundled = (name: string): boolean => /^(server|zk\d+)$/.test(name);

export async function takeInventory(): Promise<Inventory> {
  const { dataDir } = consoleHost().settings;
  const device = await deviceOf(consoleFolder());
  const recorders = await recorderFolders();
  const bytes = { metrics: 0, history: 0, recorders: 0, accounts: 0, backups: 0, members: 0, temporary: 0 };
  for (const { changes, restore } of recorders) bytes.recorders += changes.bytes + restore.bytes;
  for (const kind of ['metrics', 'history', 'accounts'] as const)
    bytes[kind] = (await databaseUsage(databaseFile(kind))).bytes;
  for (const name of await namesIn(consoleFolder()))
    if (name !== 'recorder' && !/^(metrics|changes|access)\.db(-wal|-shm)?$/.test(name))
      bytes.temporary += (await usageOf(path.join(consoleFolder(), name))).bytes;
  let keptBytes = bytes.accounts;
  for (const name of (await namesIn(dataDir)).filter((one) => one === 'backups' || isBundled(one))) {
    const folder = path.join(dataDir, name);
    const usage = await usageOf(folder);
    bytes[name === 'backups' ? 'backups' : 'members'] += usage.bytes;
    if ((await deviceOf(folder)) === device) keptBytes += usage.bytes;
  }
  return { bytes, keptBytes, device, recorders };
}
