import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as kerberosRoute from '@/app/api/clusters/[cluster]/kerberos/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { ZooKeeperClient } from '@/lib/client/client';
import { Tickets, type KerberosLogin } from '@/lib/sasl/kerberos/login';
import { parsePrincipal } from '@/lib/sasl/kerberos/principal';
import { defaultNaming } from '@/lib/sasl/kerberos/service-names';
import { GssapiClient } from '@/lib/sasl/gssapi';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { runToEnd, startChild } from '../support/child';
import { callRoute, cluster, startServices } from '../support/console-host';
import { krb5Section } from '../support/jaas-krb5';
import { startKdc, type Kdc } from '../support/kdc';
import { apacheCliCommand, memberKinds, root, startMember, type Member } from '../support/member';
import { runKazoo } from '../support/python';
import { Stage } from '../support/stage';
import { until } from '../support/wait';

/** Tests Kerberos logins of kazoo, Apache's shell, our zkCli and the console's client, against Apache's server and ours. */

let kdc: Kdc;
const at = (name: string): string => path.join(kdc.dir, name);
const members: Partial<Record<(typeof memberKinds)[number], Member>> = {};

beforeAll(async () => {
  kdc = await startKdc();
  const ann = await kdc.keytab('ann', 'ann');
  await writeFile(at('client.conf'), krb5Section('Client', ann, 'ann'));
  await kdc.keytab('short', 'short');
  await kdc.keytab('old', 'old');
  await kdc.admin('modprinc -maxlife 8sec short', 'addprinc -randkey hbase/h1');
  const service = await kdc.keytab('service', 'zookeeper/localhost');
  await writeFile(at('server.conf'), krb5Section('Server', service, 'zookeeper/localhost@EXAMPLE.COM'));
  await runToEnd('/usr/bin/kinit', ['-k', '-t', ann, 'ann'], { env: kdc.env });
  const started = memberKinds.map(async (kind) => {
    members[kind] = await startMember(kind, {
      config: {
        'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
        sessionRequireClientSASLAuth: true,
        'kerberos.removeHostFromPrincipal': true,
        'kerberos.removeRealmFromPrincipal': true,
      },
      flags: [`-Djava.security.auth.login.config=${at('server.conf')}`, ...kdc.flags],
    });
  });
  await Promise.all(started);
});
afterAll(async () => {
  await Promise.all(Object.values(members).map((member) => member.stop()));
  await kdc?.stop();
});

const addressOf = (kind: (typeof memberKinds)[number]): string => `localhost:${members[kind]!.port}`;

describe.each(memberKinds)('against %s', (kind) => {
  test('kazoo logs in', async () => {
    const output = await runKazoo('gssapi.py', [addressOf(kind)], kdc.env);
    expect(output).toContain("mine: b'kazoo'");
  });

  test('Apache’s shell logs in', async () => {
    const [java, ...args] = apacheCliCommand(addressOf(kind), ['whoami']);
    const flags = [`-Djava.security.auth.login.config=${at('client.conf')}`, ...kdc.flags];
    expect(await runToEnd(java, [...flags, ...args], { timeoutMs: 60_000 })).toContain('sasl: ann');
  });

  test('zkCli logs in with the same flags as Apache’s shell', async () => {
    const flags = [`-Djava.security.auth.login.config=${at('client.conf')}`, ...kdc.flags];
    const child = startChild(path.join(root, 'server/bin/zkCli'), ['-server', addressOf(kind), 'whoami'], {
      env: { CLIENT_JVMFLAGS: flags.join(' ') },
    });
    await child.exited;
    expect(child.output()).toContain('sasl: ann');
  });

  test('the console logs in with a keytab', async () => {
    const naming = { ...defaultNaming, principal: 'zookeeper/localhost' };
    const kerberos = { principal: 'ann@EXAMPLE.COM', login: keytabLogin('ann'), naming };
    const host = startServices([cluster(`kerberos-${kind}`, [members[kind]!.port], { kerberos })]);
    try {
      const entry = { scheme: 'auth', id: '', permissions: ['READ', 'DELETE'] } as const;
      const body = { path: '/of-ann', data: null, mode: 'persistent', acl: [entry] } as const;
      expect((await callRoute(node.POST, 'POST', `kerberos-${kind}`, { body })).status).toBe(200);
      const read = await callRoute(node.GET, 'GET', `kerberos-${kind}`, { query: { path: '/of-ann' } });
      expect(read.body.acl).toEqual([{ ...entry, scheme: 'sasl', id: 'ann' }]);
      const { body: test } = await callRoute(kerberosRoute.POST, 'POST', `kerberos-${kind}`);
      expect(test.steps).toHaveLength(6);
      expect(test.steps.at(-1)).toMatchObject({ kind: 'login', isPassed: true });
    } finally {
      await host.stop();
    }
  });

  test('an expired ticket affects neither the session nor the next connection', async () => {
    const sasl = new KerberosClient(keytabLogin('short'), defaultNaming);
    const client = clientOf(kind, sasl);
    const me = { scheme: 'sasl', id: 'short' };
    client.connect();
    expect((await client.whoAmI()).value).toContainEqual(me);
    const { sessionId } = client.status;
    const { endTime } = await sasl.tickets.granting();
    await until('the ticket has ended', () => (Date.now() / 1000 > endTime ? true : undefined));
    expect((await client.whoAmI()).value).toContainEqual(me);
    expect(client.status.sessionId).toBe(sessionId);
    await members[kind]!.kill();
    await members[kind]!.restart();
    await until('it is connected again', async () => {
      const { value } = await client.whoAmI();
      return value.some(({ id }) => id === me.id) ? true : undefined;
    });
    await client.close();
    sasl.close();
  });
});

