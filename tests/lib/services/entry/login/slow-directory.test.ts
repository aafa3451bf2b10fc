import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { ldap as ldapSchema } from '@/lib/config/access-schema';
import { accounts } from '@/lib/services/core/access/accounts';
import { loginByPassword } from '@/lib/services/entry/login/by-password';
import { cluster, startServices } from '../../../../support/console-host';
import { loginWith } from '../../../../support/people';
import { freePort } from '../../../../support/ports';

test('local users can log in while the LDAP server hangs', async () => {
  const silent = createServer();
  const port = await freePort();
  await new Promise<void>((resolve) => silent.listen(port, '127.0.0.1', resolve));
  const access = loginWith([{ name: 'all', who: ['*'], can: ['all'] }]);
  const { url, base, userFilter, groupFilter, startTls } = ldapSchema.parse({
    url: `ldap://127.0.0.1:${port}`,
    base: 'dc=example,dc=org',
  });
  const ldap = { url, base, userFilter, groupFilter, startTls, bind: null, ca: null };
  const host = startServices([cluster('a', [1])], undefined, {
    ...access,
    login: { ...access.login!, ldap },
  });
  await accounts().users.set('ann', 'correct horse', []);
  const request = () => new Request('http://127.0.0.1:3000/api/login');
  let isOver = false;
  const others = ['bob', 'cid', 'dan'].map((name) =>
    loginByPassword(request(), name, 'x')
      .catch((error: unknown) => error)
      .finally(() => (isOver = true)),
  );
  const { known } = await loginByPassword(request(), 'ann', 'correct horse');
  expect([known.name, isOver]).toEqual(['ann', false]);
  for (const error of await Promise.all(others)) expect(error).toMatchObject({ code: 'LOGIN_UNAVAILABLE' });
  silent.close();
  await host.stop();
});
