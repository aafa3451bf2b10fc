import { createPrivateKey } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readPassword } from '@/server/config/password-file';
import { keyOptions, readStore, trusted } from '@/server/transport/tls-stores';
import * as java from '../../support/java-stores';
import { removeDir, tempDir } from '../../support/temp';
import { clientKey, memberKey, memberPem } from '../../support/tls-certificates';

/** Stores open with the password that their creator typed. */

let home: string;
beforeAll(async () => void (home = await tempDir('stores')));
afterAll(() => removeDir(home));

const password = java.umlautPassword;
const asJavaReads = Buffer.from(password, 'utf8').toString('latin1');

function keysOf(store: string, given: string): number {
  const location = path.join(home, 'store');
  fs.writeFileSync(location, Buffer.from(store, 'base64'));
  return readStore('ssl.keyStore.location', { location, password: given, type: 'JKS' }).identities.length;
}

test.each([
  ['JKS', java.umlautJks],
  ['PKCS12', java.umlautPkcs12],
  ['PKCS12 in the older encryption', java.umlautPkcs12Old],
])('%s opens with its non-ASCII password and rejects wrong ones', (_name, store) => {
  expect(keysOf(store, password)).toBe(1);
  expect(keysOf(store, `${password} `)).toBe(1);
  for (const other of ['schlussel', 'schl', asJavaReads])
    expect(() => keysOf(store, other)).toThrow(
      'does not open with its password (ssl.keyStore.password, or its passwordPath)',
    );
});

test.each([
  ['UTF-8', Buffer.from(password)],
  ['UTF-8 with a line end', Buffer.from(`${password}\n`)],
  ['UTF-8 of Windows', Buffer.from(`\ufeff${password}\r\n`)],
  ['UTF-16', Buffer.from(`\ufeff${password}\r\n`, 'utf16le')],
])('reads a password file in %s', (_name, content) => {
  const file = path.join(home, 'password');
  fs.writeFileSync(file, content);
  expect(readPassword(file)).toBe(password);
});

test('refuses a password file in Latin-1', () => {
  const file = path.join(home, 'password');
  fs.writeFileSync(file, password, 'latin1');
  expect(() => readPassword(file)).toThrow('line 1: the text is not UTF-8; save the file as UTF-8');
});

test('keeps spaces around the password in a password file', () => {
  const file = path.join(home, 'password');
  fs.writeFileSync(file, ' two words \n\n');
  expect(readPassword(file)).toBe(' two words \n');
});

test.each([
  ['word', ['word \r\n', 'word\n\n', 'word\n  \n', 'word\r', '\nword\t\n']],
  ['word ', ['word ', 'word \n', 'word \r\n\r\n']],
  [' word', [' word \n']],
  ['word\r', ['word\r\n']],
  ['word\n', ['word\n\n']],
])('a store with the password %j opens with the files %j', (passphrase, contents) => {
  const file = path.join(home, 'password');
  const location = path.join(home, 'key.pem');
  const encryption = { type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase } as const;
  fs.writeFileSync(location, `${String(createPrivateKey(memberKey).export(encryption))}${memberPem}`);
  for (const content of contents) {
    fs.writeFileSync(file, content);
    expect(keyOptions('ssl.', { location, password: readPassword(file), type: 'PEM' }).key).toHaveLength(1);
  }
});

test('a key store named tls.crt takes its key from tls.key, unless it has one', () => {
  const store = { location: path.join(home, 'tls.crt'), password: '', type: 'PEM' } as const;
  const keyFile = path.join(home, 'tls.key');
  fs.writeFileSync(store.location, memberPem.trim());
  expect(() => keyOptions('ssl.', store)).toThrow(/cannot be read.*tls\.key/);
  expect(trusted('ssl.', store)).toEqual([memberPem.trim()]);
  fs.writeFileSync(keyFile, memberKey);
  expect(keyOptions('ssl.', store)).toEqual({ key: [memberKey], cert: [memberPem.trim()] });
  fs.writeFileSync(keyFile, clientKey);
  expect(() => keyOptions('ssl.', store)).toThrow('cannot be used');
  fs.writeFileSync(store.location, memberPem + memberKey);
  expect(keyOptions('ssl.', store).key).toEqual([memberKey]);
});
