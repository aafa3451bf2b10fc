import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { Lock } from '@/lib/recipes/lock';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { loadKeytab } from '@/lib/sasl/kerberos/sources';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { verify } from '@/server/tools/data/verify';
import { issuingJks, keyStores } from '../support/chain-certificates';
import { handshake, request } from '../support/client-frames';
import { mntr } from '../support/four-letter';
import { krb5Section } from '../support/jaas-krb5';
import { startKdc, type Kdc } from '../support/kdc';
import { principal } from '../support/kerberos-tickets';
import { memberKinds, startMember, type Member } from '../support/member';
import { freePort } from '../support/ports';
import { RawConnection } from '../support/raw-connection';
import { startTcpProxy } from '../support/tcp-proxy';

/** Apache's server and ours with the same trust store, keytab and authentication providers. Apache's JVM has no UTF-8 locale. */

type Server = Member & { readonly securePort: number };

const long = { timeout: 60_000 };
const service = 'zookeeper/127.0.0.1';
let kdc: Kdc;
let keytab: string;
let apache: Server;
let ours: Server;

beforeAll(async () => {
  kdc = await startKdc();
  const file = async (name: string, content: string | Buffer): Promise<string> => {
    await writeFile(path.join(kdc.dir, name), content);
    return path.join(kdc.dir, name);
  };
  keytab = await kdc.keytab('all', 'app', service);
  await kdc.admin(`modprinc -kvno 3 ${service}`);
  const renumbered = await file(
    'renumbered',
    keytabBytes(loadKeytab(keytab).map((one) => ({ ...one, keyVersion: 1 }))),
  );
  const jaas = await file('jaas', krb5Section('Server', renumbered, `${service}@${kdc.realm}`));
  const config = {
    ...Object.fromEntries(
      ['SASL', 'Ensemble', 'Key'].map((name, index) => [
        `authProvider.${index}`,
        `org.apache.zookeeper.server.auth.${name}AuthenticationProvider`,
      ]),
    ),
    ensembleAuthName: 'shop, shop-eu',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    secureClientPortAddress: '127.0.0.1',
    'ssl.keyStore.location': await file('key.pem', keyStores.app),
    'ssl.trustStore.location': await file('trust.jks', Buffer.from(issuingJks, 'base64')),
    'ssl.trustStore.password': 'changeit',
  };
  const flags = [`-Djava.security.auth.login.config=${jaas}`, '-Dfile.encoding=US-ASCII', ...kdc.flags];
  const starts = memberKinds.map(async (kind) => {
    const securePort = await freePort();
    const member = await startMember(kind, { config: { ...config, secureClientPort: securePort }, flags });
    return Object.assign(member, { securePort });
  });
  [apache, ours] = (await Promise.all(starts)) as [Server, Server];
});
afterAll(async () => {
  await Promise.all([apache?.stop(), ours?.stop()]);
  await kdc?.stop();
});

/** Returns Apache's result, after checking that ours is the same. */
async function onBoth<Result>(ask: (server: Server) => Promise<Result>): Promise<Result> {
  const expected = await ask(apache);
  expect(await ask(ours)).toEqual(expected);
  return expected;
}

function open(port: number, options: { sasl?: KerberosClient; key?: string } = {}): ZooKeeperClient {
  const { sasl, key } = options;
  const client = new ZooKeeperClient({
    connection: { members: [{ host: '127.0.0.1', port }], chroot: '' },
    sessionTimeoutMs: 40_000,
    connectTimeoutMs: 30_000,
    requestTimeoutMs: 60_000,
    sasl,
    credentials: key === undefined ? [] : [{ scheme: 'key', auth: Buffer.from(key) }],
  });
  client.connect();
  onTestFinished(() => client.close());
  return client;
}

function kerberos(): KerberosClient {
  const login = {
    principal: 'app',
    secret: { kind: 'keytab', path: keytab },
    krb5Conf: kdc.krb5Conf,
  } as const;
  const naming = { service: 'zookeeper', principal: null, realm: null, canonicalize: false };
  const client = new KerberosClient(login, naming);
  onTestFinished(() => client.close());
  return client;
}

/** Returns the error code of an auth packet, or null if the server closes the connection without a reply. */
async function authenticate(port: number, scheme: string, text: string | null): Promise<number | null> {
  const connection = await RawConnection.open(port);
  connection.write(handshake);
  await connection.next(long.timeout);
  const auth = text === null ? null : Buffer.from(text);
  connection.write(
    request(proto.xids.auth, ops.auth.code, proto.authPacket.encode({ type: 0, scheme, auth })),
  );
  const reply = await connection.next(long.timeout);
  connection.destroy();
  return reply?.readInt32BE(12) ?? null;
}

const outcome = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'ok',
    (error: Error) => error.message,
  );

