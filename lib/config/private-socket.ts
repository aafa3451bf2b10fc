import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runningPlatform } from '@/lib/base/running-platform';
import { consoleHost } from './host';

export interface PrivateSocket {
  readonly path: string;
  remove(): void;
}

/** Prefers the temp folder, because a socket path must be short. In a container, only the data folder may be writable. */
function privateFolder(purpose: string): string {
  const within = (parent: string): string => mkdtempSync(`${parent}${path.sep}zoodeck-${purpose}-`);
  try {
    return within(os.tmpdir());
  } catch {
    return within(consoleHost().settings.dataDir);
  }
}

/** Returns a path for a socket file, in a new folder that only the console's user may enter. */
export function privateSocket(purpose: string): PrivateSocket {
  const folder = privateFolder(purpose);
  return {
    path: runningPlatform() === 'win32' ? `\\\\?\\pipe\\${folder}` : `${folder}/socket`,
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
