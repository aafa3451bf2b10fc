import { readdirSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { readForeignFile } from '@/lib/store/files/text-file';

export function localUser(): string {
  try {
    return os.userInfo().username;
  } catch {
    // A container may run under an id without a name.
    return process.env.USER ?? '';
  }
}

/** Expands `~` and `~user`. */
export const expandHome = (file: string): string =>
  file.replace(/^~([^/\\]*)/, (_, user: string) => {
    if (user === '') return os.homedir();
    const accounts = (readIfExists('/etc/passwd') ?? '').split('\n').map((line) => line.split(':'));
    const home = accounts.find(([name]) => name === user)?.[5];
    if (home !== undefined) return home;
    if (user === localUser()) return os.homedir();
    throw new Error(`the home folder of ${user} is unknown`);
  });

const isMissing = (error: unknown): boolean =>
  ['ENOENT', 'ENOTDIR', 'EISDIR'].includes((error as NodeJS.ErrnoException).code ?? '');

const unreadable = (file: string, error: unknown): Error =>
  new Error(`${file} cannot be read: ${(error as NodeJS.ErrnoException).code}`, { cause: error });

/** Returns null if there is no such file. */
export function readIfExists(file: string): string | null {
  try {
    return readForeignFile(file).replace(/\r\n?/g, '\n');
  } catch (error) {
    if (isMissing(error)) return null;
    throw unreadable(file, error);
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    // glob(3) also skips folders that the user may not list.
    if (isMissing(error) || (error as NodeJS.ErrnoException).code === 'EACCES') return [];
    throw unreadable(folder, error);
  }
}

function globExpression(segment: string): RegExp {
  const source = segment.replace(/\[(!?)(.[^\]]*)\]|\\?./g, (piece, not?: string, set?: string) => {
    if (set !== undefined) return `[${not ? '^' : ''}${set.replace(/[\\\]^]/g, '\\$&')}]`;
    if (piece === '*') return '.*';
    return piece === '?' ? '.' : RegExp.escape(piece.slice(-1));
  });
  return new RegExp(`^${segment.startsWith('.') ? '' : '(?!\\.)'}${source}$`);
}

/** Expands `*`, `?` and `[a-z]` in every segment of an absolute path, as glob(3) does. The paths need not exist. */
export function globFiles(pattern: string): string[] {
  const { root } = path.parse(pattern);
  let found = [root.slice(0, -1)];
  for (const segment of pattern.slice(root.length).split(path.sep === '/' ? '/' : /[/\\]/)) {
    const expression = /[*?[]/.test(segment) ? globExpression(segment) : null;
    found = found.flatMap((folder) => {
      const names =
        expression === null ? [segment] : namesIn(folder + path.sep).filter((name) => expression.test(name));
      return names.map((name) => `${folder}${path.sep}${name}`);
    });
  }
  return found.sort();
}
