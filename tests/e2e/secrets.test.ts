import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { costOf, fourLetterWords } from '@/lib/api/four-letter-words';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { memberKinds, startMember, type Member } from '../support/member';
import { navigate } from './navigation';
import { loadSample, pageNames, pageUrl } from './pages';
import { collectBodies } from './reply-bodies';

// The secrets of the console and its members must not appear in any response, page, cookie, file or log line.
const secrets = {
  digest: 'ops:hunter2-console-digest',
  prometheus: 'hunter2-prometheus-token',
  keyStore: 'hunter2-keystore-password',
  superDigest: 'hunter2superdigestAAAAAAAAAA=',
};
/** Each secret in plain text, in base64 and URL-encoded. */
const forms = Object.values(secrets).flatMap((secret) => [
  secret,
  Buffer.from(secret).toString('base64').replace(/=+$/, ''),
  encodeURIComponent(secret),
]);

let members: readonly Member[];
let console: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  const flags = [
    `-Dzookeeper.DigestAuthenticationProvider.superDigest=super:${secrets.superDigest}`,
    `-Dzookeeper.ssl.keyStore.password=${secrets.keyStore}`,
  ];
  const config = { 'ssl.quorum.keyStore.password': secrets.keyStore };
  members = await Promise.all(memberKinds.map((kind) => startMember(kind, { admin: true, flags, config })));
  const clusters = members.map(({ kind, address, adminPort }) =>
    [
      `  - id: ${kind}`,
      `    connect: ${address}`,
      `    adminServer: http://{host}:${adminPort}/commands`,
      '    auth: [{ scheme: digest, secretEnv: ZK_DIGEST }]',
      '    prometheus: { url: "http://127.0.0.1:1", secretEnv: PROM_TOKEN }',
    ].join('\n'),
  );
  console = await startConsole({
    config: `clusters:\n${clusters.join('\n')}\n`,
    env: { ZK_DIGEST: secrets.digest, PROM_TOKEN: secrets.prometheus },
  });
  browser = await sharedBrowser();
});
afterAll(async () => {
  await closePages();
  await console?.stop();
  await Promise.all((members ?? []).map((member) => member.stop()));
});

/** Where a secret was found, with the matching text. */
const found: string[] = [];
let searched = 0;
function search(where: string, text: string): void {
  searched += 1;
  for (const form of forms) if (text.includes(form)) found.push(`${where}: ${form}`);
}

async function askEverything(kind: string, address: string): Promise<void> {
  const api = `${console.url}/api/clusters/${kind}`;
  const headers = { 'content-type': 'application/json', origin: console.url };
  const send = async (name: string, body?: object) => {
    const init = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) };
    const reply = await fetch(`${api}/${name}`, init);
    const text = await reply.text();
    search(`${kind} ${name}`, `${JSON.stringify([...reply.headers])}${text}`);
    if (name !== 'commands') expect(reply.status, name).toBe(200);
    return text;
  };
  for (const word of fourLetterWords.filter((name) => costOf(name) !== 'mutating'))
    await send('commands', { member: address, word });
  // The member returns the secret, and the console masks it.
  expect(await send('ensemble', {})).toContain('••••••');
  for (const name of ['sessions', 'watches']) await send(name, {});
  for (const name of [
    'overview',
    'ensemble',
    'ensemble/restart',
    'sessions',
    'metrics?range=30d',
    'jobs',
    'changes',
  ])
    await send(name);
}

test('D6: no password of the console or of a member reaches a browser, a file or the log', async () => {
  const { page, close } = await openPage(browser, {}, [/./]);
  const bodies = collectBodies(page);
  for (const { kind, address } of members) {
    await loadSample(console.url, kind);
    for (const name of pageNames) {
      const url = pageUrl(console.url, kind, name);
      search(`${kind} ${name} as sent`, await (await fetch(url)).text());
      await navigate(page, url);
      await page.getByRole('main').waitFor();
      search(`${kind} ${name} as drawn`, await page.content());
    }
    await page.goto(`${pageUrl(console.url, kind, 'members')}?all=true`);
    await page.getByRole('main').locator('a[href*="/members/"]').first().waitFor();
    search(`${kind} ensemble as read`, await page.content());
    await askEverything(kind, address);
  }
  for (const name of ['clusters', 'console', 'health', 'health/ready', 'metrics'])
    search(name, await (await fetch(`${console.url}/api/${name}`)).text());
  for (const { url, text } of await bodies()) search(url, text);
  search('storage', await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }])));
  search('cookies', JSON.stringify(await page.context().cookies()));
  await close();
  const folder = path.join(console.dataDir, 'console');
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) search(entry.name, await readFile(path.join(entry.parentPath, entry.name), 'latin1'));
  search('log', console.child.output());
  expect(found).toEqual([]);
  expect(searched).toBeGreaterThan(150);
});
