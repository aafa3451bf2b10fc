import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { Tickets } from '@/lib/sasl/kerberos/login';
import { reloadContexts } from '@/server/transport/tls-stores';
import { WatchedKeytab } from '@/server/transport/watched-keytab';
import { app, keyStores } from '@/tests/support/chain-certificates';
import { entryOf } from '@/tests/support/kerberos-tickets';
import { removeDir, tempDir } from '@/tests/support/temp';
import { noTls } from '@/tests/support/transport';
import { until } from '@/tests/support/wait';

/** The files that a member reads again while it serves. A named pipe stalls its reader until this event loop writes to it. */

let home: string;
beforeEach(async () => void (home = await tempDir('stalled-files')));
afterEach(() => removeDir(home));

function stalled(name: string): string {
  const file = path.join(home, name);
  execFileSync('mkfifo', [file]);
  return file;
}

const storeAt = (location: string) => ({ location, password: '', type: 'PEM' }) as const;

test('reloading a trust store does not block', async () => {
  const location = stalled('trust.pem');
  const reloading = reloadContexts({ ...noTls, trustStore: storeAt(location) });
  await writeFile(location, app);
  expect((await reloading).accept.ca).toEqual([app.trim()]);
});

test('a reload needs tls.key only if tls.crt lacks the key', async () => {
  const keyStore = storeAt(path.join(home, 'tls.crt'));
  const reload = async () => (await reloadContexts({ ...noTls, keyStore })).accept.key;
  fs.writeFileSync(keyStore.location, keyStores.app);
  const key = await reload();
  fs.writeFileSync(keyStore.location, app);
  await expect(reload()).rejects.toThrow(/cannot be read.*tls\.key/);
  fs.writeFileSync(path.join(home, 'tls.key'), String(key));
  expect(await reload()).toEqual(key);
});

test('a login does not block on a file that krb5.conf includes', async () => {
  const krb5Conf = path.join(home, 'krb5.conf');
  const included = stalled('realm.conf');
  fs.writeFileSync(krb5Conf, `include ${included}\n`);
  const secret = { kind: 'keytab', path: path.join(home, 'none.keytab') } as const;
  const login = new Tickets({ principal: 'zk', secret, krb5Conf }).granting();
  const refused = expect(login).rejects.toThrow('none.keytab cannot be read: there is no such file');
  await writeFile(included, '[libdefaults]\ndefault_realm = EXAMPLE.COM\n');
  await refused;
});

test('a new keytab is read without blocking, and used once a key is missing', async () => {
  const file = path.join(home, 'zk.keytab');
  const bytesOf = (version: number): Buffer => keytabBytes([entryOf('zookeeper/zk1', version)]);
  fs.writeFileSync(file, bytesOf(1));
  const keytab = new WatchedKeytab(file);
  const version = (isStale: boolean): number => keytab.current(isStale)[0]!.keyVersion;
  fs.renameSync(stalled('next'), file);
  expect(version(true)).toBe(1);
  const pipe = await fs.promises.open(file, 'w');
  fs.rmSync(file);
  await pipe.writeFile(bytesOf(2));
  await pipe.close();
  await until('it has the new key', () => {
    expect(version(false)).toBe(1);
    return version(true) === 2 || undefined;
  });
});
