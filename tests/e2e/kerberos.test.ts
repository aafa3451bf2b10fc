import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { krb5Section } from '../support/jaas-krb5';
import { startKdc, type Kdc } from '../support/kdc';
import { startMember, type Member } from '../support/member';

// A server that accepts only Kerberos, and a console that logs in with a keytab.
let kdc: Kdc;
let member: Member;
let console: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  kdc = await startKdc();
  const keytab = await kdc.keytab('console', 'console');
  const service = await kdc.keytab('service', 'zookeeper/localhost');
  const jaas = path.join(kdc.dir, 'jaas.conf');
  await writeFile(jaas, krb5Section('Server', service, 'zookeeper/localhost@EXAMPLE.COM'));
  member = await startMember('zoodeck', {
    config: {
      'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      sessionRequireClientSASLAuth: true,
    },
    flags: [`-Djava.security.auth.login.config=${jaas}`, ...kdc.flags],
  });
  const entry = (id: string, more: string): string =>
    `  - id: ${id}\n    connect: localhost:${member.port}\n    kerberos: { keytab: ${keytab}, krb5Conf: ${kdc.krb5Conf}${more} }\n`;
  console = await startConsole({
    config: `clusters:\n${entry('good', '')}${entry('misnamed', ', service: zk')}`,
  });
  browser = await sharedBrowser();
});
afterAll(async () => {
  await closePages();
  await console?.stop();
  await member?.stop();
  await kdc?.stop();
});

test('the page tests a Kerberos login and shows the console’s principal', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(`${console.url}${pagePaths.members('good')}`);
  await page.getByRole('button', { name: 'Test Kerberos' }).click();
  await page.getByText('Kerberos login works on all members').waitFor();
  await page.getByText(/knows this client as sasl:console@EXAMPLE\.COM/).waitFor();
  expect(await page.getByRole('list', { name: 'Login steps' }).getByRole('listitem').count()).toBe(6);
  expect(faults).toEqual([]);
  await close();
});

test('the page shows the step at which a Kerberos login fails, and why', async () => {
  const { page, close } = await openPage(browser, {}, [/503/]);
  await page.goto(`${console.url}${pagePaths.overview('misnamed')}`);
  await page.getByRole('button', { name: 'The console’s Kerberos login failed' }).click();
  await page.getByRole('link', { name: 'Test Kerberos' }).click();
  await page.getByRole('button', { name: 'Test Kerberos' }).click();
  await page.getByText('Kerberos login failed', { exact: true }).waitFor();
  await page
    .getByText(/has no service zk\/localhost@EXAMPLE\.COM/)
    .first()
    .waitFor();
  await close();
});
