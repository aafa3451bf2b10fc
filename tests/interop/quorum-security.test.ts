import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { MixedEnsemble } from '../support/ensemble-members';
import { jaasText, serverJaasText } from '../support/jaas';
import type { MemberKind } from '../support/member';
import * as certificates from '../support/quorum-certificates';
import { removeDir, tempDir } from '../support/temp';
import { startEnsemble, untilTestEnds } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Mixed ensembles of Zoodeck and Apache members that authenticate each other. */

let home: string;
const at = (name: string): string => path.join(home, name);

beforeAll(async () => {
  home = await tempDir('quorum-security');
  await writeFile(at('ca.pem'), certificates.quorumCa);
  await writeFile(at('member.pem'), certificates.memberStore);
  await writeFile(at('member.p12'), Buffer.from(certificates.memberPkcs12, 'base64'));
  await writeFile(at('stranger.pem'), certificates.strangerStore);
  await writeFile(at('elsewhere.pem'), certificates.elsewhereStore);
  await writeFile(at('jaas.conf'), jaasText('zookeeper', 'secret') + serverJaasText({ bob: 'pw' }));
});
afterAll(() => removeDir(home));

/** Checks that a write through each running member is visible on all of them. */
async function expectOneEnsemble(ensemble: MixedEnsemble, name: string): Promise<void> {
  const running = ensemble.members.filter((member) => member.running);
  const clients = running.map(({ id }) => ensemble.client([id]));
  for (const [index, client] of clients.entries())
    await client.create(`/${name}-${index}`, Buffer.from(name), openAcl, 'persistent');
  for (const client of clients) {
    await client.sync('/');
    const { children } = (await client.getChildren('/')).value;
    expect(children.filter((child) => child.startsWith(name))).toHaveLength(running.length);
    client.close();
  }
}

/** Apache treats a PEM key as encrypted if a password is set, and treats a missing password setting as an error. */
const stores = (keyStore = 'member.pem'): Record<string, string> => ({
  'ssl.quorum.keyStore.location': at(keyStore),
  'ssl.quorum.keyStore.password': keyStore.endsWith('.p12') ? certificates.storePassword : '',
  'ssl.quorum.trustStore.location': at('ca.pem'),
  'ssl.quorum.trustStore.password': '',
});

test.each([
  ['Apache’s', ['zoodeck', 'zoodeck', 'apache']],
  ['ours', ['apache', 'apache', 'zoodeck']],
] as const)('a mixed ensemble works over TLS (leader: %s)', async (_leader, kinds) => {
  const ensemble = await startEnsemble({
    kinds,
    config: { sslQuorum: true },
    configOf: (id) => stores(id === 1 ? 'member.p12' : 'member.pem'),
  });
  expect((await ensemble.leader()).id).toBe(3);
  await expectOneEnsemble(ensemble, 'tls');
});

/** Members 2 and 3 serve with TLS. Member 1 is rejected, whichever implementation it is. */
async function expectShutOut(
  kinds: readonly [MemberKind, MemberKind, MemberKind],
  first: Record<string, string | boolean>,
  reason: RegExp,
): Promise<void> {
  const ensemble = untilTestEnds(
    await MixedEnsemble.prepare({
      kinds,
      configOf: (id) => (id === 1 ? first : { sslQuorum: true, ...stores() }),
    }),
  );
  await ensemble.member(3).start();
  await ensemble.member(2).start();
  expect(await ensemble.leader()).toBe(ensemble.member(3));
  await ensemble.member(1).start();
  await until('a refusal is reported', () => (reason.test(ensemble.member(3).output()) ? true : undefined));
  await expectOneEnsembleOf(ensemble, [2, 3]);
  expect(await ensemble.member(1).role()).toBeNull();
}

async function expectOneEnsembleOf(ensemble: MixedEnsemble, ids: readonly number[]): Promise<void> {
  const client = ensemble.client(ids);
  await client.create('/served', null, openAcl, 'persistent');
  client.close();
}

test.each(['zoodeck', 'apache'] as const)('rejects a member (%s) without TLS and logs the reason', (kind) =>
  expectShutOut(
    [kind, 'zoodeck', 'zoodeck'],
    {},
    /A connection from 127\.0\.0\.1:\d+ to port \d+ is closed: it does not speak TLS, which sslQuorum requires\./,
  ),
);

test.each([
  ['zoodeck', String.raw`its certificate \(CN=stranger\) is not trusted: `],
  // Java sends no certificate that the other side would not trust anyway.
  ['apache', 'it has no certificate'],
] as const)('rejects a member (%s) with an untrusted certificate and logs the reason', (kind, reason) =>
  expectShutOut(
    [kind, 'zoodeck', 'zoodeck'],
    { sslQuorum: true, ...stores('stranger.pem') },
    new RegExp(String.raw`A connection from 127\.0\.0\.1:\d+ to port \d+ is closed: ${reason}`),
  ),
);

