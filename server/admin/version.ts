import fs from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * Clients and dashboards detect features by the digits before the first `-`, so the server reports 3.9.7. Our own name
 * and version follow, where Apache has its commit hash.
 */
export const zookeeperVersion = '3.9.7';
/** A test checks that this equals the version in package.json. */
export const zoodeckVersion = '1.0.0';

const two = (value: number): string => String(value).padStart(2, '0');

/** The modification time of this file (in production, the bundle), in Apache's format. */
function buildDate(): string {
  const built = fs.statSync(fileURLToPath(import.meta.url)).mtime;
  const day = `${built.getUTCFullYear()}-${two(built.getUTCMonth() + 1)}-${two(built.getUTCDate())}`;
  return `${day} ${two(built.getUTCHours())}:${two(built.getUTCMinutes())} UTC`;
}

/** `3.9.7-zoodeck-0.5.0, built on 2026-11-22 23:00 UTC`. */
export const versionText = `${zookeeperVersion}-zoodeck-${zoodeckVersion}, built on ${buildDate()}`;
