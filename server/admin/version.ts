import fs from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * Clients and dashboards detect features by the digits before the first `-`, so the server reports 3.9.7. Our own name
 * and version follow, where Apache has its commit hash.
 */
export const zookeeperVersion = '3.9.7';
/** A test checks that this equals the version in package.json. */
export const zoodeckVersion = '1.0.0';

/** The modification time of this file (in production, the bundle), in Apache's format. */
function buildDate(): string {
  const built = fs.statSync(fileURLToPath(import.meta.url)).mtime;
  return `${built.toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}

/** `3.9.7-zoodeck-0.5.0, built on 2026-11-22 23:00 UTC`. */
export const versionText = `${zookeeperVersion}-zoodeck-${zoodeckVersion}, built on ${buildDate()}`;
