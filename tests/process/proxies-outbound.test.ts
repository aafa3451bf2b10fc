import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmod, writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { inspect } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { reasonText } from '@/lib/base/reason';
import type { OidcLogin } from '@/lib/config/access-settings';
import { exchange } from '@/lib/connect/s3/http';
import { providerOf } from '@/lib/services/entry/login/oidc-client';
import { requestTarget } from '@/lib/services/health/alerts/request';
import { failureOf } from '@/lib/services/health/alerts/results';
import { keylessDestination } from '../support/backup-destination';
import { startChild, type Child } from '../support/child';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { caPem, memberKey, memberPem } from '../support/tls-certificates';
import { until } from '../support/wait';

/** Outbound requests through Apache as a forward proxy. It needs a password, and opens tunnels to only one port. */

const [proxy, tlsProxy, plain, secure, denied] = await freePorts(5);
const login = 'ann:hunter%2F2';
const received: IncomingMessage[] = [];
const echo: RequestListener = (request, response) => {
  received.push(request);
  if (request.method === 'GET')
    response
      .setHeader('content-type', 'application/json')
      .end(JSON.stringify({ issuer: `http://127.0.0.1:${plain}` }));
  else void buffer(request).then((body) => response.end(body));
};
const servers = [createServer(echo), createTlsServer({ cert: memberPem, key: memberKey }, echo)];
let home: string;
let apache: Child;

beforeAll(async () => {
  home = await tempDir('outbound');
  await chmod(home, 0o755);
  const modules =
    'mpm_event authn_core authn_file auth_basic authz_core authz_user ssl proxy proxy_http proxy_connect';
  const files = {
    'ca.pem': caPem,
    'proxy.pem': `${memberPem}\n${memberKey}`,
    users: `ann:{SHA}${createHash('sha1').update('hunter/2').digest('base64')}\n`,
    'apache.conf': `ServerRoot ${home}
      ServerName localhost
      PidFile ${home}/pid
      Listen 127.0.0.1:${proxy}
      Listen 127.0.0.1:${tlsProxy}
      User www-data
      Group www-data
      ErrorLog "|/bin/cat"
      ${modules.replace(/(\w+) ?/g, 'LoadModule $1_module /usr/lib/apache2/modules/mod_$1.so\n')}
      ProxyRequests On
      ProxyVia On
      AllowCONNECT ${secure}
      <Proxy *>
        AuthType Basic
        AuthName proxy
        AuthUserFile ${home}/users
        Require valid-user
      </Proxy>
      <Proxy http://127.0.0.1:${denied}>
        Require all denied
      </Proxy>
      <VirtualHost 127.0.0.1:${tlsProxy}>
        SSLEngine On
        SSLCertificateFile ${home}/proxy.pem
      </VirtualHost>`,
  };
  for (const [name, text] of Object.entries(files)) await writeFile(path.join(home, name), text);
  vi.stubEnv('NODE_EXTRA_CA_CERTS', path.join(home, 'ca.pem'));
  await Promise.all(
    [plain, secure].map((port, at) => once(servers[at]!.listen(port, '127.0.0.1'), 'listening')),
  );
  apache = startChild('/usr/sbin/apache2', ['-D', 'FOREGROUND', '-f', path.join(home, 'apache.conf')]);
  await until('Apache listens', () => apache.output().includes('resuming normal operations') || undefined);
});
beforeEach(() => void received.splice(0));
afterAll(async () => {
  vi.unstubAllEnvs();
  for (const server of servers) server.close().closeAllConnections();
  await apache?.stop();
  await removeDir(home);
});

function setProxy(url: string, exceptions = ''): void {
  for (const name of ['http_proxy', 'https_proxy']) vi.stubEnv(name, url);
  vi.stubEnv('no_proxy', exceptions);
}

const alert = (url: string) => requestTarget(url, { method: 'POST', body: {} });
const discover = (issuer: string) =>
  providerOf({ issuer, clientId: 'console', secret: null } as OidcLogin, AbortSignal.timeout(30_000));
function upload(endpoint: string, body = Buffer.alloc(1)) {
  const key = { secretEnv: 'KEY' };
  const bucket = keylessDestination({ endpoint, accessKeyId: key, secretAccessKey: key }, { KEY: 'key' });
  return exchange(bucket, bucket, {
    url: `${endpoint}/a%20b?uploads=`,
    method: 'PUT',
    headers: {},
    body,
    timeoutMs: 30_000,
  });
}

test.each([
  ['http', proxy],
  ['https', tlsProxy],
])('an %s proxy forwards plain requests, and tunnels the others', async (scheme, port) => {
  setProxy(`${scheme}://${login}@127.0.0.1:${port}`);
  const url = `http://127.0.0.1:${plain}`;
  const body = randomBytes(3_000_000);
  await alert(url);
  await discover(url);
  expect((await upload(url, body)).body.equals(body)).toBe(true);
  await alert(`https://127.0.0.1:${secure}`);
  expect(received.map((one) => [one.url, one.headers.host, 'via' in one.headers])).toEqual([
    ['/', `127.0.0.1:${plain}`, true],
    ['/.well-known/openid-configuration', `127.0.0.1:${plain}`, true],
    ['/a%20b?uploads=', `127.0.0.1:${plain}`, true],
    ['/', `127.0.0.1:${secure}`, false],
  ]);
  expect(received.filter(({ headers }) => 'proxy-authorization' in headers)).toEqual([]);
});

test('a block in NO_PROXY is reached directly', async () => {
  setProxy(`http://127.0.0.1:${denied}`, 'example.org,127.0.0.0/8');
  for (const send of [alert, discover, upload]) await send(`http://127.0.0.1:${plain}`);
  expect(received).toHaveLength(3);
});

test.each([
  ['http', 'proxyRefused', '407', `http://ann:hunter3@127.0.0.1:${proxy}`, plain],
  ['https', 'proxyRefused', '407', `http://ann:hunter3@127.0.0.1:${proxy}`, secure],
  ['http', 'proxyOrTarget', '403', `http://${login}@127.0.0.1:${proxy}`, denied],
  ['https', 'proxyRefused', '403', `http://${login}@127.0.0.1:${proxy}`, denied],
  ['http', 'proxyFailed', 'ECONNREFUSED', `http://${login}@127.0.0.1:${denied}`, plain],
  ['https', 'proxyFailed', 'ECONNREFUSED', `http://${login}@127.0.0.1:${denied}`, secure],
  ['http', 'proxyFailed', 'ECONNREFUSED', `socks5://${login}@127.0.0.1:${denied}`, plain],
])(
  'for an %s URL, %s with %s names the proxy without its password',
  async (scheme, why, code, through, port) => {
    setProxy(through);
    const { host } = new URL(through);
    const errors = await Promise.all(
      [alert, discover, upload].map((send) =>
        send(`${scheme}://127.0.0.1:${port}`).catch((error: unknown) => error),
      ),
    );
    expect(failureOf(errors[0])).toEqual({ why, code, proxy: host });
    for (const error of errors) expect(reasonText(error)).toMatch(new RegExp(`the proxy ${host} .*${code}`));
    expect(inspect(errors, { depth: 9 })).not.toContain('hunter');
    expect(received).toEqual([]);
  },
);
