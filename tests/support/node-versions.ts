// Node's own binaries. npm fetches each once for all runs on this machine.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from './releases.ts';

/** The version of the Dockerfile's base image. */
export const imageNode = '26';

const thisSystem = `${process.platform}-${process.arch}`;
const folderFor = (version: string, system = thisSystem) =>
  path.join(cacheFolder, `node-${system}-${version}`);

export const hasNode = (version: string) => existsSync(folderFor(version));

/** The folder with the binary. */
export async function nodeOfVersion(version: string, system = thisSystem) {
  const name = `node-${system}`;
  const folder = folderFor(version, system);
  if (!existsSync(folder)) {
    await mkdir(cacheFolder, { recursive: true });
    // The folder is renamed only when it is complete.
    const draft = await mkdtemp(`${folder}.`);
    const env = { NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS, ...process.env };
    // Without --force, npm refuses a package for another system.
    await promisify(execFile)('npm', ['install', '--force', '--prefix', draft, `${name}@${version}`], {
      cwd: draft,
      env,
    });
    await rename(draft, folder).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTEMPTY') throw error;
    });
    await rm(draft, { recursive: true, force: true });
  }
  return path.join(folder, 'node_modules', name, 'bin');
}
