import { readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(fileURLToPath(new URL('../..', import.meta.url)));

const folders = ['app', 'components', 'docs', 'lib', 'public', 'server', 'tests'];

function filesIn(folder: string): string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = path.posix.join(folder, entry.name);
    if (!entry.isDirectory()) return [name];
    const isOurs =
      folder === '.' ? folders.includes(name) : !/^(\.|node_modules$|__pycache__$)/.test(entry.name);
    return isOurs ? filesIn(name) : [];
  });
}

/** The project's files, relative to the root. It does not ask git, which a downloaded archive lacks. */
export const projectFiles = () => filesIn('.').sort();
