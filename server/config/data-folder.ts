import fs from 'node:fs';
import path from 'node:path';
import type { ConfigErrors } from './errors';
import { parseProperties } from '@/lib/base/properties';

/**
 * Java reads zoo.cfg as ISO-8859-1, whatever its real encoding. So Apache's server stores its data under a different
 * name if the folder's name has non-ASCII letters. This server uses whichever of the two folders has data.
 */

const keys = ['dataDir', 'dataLogDir'] as const;
type Key = (typeof keys)[number];

export interface DataFolder {
  readonly path: string;
  /** The folder with the other name, if both have data. It is then unknown which one is correct. */
  readonly rival: string | null;
}

/** The folder's name as this server reads it, and as Java does. Null if the key is not set. */
function spellingsOf(text: string, key: Key): readonly [named: string, javaPath: string] | null {
  const folderIn = (read: string): string | null => {
    const value = parseProperties(read).get(key)?.trim() ?? '';
    return value === '' ? null : path.resolve(value);
  };
  const named = folderIn(text);
  const javaPath = folderIn(Buffer.from(text, 'utf8').toString('latin1'));
  return named === null || javaPath === null ? null : [named, javaPath];
}

/** Returns the folder that `key` refers to in this zoo.cfg text, or null if the key is not set. */
export function findDataFolder(text: string, key: Key, list = namesIn): DataFolder | null {
  const spellings = spellingsOf(text, key);
  if (spellings === null) return null;
  const [named, javaPath] = spellings;
  if (javaPath === named) return { path: named, rival: null };
  const [own, others] = spellings.map((folder) => contentOf(folder, list));
  if (own === 'data' && others === 'data') return { path: named, rival: javaPath };
  const usesJavaPath = others === 'data' || (others === 'id' && own === 'nothing');
  return { path: usesJavaPath ? javaPath : named, rival: null };
}

function contentOf(folder: string, list: typeof namesIn): 'data' | 'id' | 'nothing' {
  const names = list(path.join(folder, 'version-2'));
  if (names.some((name) => /^(log|snapshot)\./.test(name))) return 'data';
  return list(folder).includes('myid') ? 'id' : 'nothing';
}

function namesIn(folder: string): string[] {
  try {
    return fs.readdirSync(folder);
  } catch {
    // The folder is missing or unreadable. Startup reports that if it matters.
    return [];
  }
}

/** Replaces the configured folders with those that actually have the data. */
export function resolveDataFolders(draft: Record<Key, string>, text: string, faults: ConfigErrors): void {
  for (const key of keys) {
    const folder = findDataFolder(text, key);
    if (folder === null) continue;
    const { path: found, rival } = folder;
    if (rival !== null)
      faults.add(
        `${key}=${found}: ${rival} holds data as well, because Apache's server decodes the name that way. Keep the folder that is up to date, and move the other one away.`,
      );
    else if (found !== draft[key])
      faults.warn(`${key}=${draft[key]}: the data is in ${found}, as Apache's server reads that name.`);
    draft[key] = found;
  }
}

/** Returns the settings with the actual data folders, for a rewritten zoo.cfg that both servers read the same way. */
export async function withDataFolders(
  settings: ReadonlyMap<string, string>,
  text: string,
): Promise<Map<string, string>> {
  const resolved = new Map(settings);
  for (const key of keys) {
    const isPlain = /^[\x20-\x7e]*$/.test(settings.get(key) ?? '');
    if (isPlain) continue;
    // The server is serving, so the folders are listed without blocking.
    const lists = new Map<string, string[]>();
    for (const folder of spellingsOf(text, key)!.flatMap((one) => [one, path.join(one, 'version-2')]))
      lists.set(folder, await fs.promises.readdir(folder).catch(() => []));
    resolved.set(key, findDataFolder(text, key, (folder) => lists.get(folder)!)!.path);
  }
  return resolved;
}
