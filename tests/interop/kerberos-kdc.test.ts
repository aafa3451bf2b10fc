import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Acceptor } from '@/lib/sasl/kerberos/acceptor';
import { encryptionTypes } from '@/lib/sasl/kerberos/encryption';
import { KdcClient, passwordSecret } from '@/lib/sasl/kerberos/kdc-client';
import { kdcLink } from '@/lib/sasl/kerberos/kdc-link';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { keytabSecret, Tickets } from '@/lib/sasl/kerberos/login';
import { formatPrincipal, parsePrincipal } from '@/lib/sasl/kerberos/principal';
import { loadKeytab, loadKrb5Conf, loadTicketCache } from '@/lib/sasl/kerberos/sources';
import { GssapiClient, GssapiServer } from '@/lib/sasl/gssapi';
import { runToEnd } from '../support/child';
import { startKdc, type Kdc } from '../support/kdc';

/** Tests the exchanges with MIT's KDC, and checks our file formats against MIT's tools. */

let kdc: Kdc;
let console_: string;
let service: string;
const principal = (text: string) => parsePrincipal(text, 'EXAMPLE.COM')!;

beforeAll(async () => {
  kdc = await startKdc();
  console_ = await kdc.keytab('console', 'console');
  service = await kdc.keytab('service', 'zookeeper/localhost');
  await kdc.admin('addprinc -pw secret ann', 'addprinc -pw new-one old');
});
afterAll(() => kdc?.stop());

const tickets = (path: string, principal: string | null = null): Tickets =>
  new Tickets({ principal, secret: { kind: 'keytab', path }, krb5Conf: kdc.krb5Conf });

test('a keytab gets a service ticket, and client and service authenticate each other', async () => {
  const own = tickets(console_);
  const credential = await own.ticketFor(principal('zookeeper/localhost'));
  expect(formatPrincipal(credential.client)).toBe('console@EXAMPLE.COM');
  expect(own.answeredBy).toBe(`127.0.0.1:${kdc.port} over UDP`);
  const entries = loadKeytab(service);
  const acceptor = new Acceptor({
    entries: () => entries,
    principal: null,
    name: service,
    clockSkewSeconds: 300,
  });
  const client = new GssapiClient(credential);
  const server = new GssapiServer(acceptor);
  let said: Buffer = client.start();
  for (;;) {
    const move = server.step(said);
    if ('fault' in move) throw new Error(move.fault);
    if (move.answer === null) {
      expect(formatPrincipal(move.client!)).toBe('console@EXAMPLE.COM');
      break;
    }
    said = client.respond(move.answer);
  }
  expect(client.isDone).toBe(true);
  own.close();
});

test.each(encryptionTypes)('a password gets a ticket with $name, over TCP too', async ({ id }) => {
  const config = { ...loadKrb5Conf(kdc.krb5Conf), types: [id], udpBytesMax: id % 2 === 0 ? 0 : 1465 };
  const client = new KdcClient(kdcLink(() => config));
  const ann = principal('ann');
  const wishes = { types: [id], seconds: 600, renewSeconds: 3600 };
  const first = await client.login(ann, passwordSecret(ann, 'secret', [id]), wishes);
  expect(first.key.type).toBe(id);
  expect(client.answeredBy).toContain(id % 2 === 0 ? 'TCP' : 'UDP');
  const later = await client.renew(first, wishes);
  expect(later.renewTill).toBe(first.renewTill);
  await expect(client.login(ann, passwordSecret(ann, 'wrong', [id]), wishes)).rejects.toThrow(
    /the key of ann@EXAMPLE\.COM in the KDC does not match the one in the password/,
  );
});

