import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * A leader accepts each server id once, so two consoles need different ones, even with the same path and host name. The id comes from a
 * random text in the data folder and from the identity of that file. So it survives restarts, and a restored or copied folder gets another.
 */

/** Servers have small ids. */
const lowestId = 1_000_000_000;

function seedOf(dataDir: string): string {
  const file = path.join(dataDir, 'console', 'observer-seed');
  try {
    // A full disk may have left it empty.
    if (!statSync(file, { throwIfNoEntry: false })?.size) writeFileSync(file, `${randomUUID()}\n`);
    const { ino, birthtimeNs } = statSync(file, { bigint: true });
    return `${readFileSync(file, 'utf8')} ${ino} ${birthtimeNs}`;
  } catch {
    // Nothing that is stored depends on the id, so one for this run is enough.
    return randomUUID();
  }
}

export function observerId(dataDir: string, cluster: string): number {
  const hash = createHash('sha256').update(`${seedOf(dataDir)}\n${cluster}`);
  return lowestId + (hash.digest().readUInt32BE() % lowestId);
}
