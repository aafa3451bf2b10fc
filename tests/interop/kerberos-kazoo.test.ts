import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MixedEnsemble } from '../support/ensemble-members';
import { krb5Section } from '../support/jaas-krb5';
import { startKdc, type Kdc } from '../support/kdc';
import { runKazoo } from '../support/python';

// These are the names that kazoo's tests expect.
let kdc: Kdc;
let ensemble: MixedEnsemble;
beforeAll(async () => {
  kdc = await startKdc({ realm: 'KAZOOTEST.ORG' });
  await kdc.keytab('client', 'client');
  const principal = 'zookeeper/127.0.0.1';
  const jaas = path.join(kdc.dir, 'jaas.conf');
  await writeFile(
    jaas,
    krb5Section('Server', await kdc.keytab('server', principal), `${principal}@KAZOOTEST.ORG`),
  );
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'zoodeck', 'zoodeck'],
    isSteady: true,
    config: { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' },
    properties: [`-Djava.security.auth.login.config=${jaas}`, ...kdc.flags],
  });
});
afterAll(async () => {
  await ensemble?.stop();
  await kdc?.stop();
});

test('kazoo’s own Kerberos tests pass on three of our members', async () => {
  const addresses = ensemble.members.map(({ address }) => address);
  const env = { ...kdc.env, KRB5_TEST_ENV: path.join(kdc.dir, 'keytabs') };
  expect(await runKazoo('own_kerberos.py', addresses, env)).toContain('passed: 2');
});
