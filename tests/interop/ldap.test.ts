import { createServer, type Server } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { ldap as ldapSchema } from '@/lib/config/access-schema';
import type { LdapLogin } from '@/lib/config/access-settings';
import { Secret } from '@/lib/config/secret';
import { clock } from '@/lib/config/clock';
import { verifyPassword } from '@/lib/services/entry/login/by-password';
import type { PasswordCheck } from '@/lib/services/entry/login/password-checks';
import { authenticateByLdap } from '@/lib/services/entry/login/ldap';
import { cluster, startServices, type ServicesHost } from '../support/console-host';
import { ldapAdmin, ldapBase, startLdapServer, type LdapServer } from '../support/ldap-server';
import { freePort } from '../support/ports';
import { caPem, otherCaPem } from '../support/tls-certificates';

const person = (uid: string | string[], password: string, cn = 'x') => ({
  objectClass: 'inetOrgPerson',
  uid,
  cn,
  sn: cn,
  userPassword: password,
});
const account = (sAMAccountName: string, userPrincipalName: string) => ({
  objectClass: ['person', 'extensibleObject'],
  sn: 'x',
  userPassword: 'pass',
  sAMAccountName,
  userPrincipalName,
});
const group = (...members: string[]) => ({
  objectClass: 'groupOfNames',
  member: members.map((member) => `${member},${ldapBase}`),
});

let server: LdapServer;
let closed: LdapServer;
let host: ServicesHost;
/** The target of the referral. Nothing may connect to it. */
let elsewhere: Server;
let strays = 0;

beforeAll(async () => {
  host = startServices([cluster('a', [1])]);
  elsewhere = createServer((socket) => {
    strays += 1;
    socket.destroy();
  });
  const port = await freePort();
  await new Promise<void>((resolve) => elsewhere.listen(port, '127.0.0.1', resolve));
  const entries = {
    'ou=people': { objectClass: 'organizationalUnit' },
    'ou=groups': { objectClass: 'organizationalUnit' },
    'uid=ann,ou=people': person('ann', 'pass-of-ann'),
    'uid=zoë (ops)\\, inc,ou=people': person('zoë (ops), inc', 'pass*)('),
    'cn=first,ou=people': person('twin', 'pass-of-twin', 'first'),
    'cn=second,ou=people': person('twin', 'pass-of-twin', 'second'),
    'cn=nameless,ou=people': { objectClass: 'person', cn: 'nameless', sn: 'nameless', userPassword: 'pass' },
    'cn=Bea Lee,ou=people': account('bea', 'bea.lee@mail.example'),
    'cn=Cid,ou=people': { ...account('cid', 'cid@example.org'), 'msDS-PrincipalName': 'OLD\\cid' },
    'dc=eu': { objectClass: ['dcObject', 'organization'], dc: 'eu', o: 'Europe' },
    'cn=Another Eve,dc=eu': account('eve', 'eve@eu.example.org'),
    'cn=Eve,ou=people': account('eve', 'eve@example.org'),
    'cn=Dan,dc=eu': account('dan', 'dan@eu.example.org'),
    'cn=sre,ou=groups': group('uid=ann,ou=people'),
    'cn=on\\2Dcall \\C3\\A9quipe\\, west,ou=groups': group(
      'uid=ann,ou=people',
      'uid=zoë (ops)\\, inc,ou=people',
    ),
    'cn=unix,ou=groups': { objectClass: 'posixGroup', gidNumber: '1', memberUid: 'ann' },
    'ou=other': {
      objectClass: ['referral', 'extensibleObject'],
      ref: `ldap://127.0.0.1:${port}/ou=other,${ldapBase}`,
    },
  };
  [server, closed] = await Promise.all([
    startLdapServer({ entries }),
    startLdapServer({ entries: {}, answersAll: false }),
  ]);
});
afterAll(async () => {
  elsewhere?.close();
  await Promise.all([server?.stop(), closed?.stop(), host?.stop()]);
});

const searcher = { dn: ldapAdmin.dn, password: new Secret(ldapAdmin.password) };
function login(changes: Partial<LdapLogin> = {}): LdapLogin {
  const { base, userFilter, groupFilter, startTls } = ldapSchema.parse({ url: server.url, base: ldapBase });
  return { url: server.url, base, userFilter, groupFilter, startTls, bind: searcher, ca: null, ...changes };
}
const ways = [
  ['a search account', searcher],
  ['the user’s own bind', null],
] as const;

test('the user name comes from the entry, and an entry without one cannot log in', async () => {
  const byPrefix = await authenticateByLdap(login({ userFilter: '(uid={user}*)' }), 'AN', 'pass-of-ann');
  expect(byPrefix?.name).toBe('ann');
  await expect(
    authenticateByLdap(login({ userFilter: '(sn={user}*)' }), 'nameless', 'pass'),
  ).rejects.toMatchObject({
    cause: { message: expect.stringContaining('has no name that the console may read') },
  });
});

test.each(ways)('groups come from memberOf and the group filter, with %s', async (_name, bind) => {
  const known = await authenticateByLdap(login({ bind }), ' ANN ', 'pass-of-ann');
  expect(known).toMatchObject({ name: 'ann', way: 'ldap', facts: { dn: `uid=ann,ou=people,${ldapBase}` } });
  expect(known!.groups.filter((name) => !name.includes('=')).sort()).toEqual([
    'on-call équipe, west',
    'sre',
    'unix',
  ]);
  expect(known!.groups).toContain(`cn=sre,ou=groups,${ldapBase}`);
  expect(strays).toBe(0);
});

