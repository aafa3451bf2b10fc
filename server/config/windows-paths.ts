import fs from 'node:fs';
import { entryOffsets, parseProperties, writtenKey } from '@/lib/base/properties';

/**
 * Finds the paths that Windows users write into zoo.cfg, but that do not survive Java's syntax. `C:\zk\data` becomes
 * `C:zkdata`, which is relative to the current folder. A server would find other data at each start, and `zkServer stop`
 * no pid file. Reading the line literally could hide the data that Apache's server has kept under the other name.
 */

const pathKey = /(dir|file|path|location)$/i;
/** Programs that write such files escape these characters on purpose. */
const intendedEscape = /\\([\\:=#! ]|u[0-9a-fA-F]{4})/g;
/** Two Chinese characters in GBK, which are read as four of Latin-1. */
const garbled = /[\x81-\xff]{4}/;

/** Returns the value as Java reads it, or null if Java rejects the line. */
function valueOf(line: string): string | null {
  try {
    return [...parseProperties(line).values()][0]!.trim();
  } catch {
    return null;
  }
}

function faultIn(line: string, exists: (file: string) => boolean): string | null {
  const key = writtenKey(line);
  if (/^[#!]/.test(key) || !pathKey.test(key)) return null;
  const written = line.slice(entryOffsets(line).valueStart).trim();
  const value = valueOf(line);
  // A server has used this path before, so it must keep starting.
  if (value !== null && exists(value)) return null;
  if (garbled.test(written))
    return `${key}=${written} is garbled, because the file is not in UTF-8. Save it as UTF-8.`;
  // Explorer's "Copy as path" adds them.
  const unquoted = written.replace(/^"(.*)"$/, '$1');
  const slashed = unquoted.replaceAll('\\:', ':').replace(/(?!^)\\+|^\\/g, '/');
  if (unquoted !== written)
    return `${key}=${written} has quotes, which this file does not use. Write ${key}=${slashed}`;
  if (/\\./.test(written.replace(intendedEscape, '')))
    return `${key}=${written} is not read as written, because \\ is an escape character in this file. Write ${key}=${slashed}`;
  // Tutorials put their folders on D:.
  const drive = /^[a-z]:/i.exec(value ?? '')?.[0];
  if (drive === undefined || !key.endsWith('Dir') || exists(`${drive}/`)) return null;
  return `${key}=${written} needs the drive ${drive}, which does not exist. Choose another folder.`;
}

/** Returns an error message for each such line of a zoo.cfg. Other systems have none. */
export function windowsPathFaults(
  text: string,
  platform: string = process.platform,
  exists: (file: string) => boolean = fs.existsSync,
): string[] {
  if (platform !== 'win32') return [];
  const lines = text.split(/\r\n|\n|\r/);
  const keys = lines.map(writtenKey);
  return lines.flatMap((line, index) => {
    // If a key appears twice, the later line wins.
    const fault = keys.lastIndexOf(keys[index]!) === index ? faultIn(line, exists) : null;
    return fault === null ? [] : [`Line ${index + 1}: ${fault}`];
  });
}
