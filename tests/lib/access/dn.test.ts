import { expect, test } from 'vitest';
import { dnKey } from '@/lib/access/dn';
import { matchedBy } from '@/lib/access/explain';
import { roles } from '@/lib/config/access-schema';
import { groupNames } from '@/lib/services/entry/login/ldap-names';

const dn = 'CN=Équipe\\, West,OU=Groups,DC=corp';

test.each([
  'cn=équipe\\, west,ou=groups,dc=corp',
  'cn = Équipe\\2C  West , ou=Groups; dc=corp',
  'cn=\\C3\\89quipe\\2c West,ou=Groups,dc=corp',
  'commonName="Équipe, West",2.5.4.11=Groups,dc=#1604636f7270',
])('%s is the same DN', (other) => {
  expect(dnKey(other)).toBe(dnKey(dn));
  expect(dnKey(other)).not.toBeNull();
});

test('DN comparison respects separators and ignores the order within one RDN', () => {
  expect(dnKey('cn=a+uid=b,dc=x')).toBe(dnKey('UID=b+CN=a,dc=x'));
  const distinct = [
    'cn=a,ou=b,dc=x',
    'cn=a\\,ou=b,dc=x',
    'cn=a+ou=b,dc=x',
    'cn=a\\+ou=b,dc=x',
    'ou=b,cn=a,dc=x',
  ];
  expect(new Set(distinct.map(dnKey)).size).toBe(distinct.length);
  for (const text of ['sre', 'a=b', 'cn=a,b', 'cn=\\ff,dc=x', 'cn=a,']) expect(dnKey(text), text).toBeNull();
});

test('roles match directory groups by any equivalent DN, and other names exactly', () => {
  const who = ['group:cn=équipe\\2c west, ou=groups, dc=corp', 'group:équipe, west', 'user:Ann', 'group:SRE'];
  const [role] = roles.parse([{ name: 'r', who, can: ['read'] }]);
  const matches = (groups: readonly string[]) => matchedBy(role!, { user: 'ann', groups, token: null });
  expect(matches([...groupNames([dn]), 'sre'])).toEqual(who.slice(0, 2));
  expect(matches(['Équipe, West'])).toEqual([]);
  expect(matches(groupNames([`cn=${dn.replace(/[\\,]/g, '\\$&')},ou=other,dc=corp`]))).toEqual([]);
});
