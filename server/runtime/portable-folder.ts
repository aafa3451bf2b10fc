import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** Returns the folder of the portable build that this code belongs to, or null. An upgrade replaces that folder. */
export function portableFolder(): string | null {
  // This file is two folders deep, both as a source and in a bundle.
  const root = path.resolve(fileURLToPath(import.meta.url), '../../..');
  return fs.existsSync(path.join(root, 'node/LICENSE')) ? root : null;
}

/** Returns a warning if an upgrade would delete the file or folder, or else null. */
export function upgradeWarning(what: string, file: string): string | null {
  const folder = portableFolder();
  if (folder === null) return null;
  const relative = path.relative(folder, file);
  if (relative.split(path.sep)[0] === '..' || path.isAbsolute(relative)) return null;
  return `${what} ${path.resolve(file)} is inside Zoodeck's own folder, which an upgrade replaces. Stop the server, and move it elsewhere.`;
}
