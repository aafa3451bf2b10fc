import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { watchesFolderName } from './joined-history';
import { shiftsName, writeShifts } from './shifts';

/** Release 0.7.0 had one history. This file marks one that only users' watches have written. */
const markName = 'watches';

export const knownTreeName = 'known.db';

/** Moves such a history into the watches' folder. If it is interrupted, the next call continues. */
export function adoptWatchedHistory(folder: string): void {
  if (!existsSync(path.join(folder, markName))) return;
  const own = path.join(folder, watchesFolderName);
  mkdirSync(own, { recursive: true, mode: 0o700 });
  writeShifts(path.join(own, shiftsName), [{ after: 0, end: null }]);
  for (const name of ['changes', `${knownTreeName}-wal`, `${knownTreeName}-shm`, knownTreeName]) {
    const from = path.join(/* turbopackIgnore: true */ folder, name);
    const to = path.join(/* turbopackIgnore: true */ own, name);
    if (existsSync(/* turbopackIgnore: true */ from) && !existsSync(/* turbopackIgnore: true */ to))
      renameSync(from, to);
  }
  rmSync(path.join(folder, markName));
}
