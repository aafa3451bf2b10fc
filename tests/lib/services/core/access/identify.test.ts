import { afterAll, beforeAll, expect, test } from 'vitest';
import { consoleHost, installHost, trustedProxyHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { groupsOfHeader } from '@/lib/services/core/access/header-groups';
import { loginCookie, personOf } from '@/lib/services/core/access/identify';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';

const access = loginWith([{ name: 'all', who: ['*'], can: ['all'] }]);
let host: ServicesHost;
beforeAll(() => void (host = startServices([cluster('one', [1])], undefined, access)));
afterAll(() => host.stop());

const claimsOf = (headers: Record<string, string>) => personOf({ headers: new Headers(headers) })?.claims;
const foreign = 'Bearer eyJhbGciOiJSUzI1NiJ9.e30.c2ln';

test('ignores a proxy’s own token, but always validates a console token', () => {
  const own = accounts().tokens.add({ name: 'bot', owner: null, groups: [], limits: null, ends: null })!;
  const behindProxy = (authorization: string) => claimsOf({ ...asUser('ann'), authorization });
  for (const header of [foreign, 'Bearer ya29.opaque', 'Basic YW5uOg=='])
    expect(behindProxy(header)?.user).toBe('ann');
  for (const header of [`Bearer ${own}`, `${foreign}, bearer ${own}`])
    expect(behindProxy(header)?.token).toBe('bot');
  for (const header of [`Bearer ${own}x`, `Bearer "${own}"`, `Token ${own}`, own])
    expect(() => behindProxy(header), header).toThrow(/token/);
  expect(() => claimsOf({ ...asUser(''), authorization: foreign })).toThrow('not known here');
  const id = accounts().logins.begin({ name: 'bob', groups: [], way: 'ldap', facts: {}, address: null });
  const loggedIn = { cookie: `${loginCookie()}=${id}`, authorization: foreign };
  expect(claimsOf({ ...loggedIn, [trustedProxyHeader]: '1' })?.user).toBe('bob');
  expect(() => claimsOf(loggedIn)).toThrow('not known here');
});

test('a name that is not UTF-8 is refused, and no other login takes its place', () => {
  const id = accounts().logins.begin({ name: 'bob', groups: [], way: 'ldap', facts: {}, address: null });
  for (const header of ['x-forwarded-user', 'x-forwarded-groups'])
    expect(() =>
      claimsOf({ ...asUser('ann'), cookie: `${loginCookie()}=${id}`, [header]: 'Jos\xe9' }),
    ).toThrow(`The header ${header} is not UTF-8.`);
});

test.each([
  ['x-forwarded-groups', undefined, ['a|b', 'c;d']],
  ['x-authentik-groups', undefined, ['a', 'b,c;d']],
  ['x-groups', ';', ['a|b,c', 'd']],
])('%s with the separator %s is split at one character only', (groupsHeader, groupsSeparator, groups) => {
  const login = {
    ...access.login!,
    proxy: { userHeader: 'x-forwarded-user', groupsHeader, groupsSeparator },
  };
  installHost({ ...consoleHost(), settings: { ...consoleHost().settings, access: { ...access, login } } });
  expect(claimsOf({ ...asUser('ann'), [groupsHeader]: 'a|b,c;d' })?.groups).toEqual(groups);
});

test.each([
  ['dev, /company/sre,,role:admin', ['dev', '/company/sre', 'role:admin']],
  ['["dev","not, sre"]', ['dev', 'not, sre']],
  ['dev, "not, sre"', ['dev', 'not, sre']],
  ['not%2Csre,运维', ['not%2Csre', '运维']],
  ['CORP\\sre,dev', ['CORP\\sre', 'dev']],
  ['dev,CN=not\\, sre,OU=g,DC=a,DC=b,cn=ops,dc=a', ['dev', 'CN=not\\, sre,OU=g,DC=a,DC=b', 'cn=ops,dc=a']],
])('the header %s has the groups %j', (header, groups) => {
  expect(groupsOfHeader(header, ',')).toEqual(groups);
});
