import { afterEach, beforeEach, expect, test } from 'vitest';
import { GET as me } from '@/app/api/me/route';
import { accounts } from '@/lib/services/core/access/accounts';
import { actorOf } from '@/lib/services/core/access/actor';
import { loginCookie } from '@/lib/services/core/access/identify';
import { isAccountValid } from '@/lib/services/core/access/still-valid';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { askRoute, routes } from '../../../../support/routes';

type Headers = Readonly<Record<string, string>>;

const roles = [
  { name: 'admins', who: ['group:admins'], can: ['all'] },
  { name: 'orders', who: ['group:orders'], on: { clusters: ['main'], paths: ['/orders/**'] }, can: ['all'] },
];
const first = 'first password';
const second = 'second password';

let host: ServicesHost;
let admin: Headers;
beforeEach(async () => {
  const rules = { masked: [{ paths: ['/secrets/**'] }], approval: [{ clusters: ['main'] }] };
  host = startServices([cluster('main', [1])], undefined, rulesWith(roles, rules));
  await accounts().users.add('root', first, ['admins']);
  admin = browserOf('root');
});
afterEach(() => host.stop());

function browserOf(name: string): Headers {
  const { groups } = accounts().users.find(name)!;
  const id = accounts().logins.begin({ name, groups, way: 'password', facts: {}, address: null });
  return { cookie: `${loginCookie()}=${id}` };
}

function tokenOf(owner: string): Headers {
  const text = accounts().tokens.add({
    name: 'ci',
    owner,
    way: 'password',
    groups: [],
    limits: null,
    ends: null,
  });
  return { authorization: `Bearer ${text}` };
}

async function call(id: string, headers: Headers, body: unknown = null, name = '') {
  const { code, text } = await askRoute(
    routes.find((route) => route.id === id)!,
    { headers, body, params: { name } },
  );
  return { code, text, body: JSON.parse(text) };
}
const add = (name: string, groups: string[] = []) =>
  call('POST settings/users', admin, { name, password: first, groups });
const update = (name: string, body: object) => call('PUT settings/users/[name]', admin, body, name);
const remove = (name: string) => call('DELETE settings/users/[name]', admin, null, name);
const isLoggedIn = async (headers: Headers) => (await call('GET me', headers)).body.person !== null;
const logsIn = async (name: string, password: string) =>
  (await call('POST login', {}, { name, password })).code === null;
const changePassword = (headers: Headers, currentPassword: string) =>
  call('PUT me/password', headers, { currentPassword, password: second });

/** Sends many wrong passwords at once, and returns the error codes. */
async function guessPasswords(browser: Headers) {
  const guesses = Array.from({ length: 12 }, (_, index) => changePassword(browser, `guess ${index}`));
  return (await Promise.all(guesses)).map(({ code }) => code);
}

test('an added user can log in, and the list shows their roles but no password', async () => {
  const { body, text } = await add('ann', ['orders']);
  expect(body.groups).toEqual(['admins', 'orders']);
  expect(body.users).toMatchObject([
    { name: 'ann', groups: ['orders'], roles: ['orders'], lastSeen: null, isCaller: false },
    { name: 'root', roles: ['admins'], lastSeen: expect.any(Number), isCaller: true },
  ]);
  expect(text).not.toMatch(/scrypt|password/);
  expect(await logsIn('ann', first)).toBe(true);
});

test('only one of two concurrent requests for the same name adds the user', async () => {
  const replies = await Promise.all([add('twin'), add('twin', ['admins'])]);
  expect(replies.map(({ code }) => code).filter((code) => code !== null)).toEqual(['USER_EXISTS']);
  expect(accounts().users.find('twin')?.groups).toEqual(replies[0].code === null ? [] : ['admins']);
});

test.each([
  { name: ' ann', password: first },
  { name: 'a\u200bnn', password: first },
  { name: '..', password: first },
  { name: 'dora', password: 'short' },
  { name: 'dora', password: first, groups: [''] },
])('rejects the invalid user %j', async (body) => {
  expect((await call('POST settings/users', admin, body)).code).toBe('BAD_REQUEST');
});

test('a password reset invalidates the logins, and keeps the groups and tokens', async () => {
  await add('bob', ['orders']);
  const browser = browserOf('bob');
  const token = tokenOf('bob');
  expect((await update('bob', { password: second })).code).toBeNull();
  expect([await isLoggedIn(browser), await isLoggedIn(token)]).toEqual([false, true]);
  expect([await logsIn('bob', first), await logsIn('bob', second)]).toEqual([false, true]);
  expect(accounts().users.find('bob')?.groups).toEqual(['orders']);
});

