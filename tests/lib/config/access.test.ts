import { expect, test } from 'vitest';
import { ConfigError } from '@/lib/config/errors';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';
import { caPem } from '../../support/tls-certificates';

/** Login settings, and the errors that invalid ones cause at startup. */

const files: Record<string, string> = { 'ca.pem': caPem, 'damaged.pem': 'no certificate' };

function resolved(text: string) {
  return resolveConfig({
    options: {},
    env: { OIDC_SECRET: 'hidden' },
    file: { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) },
    readText: (name) => files[name] ?? '',
    absolutePath: (name) => `/${name}`,
  }).settings;
}

function faultsOf(text: string): string {
  try {
    resolved(text);
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
}

const rest = "roles: [{ name: all, who: ['*'], can: [all] }]\npublicUrl: https://zk.example.org/console/\n";
const withOidc = (fields: string) =>
  `${rest}login: { oidc: { issuer: 'https://id.example.org/o/zk/', clientId: zk, ${fields} } }\n`;
const withLdap = (fields: string) =>
  `${rest}login: { ldap: { url: 'ldap://127.0.0.1', base: 'dc=example,dc=org', ${fields} } }\n`;

test('resolves minimal OIDC and LDAP settings with defaults', () => {
  const { access, basePath, allowedHosts } = resolved(withOidc('secretEnv: OIDC_SECRET'));
  // The issuer keeps its trailing slash, and the console's URL loses it.
  expect(access).toMatchObject({
    publicUrl: 'https://zk.example.org/console',
    login: { oidc: { issuer: 'https://id.example.org/o/zk/', groupsClaim: 'groups' }, ldap: null },
  });
  expect(access.login?.oidc?.secret?.reveal()).toBe('hidden');
  expect([basePath, allowedHosts]).toEqual(['/console', ['zk.example.org']]);
  expect(resolved(withLdap('ca: ca.pem')).access.login?.ldap).toMatchObject({ ca: caPem, bind: null });
});

test.each([
  [
    'issuer over http',
    withOidc('').replace('https://id', 'http://id'),
    'login.oidc.issuer: must begin with https',
  ],
  ['a scope missing', withOidc('scopes: [profile]'), 'login.oidc.scopes: must have openid in it'],
  ['a missing secret', withOidc('secretEnv: OTHER'), 'OTHER'],
  ['no publicUrl', withOidc('').replace(/publicUrl.*\n/, ''), 'publicUrl: is missing'],
  [
    'two sub-paths',
    `${withOidc('')}basePath: /zk\n`,
    'publicUrl: ends with "/console", and basePath is "/zk"',
  ],
  [
    'a filter that ends too early',
    withLdap("userFilter: '(uid={user}'"),
    'login.ldap.userFilter: must be an LDAP filter',
  ],
  ['a filter without the name', withLdap("userFilter: '(uid=*)'"), 'must compare an attribute with {user}'],
  [
    'a filter for any part of a name',
    withLdap("userFilter: '(uid=*{user}*)'"),
    'must compare an attribute with {user}',
  ],
  [
    'a base that is not a DN',
    withLdap('').replace('dc=example,dc=org', 'example.org'),
    'login.ldap.base: must be a DN',
  ],
  ['a bind DN without a password', withLdap("bindDn: 'cn=x'"), 'must have both bindDn and secretEnv'],
  ['a damaged CA certificate', withLdap('ca: damaged.pem'), 'login.ldap.ca: damaged.pem cannot be read'],
  [
    'TLS twice',
    withLdap('startTls: true').replace('ldap://', 'ldaps://'),
    'login.ldap.startTls: works only with ldap://',
  ],
])('reports a startup error for %s', (_name, text, fault) => {
  expect(faultsOf(text)).toContain(fault);
});
