import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { npm } from './packed';

export const newestNode = '26';

/** The folder with the binary of another Node version. npm fetches it once for all runs on this machine. */
export async function nodeOfVersion(version: string): Promise<string> {
  const name = `node-${process.platform}-${process.arch}`;
  const cache = path.join(process.env.XDG_CACHE_HOME || path.join(homedir(), '.cache'), 'zoodeck-tests');
  const folder = path.join(cache, `${name}-${version}`);
  if (!existsSync(folder)) {
    await mkdir(cache, { recursive: true });
    // The folder is renamed only when it is complete.
    const draft = await mkdtemp(`${folder}.`);
    await npm(draft, 'install', '--prefix', draft, `${name}@${version}`);
    await rename(draft, folder).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTEMPTY') throw error;
    });
    await rm(draft, { recursive: true, force: true });
  }
  return path.join(folder, 'node_modules', name, 'bin');
}
