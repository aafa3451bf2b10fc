import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pagePaths } from '@/lib/queries/paths';
import type { RunningConsole } from '../../support/console';
import { loadSample, pageNames, pageUrl } from '../pages';
import { passwordOf, startWithLogin } from '../people';
import type { Camera } from './camera';

const cluster = 'local';
const watchedZnode = '/zoodeck-sample';
const shownZnode = '/zoodeck-sample/config/features.json';
/** Long enough for the charts to have a few samples, and for the console to notice trouble. */
const warmUpMs = 40_000;

const urlsOf = (serverPort: number): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(pageNames.map((name) => [name, pageUrl('', cluster, name, shownZnode)])),
  watches: `${pagePaths.watches(cluster)}?watch=${watchedZnode}`,
  timeline: pagePaths.metrics(cluster, { view: 'timeline' }),
  member: pagePaths.member(cluster, `127.0.0.1:${serverPort}`),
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
});

async function logIn({ url }: RunningConsole) {
  const login = await fetch(`${url}/api/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'sam', password: passwordOf('sam') }),
  });
  const cookie = login.headers.getSetCookie()[0]!.split(';')[0]!;
  const send = async (method: string, route: string, body?: object): Promise<void> => {
    const response = await fetch(`${url}/api/clusters/${cluster}/${route}`, {
      method,
      headers: { cookie, origin: url, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`${method} ${route}: ${response.status} ${await response.text()}`);
  };
  return { cookie, send };
}
type Login = Awaited<ReturnType<typeof logIn>>;

async function shootAll(camera: Camera, running: RunningConsole, { cookie, send }: Login, suffix: string) {
  const at = cookie.indexOf('=');
  const loginCookie = { name: cookie.slice(0, at), value: cookie.slice(at + 1), url: running.url };
  for (const [name, url] of Object.entries(urlsOf(running.serverPort))) {
    await camera.shoot({
      name,
      suffix,
      url: `${running.url}${url}`,
      before: async (page) => name !== 'login' && page.context().addCookies([loginCookie]),
      // The page has saved its watch, which would put a toast on all later pictures.
      after: async () => name === 'watches' && send('DELETE', `saved-watches?path=${watchedZnode}`),
    });
  }
}

async function shootTrouble(camera: Camera, running: RunningConsole, login: Login): Promise<void> {
  await login.send('POST', 'checks', {
    name: 'Orders has a leader',
    path: '/orders/leader',
    expect: { exists: true },
  });
  const oldestMember = ['-o', '-P', String(running.child.pid), '-f', 'server/main'];
  const pid = Number(execFileSync('pgrep', oldestMember, { encoding: 'utf8' }));
  process.kill(pid, 'SIGSTOP');
  try {
    await sleep(warmUpMs);
    await shootAll(camera, running, login, '-trouble');
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

/** Every page with the bundled ensemble and its sample clients: healthy, then with a hung member and a failing check. */
export async function shootBundled(camera: Camera): Promise<void> {
  const names = Object.keys(urlsOf(0));
  if (!camera.wants(names) && !camera.wants(names, '-trouble')) return;
  const running = await startWithLogin({
    ensemble: true,
    users: { sam: ['sre'] },
    env: { ZOODECK_SAMPLE_SECONDS: '5' },
  });
  try {
    const login = await logIn(running);
    await loadSample(running.url, cluster, { cookie: login.cookie });
    await login.send('POST', 'living', {});
    await login.send('POST', 'backups', {
      name: 'Nightly',
      paths: ['/'],
      when: 'daily at 02:30',
      timeZone: 'UTC',
      folder: path.join(running.dataDir, 'backups'),
      keep: 7,
    });
    await sleep(warmUpMs);
    await shootAll(camera, running, login, '');
    if (camera.wants(names, '-trouble')) await shootTrouble(camera, running, login);
  } finally {
    await running.stop();
  }
}
