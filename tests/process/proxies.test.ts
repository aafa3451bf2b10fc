import { readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addressAnswers, statusAndLocation } from '../support/addresses';
import { startChild } from '../support/child';
import { startConsole, type RunningConsole } from '../support/console';
import { root } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Accesses the console the way health probes and proxies do. */

let running: RunningConsole;
beforeAll(async () => {
  running = await startConsole();
});
afterAll(() => running?.stop());

/** Sends a raw request, as simple non-browser clients do, and returns the whole response. */
function answerTo(...lines: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(running.port, '127.0.0.1', () => socket.write(`${lines.join('\r\n')}\r\n\r\n`));
    let text = '';
    socket.on('data', (chunk) => (text += chunk.toString()));
    socket.once('end', () => resolve(text)).once('error', reject);
  });
}

test('answers an HTTP/2 upgrade request over HTTP/1.1', async () => {
  const offer = [
    'Connection: close, Upgrade, HTTP2-Settings',
    'Upgrade: h2c',
    'HTTP2-Settings: AAMAAABkAAQAoAAA',
  ];
  // The first page request makes Next.js listen for upgrades on the server that it was given.
  for (const path of ['/c/local/overview', '/api/health']) {
    expect(await answerTo(`GET ${path} HTTP/1.1`, 'Host: localhost', ...offer), path).toMatch(
      /^HTTP\/1\.1 200 /,
    );
  }
});

test('redirects and error pages do not contain the build’s base path', async () => {
  const others = [
    ['/login', '307 /'],
    ['/login?next=%2F%3Fa%3D1', '307 /?a=1'],
    ['/none', '404'],
  ] as const;
  for (const [path, answer] of [...addressAnswers(''), ...others]) {
    expect(await statusAndLocation(running.port, path), path).toBe(answer);
    await statusAndLocation(running.port, path, { rsc: '1' });
  }
});

describe('a probe', () => {
  const ways: readonly (readonly [string, string, ...string[]])[] = [
    ['by the address of a pod', 'HTTP/1.1', 'Host: 10.244.1.7:3000', 'Connection: close'],
    ['by an IPv6 address', 'HTTP/1.1', 'Host: [fd00::7]:3000', 'Connection: close'],
    ['by the name of a service', 'HTTP/1.1', 'Host: zoodeck.monitoring:3000', 'Connection: close'],
    ['without a Host header', 'HTTP/1.1', 'Connection: close'],
    ['over HTTP/1.0', 'HTTP/1.0'],
  ];

  test.each(ways)('%s can reach only health, readiness and metrics', async (_, version, ...headers) => {
    const ask = (path: string) => answerTo(`GET ${path} ${version}`, ...headers);
    expect(await ask('/api/health')).toMatch(/^HTTP\/1\.1 200 [^]*"version":/);
    expect(await ask('/api/health/ready')).toMatch(/^HTTP\/1\.1 200 [^]*"ready":true/);
    expect(await ask('/api/metrics')).toMatch(/^HTTP\/1\.1 200 [^]*\n# TYPE zoodeck_/);
    for (const path of ['/', '/api/clusters', '/c/local/overview']) {
      expect(await ask(path), path).toMatch(/^HTTP\/1\.1 421 /);
    }
  });

  test('from a browser is rejected if the host name is not allowed', async () => {
    const browser = ['Accept-Language: en', 'Connection: close'];
    const answer = await answerTo('GET /api/health HTTP/1.1', 'Host: evil.example', ...browser);
    expect(answer).toMatch(/^HTTP\/1\.1 421 [^]*ZOODECK_ALLOWED_HOSTS/);
  });
});

test('Prometheus scrapes the console by service name with the configuration from the docs', async () => {
  const home = await tempDir('scrape');
  const docs = await readFile(path.join(root, 'docs/operate/alerts.md'), 'utf8');
  const config = /```yaml\n(scrape_configs:\n[^]*?)```/.exec(docs)![1]!;
  const file = path.join(home, 'prometheus.yml');
  // The name does not resolve here, so the console also acts as the proxy for it.
  const more = `    scrape_interval: 1s\n    proxy_url: http://127.0.0.1:${running.port}\n`;
  await writeFile(file, config + more);
  const address = `127.0.0.1:${await freePort()}`;
  const options = [
    `--config.file=${file}`,
    `--storage.tsdb.path=${home}/tsdb`,
    `--web.listen-address=${address}`,
  ];
  const prometheus = startChild('/usr/bin/prometheus', options);
  try {
    const found = await until('the console is scraped', async () => {
      const reply = await fetch(`http://${address}/api/v1/query?query=zoodeck_cluster_connected`);
      const { data } = (await reply.json()) as { data?: { result: { metric: object }[] } };
      return data?.result[0]?.metric;
    });
    expect(found).toMatchObject({ job: 'zoodeck', instance: 'zoodeck:3000', cluster: 'local' });
  } finally {
    await prometheus.stop();
    await removeDir(home);
  }
});
