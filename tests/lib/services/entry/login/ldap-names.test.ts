import { expect, test } from 'vitest';
import { nameIn } from '@/lib/services/entry/login/ldap-names';

const entry = {
  dn: 'cn=Ann Lee,dc=example,dc=org',
  // ldapts adds each requested attribute that the answer seems to lack.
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
])('with %s the entry names the person %s', (filter, name) => {
  expect(nameIn(entry, filter)).toBe(name);
});

test('an entry that shows no name has none', () => {
  expect(nameIn({ dn: entry.dn, uid: [] }, '(uid={user})')).toBeNull();
});
