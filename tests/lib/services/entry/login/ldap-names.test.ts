import { expect, test } from 'vitest';
import { nameIn } from '@/lib/services/entry/login/ldap-names';

const entry = {
  dn: 'cn=Ann Lee,dc=example,dc=org',
  // ldapts adds an empty value for each requested attribute that the response seems to lack.
  samaccountname: [],
  sAMAccountName: 'ann',
  mail: ['lee@other.example', 'Ann.Lee@Example.org'],
  uid: [],
};

test.each([
  ['(samaccountname={user})', 'ann'],
  ['(|(uid={user})(sAMAccountName={user}))', 'ann'],
  ['(&(objectClass=person)(mail={user}@example.org))', 'Ann.Lee'],
  ['(|(mail={user}@example.org)(sAMAccountName={user}))', 'ann'],
  ['(mail:caseIgnoreMatch:={user})', 'lee@other.example'],
  ['(anr={user})', 'ann'],
])('with the filter %s, the user name is %s', (filter, name) => {
  expect(nameIn(entry, filter)).toBe(name);
});

test('returns null for an entry without a name attribute', () => {
  expect(nameIn({ dn: entry.dn, uid: [] }, '(uid={user})')).toBeNull();
});
