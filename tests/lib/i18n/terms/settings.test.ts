import fs from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  onlyProperties,
  refusedHere,
  settingOf,
  settings,
  unusedHere,
  type SettingId,
} from '@/lib/i18n/terms/settings';
import { ConfigError } from '@/server/config/errors';
import { parseConfig } from '@/server/config/parse';
import { referenceKeys } from '@/tests/support/reference-keys';
import { removeDir, tempDir } from '@/tests/support/temp';

// Checks that the names, defaults and notes on the bundled server in the explanations of settings match the server's
// behaviour.

const folder = path.resolve(import.meta.dirname, '../../../../server/config');

/** Returns the names of all settings in the server's own key tables. */
async function servedKeys(): Promise<string[]> {
  const files = fs.readdirSync(folder).filter((file) => file.endsWith('-keys.ts'));
  const modules = await Promise.all(
    files.map((file) => import(path.join(folder, file)) as Promise<Record<string, unknown>>),
  );
  const tables = modules.flatMap((module) => Object.values(module)).filter((value) => isTable(value));
  return tables.flatMap((table) => Object.keys(table));
}

function isTable(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((entry) => typeof entry === 'function')
  );
}

const nameOf = (pair: string): string => pair.slice(0, pair.indexOf('='));

test('every key that Zoodeck’s or Apache’s server reads has an explanation', async () => {
  const { fileKeys, properties, tls, plain, refused } = referenceKeys;
  const known = [...fileKeys, ...properties, ...plain, ...refused].map(nameOf);
  const stores = tls.flatMap((pair) => [`ssl.${nameOf(pair)}`, `ssl.quorum.${nameOf(pair)}`]);
  const served = await servedKeys();
  expect(served.length).toBeGreaterThan(100);
  const names = [...served, ...known, ...stores, 'server.1', 'group.1', 'weight.1', 'version'];
  // For the Kerberos settings, the table has only the prefix `kerberos.*`.
  const lacking = names.filter((name) => name !== 'kerberos.*' && settingOf(name) === null);
  expect([...new Set(lacking)]).toEqual([]);
});

let dataDir: string;
beforeEach(async () => {
  dataDir = await tempDir('terms');
  fs.writeFileSync(path.join(dataDir, 'myid'), '1');
});
afterEach(async () => removeDir(dataDir));

/** Returns the parsed configuration of one of three members, without the raw system properties. */
function configOf(more: Record<string, string>, properties: Record<string, string> = {}): object {
  const members = { 'server.1': 'a:1:2', 'server.2': 'b:1:2', 'server.3': 'c:1:2' };
  const least = { dataDir, clientPort: '2181', initLimit: '10', syncLimit: '5' };
  const { config } = parseConfig({
    name: 'zoo.cfg',
    file: null,
    settings: new Map(Object.entries({ ...least, ...members, ...more })),
    properties: new Map(Object.entries(properties)),
  });
  return { ...config, systemProperties: null };
}

/** Returns the configuration with one setting, given in zoo.cfg or as a Java property as its explanation says. */
const configWith = (id: SettingId, value: string): object =>
  onlyProperties.has(id) ? configOf({}, { [id]: value }) : configOf({ [id]: value });

test('every documented default matches the bundled server’s default', () => {
  const defaults = Object.values(settings).flatMap((group) => Object.entries<string | null>(group));
  // The explanations say that the bundled server has the AdminServer off and the pause monitor on. Any negative log
  // size means no limit.
  const elsewhere = new Set(['weight.N', 'admin.enableServer', 'jvm.pause.monitor', 'txnLogSizeLimitInKb']);
  const plain = configOf({});
  const wrong = defaults.filter(
    ([id, value]) =>
      value !== null && !elsewhere.has(id) && !isDeepStrictEqual(configWith(id as SettingId, value), plain),
  );
  expect(wrong).toEqual([]);
});

test('settings marked as ignored have no effect, and those marked as rejected cause an error', () => {
  const plain = configOf({});
  const used = [...unusedHere].filter((id) => !isDeepStrictEqual(configWith(id, '7'), plain));
  expect(used).toEqual([]);
  for (const id of refusedHere) expect(() => configWith(id, 'true'), id).toThrow(ConfigError);
});

test('a setting that only a Java property sets has no effect in zoo.cfg', () => {
  const plain = configOf({});
  for (const id of onlyProperties) expect(configOf({ [id]: '7' }), id).toEqual(plain);
});
