import { readdirSync, readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';

/** The file system, for the readers of krb5.conf, keytabs and ticket caches. Both methods throw the system's error. */
export interface Files {
  read(path: string): Buffer;
  list(folder: string): string[];
}

/** For a program's start, and for tools. */
export const blockingFiles: Files = {
  read: (path) => readFileSync(path),
  list: (folder) => readdirSync(folder),
};

/**
 * Runs `reader` without blocking. Only a file's content says which other files are needed, so `reader` runs again after
 * each file that it asked for in vain has been loaded. It must have no side effects.
 */
export async function withoutBlocking<Result>(reader: (files: Files) => Result): Promise<Result> {
  const missing: (() => Promise<unknown>)[] = [];
  function cached<Content>(load: (path: string) => Promise<Content>): (path: string) => Content {
    const loaded = new Map<string, Content | Error>();
    return (path) => {
      const content = loaded.get(path);
      if (content instanceof Error) throw content;
      if (content !== undefined) return content;
      missing.push(async () => loaded.set(path, await load(path).catch((error: Error) => error)));
      throw new Error(`${path} is not loaded yet`);
    };
  }
  const files: Files = { read: cached((path) => readFile(path)), list: cached((path) => readdir(path)) };
  for (;;) {
    try {
      const result = reader(files);
      if (missing.length === 0) return result;
    } catch (error) {
      if (missing.length === 0) throw error;
    }
    for (const load of missing.splice(0)) await load();
  }
}
