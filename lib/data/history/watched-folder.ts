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
  for (const name of ['changes', `${knownTreeName}-wal`, `${knownTreeName}-shm`, knownTreeName])
    if (existsSync(path.join(folder, name)) && !existsSync(path.join(own, name)))
      renameSync(path.join(folder, name), path.join(own, name));
  rmSync(path.join(folder, markName));
}
