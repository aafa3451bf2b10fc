import type { BackupDestination } from '@/lib/config/backup-destinations';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';

/** Resolves the destination `offsite` of a configuration file. `ca` is the certificate itself. */
export function destinationWith(
  { ca, ...entry }: { readonly ca?: string; readonly [key: string]: unknown },
  keys = { accessKeyId: 'KEYID', secretAccessKey: 'secret-key' },
  more: object = {},
): BackupDestination {
  const destination = {
    name: 'offsite',
    bucket: 'backups',
    ca: ca && 'ca.pem',
    accessKeyId: { secretEnv: 'KEY_ID' },
    secretAccessKey: { secretFile: 'key' },
    ...entry,
  };
  const content = parseConfigFile(
    'zoodeck.yaml',
    JSON.stringify({ backupDestinations: [destination], ...more }),
  );
  const { settings } = resolveConfig({
    options: {},
    env: { KEY_ID: keys.accessKeyId, TOKEN: 'session-token' },
    file: { name: 'zoodeck.yaml', content },
    readText: (path) => (path === 'key' ? `${keys.secretAccessKey}\n` : ca!),
    absolutePath: (path) => path,
  });
  return settings.backupDestinations![0]!;
}

/** Resolves a destination without keys. Its only variables are `env`, so those of the test's process never apply. */
export function keylessDestination(entry: object, env: Record<string, string>, ca = ''): BackupDestination {
  const text = JSON.stringify({ backupDestinations: [{ name: 'offsite', bucket: 'backups', ...entry }] });
  const file = { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) };
  const inputs = { options: {}, env, file, readText: () => ca, absolutePath: (path: string) => path };
  return resolveConfig(inputs).settings.backupDestinations![0]!;
}