test('KDC errors name the principal or service that was requested', async () => {
  await expect(tickets(console_).ticketFor(principal('zookeeper/10.0.0.5'))).rejects.toThrow(
    'the KDC of EXAMPLE.COM has no service zookeeper/10.0.0.5@EXAMPLE.COM',
  );
  const file = path.join(kdc.dir, 'eve.keytab');
  const [entry] = loadKeytab(console_);
  await writeFile(file, keytabBytes([{ ...entry!, principal: principal('eve') }]));
  await expect(tickets(file).granting()).rejects.toThrow(
    'the KDC of EXAMPLE.COM does not know eve@EXAMPLE.COM',
  );
  const old = path.join(kdc.dir, 'old.keytab');
  await writeFile(old, keytabBytes([{ ...entry!, principal: principal('old') }]));
  await expect(tickets(old).granting()).rejects.toThrow(
    /the key of old@EXAMPLE\.COM in the KDC does not match the one in the keytab .*old\.keytab, which has version 1 \(aes/,
  );
  expect(() => keytabSecret(console_, 'nobody', 'EXAMPLE.COM')).toThrow(
    `the keytab ${console_} has no key of nobody@EXAMPLE.COM, only of console@EXAMPLE.COM`,
  );
});

test('MIT reads our keytab, and we read its ticket cache', async () => {
  const file = path.join(kdc.dir, 'copied.keytab');
  await writeFile(file, keytabBytes(loadKeytab(console_)));
  await runToEnd('/usr/bin/kinit', ['-k', '-t', file, 'console'], { env: kdc.env });
  await runToEnd('/usr/bin/kvno', ['zookeeper/localhost'], { env: kdc.env });
  const cache = loadTicketCache(kdc.env.KRB5CCNAME!);
  expect(formatPrincipal(cache.principal)).toBe('console@EXAMPLE.COM');
  expect(cache.credentials.map((one) => formatPrincipal(one.service))).toEqual([
    'krbtgt/EXAMPLE.COM@EXAMPLE.COM',
    'zookeeper/localhost@EXAMPLE.COM',
  ]);
  const secret = { kind: 'cache', path: kdc.env.KRB5CCNAME! } as const;
  const own = new Tickets({ principal: null, secret, krb5Conf: kdc.krb5Conf });
  expect((await own.ticketFor(principal('zookeeper/localhost'))).ticket.length).toBeGreaterThan(100);
  own.close();
});

test('a ticket for a service of another realm comes from that realm', async () => {
  const other = await startKdc({ realm: 'OTHER.ORG' });
  try {
    const trust = 'addprinc -pw shared krbtgt/OTHER.ORG@EXAMPLE.COM';
    await Promise.all([kdc.admin(trust), other.admin(trust, 'addprinc -randkey zookeeper/far')]);
    const krb5Conf = path.join(kdc.dir, 'both.conf');
    const second = `[realms]\n OTHER.ORG = {\n kdc = 127.0.0.1:${other.port}\n }\n`;
    await writeFile(krb5Conf, (await readFile(kdc.krb5Conf, 'utf8')) + second);
    const own = new Tickets({ principal: null, secret: { kind: 'keytab', path: console_ }, krb5Conf });
    const { client, service } = await own.ticketFor(principal('zookeeper/far@OTHER.ORG'));
    expect([client, service].map(formatPrincipal)).toEqual([
      'console@EXAMPLE.COM',
      'zookeeper/far@OTHER.ORG',
    ]);
    own.close();
  } finally {
    await other.stop();
  }
});

test('valid cached tickets still work while no KDC answers', async () => {
  const own = tickets(console_);
  const wanted = principal('zookeeper/localhost');
  const first = await own.ticketFor(wanted);
  await kdc.halt();
  expect(await own.ticketFor(wanted)).toBe(first);
  await expect(tickets(console_).granting()).rejects.toThrow(
    `no KDC of EXAMPLE.COM answers (127.0.0.1:${kdc.port} over UDP: ECONNREFUSED; 127.0.0.1:${kdc.port} over TCP: ECONNREFUSED)`,
  );
  await kdc.resume();
  own.close();
});
