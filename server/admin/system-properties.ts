import { entryOffsets, isContinued, writtenKey } from '@/lib/base/properties';
import type { ServerConfig } from '@/server/config/server-config';
import { environment } from './environment';

/** The AdminServer masks passwords in the settings. Apache shows them to anyone who can reach the port. */

const secretKey = /(password|passwd|superDigest)$/i;
const hidden = '***';

/** Returns zoo.cfg as it was at startup, with passwords masked. Null if there was no file. */
export function maskedConfigText({ fileText }: Pick<ServerConfig, 'fileText'>): string | null {
  if (fileText === null) return null;
  let continuesSecret = false;
  return fileText.replace(/([^\r\n]*)(\r\n|\r|\n|$)/g, (whole, line: string, end: string) => {
    const isSecret = continuesSecret || (!/^\s*[#!]/.test(line) && secretKey.test(writtenKey(line)));
    const valueStart = continuesSecret ? 0 : entryOffsets(line).valueStart;
    continuesSecret = isSecret && isContinued(line);
    return isSecret && valueStart < line.length ? `${line.slice(0, valueStart)}${hidden}${end}` : whole;
  });
}

/** Returns the equivalents of Java's built-in system properties and the configured ones, sorted by name. */
export function systemProperties({ systemProperties: given }: ServerConfig): [key: string, value: string][] {
  const properties = new Map([
    ...environment().filter(([key]) => /^(java\.|os\.(name|arch|version)$|user\.)/.test(key)),
    ['file.separator', '/'],
    ['line.separator', '\n'],
    ['path.separator', ':'],
    ...given,
  ] as readonly (readonly [string, string])[]);
  return [...properties]
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([key, value]) => [key, secretKey.test(key) ? hidden : value]);
}
