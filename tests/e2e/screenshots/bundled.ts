import { execFileSync } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContextOptions } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser, openPage } from '../support/browser';
import { loadSample, pageNames, pageUrl } from './pages';
import { passwordOf, startWithLogin } from './people';
import { visibleWords } from './visible-words';

/**
 * Takes screenshots of every page with the bundled ensemble and its sample clients: first healthy, then with a hung
 * member and a failing check. Files are named `PAGE-VARIANT.png` and `PAGE-VARIANT-trouble.png`; a second argument is a
 * regular expression that selects among these names. It prints the visible words of each light picture.
 */
const desktop = { width: 1280, height: 720 };
const variants: Readonly<Record<string, BrowserContextOptions>> = {
  light: { colorScheme: 'light', viewport: desktop },
  dark: { colorScheme: 'dark', viewport: desktop },
  phone: { colorScheme: 'light', viewport: { width: 390, height: 844 } },
  chinese: { colorScheme: 'light', viewport: desktop, locale: 'zh-CN' },
};
const cluster = 'local';
const watchedZnode = '/zoodeck-sample';
const shownZnode = '/zoodeck-sample/config/features.json';
/** Long enough for the charts to have a few samples, and for the console to notice trouble. */
const warmUpMs = 40_000;
/** Live pages never stop sending requests, but their content settles within this time. */
const settleMs = 1_500;

const folder = path.resolve(process.argv[2] ?? 'tests/.tmp/screenshots');
const wanted = new RegExp(process.argv[3] ?? '');
await mkdir(folder, { recursive: true });
const running = await startWithLogin({
  ensemble: true,
  users: { sam: ['sre'] },
  env: { ZOODECK_SAMPLE_SECONDS: '5' },
});
const browser = await launchBrowser();
const login = await fetch(`${running.url}/api/login`, {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ name: 'sam', password: passwordOf('sam') }),
});
const cookie = login.headers.getSetCookie()[0]!.split(';')[0]!;
const loginCookie = {
  name: cookie.split('=')[0]!,
  value: cookie.slice(cookie.indexOf('=') + 1),
  url: running.url,
};

async function send(method: string, route: string, body?: object): Promise<void> {
  const response = await fetch(`${running.url}/api/clusters/${cluster}/${route}`, {
    method,
    headers: { cookie, origin: running.url, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${method} ${route}: ${response.status} ${await response.text()}`);
}

const urls: Readonly<Record<string, string>> = {
  ...Object.fromEntries(pageNames.map((name) => [name, pageUrl('', cluster, name, shownZnode)])),
  watches: `${pagePaths.watches(cluster)}?watch=${watchedZnode}`,
  timeline: pagePaths.metrics(cluster, { view: 'timeline' }),
  member: pagePaths.member(cluster, `127.0.0.1:${running.serverPort}`),
  client: pagePaths.client(cluster, { address: '127.0.0.1' }),
  clusters: pagePaths.clusterSettings(),
  'add-cluster': pagePaths.addCluster(),
  recovery: pagePaths.recovery(cluster),
  storage: pagePaths.storage(),
  users: pagePaths.users(),
  roles: pagePaths.roles(),
  password: pagePaths.password(),
  fleet: pagePaths.fleet(),
  permissions: pagePaths.rights(),
  tokens: pagePaths.tokens(),
  api: pagePaths.api(),
  login: pagePaths.logIn(),
};

async function shootAll(suffix: string): Promise<void> {
  for (const [variant, options] of Object.entries(variants)) {
    for (const [name, url] of Object.entries(urls)) {
      const file = `${name}-${variant}${suffix}`;
      if (!wanted.test(file)) continue;
      const { page, close, faults } = await openPage(browser, options);
      if (name !== 'login') await page.context().addCookies([loginCookie]);
      await page.goto(`${running.url}${url}`);
      await page.locator('main').waitFor();
      await sleep(settleMs);
      // Take the screenshot even if the page does not finish loading.
      await page
        .waitForFunction(() => !document.querySelector('.skeleton'), null, { timeout: 10_000 })
        .catch(() => undefined);
      await page.screenshot({ path: path.join(folder, `${file}.png`) });
      if (variant === 'light') {
        const { inView, onPage } = await visibleWords(page);
        console.log(`${file}: ${inView} words in view, ${onPage} on the page`);
      }
      for (const fault of faults) console.error(`${file}: ${fault}`);
      await close();
      // The page has saved its watch, which would put a toast on all later pictures.
      if (name === 'watches') await send('DELETE', `saved-watches?path=${watchedZnode}`);
    }
  }
}

async function shootTrouble(): Promise<void> {
  const names = Object.keys(urls).flatMap((name) =>
    Object.keys(variants).map((variant) => `${name}-${variant}-trouble`),
  );
  if (!names.some((name) => wanted.test(name))) return;
  await send('POST', 'checks', {
    name: 'Orders has a leader',
    path: '/orders/leader',
    expect: { exists: true },
  });
  const oldestMember = ['-o', '-P', String(running.child.pid), '-f', 'server/main'];
  const pid = Number(execFileSync('pgrep', oldestMember, { encoding: 'utf8' }));
  process.kill(pid, 'SIGSTOP');
  try {
    await sleep(warmUpMs);
    await shootAll('-trouble');
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

try {
  await loadSample(running.url, cluster, { cookie });
  await send('POST', 'living', {});
  const backups = path.join(running.dataDir, 'backups');
  await send('POST', 'backups', {
    name: 'Nightly',
    paths: ['/'],
    when: 'daily at 02:30',
    timeZone: 'UTC',
    folder: backups,
    keep: 7,
  });
  await sleep(warmUpMs);
  await shootAll('');
  await shootTrouble();
  console.log(folder);
} finally {
  await browser.close();
  await running.stop();
}
