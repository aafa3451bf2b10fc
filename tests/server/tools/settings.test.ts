import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clientSasl } from '@/server/tools/cli/client-tls';
import { locateServer } from '@/server/tools/server-process';
import { removeDir, tempDir } from '../../support/temp';

/** The settings that zkServer and zkCli read themselves. */

let home: string;
beforeAll(async () => void (home = await tempDir('tool-settings')));
afterAll(() => removeDir(home));

function file(name: string, text: string): string {
  fs.writeFileSync(path.join(home, name), text);
  return path.join(home, name);
}

function located(lines: string, env: Record<string, string> = {}) {
  file('myid', '1');
  const config = file('zoo.cfg', `dataDir=${home}\nssl.keyStore.location=/server.pem\n${lines}`);
  const { host, clientPort, keyStore } = locateServer(config, env);
  return [host, clientPort, keyStore?.location];
}

test('zkServer status finds a secure port in the server’s own line, and prefers a plain one', () => {
  const line = 'server.1=h:1:2;;127.0.0.1:2281';
  expect(located(line)).toEqual(['127.0.0.1', 2281, '/server.pem']);
  expect(located(`dynamicConfigFile=${file('dynamic', 'server.1=h:1:2;;[::]:2281')}`)).toEqual([
    'localhost',
    2281,
    '/server.pem',
  ]);
  expect(located(line, { CLIENT_JVMFLAGS: '-Dzookeeper.ssl.keyStore.location=/client.pem' })[2]).toBe(
    '/client.pem',
  );
  expect(located(`${line}\nclientPort=2181`)).toEqual(['localhost', 2181, undefined]);
  expect(located('server.1=h:1:2')[1]).toBeNull();
});

test('zkCli does not log in with a password in FIPS mode', () => {
  const jaas = file(
    'jaas',
    'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="ann" password="x"; };',
  );
  const CLIENT_JVMFLAGS = `-Djava.security.auth.login.config=${jaas}`;
  const refusal = 'fips-mode=true rules out DIGEST-MD5';
  expect(clientSasl(null, { CLIENT_JVMFLAGS })).toEqual({ username: 'ann', password: 'x' });
  expect(() => clientSasl(null, { CLIENT_JVMFLAGS, JVMFLAGS: '-Dzookeeper.fips-mode=true' })).toThrow(
    refusal,
  );
  expect(() => clientSasl(file('client.cfg', 'zookeeper.fips-mode=TRUE'), { CLIENT_JVMFLAGS })).toThrow(
    refusal,
  );
});
