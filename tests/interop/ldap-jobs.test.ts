import { Attribute, Change, Client } from 'ldapts';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { ldap as ldapSchema } from '@/lib/config/access-schema';
import { loginByPassword } from '@/lib/services/entry/login/by-password';
import { cluster } from '../support/console-host';
import { reloadAccess } from '../support/job-user';
import { ldapAdmin, ldapBase, startLdapServer, type LdapServer } from '../support/ldap-server';
import { providerRules, testJobsOfProvider } from '../support/provider-jobs';
import { serviceScenePerTest } from '../support/service-scene';

const ann = { objectClass: 'inetOrgPerson', uid: 'ann', sn: 'Ann', userPassword: 'pass-of-ann' };
const scene = serviceScenePerTest('ldap-jobs', (port) => [cluster('a', [port])], providerRules);

let server: LdapServer;
let admin: Client;
let dn = `cn=first,${ldapBase}`;
beforeAll(async () => {
  const entries = { 'cn=first': ann, 'cn=dev': { objectClass: 'groupOfNames', member: ldapAdmin.dn } };
  server = await startLdapServer({ entries });
  admin = new Client({ url: server.url });
  await admin.bind(ldapAdmin.dn, ldapAdmin.password);
});
afterAll(async () => {
  await admin?.unbind();
  await server?.stop();
});
beforeEach(() => {
  const { url, base, userFilter, groupFilter, startTls } = ldapSchema.parse({
    url: server.url,
    base: ldapBase,
  });
  const ldap = { url, base, userFilter, groupFilter, startTls, bind: null, ca: null };
  reloadAccess({ login: { ...providerRules.login!, users: false, ldap } });
});

function setIsDeveloper(is: boolean): Promise<void> {
  const modification = new Attribute({ type: 'member', values: [is ? dn : ldapAdmin.dn] });
  return admin.modify(`cn=dev,${ldapBase}`, new Change({ operation: 'replace', modification }));
}

testJobsOfProvider(scene, {
  async logIn() {
    const { cookie } = await loginByPassword(
      new Request('http://127.0.0.1/api/login'),
      'ann',
      ann.userPassword,
    );
    return cookie.split(';')[0]!;
  },
  setIsDeveloper,
  async replaceAccount() {
    await admin.del(dn);
    dn = `cn=second,${ldapBase}`;
    await admin.add(dn, ann);
    await setIsDeveloper(true);
  },
});
