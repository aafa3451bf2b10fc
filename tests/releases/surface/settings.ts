import { readdirSync } from 'node:fs';
import path from 'node:path';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';
import { tlsKeys } from '@/server/config/tls-keys';
import { root } from '../../support/project-files.ts';

/** The settings and defaults that no schema has. */

export function resolvedConsole(
  text: string,
  env: Record<string, string> = {},
): ReturnType<typeof resolveConfig> {
  const file = { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) };
  return resolveConfig({ options: {}, env, file, readText: () => '', absolutePath: (name) => name });
}

/** Reads the tables `…Keys` and the functions `…Defaults` of zoo.cfg. */
export async function serverSettings(): Promise<{ keys: Set<string>; defaults: object }> {
  const folder = path.join(root, 'server/config');
  const keys = new Set(Object.keys({ ...tlsKeys('ssl.'), ...tlsKeys('ssl.quorum.') }));
  const defaults: Record<string, unknown> = {};
  for (const file of readdirSync(folder).filter((name) => name.endsWith('-keys.ts')))
    for (const [name, value] of Object.entries<object>(await import(path.join(folder, file)))) {
      if (name.endsWith('Keys')) for (const key of Object.keys(value)) keys.add(key);
      if (name.endsWith('Defaults') && typeof value === 'function')
        defaults[name.replace('Defaults', '')] = value(null);
    }
  return { keys, defaults };
}