test('rejects by default a member whose trusted certificate names another host', () =>
  expectShutOut(
    ['zoodeck', 'zoodeck', 'zoodeck'],
    { sslQuorum: true, ...stores('elsewhere.pem') },
    /is closed: its certificate \(.+\) names .+, not 127\.0\.0\.1/,
  ));

test('does not connect to an Apache server with an untrusted certificate', async () => {
  const ensemble = untilTestEnds(
    await MixedEnsemble.prepare({
      kinds: ['zoodeck', 'apache'],
      configOf: (id) => ({ sslQuorum: true, ...stores(id === 1 ? 'member.pem' : 'stranger.pem') }),
    }),
  );
  for (const member of ensemble.members) await member.start();
  const refusal =
    /The server dialled at 127\.0\.0\.1:\d+ failed TLS verification: its certificate \(CN=stranger\)/;
  await until('the refusal is reported', () =>
    refusal.test(ensemble.member(1).output()) ? true : undefined,
  );
  for (const member of ensemble.members) expect(await member.role()).toBeNull();
});

test('a rolling restart switches the members from plaintext to TLS', async () => {
  const ensemble = await startEnsemble({ kinds: ['zoodeck', 'apache', 'zoodeck'] });
  await expectOneEnsemble(ensemble, 'plain');
  const steps = [
    { portUnification: true, sslQuorum: false },
    { portUnification: true, sslQuorum: true },
    { portUnification: false, sslQuorum: true },
  ];
  for (const [step, lines] of steps.entries()) {
    for (const member of ensemble.members) {
      await member.halt();
      member.change({ ...lines, ...stores() });
      await member.start();
      await member.serving();
      await ensemble.allServing();
    }
    await expectOneEnsemble(ensemble, `step${step}`);
  }
});

/**
 * A client authenticates with a password on each member. A znode that it creates with the `auth` scheme gets its SASL
 * identity, and other clients cannot read it.
 */
async function expectSaslClients(ensemble: MixedEnsemble): Promise<void> {
  for (const { id, host, port } of ensemble.members) {
    const connection = { members: [{ host, port }], chroot: '' };
    const client = new ZooKeeperClient({
      connection,
      sessionTimeoutMs: 10_000,
      sasl: { username: 'bob', password: 'pw' },
    });
    client.connect();
    const path = `/own-${id}`;
    await client.create(path, null, [{ perms: 31, scheme: 'auth', id: '' }], 'persistent');
    const { acl } = (await client.getACL(path)).value;
    expect(acl).toEqual([{ perms: 31, scheme: 'sasl', id: 'bob' }]);
    client.close();
    const other = ensemble.client([id]);
    await expect(other.getData(path)).rejects.toMatchObject({ code: 'NOAUTH' });
    other.close();
  }
}

const sasl = {
  'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  'quorum.auth.enableSasl': true,
  'quorum.auth.learnerRequireSasl': true,
  'quorum.auth.serverRequireSasl': true,
};

test.each([
  ['Apache’s', ['zoodeck', 'zoodeck', 'apache'], false],
  ['ours', ['apache', 'apache', 'zoodeck'], true],
] as const)(
  'a mixed ensemble with SASL (leader: %s) rejects a member that does not authenticate',
  async (_leader, kinds, sslQuorum) => {
    const properties = [`-Djava.security.auth.login.config=${at('jaas.conf')}`];
    const ensemble = await startEnsemble({ kinds, config: { ...sasl, sslQuorum, ...stores() }, properties });
    const leader = await ensemble.leader();
    expect(leader.id).toBe(3);
    await expectOneEnsemble(ensemble, 'sasl');
    await expectSaslClients(ensemble);
    const first = ensemble.member(1);
    await first.halt();
    const quorumKeys = Object.keys(sasl).filter((key) => key.startsWith('quorum.'));
    first.change(Object.fromEntries(quorumKeys.map((key) => [key, false])));
    await first.start();
    // An Apache server with a lower ID and no authentication configured closes the connection and waits for the peer to
    // connect.
    const refusal =
      /from 127\.0\.0\.1:\d+ is closed: as server 1, it (closed the connection during authentication|does not authenticate)/;
    if (leader.kind === 'zoodeck')
      await until('the refusal is reported', () => (refusal.test(leader.output()) ? true : undefined));
    await expectOneEnsembleOf(ensemble, [2, 3]);
    expect(await first.role()).toBeNull();
  },
);
