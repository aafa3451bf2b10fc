import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { kerberosEntry, kerberosSettingsOf, type KerberosSettings } from '@/lib/config/kerberos-schema';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { readFileSync } from 'node:fs';
import { entryOf } from '../../support/kerberos-tickets';
import { removeDir, tempDir } from '../../support/temp';

/** The `kerberos:` settings of a cluster: the accepted values and the errors for unusable files. */

let home: string;
const at = (name: string): string => path.join(home, name);

beforeAll(async () => {
  home = await tempDir('kerberos-config');
  await writeFile(at('krb5.conf'), '[libdefaults]\ndefault_realm = EXAMPLE.COM\n');
  await writeFile(at('one.keytab'), keytabBytes([entryOf('console')]));
  await writeFile(at('two.keytab'), keytabBytes([entryOf('console'), entryOf('hbase/h1')]));
  const krb5 = 'com.sun.security.auth.module.Krb5LoginModule required';
  await writeFile(
    at('jaas.conf'),
    `Client { ${krb5} useKeyTab=true keyTab="${at('two.keytab')}" principal="hbase/h1"; };
Prompting { ${krb5}; };
Digest { org.apache.zookeeper.server.auth.DigestLoginModule required username="a" password="b"; };`,
  );
});
afterAll(() => removeDir(home));

function settingsOf(entry: object): ReturnType<typeof kerberosSettingsOf> {
  const parsed = kerberosEntry.parse({ krb5Conf: 'krb5.conf', ...entry });
  return kerberosSettingsOf(parsed, { absolutePath: at, readText: (name) => readFileSync(at(name), 'utf8') });
}

test('a ticket cache that is being replaced keeps its principal, so that the session is not renewed', () => {
  const paths = { absolutePath: at, readText: () => '' };
  const entryFor = (ticketCache: string) => kerberosEntry.parse({ ticketCache });
  const settings = kerberosSettingsOf(entryFor('gone'), paths) as KerberosSettings;
  const last = { ...settings, principal: 'ann@EXAMPLE.COM' };
  expect(kerberosSettingsOf(entryFor('gone'), paths, last)).toEqual(last);
  expect(kerberosSettingsOf(entryFor('other'), paths, last)).toMatchObject({ principal: 'the ticket cache' });
});

test('reads the console’s principal from a keytab or a Java JAAS file', () => {
  expect(settingsOf({ keytab: 'one.keytab' })).toMatchObject({
    principal: 'console@EXAMPLE.COM',
    naming: { service: 'zookeeper', principal: null, realm: null, canonicalize: null },
  });
  expect(settingsOf({ jaas: 'jaas.conf' })).toMatchObject({
    principal: 'hbase/h1@EXAMPLE.COM',
    login: { secret: { kind: 'keytab', path: at('two.keytab') } },
  });
});

test.each([
  [{ keytab: 'two.keytab' }, /has keys of console@EXAMPLE\.COM, hbase\/h1@EXAMPLE\.COM: name one of them/],
  [{ keytab: 'gone.keytab' }, /the keytab .*gone\.keytab cannot be read: there is no such file/],
  [{ keytab: 'krb5.conf' }, /cannot be read: it is not a keytab/],
  [
    { keytab: 'one.keytab', principal: 'eve' },
    /has no key of eve@EXAMPLE\.COM, only of console@EXAMPLE\.COM/,
  ],
  [{ keytab: 'one.keytab', krb5Conf: 'gone.conf' }, /gone\.conf cannot be read/],
  [{ jaas: 'jaas.conf', section: 'Server' }, /has no section Server/],
  [{ jaas: 'jaas.conf', section: 'Prompting' }, /needs useKeyTab=true/],
  [{ jaas: 'jaas.conf', section: 'Digest' }, /for a password, set sasl instead/],
  [{ jaas: 'gone.conf' }, /gone\.conf cannot be read \(ENOENT\)/],
])('rejects %j with an explanation', (entry, sentence) => {
  expect(settingsOf(entry)).toMatch(sentence);
});

test('requires exactly one login method', () => {
  expect(kerberosEntry.safeParse({}).success).toBe(false);
  expect(kerberosEntry.safeParse({ keytab: 'a', ticketCache: true }).success).toBe(false);
});