test('changing the groups invalidates the logins, and keeps the password', async () => {
  await add('carl', ['admins']);
  const browser = browserOf('carl');
  await update('carl', { groups: [] });
  expect([await isLoggedIn(browser), await logsIn('carl', first)]).toEqual([false, true]);
});

test('a removed user loses logins and tokens, and a new user of that name does not inherit them', async () => {
  await add('eve');
  const browser = browserOf('eve');
  const token = tokenOf('eve');
  expect((await remove('eve')).code).toBeNull();
  expect([(await remove('eve')).code, (await update('eve', { password: second })).code]).toEqual([
    'UNKNOWN_USER',
    'UNKNOWN_USER',
  ]);
  await add('eve');
  expect([await isLoggedIn(browser), await isLoggedIn(token)]).toEqual([false, false]);
});

test('a disabled user loses logins, and gets tokens and work back when enabled', async () => {
  await add('dan', ['orders']);
  const browser = browserOf('dan');
  const token = tokenOf('dan');
  const actors = [browser, token].map((headers) => actorOf(new Request('http://console/', { headers })));
  const { body } = await update('dan', { isDisabled: true });
  expect(body.users[0]).toMatchObject({ name: 'dan', isDisabled: true, tokens: 1, groups: ['orders'] });
  expect([await isLoggedIn(browser), await logsIn('dan', first)]).toEqual([false, false]);
  expect((await call('GET tokens', token)).text).toContain(
    'The token ci is suspended, because dan is disabled.',
  );
  expect(actors.map((actor) => isAccountValid(actor))).toEqual([false, false]);

  await update('dan', { password: second });
  expect(await logsIn('dan', second)).toBe(false);
  expect((await add('dan')).code).toBe('USER_EXISTS');

  await update('dan', { isDisabled: false });
  expect([await isLoggedIn(browser), await isLoggedIn(token), await logsIn('dan', second)]).toEqual([
    false,
    true,
    true,
  ]);
  expect(actors.map((actor) => isAccountValid(actor))).toEqual([true, true]);
});

test('a stamp stays valid after a new password, and shows that its user was disabled or removed', async () => {
  await add('dan');
  const { stamp } = (await call('GET me', browserOf('dan'))).body.person;
  const state = async (): Promise<string> =>
    (await callRoute(me, 'GET', '', { query: { stamp } })).body.stampState!;
  await update('dan', { password: second });
  await update('dan', { groups: ['orders'] });
  expect(await state()).toBe('valid');
  for (const isDisabled of [true, false]) {
    await update('dan', { isDisabled });
    expect(await state()).toBe('revoked');
  }
  await remove('dan');
  expect(await state()).toBe('removed');
  await add('dan');
  expect(await state()).toBe('removed');
});

test('the login of a disabled user gets the reply for an unknown name', async () => {
  await add('dan');
  await update('dan', { isDisabled: true });
  const replyTo = async (name: string) => (await call('POST login', {}, { name, password: first })).text;
  expect(await replyTo('dan')).toBe(await replyTo('nobody'));
});

test('a login that overlaps with disabling its user never becomes valid', async () => {
  await add('dan');
  const { users, logins } = accounts();
  const verifying = users.verified('dan', first);
  users.setDisabled('dan', true);
  expect(await verifying).toBeNull();
  const late = logins.begin({ name: 'dan', groups: [], way: 'password', facts: {}, address: null });
  expect(logins.find(late)).toBeNull();
  users.setDisabled('dan', false);
  expect(logins.find(late)).toBeNull();
});

test('one of two administrators who disable each other at once stays enabled', async () => {
  await add('ada', ['admins']);
  const ada = browserOf('ada');
  await Promise.all([
    update('ada', { isDisabled: true }),
    call('PUT settings/users/[name]', ada, { isDisabled: true }, 'root'),
  ]);
  expect(
    accounts()
      .users.list()
      .filter(({ disabled }) => disabled === null),
  ).toHaveLength(1);
});

test.each([{}, { isDisabled: true, groups: [] }, { isDisabled: 'yes' }])(
  'rejects the update %j',
  async (body) => {
    expect((await update('root', body)).code).toBe('BAD_REQUEST');
  },
);

