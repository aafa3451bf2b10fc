import { createServer, type AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { GET as start } from '@/app/api/login/oidc/route';
import { GET as back } from '@/app/api/login/oidc/back/route';
import { newTokenRequest } from '@/lib/api/tokens';
import type { OidcLogin } from '@/lib/config/access-settings';
import { Secret } from '@/lib/config/secret';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { cookieOf, loginCookie, personOf } from '@/lib/services/core/access/identify';
import { isSamePerson } from '@/lib/services/core/access/second-person';
import { storedLoginError } from '@/lib/services/entry/login/login-errors';
import { logoutAddress } from '@/lib/services/entry/login/logout-address';
import { makeToken } from '@/lib/services/entry/tokens/tokens';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { ConsoleVisitor } from '../../../../support/console-visitor';
import {
  oidcClientId,
  oidcSecret,
  startOidcProviders,
  type OidcProvider,
  type OidcProviderOptions,
} from '../../../../support/oidc-provider';
import { loginWith } from '../../../../support/people';
import { freePort } from '../../../../support/ports';
import { dropSingleton } from '../../../../support/singletons';

/** Logs in at a certified OIDC provider as a browser would. The console runs under a sub-path behind TLS. */

const publicUrl = 'https://zk.example.org/console';
const redirectUri = `${publicUrl}/api/login/oidc/back`;
const loggedOutUri = `${publicUrl}/logged-out`;
const many = Array.from({ length: 300 }, (_, index) => `group-${index}-of-a-company-with-long-names`);
const people = {
  ann: {
    preferred_username: 'ann',
    realm_access: { roles: ['sre', 'dev'] },
    'https://example.org/groups': ['ops'],
    role: 'admin',
  },
  bob: { preferred_username: 'bob', groups: many },
  eve: { email: 'eve@example.org', email_verified: false, groups: ['sre'] },
  cognito: { email: 'cognito@example.org', email_verified: 'false', groups: ['sre'] },
  entra: {
    preferred_username: 'max',
    _claim_names: { groups: 'src1' },
    _claim_sources: { src1: { endpoint: 'https://graph.example.org/groups' } },
  },
};

const differences: readonly (readonly [string, Partial<OidcProviderOptions>, string])[] = [
  ['claims in userinfo alone', { inIdToken: false }, 'userinfo'],
  ['roles in the access token alone', { inAccessToken: { groups: ['sre'] } }, 'accessToken'],
  ['a client without a secret, and no logout endpoint', { secret: null, endsSessions: false }, 'idToken'],
  ['a secret that must be in the body', { secretIn: 'client_secret_post' }, 'idToken'],
];
let providers: readonly OidcProvider[] = [];
beforeAll(async () => {
  const others = differences.map(([, options]) => {
    const groups = options.inAccessToken === undefined ? { groups: ['sre'] } : {};
    return { redirectUri, accounts: { ann: { preferred_username: 'ann', ...groups } }, ...options };
  });
  providers = await startOidcProviders([{ redirectUri, loggedOutUri, accounts: people }, ...others]);
});
afterAll(() => providers[0]?.stop());

let host: ServicesHost | null = null;
afterEach(async () => {
  await stopHost();
});

async function stopHost(): Promise<void> {
  await host?.stop();
  host = null;
  // The next console has a data folder of its own.
  dropSingleton('accounts');
}

function consoleWith(provider: { readonly issuer: string }, oidc: Partial<OidcLogin> = {}): ConsoleVisitor {
  const access = loginWith([{ name: 'sre', who: ['group:sre'], can: ['all'] }]);
  const login: OidcLogin = {
    issuer: provider.issuer,
    clientId: oidcClientId,
    secret: new Secret(oidcSecret),
    groupsClaim: 'groups',
    userClaim: 'preferred_username',
    scopes: ['openid', 'profile', 'email'],
    label: null,
    ...oidc,
  };
  host = startServices([cluster('a', [1])], undefined, {
    ...access,
    publicUrl,
    login: { ...access.login!, oidc: login },
  });
  return visitor();
}

const visitor = () =>
  new ConsoleVisitor(publicUrl, {
    '/api/login/oidc': (request) => start(request, { params: Promise.resolve({}) }),
    '/api/login/oidc/back': (request) => back(request, { params: Promise.resolve({}) }),
  });

/** Logs in on the provider's page and returns the browser's final URL. */
async function logIn(browser: ConsoleVisitor, name: string, next = '/c/a/tree'): Promise<URL> {
  const page = await browser.go(`${publicUrl}/api/login/oidc?next=${encodeURIComponent(next)}`);
  // The provider skips its login page for a user who already has a session.
  if (!page.url.pathname.startsWith('/interaction/')) return page.url;
  return (await browser.go(`${page.url.href}?as=${name}`)).url;
}

const whoIs = (browser: ConsoleVisitor) => {
  const person = personOf(browser.request(`${publicUrl}/api/me`));
  return person === null ? null : { ...person.claims, facts: person.facts };
};
const idOf = (browser: ConsoleVisitor) => cookieOf(browser.request(publicUrl), loginCookie()) ?? '';
const faultAt = (url: URL) => {
  expect(url.pathname).toBe('/console/login');
  return storedLoginError(url.searchParams.get('fault') ?? '');
};

describe('with a provider', () => {
  let provider: OidcProvider;
  beforeAll(() => {
    provider = providers[0]!;
  });

  test.each([
    ['realm_access.roles', ['sre', 'dev']],
    ['https://example.org/groups', ['ops']],
    ['role', ['admin']],
  ])('reads the groups from the claim %s', async (groupsClaim, groups) => {
    const browser = consoleWith(provider, { groupsClaim });
    expect((await logIn(browser, 'ann', '/c/a/tree?path=%2Fapp')).href).toBe(
      `${publicUrl}/c/a/tree?path=%2Fapp`,
    );
    expect(whoIs(browser)).toMatchObject({
      user: 'ann',
      groups,
      facts: { groupsFrom: 'idToken', claims: expect.stringContaining('realm_access.roles') as string },
    });
  });

  test('a user with 300 groups gets all of them and a small cookie', async () => {
    const browser = consoleWith(provider);
    await logIn(browser, 'bob');
    expect(whoIs(browser)?.groups).toEqual(many);
    expect(browser.request(publicUrl).headers.get('cookie')!.length).toBeLessThan(200);
  });

  test('logs a missing groups claim, and reports a link that replaces the groups', async () => {
    const browser = consoleWith(provider, { groupsClaim: 'roles' });
    await logIn(browser, 'ann');
    expect(whoIs(browser)).toMatchObject({ groups: [], facts: { groupsFrom: 'nowhere' } });
    expect(host!.warnings).toEqual(['groupsMissing']);
    await stopHost();
    const other = consoleWith(provider);
    await logIn(other, 'entra');
    expect(whoIs(other)).toMatchObject({ user: 'max', groups: [], facts: { groupsFrom: 'link' } });
  });

  test('identifies a person and their token by the subject, even if the user name changes', async () => {
    const loggedIn = async (browser: ConsoleVisitor, account: string) => {
      await logIn(browser, account);
      return personOf(browser.request(publicUrl))!;
    };
    const ann = await loggedIn(consoleWith(provider), 'ann');
    const bob = await loggedIn(visitor(), 'bob');
    await stopHost();
    const renamed = await loggedIn(consoleWith(provider, { userClaim: 'role' }), 'ann');
    const { text } = asActor({ ...backgroundActor, person: renamed }, () =>
      makeToken(newTokenRequest.parse({ name: 'own' })),
    );
    const token = personOf(new Request(publicUrl, { headers: { authorization: `Bearer ${text}` } }))!;
    expect([renamed, token].map(({ claims }) => claims.user)).toEqual(['admin', 'admin']);
    expect([renamed, token, bob].map((other) => isSamePerson(ann, other))).toEqual([true, true, false]);
  });

  test('two tabs log in at once', async () => {
    const browser = consoleWith(provider);
    const first = await browser.go(`${publicUrl}/api/login/oidc?next=/first`);
    const second = await browser.go(`${publicUrl}/api/login/oidc?next=/second`);
    expect((await browser.go(`${first.url.href}?as=ann`)).url.href).toBe(`${publicUrl}/first`);
    expect((await browser.go(`${second.url.href}?as=ann`)).url.href).toBe(`${publicUrl}/second`);
    expect(browser.cookieNames().filter((name) => name.includes('-oidc-'))).toEqual([]);
  });

  test('retries once if the cookie is lost, and explains the failure if cookies are blocked', async () => {
    const browser = consoleWith(provider);
    const page = await browser.go(`${publicUrl}/api/login/oidc?next=/c/a/tree`);
    browser.dropCookies(/-oidc-/);
    expect((await browser.go(`${page.url.href}?as=ann`)).url.href).toBe(`${publicUrl}/c/a/tree`);
    const deaf = visitor();
    deaf.refuses = /^zoodeck-/;
    expect(faultAt(await logIn(deaf, 'ann'))).toContain(`Allow cookies for ${publicUrl}`);
    expect(whoIs(deaf)).toBeNull();
  });

  test('rejects a provider’s response in another browser or with a changed state', async () => {
    const browser = consoleWith(provider);
    const page = await browser.go(`${publicUrl}/api/login/oidc`);
    browser.stopsAt = redirectUri;
    const { url } = await browser.go(`${page.url.href}?as=ann`);
    const stranger = visitor();
    expect((await stranger.go(url.href)).url.href).toMatch(`${provider.issuer}/interaction/`);
    browser.stopsAt = null;
    const changed = new URL(url);
    const [id, count] = url.searchParams.get('state')!.split('.');
    changed.searchParams.set('state', `${id}.${count}.${Buffer.from('/elsewhere').toString('base64url')}`);
    expect(faultAt((await browser.go(changed.href)).url)).toContain('not set up correctly');
    expect([whoIs(browser), whoIs(stranger)]).toEqual([null, null]);
  });

  test('a logout also goes to the provider, with a redirect back to the console', async () => {
    const browser = consoleWith(provider);
    for (const name of ['ann', 'bob']) {
      await logIn(browser, name);
      const address = await logoutAddress(idOf(browser));
      expect(address!.length).toBeLessThan(8_000);
      expect(address).toContain(`post_logout_redirect_uri=${encodeURIComponent(loggedOutUri)}`);
      // The ID token of a user in 300 groups is too long for a URL.
      expect(address!.includes('id_token_hint=')).toBe(name === 'ann');
      expect((await browser.go(address!)).text).toContain('End the session');
      browser.dropCookies(/^_session/);
    }
  });

  test('accepts the provider’s rotated keys at once', async () => {
    const browser = consoleWith(provider);
    await logIn(browser, 'ann');
    await provider.rotateKeys();
    const next = visitor();
    await logIn(next, 'ann');
    expect([whoIs(browser)?.user, whoIs(next)?.user]).toEqual(['ann', 'ann']);
  });

  test('never redirects to another site after login', async () => {
    const browser = consoleWith(provider);
    for (const next of ['//evil.example', 'https://evil.example', '/\\evil.example'])
      expect((await logIn(browser, 'ann', next)).href).toBe(`${publicUrl}/`);
  });

  test('tolerates 45 s of clock skew, and reports an hour of skew with both times', async () => {
    const browser = consoleWith(provider);
    try {
      await provider.setAhead(45_000);
      expect((await logIn(browser, 'ann')).href).toBe(`${publicUrl}/c/a/tree`);
      await provider.setAhead(3_600_000);
      const words = faultAt(await logIn(visitor(), 'ann'));
      expect(words).toContain('differ by 60 minutes');
      const [theirs, ours] = [...words!.matchAll(/2\d{3}-[\d-]+T[\d:]+Z/g)].map(([time]) => Date.parse(time));
      expect(Math.round((theirs! - ours!) / 60_000)).toBe(60);
      await provider.setAhead(-7_200_000);
      expect(faultAt(await logIn(visitor(), 'ann'))).toContain('differ by 120 minutes');
    } finally {
      await provider.setAhead(0);
    }
  });

  test('reports a missing name claim or an unverified e-mail address', async () => {
    const browser = consoleWith(provider, { userClaim: 'upn' });
    expect(faultAt(await logIn(browser, 'ann'))).toContain('the claim upn is missing');
    await stopHost();
    const other = consoleWith(provider, { userClaim: 'email' });
    expect(faultAt(await logIn(other, 'eve'))).toContain('has not verified your e-mail address');
    expect(faultAt(await logIn(visitor(), 'cognito'))).toContain('has not verified your e-mail address');
  });

  test('reports the provider’s rejection, but not the error of an unsolicited callback', async () => {
    const browser = consoleWith(provider, { scopes: ['openid', 'profile', 'unknown-scope\u202e'] });
    const page = await browser.go(`${publicUrl}/api/login/oidc`);
    expect(faultAt(page.url)).toContain('refused the login: ');
    expect(faultAt((await browser.go(`${redirectUri}?error=x&error_description=call%20me`)).url)).toContain(
      'not set up correctly',
    );
  });

  test('reports a wrong client secret as a setup error', async () => {
    const browser = consoleWith(provider, { secret: new Secret('wrong') });
    expect(faultAt(await logIn(browser, 'ann'))).toContain('not set up correctly');
  });
});

test.each(differences.map((difference, index) => [...difference, index] as const))(
  'logs in with %s',
  async (...each) => {
    const [, { secret, endsSessions }, groupsFrom, index] = each;
    const browser = consoleWith(providers[index + 1]!, {
      secret: secret === null ? null : new Secret(oidcSecret),
    });
    await logIn(browser, 'ann');
    expect(whoIs(browser)).toMatchObject({ user: 'ann', groups: ['sre'], facts: { groupsFrom } });
    expect((await logoutAddress(idOf(browser))) === null).toBe(endsSessions === false);
  },
);

test('reports a provider that is down', async () => {
  const browser = consoleWith({ issuer: `http://127.0.0.1:${await freePort()}` });
  expect(faultAt((await browser.go(`${publicUrl}/api/login/oidc`)).url)).toContain('does not answer');
});

test('times out on a provider that never responds', async () => {
  const silent = createServer();
  const port = await freePort();
  await new Promise<void>((resolve) => silent.listen(port, '127.0.0.1', resolve));
  const { port: listening } = silent.address() as AddressInfo;
  const browser = consoleWith({ issuer: `http://127.0.0.1:${listening}` });
  const { url } = await browser.go(`${publicUrl}/api/login/oidc`);
  expect(faultAt(url)).toContain('does not answer');
  silent.close();
});