const keytabLogin = (principal: string): KerberosLogin => ({
  principal,
  secret: { kind: 'keytab', path: at(`keytabs/${principal}.keytab`) },
  krb5Conf: kdc.krb5Conf,
});

const clientOf = (kind: (typeof memberKinds)[number], sasl: KerberosClient): ZooKeeperClient =>
  new ZooKeeperClient({
    connection: { members: [{ host: 'localhost', port: members[kind]!.port }], chroot: '' },
    sessionTimeoutMs: 20_000,
    sasl,
  });

const tokenOf = async (tickets: Tickets, service: string): Promise<Buffer> =>
  new GssapiClient(await tickets.ticketFor(parsePrincipal(service, 'EXAMPLE.COM')!)).start();

/** Sends each token on its own connection, and returns the server's log lines for them. */
async function refusalsOf(
  member: Member,
  tokens: readonly Buffer[],
  count: number,
): Promise<readonly string[]> {
  const stage = new Stage(member.port);
  for (const [index, token] of tokens.entries()) {
    await stage.socket(`${index}`);
    await stage.handshake(`${index}`, { readOnly: false });
    await stage.call(`${index}`, 'sasl', { token });
  }
  stage.leave();
  return until('the log has a line for each', () => {
    const lines = member.child.output().match(/A client is not authenticated by SASL: [^"\n]*/g) ?? [];
    return lines.length >= count ? lines : undefined;
  });
}

test('rejects a replayed token and a ticket for another service, and logs the reasons', async () => {
  const tickets = new Tickets(keytabLogin('ann'));
  const good = await tokenOf(tickets, 'zookeeper/localhost');
  const refusals = await refusalsOf(members.zoodeck!, [good, good, await tokenOf(tickets, 'hbase/h1')], 2);
  tickets.close();
  expect(refusals[0]).toContain('the token of ann@EXAMPLE.COM was used before (a replay).');
  expect(refusals[1]).toContain(
    'its ticket is for hbase/h1@EXAMPLE.COM, and this server is zookeeper/localhost@EXAMPLE.COM.',
  );
});

test('rejects an expired ticket, and one for a key that the keytab does not have yet', async () => {
  const service = await kdc.keytab('strict', 'zookeeper/strict');
  await writeFile(at('strict.conf'), krb5Section('Server', service, 'zookeeper/strict'));
  // The clocks agree here, so allow almost no skew. A ticket is then rejected as soon as it expires.
  const conf = await readFile(kdc.krb5Conf, 'utf8');
  await writeFile(at('strict-krb5.conf'), conf.replace('[libdefaults]', '[libdefaults]\n clockskew = 1'));
  const flags = [
    `-Djava.security.auth.login.config=${at('strict.conf')}`,
    `-Djava.security.krb5.conf=${at('strict-krb5.conf')}`,
  ];
  const member = await startMember('zoodeck', { flags });
  try {
    const short = new Tickets(keytabLogin('short'));
    const credential = await short.ticketFor(parsePrincipal('zookeeper/strict', 'EXAMPLE.COM')!);
    short.close();
    await until('the ticket is old', () => (Date.now() / 1000 > credential.endTime + 2 ? true : undefined));
    const [old] = await refusalsOf(member, [new GssapiClient(credential).start()], 1);
    expect(old).toMatch(/the ticket of short@EXAMPLE\.COM expired at 20.* UTC, \d+ s ago\./);
    await kdc.admin('cpw -randkey zookeeper/strict');
    const tickets = new Tickets(keytabLogin('ann'));
    const newer = await tokenOf(tickets, 'zookeeper/strict');
    tickets.close();
    const [, wrong] = await refusalsOf(member, [newer], 2);
    expect(wrong).toMatch(
      /needs the key of zookeeper\/strict@EXAMPLE\.COM in version 2 \(aes.*strict\.keytab has version 1 /,
    );
  } finally {
    await member.stop();
  }
});

describe('zoodeck kerberos test', () => {
  const run = async (...more: string[]): Promise<{ code: number | string; output: string }> => {
    const args = [path.join(root, 'lib/launch/start.mjs'), 'kerberos', 'test', '--krb5-conf', kdc.krb5Conf];
    const child = startChild(process.execPath, [...args, '--connect', addressOf('apache'), ...more], {
      cwd: kdc.dir,
    });
    return { code: await child.exited, output: child.output() };
  };

  test('checks each step from the keytab to the identity', async () => {
    const { code, output } = await run('--keytab', at('keytabs/ann.keytab'));
    const titles = output.match(/^(ok|FAILED) .*?(?=: [^:]*$|: )/gm);
    expect(titles).toHaveLength(6);
    expect(output).toContain('has the key of ann@EXAMPLE.COM in version 1 (aes256-cts-hmac-sha1-96');
    expect(output).toContain('The member knows this client as sasl:ann; use that in ACLs');
    expect(code).toBe(0);
  });

  test('fails if the KDC does not know the service, and shows the principal and its origin', async () => {
    const { code, output } = await run('--keytab', at('keytabs/ann.keytab'), '--service', 'zk');
    expect(output).toMatch(
      /FAILED {2}localhost:\d+: Ticket: the KDC of EXAMPLE\.COM has no service zk\/localhost@EXAMPLE\.COM.*; localhost has the address \S+, whose reverse lookup gives/,
    );
    expect(code).toBe(1);
  });

  test('fails if the KDC no longer has the keytab’s key', async () => {
    await kdc.admin('cpw -randkey old');
    const { code, output } = await run('--keytab', at('keytabs/old.keytab'));
    expect(output).toMatch(
      /FAILED {2}KDC and clock: the key of old@EXAMPLE\.COM in the KDC does not match the one in .* version 1/,
    );
    expect(code).toBe(1);
  });
});
