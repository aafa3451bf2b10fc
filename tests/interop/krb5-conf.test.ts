import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { application, field, integer, sequence, text, time } from '@/lib/sasl/kerberos/der';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { type KerberosLogin, Tickets } from '@/lib/sasl/kerberos/login';
import { formatPrincipal, parsePrincipal } from '@/lib/sasl/kerberos/principal';
import { loadKeytab, loadTicketCache } from '@/lib/sasl/kerberos/sources';
import { runToEnd } from '../support/child';
import { type Kdc, startKdc } from '../support/kdc';

/** Tests krb5.conf, ticket caches and referrals, with MIT's kinit and Java as references. */

let kdc: Kdc;
let other: Kdc;
let keytab: string;

beforeAll(async () => {
  // Only the KDC knows the realm of these hosts.
  const realms = ['[domain_realm]', '.far.test = OTHER.ORG'];
  [kdc, other] = await Promise.all([startKdc({ realms }), startKdc({ realm: 'OTHER.ORG' })]);
  keytab = await kdc.keytab('users', 'ann', 'bob');
  const trust = 'addprinc -pw shared krbtgt/OTHER.ORG@EXAMPLE.COM';
  await Promise.all([kdc.admin(trust), other.admin(trust, 'addprinc -randkey zookeeper/zk1.far.test')]);
});
afterAll(() => Promise.all([kdc?.stop(), other?.stop()]));
afterEach(() => void vi.unstubAllEnvs());

function write(name: string, content: string): string {
  writeFileSync(`${kdc.dir}/${name}`, content);
  return `${kdc.dir}/${name}`;
}

const defaults = '[libdefaults]\ndefault_realm = EXAMPLE.COM\ndns_lookup_kdc = false\n';
const realm = (name: string, ...kdcs: string[]): string =>
  `[realms]\n${name} = {\n${kdcs.map((address) => `kdc = ${address}\n`).join('')}}\n`;
const ownRealm = (): string => realm('EXAMPLE.COM', `127.0.0.1:${kdc.port}`);

function tickets(login: Partial<KerberosLogin>): Tickets {
  const own = new Tickets({
    principal: 'ann',
    secret: { kind: 'keytab', path: keytab },
    krb5Conf: null,
    ...login,
  });
  onTestFinished(() => own.close());
  return own;
}

const kinit = (name: string, env: Record<string, string | undefined>) =>
  runToEnd('/usr/bin/kinit', ['-k', '-t', keytab, name], { env: { ...kdc.env, ...env } });

const pick = fc.constantFrom;
const typeWord = pick(
  'aes',
  'DEFAULT',
  'aes256-sha1',
  'aes128-sha1',
  'AES128-CTS',
  'aes256-sha2',
  'aes128-cts-hmac-sha256-128',
  '+aes256-cts',
  '-aes256-cts',
  '-aes128-sha1',
  'des3',
);
const forms = fc.record({
  preamble: pick('', 'Managed by Puppet\n', '# note\n; note\n\n', 'key = value\n}\n'),
  final: pick('', '', '*'),
  equals: pick(' = ', '=', '\t=  '),
  quote: pick('', '"'),
  opening: pick(' {', '{ ', '\n  {', '\n{ # note'),
  closing: pick('}', '}*', ' } # end', '};', ''),
  address: pick('127.0.0.1:PORT', '[127.0.0.1]:PORT', 'localhost:PORT'),
  kdcKey: pick('kdc', 'kdc', 'kdc*'),
  typesKey: pick('permitted_enctypes', 'default_tkt_enctypes'),
  types: fc
    .tuple(fc.array(typeWord, { maxLength: 3 }), pick(' ', ',', ', '))
    .map(([words, gap]) => [...words, 'aes128-cts'].join(gap)),
  lifetime: pick('2h', '1h 30m', '3:00', '5400', '0-04:00:00'),
  place: pick('same', 'include', 'includedir', 'list', 'folder'),
  lineEnd: pick('\n', '\r\n'),
});