test('a trust store with only the issuing CA admits its clients, and not those of a sibling CA', async () => {
  const admitted = await onBoth(async ({ securePort }) => {
    const names: string[] = [];
    for (const [name, store] of Object.entries(keyStores)) {
      const keys = { cert: store, key: store, rejectUnauthorized: false };
      const connection = await RawConnection.open(securePort, '127.0.0.1', long.timeout, keys).catch(
        () => null,
      );
      connection?.write(handshake);
      if (await connection?.next(long.timeout)) names.push(name);
      connection?.destroy();
    }
    return names;
  });
  expect(admitted).toEqual(['app', 'other']);
});

test('the ensemble scheme closes the connection of a client that expects another ensemble', async () => {
  const result = await onBoth(async ({ port }) => {
    const codes = [];
    for (const name of ['shop', 'shop-eu', '', null, 'Shop', ' shop-eu'])
      codes.push(await authenticate(port, 'ensemble', name));
    const figures = await mntr(port);
    const acl = [{ perms: 31, scheme: 'ensemble', id: 'shop' }];
    return {
      codes,
      counts: ['success', 'skip', 'fail'].map((name) => figures.get(`ensemble_auth_${name}`)),
      acl: await outcome(open(port).create('/ensemble', null, acl, 'persistent')),
    };
  });
  expect(result).toMatchObject({ codes: [0, 0, 0, 0, null, null], counts: ['2', '2', '2'] });
  expect(result.acl).not.toBe('ok');
});

test('the key scheme accepts multiples of the number in /key, and anything without one', async () => {
  const texts = [
    '10',
    '7',
    '-15',
    '+5',
    '0',
    '',
    null,
    ' 5',
    '5.0',
    '2147483645',
    '2147483650',
    '-2147483648',
    '１５',
    '١٧',
  ];
  const result = await onBoth(async ({ port }) => {
    const all = () => Promise.all(texts.map((text) => authenticate(port, 'key', text)));
    const plain = open(port);
    const holder = open(port, { key: '5' });
    const codes = [await all()];
    await holder.create('/key', null, [{ perms: 31, scheme: 'auth', id: '' }], 'persistent');
    codes.push(await all());
    for (const key of ['5', '0', '-1', 'five', '']) {
      await holder.setData('/key', Buffer.from(key), -1);
      codes.push(await all());
    }
    await holder.create('/named', null, [{ perms: 31, scheme: 'key', id: '5' }], 'persistent');
    const reads = [plain.getData('/key'), holder.getData('/key'), holder.getData('/named')].map(outcome);
    return {
      codes,
      reads: (await Promise.all(reads)).map((one) => one === 'ok'),
      acl: (await holder.getACL('/key')).value.acl,
    };
  });
  expect(result.codes[2]!.slice(0, 3)).toEqual([0, -115, 0]);
  expect(result).toMatchObject({ reads: [false, true, false], acl: [{ scheme: 'key', id: '' }] });
});

// This request is not sent to Apache's server, because it would crash it.
test('a key ACL without an id is invalid', async () => {
  const acl = [{ perms: 31, scheme: 'key', id: null as unknown as string }];
  await expect(open(ours.port).create('/null', null, acl, 'persistent')).rejects.toMatchObject({
    code: 'INVALIDACL',
  });
});

test('a keytab with the right key under another version accepts tickets', async () => {
  expect(await onBoth(({ port }) => outcome(open(port, { sasl: kerberos() }).exists('/')))).toBe('ok');
});

test('a lock that is released while the KDC is down goes to the next client', async () => {
  const proxy = await startTcpProxy(ours.port);
  onTestFinished(() => proxy.stop());
  const sasl = kerberos();
  const holder = open(proxy.port, { sasl });
  const held = await new Lock(holder, '/lock').acquire();
  const next = new Lock(open(ours.port), '/lock').acquire();
  const states = new Set<string>();
  holder.onStatus(({ state }) => states.add(state));
  const { sessionId } = holder.status;
  await kdc.halt();
  sasl.tickets.forget(principal(service));
  proxy.cut();
  await expect.poll(() => holder.status.fault, long).toContain('no KDC of EXAMPLE.COM answers');
  const released = held.release();
  await kdc.resume();
  await Promise.all([released, next]);
  expect([holder.status.sessionId, states.has('authFailed')]).toEqual([sessionId, false]);
});

test('data from a JVM without a UTF-8 locale verifies, also after our server writes to it', async () => {
  const findings = async (): Promise<string[]> => {
    const errors: string[] = [];
    await verify(dataLocationOf(apache.dataDir), false, ({ level, message }) => {
      if (level === 'error') errors.push(message);
    });
    return errors;
  };
  const write = async (port: number, name: string): Promise<void> => {
    const client = open(port);
    await client.create(name, Buffer.from('1'), openAcl, 'persistent');
    await client.setData('/städte', Buffer.from(name), -1);
    await client.close();
  };
  await write(apache.port, '/städte');
  await apache.halt();
  expect(await findings()).toEqual([]);
  const successor = await startMember('zoodeck', { dataDir: apache.dataDir });
  onTestFinished(() => successor.stop());
  await write(successor.port, '/städte/北京');
  expect((await mntr(successor.port)).get('digest_mismatches_count')).toBe('0');
  await successor.halt();
  expect(await findings()).toEqual([]);
});
