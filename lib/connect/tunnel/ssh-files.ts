import { existsSync, readdirSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { readTextFile } from '@/lib/store/files/text-file';
import { matchesWildcard } from './wildcard';

const includeDepthMax = 16;

export const expandHome = (file: string): string => file.replace(/^~(?=$|[/\\])/, () => os.homedir());

/** Returns null if the file does not exist. */
export function readIfExists(file: string): string | null {
  try {
    return readTextFile(file).replace(/\r\n?/g, '\n');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
    throw new Error(`${file} cannot be read: ${code}`, { cause: error });
  }
}

function globFiles(pattern: string): string[] {
  const [folder, name] = [path.dirname(pattern), path.basename(pattern)];
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && matchesWildcard(name, entry.name))
    .map((entry) => `${folder}${path.sep}${entry.name}`)
    .sort();
}

/**
 * Returns the lines of a configuration, with each `Include` expanded. `applies` checks whether a `Host` or `Match` line
 * matches the host: includes in other sections are skipped.
 */
export function configLines(file: string, applies: (section: string) => boolean, depth = 0): string[] {
  if (depth > includeDepthMax)
    throw new Error(`${file} is included more than ${includeDepthMax} levels deep`);
  let section = 'Host *';
  return (readIfExists(file) ?? '').split('\n').flatMap((raw) => {
    const line = raw.trim();
    if (/^(host|match)[\s=]/i.test(line)) section = line;
    // The parser would run nslookup for this keyword, which blocks the console.
    if (/^canonicalizehostname\b/i.test(line)) return [];
    const [, names] = /^include[\s=]+(.*)/i.exec(line) ?? [];
    if (names === undefined) return [line];
    if (!applies(section)) return [];
    return [...names.matchAll(/"([^"]*)"|(\S+)/g)]
      .map(([, quoted, bare]) => expandHome(quoted ?? bare ?? ''))
      .flatMap((name) => globFiles(path.isAbsolute(name) ? name : expandHome(`~/.ssh/${name}`)))
      .flatMap((included) => [...configLines(included, applies, depth + 1), section]);
  });
}
