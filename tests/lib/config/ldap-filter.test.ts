import { expect, test } from 'vitest';
import { filterError, normalizedFilter } from '@/lib/config/ldap-filter';

test.each([
  ['user', 'uid={0}', '(uid={user})'],
  ['user', '(|(cn=%s)(mail=%s@example.org))', '(|(cn={user})(mail={user}@example.org))'],
  ['user', '(&(objectClass=user)(sAMAccountName={1}))', '(&(objectClass=user)(sAMAccountName={user}))'],
  ['group', '(|(member={0})(memberUid={1}))', '(|(member={dn})(memberUid={user}))'],
  ['group', '(|(uniqueMember=%s)(memberUid={0}))', '(|(uniqueMember={dn})(memberUid={user}))'],
  ['group', '(member:1.2.840.113556.1.4.1941:={0})', '(member:1.2.840.113556.1.4.1941:={dn})'],
  ['group', '(member=uid=%s,ou=people,dc=x)', '(member=uid={user},ou=people,dc=x)'],
] as const)('normalizes the %s filter %s to %s', (kind, text, meaning) => {
  expect([filterError(text, kind), normalizedFilter(text, kind)]).toEqual([null, meaning]);
});

test.each([
  ['user', '(uid={{username}})', 'unknown placeholder {{username}}'],
  ['user', '(uid=${user})', 'unknown placeholder ${user}'],
  ['user', '(uid=%(user)s)', 'unknown placeholder %(user)s'],
  ['user', '(|(uid={user})(mail=%u))', 'unknown placeholder %u'],
  ['user', '(&(uid={user})(manager={dn}))', 'unknown placeholder {dn}'],
  ['group', '(member={{.UserDN}})', 'unknown placeholder {{.UserDN}}'],
  ['group', '(member={2})', 'unknown placeholder {2}'],
  ['group', '(customMember=%s)', 'unknown placeholder %s'],
  ['group', '(member={user})', 'must find the groups of one user'],
  ['group', '(memberUid={dn})', 'must find the groups of one user'],
  ['group', '(&(objectClass=group)(cn={0}))', 'must find the groups of one user'],
  ['group', '(objectClass=groupOfNames)', 'must find the groups of one user'],
] as const)('rejects the %s filter %s', (kind, text, message) => {
  expect(filterError(text, kind)).toContain(message);
});
