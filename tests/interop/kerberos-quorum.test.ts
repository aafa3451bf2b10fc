import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { defaultNaming } from '@/lib/sasl/kerberos/service-names';
import { krb5Section } from '../support/jaas-krb5';
import { startKdc, type Kdc } from '../support/kdc';
import { TestRecorder } from '../support/recorder';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Our members and Apache's authenticate to each other with Kerberos. */

let kdc: Kdc;
beforeAll(async () => void (kdc = await startKdc()));
afterAll(() => kdc?.stop());

test('members of both kinds accept each other and a recorder by Kerberos, but not another host', async () => {
  const keytab = await kdc.keytab('quorum', 'zkquorum/localhost', 'zkquorum/elsewhere');
  const jaas = async (name: string, principal: string): Promise<string> => {
    const file = path.join(kdc.dir, name);
    const server = krb5Section('QuorumServer', keytab, 'zkquorum/localhost@EXAMPLE.COM');
    await writeFile(file, server + krb5Section('QuorumLearner', keytab, `${principal}@EXAMPLE.COM`));
    return `-Djava.security.auth.login.config=${file}`;
  };
  const ensemble = await startEnsemble({
    kinds: ['zoodeck', 'apache', 'zoodeck'],
    hostOf: () => 'localhost',
    properties: [await jaas('members.conf', 'zkquorum/localhost'), ...kdc.flags],
    isSteady: true,
    config: {
      'quorum.auth.enableSasl': true,
      'quorum.auth.learnerRequireSasl': true,
      'quorum.auth.serverRequireSasl': true,
      'quorum.auth.kerberos.servicePrincipal': 'zkquorum/_HOST',
    },
  });
  const clients = ensemble.members.map(({ id }) => ensemble.client([id]));
  for (const [index, client] of clients.entries())
    await client.create(`/kerberos-${index}`, null, openAcl, 'persistent');
  for (const client of clients) {
    await client.sync('/');
    expect((await client.getChildren('/')).value.children).toEqual(
      expect.arrayContaining(['kerberos-0', 'kerberos-1', 'kerberos-2']),
    );
    void client.close();
  }
  const login = { principal: 'zkquorum/localhost', secret: { kind: 'keytab', path: keytab } };
  const naming = { ...defaultNaming, service: 'zkquorum' };
  const sasl = { login: { ...login, krb5Conf: kdc.krb5Conf }, naming };
  const recorder = new TestRecorder(path.join(kdc.dir, 'recorder'), { sasl });
  recorder.start();
  recorder.follow(await ensemble.leader());
  await recorder.reached(0n);
  await recorder.stop();
  // Rewrite the file for the next start, with a principal whose host is in no server line.
  const leader = await ensemble.leader();
  const first = ensemble.member(1);
  await first.halt();
  await jaas('members.conf', 'zkquorum/elsewhere');
  await first.start();
  const refusal = 'zkquorum/elsewhere@EXAMPLE.COM is not a member: no server line names the host elsewhere';
  await until('the refusal is reported', () => (leader.output().includes(refusal) ? true : undefined));
  expect(await first.role()).toBeNull();
});