/** Writes the files, and returns the value of KRB5_CONFIG. */
function writeForm(form: typeof forms extends fc.Arbitrary<infer Form> ? Form : never): string {
  const relation = (name: string, value: string) =>
    `  ${name}${form.equals}${form.quote}${value}${form.quote}\n`;
  const save = (name: string, content: string) => write(name, content.replaceAll('\n', form.lineEnd));
  const first = `${form.preamble}[libdefaults]${form.final}\n${relation('default_realm', 'EXAMPLE.COM')}${relation('dns_lookup_kdc', 'false')}${relation(form.typesKey, form.types)}`;
  const address = form.address.replace('PORT', String(kdc.port));
  const second = `[libdefaults]\n${relation('ticket_lifetime', form.lifetime)}${relation('default_realm', 'LATER')}[realms]\n EXAMPLE.COM =${form.opening}\n${relation(form.kdcKey, address)}${form.closing}\n`;
  mkdirSync(`${kdc.dir}/conf.d`, { recursive: true });
  write('conf.d/a.conf.bak', '[libdefaults]\nnonsense');
  const included = save('conf.d/realm.conf', second);
  // MIT's releases disagree on whether a final marker applies within one file.
  const merged = first.replace(']*', ']');
  if (form.place === 'same') return save('main', merged + second);
  if (form.place === 'include') return save('main', `${merged}include ${included}\n`);
  if (form.place === 'includedir') return save('main', `${merged}includedir ${kdc.dir}/conf.d/\n`);
  return `${kdc.dir}/missing:${save('main', first)}:${form.place === 'list' ? included : `${kdc.dir}/conf.d`}`;
}

test('generated krb5.conf files give the same ticket as kinit', async () => {
  await fc.assert(
    fc.property(forms, async (form) => {
      const KRB5_CONFIG = writeForm(form);
      vi.stubEnv('KRB5_CONFIG', KRB5_CONFIG);
      await kinit('ann', { KRB5_CONFIG });
      const theirs = loadTicketCache(kdc.env.KRB5CCNAME!).credentials[0]!;
      const ours = await tickets({}).granting();
      expect([ours.client, ours.key.type]).toEqual([theirs.client, theirs.key.type]);
      // The lifetimes to choose from are at least 30 minutes apart.
      expect(Math.abs(ours.endTime - theirs.endTime)).toBeLessThan(900);
    }),
    { seed: 4120, numRuns: 40 },
  );
});

test('krb5.conf syntax that only Java accepts also gives a ticket', async () => {
  const krb5Conf = write(
    'java.conf',
    `  [ libdefaults ]\n default_realm = 'EXAMPLE.COM'\n dns_lookup_kdc = false\n default_tkt_enctypes = aes128-cts\n empty =\n[realms]\n EXAMPLE.COM =\n\n { kdc = 127.0.0.1:${kdc.port} 127.0.0.1:${other.port}\n }\n`,
  );
  const program = write(
    'Login.java',
    `public class Login { public static void main(String[] args) throws Exception {
      var subject = new javax.security.auth.Subject();
      var module = new com.sun.security.auth.module.Krb5LoginModule();
      module.initialize(subject, null, null, java.util.Map.of("useKeyTab", "true", "keyTab", args[0], "principal", "ann"));
      module.login();
      module.commit();
      for (var ticket : subject.getPrivateCredentials(javax.security.auth.kerberos.KerberosTicket.class))
        System.out.println(ticket.getClient() + " " + ticket.getSessionKeyType());
    } }`,
  );
  const flags = ['-XX:TieredStopAtLevel=1', `-Djava.security.krb5.conf=${krb5Conf}`];
  const { client, key } = await tickets({ krb5Conf }).granting();
  expect(await runToEnd('java', [...flags, program, keytab])).toContain(
    `${formatPrincipal(client)} ${key.type}`,
  );
});

