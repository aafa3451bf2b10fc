import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { accountsFile } from '@/lib/access/accounts/database';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { startChild, type Child } from '../support/child';
import { consoleEnv } from '../support/console-env';
import { root, startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { freePort } from '../support/ports';
import { proxyClient, type ProxyClient } from '../support/proxy-client';
import { environmentOfUnit, valuesOf } from '../support/systemd-unit';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { startWebProxy, withoutProxyLogin, type WebProxy } from '../support/web-proxy';

/** Follows the manual's pages on systemd, proxies and access together. Only their folders and ports are replaced. */

const api = '/api/clusters/main';
const password = 'correct horse battery';
let home: string;
let member: Member;
let client: ZooKeeperClient;
let service: Child;
let nginx: WebProxy;
let browser: ProxyClient;

/** Returns the first match of the pattern's group in a page of docs/deploy. */
function example(page: string, pattern: RegExp): string {
  const found = pattern.exec(readFileSync(path.join(root, `docs/deploy/${page}.md`), 'utf8'))?.[1];
  if (found === undefined) throw new Error(`docs/deploy/${page}.md has nothing like ${pattern}`);
  return found;
}
const firstYaml = (page: string): string => example(page, /```yaml\n([^]*?)```/);
const commandOf = (name: string): string => example('access', new RegExp(`^(zoodeck ${name} .*)$`, 'm'));
const inHome = (text: string): string => text.replaceAll(/\/(etc|var\/lib)\/zoodeck/g, (at) => home + at);

/** The environment of an operator's shell, which lacks the unit's variables. */
const shellEnv = () => ({ ...consoleEnv, HOME: home, PATH: `${home}/bin:${process.env.PATH}` });

function shell(line: string, input = ''): string {
  const env = { ...process.env, ...shellEnv(), NODE_ENV: 'production' } as const;
  const result = spawnSync('sh', ['-c', inHome(line)], { cwd: home, env, input, encoding: 'utf8' });
  expect(result.status, result.stderr).toBe(0);
  return result.stdout.trim();
}

async function install(): Promise<void> {
  for (const folder of ['bin', 'etc/zoodeck', 'var/lib/zoodeck'])
    mkdirSync(path.join(home, folder), { recursive: true });
  const program = `#!/bin/sh\nexec '${process.execPath}' '${root}/lib/launch/start.mjs' "$@"\n`;
  writeFileSync(path.join(home, 'bin/zoodeck'), program, { mode: 0o755 });
  const file = example('systemd', /^(cat > \/etc\/zoodeck\/zoodeck.yaml <<END\n[^]*?^END)$/m);
  const own = `${member.address}\n    adminServer: false\n    metricsProvider: false`;
  shell(file.replace('127.0.0.1:2181', own));
  const added = (await withoutProxyLogin(firstYaml('proxies'), '`zoodeck.yaml`')) + firstYaml('access');
  shell('cat >> /etc/zoodeck/zoodeck.yaml', added);
}

async function startService(port: number): Promise<void> {
  const ofUnit = Object.entries(environmentOfUnit('zoodeck')).map(([name, value]) => [name, inHome(value)]);
  const env = {
    ...shellEnv(),
    ...Object.fromEntries(ofUnit),
    ZOODECK_PORT: String(port),
    ZOODECK_REVERSE_DNS: '0',
  };
  service = startChild('sh', ['-c', `exec ${inHome(valuesOf('zoodeck', 'ExecStart')[0]!)}`], {
    cwd: home,
    env,
  });
  const hasSettled = () => !service.running() || service.output().includes('Press Ctrl-C') || undefined;
  await until('the console has started', hasSettled, 300_000);
  expect(service.running(), service.output()).toBe(true);
}

beforeAll(async () => {
  home = await tempDir('manual');
  member = await startMember('apache');
  client = otherClient(member.port, 30_000);
  for (const znode of ['/app', '/app/orders', '/app/orders/db'])
    await client.create(znode, Buffer.from('x'), openAcl, 'persistent');
  await install();
  const port = await freePort();
  await startService(port);
  nginx = await startWebProxy('nginx', { target: port, withoutLogin: true });
  browser = proxyClient(nginx.port, null);
});
afterAll(async () => {
  browser?.stop();
  client?.close();
  await nginx?.stop();
  await service?.stop(20_000);
  await member?.stop();
  await removeDir(home);
});

async function logIn(name: string): Promise<Record<string, string>> {
  const { status, headers, text } = await browser.ask('POST', '/api/login', { body: { name, password } });
  expect(status, text).toBe(200);
  return { cookie: headers['set-cookie']!.map((one) => one.split(';')[0]).join('; ') };
}

async function runJob(headers: Record<string, string>, request: JobRequest): Promise<string> {
  const send = async (method: string, url: string, body?: unknown): Promise<JobView> => {
    const { status, text } = await browser.ask(method, `${api}/jobs${url}`, { headers, body });
    expect(status, text).toBe(200);
    return JSON.parse(text) as JobView;
  };
  const { id } = await send('POST', '', request);
  const settled = () =>
    until('the job has settled', async () => {
      const view = await send('GET', `/${id}`);
      return ['planning', 'running'].includes(view.state) ? undefined : view;
    });
  await send('POST', `/${id}`, { confirm: confirmOf(await settled()) });
  expect(await settled()).toMatchObject({ state: 'done', error: null });
  return id;
}

test('the first user logs in once, and has the role that the check reports', async () => {
  // Under systemd, the command cannot create this file, so the manual restarts the console first.
  expect(existsSync(accountsFile(inHome('/var/lib/zoodeck')))).toBe(true);
  shell(commandOf('user add'), password);
  shell(commandOf('access check'));
  const page = await browser.ask('GET', '/login');
  expect([page.status, page.headers['www-authenticate']]).toEqual([200, undefined]);
  const headers = await logIn('ann');
  expect((await browser.ask('GET', `${api}/node?path=/app`, { headers })).status).toBe(200);
});

test('the token changes its subtree, and nothing else', async () => {
  const headers = { authorization: `Bearer ${shell(commandOf('token add'))}` };
  const create = async (znode: string): Promise<number> => {
    const body = { path: znode, data: null, mode: 'persistent', acl: null };
    return (await browser.ask('POST', `${api}/node`, { headers, body })).status;
  };
  expect([await create('/app/orders/db/deployed'), await create('/app/other')]).toEqual([200, 403]);
});

test('the role of a team deletes, undoes, renames and imports', async () => {
  shell(commandOf('user add').replace('ann --group sre', 'bob --group orders'), password);
  const headers = await logIn('bob');
  const children = async () => (await client.getChildren('/app/orders')).value.children.toSorted();
  const job = await runJob(headers, { kind: 'deleteTree', paths: ['/app/orders/db'] });
  expect(await children()).toEqual([]);
  await runJob(headers, { kind: 'restore', job });
  const from = { cluster: 'main', paths: ['/app/orders/db'] };
  await runJob(headers, { kind: 'moveTree', from, to: '/app/orders/renamed', into: false });
  const { text } = await browser.ask('GET', `${api}/export?path=/app/orders/renamed`, { headers });
  const file = Buffer.from(text).toString('base64');
  const options = { keepTop: false, overwrite: false, prune: false };
  await runJob(headers, { kind: 'import', path: '/app/orders/imported', file, ...options });
  expect(await children()).toEqual(['imported', 'renamed']);
});
