// Hashes the sources of a build. Like git, it reads them again only if their stats have changed.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Some file systems round times to two seconds, so a file this new can change again and keep its stats. */
const settledAfterMs = 3_000;

export function filesBelow(folder: string) {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true, recursive: true });
  return entries.filter((entry) => entry.isFile()).map((entry) => entry.parentPath + path.sep + entry.name);
}

function filesOf(root: string, source: string) {
  const full = path.join(root, source);
  if (!/\.[a-z]+$/.test(source)) return filesBelow(full).sort();
  return existsSync(full) ? [full] : [];
}

/** Returns a hash of the files' stats, or null if one is too new. */
function statsHash(files: readonly string[], now: number) {
  const lines = [];
  for (const file of files) {
    const { ino, size, mtimeMs, ctimeMs } = statSync(file);
    if (Math.max(mtimeMs, ctimeMs) > now - settledAfterMs) return null;
    lines.push(`${file} ${ino} ${size} ${mtimeMs} ${ctimeMs}`);
  }
  return createHash('sha256').update(lines.join('\0')).digest('hex');
}

/**
 * Hashes the sources' names and contents. Omits the Node version, because a build runs on all supported ones.
 * @param cacheFile keeps the last result, with the stats for which it holds
 */
export function fingerprintOf(root: string, sources: readonly string[], cacheFile: string, now = Date.now()) {
  const files = sources.flatMap((source) => filesOf(root, source));
  const stats = statsHash(files, now);
  const cached = existsSync(cacheFile) ? /^(\w+) (\w{64})$/.exec(readFileSync(cacheFile, 'utf8')) : null;
  if (cached?.[1] === stats && cached[2] !== undefined) return cached[2];
  const hash = createHash('sha256');
  for (const file of files) hash.update(path.relative(root, file)).update('\0').update(readFileSync(file));
  const print = hash.digest('hex');
  try {
    if (stats !== null) writeFileSync(cacheFile, `${stats} ${print}`);
  } catch {
    // The folder may be read-only, or missing before the first build.
  }
  return print;
}