test('finds the ticket cache through default_ccache_name, also in a collection', async () => {
  vi.stubEnv('KRB5CCNAME', undefined);
  vi.stubEnv('TMPDIR', kdc.dir);
  const owner = async (krb5Conf: string, principal: string | null = null) =>
    (await tickets({ krb5Conf, principal, secret: { kind: 'cache', path: null } }).granting()).client
      .names[0];
  const confWith = (name: string) =>
    write('cache.conf', `${defaults}default_ccache_name = ${name}\n${ownRealm()}`);
  for (const name of [
    'FILE:%{TEMP}/cc_%{uid}_%{username}%{null}',
    '%{TEMP}/cc_%{euid}',
    'DIR:%{TEMP}/caches',
  ]) {
    const conf = confWith(name);
    for (const user of ['ann', 'bob']) await kinit(user, { KRB5_CONFIG: conf, KRB5CCNAME: undefined });
    expect(await owner(conf)).toBe('bob');
  }
  expect(await owner(confWith('DIR:%{TEMP}/caches'), 'ann')).toBe('ann');
  for (const [name, type] of [
    ['KEYRING:persistent:%{uid}', 'KEYRING'],
    ['KCM:', 'KCM'],
  ])
    await expect(owner(confWith(name!))).rejects.toThrow(
      `${type} caches are not supported; set KRB5CCNAME=FILE:`,
    );
});

test('tries the next KDC after error 29, and reports a temporary failure if there is none', async () => {
  const name = sequence(field(0, integer(2)), field(1, sequence(text('krbtgt'), text('EXAMPLE.COM'))));
  const fields = [
    field(0, integer(5)),
    field(1, integer(30)),
    field(4, time(1e9)),
    field(5, integer(0)),
    field(6, integer(29)),
  ];
  const reply = application(30, sequence(...fields, field(9, text('EXAMPLE.COM')), field(10, name)));
  const busy = createSocket('udp4').on('message', (_, from) => busy.send(reply, from.port, from.address));
  onTestFinished(() => void busy.close());
  await once(busy.bind(0, '127.0.0.1'), 'listening');
  const alone = defaults + realm('EXAMPLE.COM', `127.0.0.1:${busy.address().port}`);
  const krb5Conf = write('busy.conf', alone + ownRealm());
  await kinit('ann', { KRB5_CONFIG: krb5Conf });
  expect((await tickets({ krb5Conf }).granting()).client.names).toEqual(['ann']);
  await expect(tickets({ krb5Conf: write('busy.conf', alone) }).granting()).rejects.toMatchObject({
    reason: 'unreachable',
    message: expect.stringContaining('error 29'),
  });
});

test('a keytab may have a different key version for each encryption type', async () => {
  const [older, newer] = [18, 17].map((type) => loadKeytab(keytab).find(({ key }) => key.type === type)!);
  const path = `${kdc.dir}/mixed.keytab`;
  writeFileSync(
    path,
    keytabBytes([
      { ...older!, keyVersion: 0 },
      { ...newer!, keyVersion: 2 },
    ]),
  );
  const typeWith = async (types: string) => {
    const krb5Conf = write('types.conf', `${defaults}permitted_enctypes = ${types}\n${ownRealm()}`);
    return (await tickets({ krb5Conf, secret: { kind: 'keytab', path } }).granting()).key.type;
  };
  expect([await typeWith('aes'), await typeWith('aes256-cts')]).toEqual([17, 18]);
});

test('a KDC proxy is reported as unsupported', async () => {
  const krb5Conf = write('proxy.conf', defaults + realm('EXAMPLE.COM', 'https://localhost/KdcProxy'));
  await expect(tickets({ krb5Conf }).granting()).rejects.toThrow(
    'kdc = https://localhost/KdcProxy is not supported',
  );
});

test('follows a referral to the service’s realm', async () => {
  const krb5Conf = write('two.conf', defaults + ownRealm() + realm('OTHER.ORG', `127.0.0.1:${other.port}`));
  const own = tickets({ krb5Conf });
  const asked = parsePrincipal('zookeeper/zk1.far.test', 'EXAMPLE.COM')!;
  const ticket = await own.ticketFor(asked);
  expect(formatPrincipal(ticket.service)).toBe('zookeeper/zk1.far.test@OTHER.ORG');
  expect(readFileSync(`${other.dir}/kdc.log`, 'utf8')).toContain(
    'ann@EXAMPLE.COM for zookeeper/zk1.far.test',
  );
  expect(await own.ticketFor(asked)).toBe(ticket);
  own.forget(ticket.service);
  expect(await own.ticketFor(asked)).not.toBe(ticket);
  await expect(own.ticketFor({ ...asked, names: ['zookeeper', 'zk2.far.test'] })).rejects.toThrow(
    'the KDC of OTHER.ORG has no service zookeeper/zk2.far.test@OTHER.ORG',
  );
});
