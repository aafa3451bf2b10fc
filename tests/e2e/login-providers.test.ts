import { request as send } from 'node:http';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startLoginProxy, type LoginProxy } from '../support/login-proxy';
import { oidcClientId, oidcSecret, startOidcProviders, type OidcProvider } from '../support/oidc-provider';
import { freePort } from '../support/ports';
import { clientAddress, siteName } from '../support/proxy-client';

/** Logins at an OpenID provider and at nginx, with the console below a sub-path behind TLS. */

let url: string;
let provider: OidcProvider;
let running: RunningConsole;
let proxy: LoginProxy;
let browser: Browser;

beforeAll(async () => {
  const port = await freePort();
  url = `https://${siteName}:${port}/console`;
  const accounts = { ann: { preferred_username: 'ann', groups: ['sre'] } };
  const addresses = { redirectUri: `${url}/api/login/oidc/back`, loggedOutUri: `${url}/logged-out` };
  [[provider], browser] = (await Promise.all([
    startOidcProviders([{ ...addresses, accounts }]),
    launchBrowser({ localNames: [siteName] }),
  ])) as [[OidcProvider], Browser];
  running = await startConsole({
    env: { OIDC_SECRET: oidcSecret },
    config: `
publicUrl: ${url}
trustedProxies: [127.0.0.1]
login:
  proxy: { userHeader: x-forwarded-user, groupsHeader: x-forwarded-groups }
  oidc: { issuer: '${provider.issuer}', clientId: ${oidcClientId}, secretEnv: OIDC_SECRET, label: Example }
roles: [{ name: operators, who: ['group:sre'], can: [all] }]
`,
  });
  proxy = await startLoginProxy({ port, target: running.port });
});
afterAll(async () => {
  await Promise.all([browser?.close(), proxy?.stop(), provider?.stop()]);
  await running?.stop();
});

const seesTree = (page: Page) => page.getByRole('treeitem').filter({ hasText: 'zookeeper' }).waitFor();

test('a user logs in at the provider and returns to their page, and logout ends both sessions', async () => {
  const { page, faults, close } = await openPage(browser, { ignoreHTTPSErrors: true }, [/status of 401/]);
  const tree = `${url}/c/local/tree`;
  await page.goto(tree);
  await page.getByRole('link', { name: 'Log in with Example' }).click();
  await page.getByRole('link', { name: 'Log in as ann' }).click();
  await page.waitForURL(tree);
  await seesTree(page);
  await page.getByRole('button', { name: 'Logged in as ann' }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.getByRole('button', { name: 'End the session' }).click();
  await page.waitForURL(`${url}/logged-out`);
  await page.getByRole('heading', { name: 'You are logged out' }).waitFor();
  // The earlier page now requires a login, and so does the provider.
  await page.goto(tree);
  await page.getByRole('link', { name: 'Log in with Example' }).click();
  await page.getByRole('link', { name: 'Log in as ann' }).waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a user authenticated by nginx needs no other login, and only nginx can set the user', async () => {
  const { page, close } = await openPage(browser, { ignoreHTTPSErrors: true }, [/status of 401/]);
  proxy.admit({ name: 'Zoë', groups: 'dev,sre' });
  await page.goto(`${url}/c/local/tree`);
  await seesTree(page);
  await page.getByRole('button', { name: 'Logged in as Zoë' }).waitFor();
  proxy.admit(null);
  // nginx overwrites the headers that a browser sends.
  await page.setExtraHTTPHeaders({ 'x-forwarded-user': 'eve', 'x-forwarded-groups': 'sre' });
  await page.goto(`${url}/c/local/tree`);
  await page.getByRole('link', { name: 'Log in with Example' }).waitFor();
  await close();
  const status = await new Promise((resolve, reject) => {
    const headers = { 'x-forwarded-user': 'eve', 'x-forwarded-groups': 'sre' };
    const past = { host: '127.0.0.1', port: running.port, path: '/console/api/clusters', headers };
    send({ ...past, localAddress: clientAddress }, (response) => {
      response.resume();
      resolve(response.statusCode);
    })
      .once('error', reject)
      .end();
  });
  expect(status).toBe(401);
});