test.each([
  ['a wrong password', 'ann', 'pass-of-zoe'],
  ['no password', 'ann', ''],
  ['an unknown name', 'nobody', 'pass-of-ann'],
  ['a pattern', '*', 'pass-of-ann'],
  ['a name with a filter injection', 'ann)(uid=*', 'pass-of-ann'],
  ['a name that matches two entries', 'twin', 'pass-of-twin'],
  ['an empty name', ' ', 'pass-of-ann'],
])('rejects %s', async (_name, name, password) => {
  for (const [, bind] of ways) expect(await authenticateByLdap(login({ bind }), name, password)).toBeNull();
});

test.each([
  ['EXAMPLE\\Bea', 'bea'],
  ['bea@Example.org', 'bea'],
  ['example.org\\bea', 'bea'],
  ['bea.lee@mail.example', 'bea'],
  ['old\\cid', 'cid'],
  ['EU\\dan', 'dan'],
  ['OTHER\\bea', null],
  ['bea@other.example', null],
  ['bea@example.org.evil.example', null],
  ['bea@mail.example', null],
  ['EXAMPLE\\cid', null],
  ['EXAMPLE\\dan', null],
  ['EXAMPLE\\*', null],
  // Two domains have an eve, and roles could not distinguish them.
  ['EU\\eve', null],
  ['eve@eu.example.org', null],
])('%s logs in as %s', async (typed, name) => {
  expect((await authenticateByLdap(login(), typed, 'pass'))?.name ?? null).toBe(name);
});

test('every form of a name obeys userFilter, and gives the same user', async () => {
  const names = async (userFilter: string) => {
    const forms = ['bea', 'EXAMPLE\\bea', 'bea.lee@mail.example'];
    const users = await Promise.all(
      forms.map((typed) => authenticateByLdap(login({ userFilter }), typed, 'pass')),
    );
    return [...new Set(users.map((user) => user?.name))];
  };
  expect(await names('(&(sAMAccountName={user})(sn=other))')).toEqual([undefined]);
  expect(await names('(userPrincipalName={user})')).toEqual(['bea.lee@mail.example']);
  const userFilter = '(|(sAMAccountName={user})(userPrincipalName={user}))';
  expect(await names(userFilter)).toEqual(['bea']);
  expect(await authenticateByLdap(login({ userFilter }), 'eve@eu.example.org', 'pass')).toBeNull();
});

test('all forms of a name share the login throttle', async () => {
  const now = vi.spyOn(clock, 'now').mockReturnValue(clock.now());
  onTestFinished(() => now.mockRestore());
  const check: PasswordCheck = {
    way: 'ldap',
    atOnceMax: 1,
    verify: (...given) => authenticateByLdap(login(), ...given),
  };
  const attempt = (name: string, password: string) =>
    verifyPassword(new Request('http://127.0.0.1/'), name, password, [check]);
  const forms = ['bea', 'EXAMPLE\\bea', 'bea@example.org', 'bea.lee@mail.example'];
  for (const name of forms) expect(await attempt(name, 'wrong')).toBeNull();
  expect(await attempt('bea.lee@mail.example', 'pass')).toMatchObject({ name: 'bea' });
  for (const name of [...forms, 'BEA']) expect(await attempt(name, 'wrong')).toBeNull();
  for (const name of forms) await expect(attempt(name, 'pass')).rejects.toMatchObject({ code: 'TOO_MANY' });
});

test('names and passwords may contain any character', async () => {
  const known = await authenticateByLdap(login(), 'zoë (ops), inc', 'pass*)(');
  expect(known).toMatchObject({ name: 'zoë (ops), inc' });
  expect(known!.groups).toContain('on-call équipe, west');
});

test.each([
  ['ldaps', () => ({ url: server.tlsUrl })],
  ['StartTLS', () => ({ startTls: true })],
])('%s trusts only the configured certificate authority', async (_name, changes) => {
  const known = await authenticateByLdap(login({ ...changes(), ca: caPem }), 'ann', 'pass-of-ann');
  expect(known).toMatchObject({ name: 'ann' });
  for (const ca of [otherCaPem, null])
    await expect(authenticateByLdap(login({ ...changes(), ca }), 'ann', 'pass-of-ann')).rejects.toMatchObject(
      {
        code: 'LOGIN_UNAVAILABLE',
      },
    );
});

test('a configuration error is reported as unavailable, not as a wrong password', async () => {
  const wrong: Partial<LdapLogin>[] = [
    { bind: { dn: ldapAdmin.dn, password: new Secret('wrong') } },
    { base: 'dc=example,dc=com' },
    { userFilter: '(uid={user}' },
    { url: closed.url, bind: null },
    { url: `ldap://127.0.0.1:${await freePort()}` },
  ];
  for (const changes of wrong)
    await expect(
      authenticateByLdap(login(changes), 'ann', 'pass-of-ann'),
      JSON.stringify(changes),
    ).rejects.toMatchObject({
      code: 'LOGIN_UNAVAILABLE',
    });
});

test('times out on a server that never answers', async () => {
  const silent = createServer();
  const port = await freePort();
  await new Promise<void>((resolve) => silent.listen(port, '127.0.0.1', resolve));
  await expect(authenticateByLdap(login({ url: `ldap://127.0.0.1:${port}` }), 'ann', 'x')).rejects.toThrow(
    'LDAP',
  );
  silent.close();
});
