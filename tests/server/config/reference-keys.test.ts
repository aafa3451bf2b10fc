import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadConfig } from '@/server/config/load';
import { removeDir, tempDir } from '@/tests/support/temp';
import { referenceKeys } from '@/tests/support/reference-keys';

const { fileKeys, tls, plain, clients, withoutMeaning, refused } = referenceKeys;
const properties = [...referenceKeys.properties, ...referenceKeys.undocumented];

// Every key that ZooKeeper 3.10 documents or reads is known here, in zoo.cfg and as a Java property.
let home: string;
beforeEach(async () => void (home = await tempDir('keys')));
afterEach(async () => removeDir(home));

function warningsOf(
  lines: readonly string[],
  jvmFlags: readonly string[],
  about = 'not a known setting',
): readonly string[] {
  const file = path.join(home, 'zoo.cfg');
  const least = [`dataDir=${path.join(home, 'data')}`, 'clientPort=2181'];
  fs.writeFileSync(file, [...least, ...lines].join('\n'));
  const { warnings } = loadConfig([file], { SERVER_JVMFLAGS: jvmFlags.join(' ') });
  return warnings.filter((warning) => warning.includes(about));
}

test('every ZooKeeper key is recognized in zoo.cfg', () => {
  expect(warningsOf([...fileKeys, ...properties], [])).toEqual([]);
});

test('warns at startup about exactly the keys that have no effect', () => {
  const named = warningsOf([...fileKeys, ...properties], [], 'has no meaning for this server');
  expect(named.map((warning) => warning.split(' ')[0]).sort()).toEqual([...withoutMeaning].sort());
});

test('recognizes client-side properties and warns that they have no effect', () => {
  const flags = clients.map((pair) => `-Dzookeeper.${pair}`);
  expect(warningsOf([], flags)).toEqual([]);
  expect(warningsOf([], flags, 'has no meaning for this server')).toHaveLength(clients.length);
});

test.each([
  ['snapcount=5', 'snapCount'],
  ['admin.serverport=5', 'admin.serverPort'],
  ['autopurge.purgeinterval=5', 'autopurge.purgeInterval'],
  ['requestThrottleLimit=5', 'request_throttle_max_requests'],
])('ignores %s and suggests the correct name', (line, meant) => {
  expect(warningsOf([line], [])).toEqual([
    `${line.split('=')[0]} is not a known setting; it is ignored. Did you mean ${meant}?`,
  ]);
});

test('recognizes every system property by its full name', () => {
  const prefixed = properties.map((pair) => `-Dzookeeper.${pair}`);
  expect(warningsOf([], [...prefixed, ...plain.map((pair) => `-D${pair}`)])).toEqual([]);
});

test('recognizes every TLS key, for the client port and for the quorum', () => {
  const lines = ['ssl.', 'ssl.quorum.'].flatMap((prefix) => tls.map((pair) => `${prefix}${pair}`));
  expect(warningsOf(lines, [])).toEqual([]);
  expect(
    warningsOf(
      [],
      lines.map((line) => `-Dzookeeper.${line}`),
    ),
  ).toEqual([]);
});

test.each(refused)('rejects %s and suggests what to do instead', (line) => {
  const [key, value] = line.split('=');
  expect(() => warningsOf([line], [])).toThrow(
    new RegExp(`${key}=${value}: .*(remove it|set it|use |must be 3)`),
  );
});

test('warns about keys that ZooKeeper does not have', () => {
  expect(warningsOf(['snapcount=5'], ['-Dzookeeper.maxClients=1'])).toHaveLength(2);
});
