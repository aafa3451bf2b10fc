import type { ServerConfig } from '@/server/config/server-config';
import { environment } from './environment';

/** The AdminServer masks passwords in the settings. Apache shows them to anyone who can reach the port. */

const secretKey = /(password|passwd|superDigest)$/i;
const hidden = '***';

/** Returns zoo.cfg as it was at startup, with passwords masked. Null if there was no file. */
export function maskedConfigText({ fileText }: ServerConfig): string | null {
  const line = /^([ \t]*([^\s=:#!]+)[ \t]*[=:][ \t]*)(.+)$/gm;
  return (
    fileText?.replace(line, (whole, head: string, key: string) =>
      secretKey.test(key) ? `${head}${hidden}` : whole,
    ) ?? null
  );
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
