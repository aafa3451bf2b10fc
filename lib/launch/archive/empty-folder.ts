import { existsSync } from 'node:fs';
import { archiveOf } from '@/lib/config/resolve-archive';
import type { Log } from '@/lib/config/log';
import { dataDirOf, type ConfigInputs } from '@/lib/config/resolve';
import { destinationsOf } from '@/lib/config/resolve-destinations';
import { startModeOf } from '@/lib/config/resolve-start';
import { restoreMarkOf } from '../data-folder';
import { configuresArchives, resolvePart } from '../read-config';
import { filesAt } from './capture';

/**
 * Restores an empty data folder if `archive` is configured. This comes before the other settings are resolved, because
 * roles may name clusters that only the restored folder has.
 */
export async function restoreEmptyFolder(inputs: ConfigInputs, log: Log): Promise<void> {
  if (!configuresArchives(inputs)) return;
  const dataDir = dataDirOf(inputs);
  const files = existsSync(restoreMarkOf(dataDir)) ? [] : filesAt(dataDir, 'console');
  // Commands such as `user add` create this database. A console that has run leaves more.
  if (files.some((name) => name !== 'console/access.db')) return;
  const settings = resolvePart((collect) =>
    archiveOf(inputs, dataDir, destinationsOf(inputs, collect), collect),
  );
  if (settings?.restore !== true) return;
  const { requireFirstInstallation, restoreAtStart } = await import('./restore-at-start');
  if (files.length > 0) return requireFirstInstallation(settings, dataDir, log);
  const { isRehearsal, takesOver } = resolvePart((collect) => startModeOf(inputs, collect));
  await restoreAtStart(settings, { dataDir, log, asksFirst: isRehearsal !== true && takesOver !== true });
}
