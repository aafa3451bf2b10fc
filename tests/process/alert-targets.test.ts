import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { Secret } from '@/lib/config/secret';
import { Delivery } from '@/lib/services/health/alerts/delivery';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { startChild } from '../support/child';
import { cluster, type ServicesHost, startServices } from '../support/console-host';
import { startMailServer, type MailServerOptions } from '../support/mail-server';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { caPem, memberKey, memberPem } from '../support/tls-certificates';
import { until } from '../support/wait';

/** Sends alerts to a real mail server, and through a corporate forward proxy. */

const clusters = [cluster('orders', [1])];
const problem: Condition = {
  cluster: 'orders',
  kind: 'noLeader',
  member: null,
  tone: 'danger',
  since: 0,
  text: 'There is no leader.',
};
/** The tests' CA is trusted, just as a company's machines trust its internal CA. */
let home: string;
let proxy: number;
let host: ServicesHost;
const stops: (() => Promise<unknown>)[] = [];

beforeAll(async () => {
  home = await tempDir('alert-targets');
  await writeFile(path.join(home, 'ca.pem'), caPem);
  vi.stubEnv('NODE_EXTRA_CA_CERTS', path.join(home, 'ca.pem'));
  proxy = await freePort();
  vi.stubEnv('HTTPS_PROXY', `http://127.0.0.1:${proxy}`);
  host = startServices(clusters);
});
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop();
  host.warnings.length = 0;
});
afterAll(async () => {
  await host.stop();
  vi.unstubAllEnvs();
  await removeDir(home);
});

async function mailing(
  options: MailServerOptions,
  more: Partial<Extract<AlertTarget, { type: 'email' }>> = {},
) {
  const server = await startMailServer(options);
  stops.push(server.stop);
  const name = options.host === '::1' ? '[::1]' : '127.0.0.1';
  const target: AlertTarget = {
    type: 'email',
    clusters: null,
    least: 'warn',
    username: null,
    password: null,
    requireTls: false,
    to: ['ops@example.org'],
    from: 'Zoodeck <zoodeck@example.org>',
    smtp: `smtp://${name}:${server.port}`,
    ...more,
  };
  const delivery = new Delivery(target, clusters, 0);
  const lookAt = async (...seconds: number[]): Promise<void> => {
    for (const second of seconds) await delivery.deliver([problem], second * 1_000, () => false);
  };
  const recipients = async (count: number): Promise<string[]> =>
    until(`${count} mails`, async () => {
      const found = [...(await server.mailbox()).matchAll(/^Envelope-to: (.*)$/gm)].map(([, one]) => one!);
      return found.length >= count ? found : undefined;
    });
  return { server, lookAt, recipients };
}

test('retries a recipient that the mail server rejected, without resending to the others', async () => {
  const to = ['ops@example.org', 'On call <gone@EXAMPLE.org>'];
  const { server, lookAt, recipients } = await mailing({ tls: false }, { to });
  await lookAt(0, 30, 35);
  expect(await recipients(1)).toEqual(['ops@example.org']);
  expect(host.warnings).toEqual(['alertNotSent']);
  await server.takeAll();
  await lookAt(40, 50, 60);
  expect(await recipients(2)).toEqual(['ops@example.org', 'gone@example.org']);
  // The To header still lists every recipient.
  expect(await server.mailbox()).toContain('To: ops@example.org, On call <gone@example.org>');
});

test('sends a password only over TLS, unless requireTls is off', async () => {
  const login = { username: 'zoodeck', password: new Secret('hunter2'), requireTls: true };
  const plain = await mailing({ tls: false, asksForPassword: true }, login);
  await plain.lookAt(0, 30);
  expect(host.warnings).toEqual(['alertNotSent']);
  const other = await mailing({ tls: false, asksForPassword: true }, { ...login, requireTls: false });
  await other.lookAt(0, 30);
  expect(await other.recipients(1)).toEqual(['ops@example.org']);
  expect(await plain.server.mailbox()).toBe('');
  const secure = await mailing({ tls: true, asksForPassword: true }, login);
  await secure.lookAt(0, 30);
  expect(await secure.recipients(1)).toEqual(['ops@example.org']);
  expect(host.warnings).toHaveLength(1);
});

test('delivers to a mail server at an IPv6 address', async () => {
  const { lookAt, recipients } = await mailing({ tls: false, host: '::1' });
  await lookAt(0, 30);
  expect(await recipients(1)).toEqual(['ops@example.org']);
});

test('delivers to a webhook with a system-trusted certificate through HTTPS_PROXY', async () => {
  const taken: string[] = [];
  const hook = createServer({ cert: memberPem, key: memberKey }, (request, response) => {
    request.on('data', (chunk) => taken.push(String(chunk))).on('end', () => response.end());
  });
  await new Promise<void>((resolve) => hook.listen(0, '127.0.0.1', resolve));
  stops.push(() => new Promise((resolve) => hook.close(resolve)));
  const { port } = hook.address() as AddressInfo;
  const target: AlertTarget = {
    type: 'webhook',
    clusters: null,
    least: 'warn',
    url: new Secret(`https://127.0.0.1:${port}/hook`),
  };
  const delivery = new Delivery(target, clusters, 0);
  for (const at of [0, 30_000]) await delivery.deliver([problem], at, () => false);
  // The proxy is not running yet.
  expect([taken, host.warnings]).toEqual([[], ['alertNotSent']]);
  const seen = await startForwardProxy(port);
  await delivery.deliver([problem], 40_000, () => false);
  expect(taken.join('')).toContain('"kind":"noLeader"');
  await until('the proxy notes it', async () =>
    (await seen()).includes(`CONNECT 127.0.0.1:${port}`) ? true : undefined,
  );
});

async function startForwardProxy(target: number): Promise<() => Promise<string>> {
  const file = path.join(home, 'apache.conf');
  const log = path.join(home, 'access.log');
  const modules = ['mpm_event', 'authz_core', 'proxy', 'proxy_connect'];
  await writeFile(
    file,
    `ServerRoot ${home}
    ServerName localhost
    PidFile ${home}/pid
    Mutex file:${home}
    Listen 127.0.0.1:${proxy}
    User www-data
    Group www-data
    ErrorLog "|/bin/cat"
    ${modules.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`).join('\n')}
    LogFormat "%r" line
    CustomLog ${log} line
    ProxyRequests On
    AllowCONNECT ${target}`,
  );
  const child = startChild('/usr/sbin/apache2', ['-D', 'FOREGROUND', '-f', file]);
  stops.push(() => child.stop());
  await until(
    'Apache listens',
    () =>
      new Promise<true>((resolve, reject) => {
        const socket = connect(proxy, '127.0.0.1', () => socket.end(() => resolve(true)));
        socket.once('error', () => reject(new Error(child.output())));
      }),
  );
  return () => readFile(log, 'utf8');
}
