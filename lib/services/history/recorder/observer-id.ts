import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * A leader accepts each server id once, so two consoles need different ones, even with the same path and host name. The
 * id is derived from a random seed in the data folder and from the identity of that file. So it survives restarts, and
 * a restored or copied folder gets a new one.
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
    // No stored data depends on the id, so a temporary one is enough.
    return randomUUID();
  }
}

export function observerId(dataDir: string, cluster: string): number {
  const hash = createHash('sha256').update(`${seedOf(dataDir)}\n${cluster}`);
  return lowestId + (hash.digest().readUInt32BE() % lowestId);
}