test('administrators cannot lock themselves out, or reset their own password without the old one', async () => {
  for (const reply of [
    await remove('root'),
    await update('root', { isDisabled: true }),
    await update('root', { groups: ['orders'] }),
    await update('root', { password: second }),
  ])
    expect(reply.code).toBe('OWN_ACCOUNT');
  expect((await update('root', { groups: ['admins', 'orders'] })).code).toBeNull();
  expect((await call('GET me', admin)).body.groups).toEqual(['admins', 'orders']);
});

test('a token can list users, but cannot create an account that outlives it', async () => {
  const token = tokenOf('root');
  expect((await call('GET settings/users', token)).code).toBeNull();
  expect((await call('POST settings/users', token, { name: 'heir', password: first })).code).toBe(
    'FORBIDDEN',
  );
  expect((await call('PUT me/password', token, { currentPassword: first, password: second })).code).toBe(
    'BAD_REQUEST',
  );
});

test('users change their own password with the old one, and stay logged in only in that browser', async () => {
  await add('finn');
  const here = browserOf('finn');
  const elsewhere = browserOf('finn');
  expect((await changePassword(here, 'a wrong guess')).code).toBe('LOGIN_REFUSED');
  expect((await changePassword(asUser('finn'), first)).code).toBe('BAD_REQUEST');
  expect((await changePassword(here, first)).code).toBeNull();
  expect([await isLoggedIn(here), await isLoggedIn(elsewhere)]).toEqual([true, false]);
  expect([await logsIn('finn', first), await logsIn('finn', second)]).toEqual([false, true]);
});

test('guessing the current password is throttled like the login', async () => {
  await add('gus');
  const codes = await guessPasswords(browserOf('gus'));
  expect(new Set(codes)).toEqual(new Set(['LOGIN_REFUSED', 'TOO_MANY']));
});

test('the audit log has every change of an account, and no password', async () => {
  for (const name of ['ann', 'bob', 'carl', 'eve', 'finn']) await add(name);
  await update('bob', { password: second });
  await update('carl', { groups: ['orders'] });
  for (const isDisabled of [true, false]) await update('carl', { isDisabled });
  await remove('eve');
  await remove('root');
  const finn = browserOf('finn');
  for (const password of ['a wrong guess', first]) await changePassword(finn, password);
  // Logins and rejected requests contain passwords too.
  for (const password of [first, second]) await logsIn('bob', password);
  for (const name of ['ann', '..']) await add(name);
  for (const name of ['root', 'eve']) await update(name, { password: second });
  const token = tokenOf('root');
  await call('POST settings/users', token, { name: 'heir', password: first });
  await changePassword(token, first);
  await guessPasswords(browserOf('ann'));

  const { text } = await askRoute(
    routes.find(({ id }) => id === 'GET audit')!,
    { headers: admin },
  );
  const lines = text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines.map(({ who, act, result, details }) => `${who} ${act} ${details?.name} ${result}`)).toEqual(
    expect.arrayContaining([
      'user:root userAdd ann done',
      'user:root passwordReset bob done',
      'user:root userEdit carl done',
      'user:root userDisable carl done',
      'user:root userEnable carl done',
      'user:root userRemove eve done',
      'user:root userRemove root failed',
      'user:finn passwordChange finn refused',
      'user:finn passwordChange finn done',
    ]),
  );
  expect(text).not.toMatch(/(first|second) password|guess|scrypt/);
});

test('roles, masks and approval rules are listed only for a user with the settings permission', async () => {
  const { body } = await call('GET settings/roles', admin);
  expect(body).toMatchObject({
    roles: [
      { name: 'admins', who: ['group:admins'], clusters: null, paths: null },
      { name: 'orders', clusters: ['main'], paths: ['/orders/**'] },
    ],
    masked: [{ clusters: null, paths: ['/secrets/**'] }],
    approval: [{ clusters: ['main'], paths: null }],
  });
  expect(body.roles.map(({ can }: { can: string[] }) => can.includes('settings'))).toEqual([true, false]);
  expect((await call('GET settings/roles', asUser('olga', 'orders'))).code).toBe('FORBIDDEN');
});

test('while local users are turned off, none is listed or added', async () => {
  const { settings } = consoleHost();
  await setConfiguredSettings({
    ...settings,
    access: { ...settings.access, login: { ...settings.access.login!, users: false } },
  });
  const headers = asUser('paula', 'admins');
  expect((await call('GET settings/users', headers)).body).toEqual({
    isEnabled: false,
    users: [],
    groups: [],
  });
  expect((await call('POST settings/users', headers, { name: 'hans', password: first })).code).toBe(
    'TURNED_OFF',
  );
});
