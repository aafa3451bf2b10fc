import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startConsole, type RunningConsole } from '../support/console';
import { keptConnections, type KeptConnections } from '../support/kept-connections';
import { clientAddress, proxyClient, siteName, type ProxyClient } from '../support/proxy-client';
import { until } from '../support/wait';
import { idleSeconds, proxyUser, startWebProxy, webProxyKinds, type WebProxy } from '../support/web-proxy';

/** Runs the configurations in docs/deploy/proxies.md with the real proxy programs. */

const api = '/api/clusters/local';
const config = `
allowedHosts: [${siteName}]
trustedProxies: [127.0.0.1]
userHeader: x-forwarded-user
`;

let running: RunningConsole;
beforeAll(async () => {
  running = await startConsole({ config });
});
afterAll(() => running?.stop());

describe.concurrent.each(webProxyKinds)('behind %s', (kind) => {
  let hop: KeptConnections;
  let proxy: WebProxy;
  let client: ProxyClient;
  beforeAll(async () => {
    hop = await keptConnections(running.port);
    proxy = await startWebProxy(kind, { target: hop.port });
    client = proxyClient(proxy.port);
  });
  afterAll(async () => {
    client?.stop();
    await proxy?.stop();
    await hop?.stop();
  });

  const create = (path: string, data = Buffer.from('x'), headers = {}) =>
    client.ask('POST', `${api}/node`, {
      body: { path, data: data.toString('base64'), mode: 'persistent', acl: null },
      headers,
    });

  test('passes values and files near the size limit in both directions', async () => {
    const root = `/${kind}-large`;
    expect((await create(root)).status).toBe(200);
    const value = Buffer.alloc(1_000_000, 'Zoodeck ');
    for (let index = 0; index < 8; index += 1) {
      expect((await create(`${root}/${index}`, value)).status).toBe(200);
    }
    const node = await client.ask('GET', `${api}/node?path=${root}/7&full=1`);
    expect(node.text).toContain(value.toString('base64'));
    const file = Buffer.from((await client.ask('GET', `${api}/export?path=${root}`)).text);
    expect(file.length).toBeGreaterThan(10_000_000);
    const plan = { kind: 'import', path: root, file: file.toString('base64'), overwrite: true, prune: false };
    expect((await client.ask('POST', `${api}/jobs`, { body: plan })).status).toBe(200);
  });

  test('passes long URLs and large single sign-on cookies', async () => {
    const headers = { cookie: `session=${'x'.repeat(32_000)}` };
    const { status } = await client.ask('GET', `/api/health?${'x'.repeat(16_000)}`, { headers });
    expect(status).toBe(200);
  });

  test('event streams and slow uploads do not time out, and connections are kept alive', async () => {
    const path = `/${kind}-live`;
    expect((await create(path)).status).toBe(200);
    const stream = await client.open('GET', `${api}/events`, { headers: { accept: 'text/event-stream' } });
    let text = '';
    stream.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
    const has = (part: string | RegExp, timeoutMs = 10_000) =>
      until(`${String(part)} arrives`, () => text.match(part) ?? undefined, timeoutMs);
    const [, id] = await has(/"stream":"([^"]+)"/);
    const watches = [{ path, mode: 'subtree' }];
    expect((await client.ask('PUT', `${api}/events/${id}`, { body: { watches } })).status).toBe(200);
    await create(`${path}/at-once`);
    await has('/at-once"');
    // The second heartbeat comes after the proxies' idle timeout, and the fifth after Traefik's request timeout.
    const heartbeats = kind === 'traefik' ? 5 : 2;
    const part = Buffer.alloc(50_000, 'Zoodeck ');
    async function* slowFile() {
      for (let heartbeat = 1; heartbeat <= heartbeats; heartbeat += 1) {
        yield part;
        await has(new RegExp(`(event: heartbeat[^]*){${heartbeat}}`), 2 * idleSeconds * 1000);
      }
      yield part;
    }
    const uploaded = await client.ask('POST', `${api}/uploads`, { file: Readable.from(slowFile()) });
    expect(JSON.parse(uploaded.text)).toMatchObject({ bytes: (heartbeats + 1) * part.length });
    await create(`${path}/later`);
    await has('/later"');
    stream.destroy();
    expect([hop.opened() > 0, hop.endedByConsole()]).toEqual([true, 0]);
  });

  test('the history records the client’s address and name, and cross-site changes are rejected', async () => {
    const path = `/${kind}-guard`;
    const forged = { 'x-forwarded-for': '198.51.100.1', 'x-forwarded-user': 'somebody' };
    expect((await create(path, undefined, forged)).status).toBe(200);
    const { changes } = JSON.parse((await client.ask('GET', `${api}/changes?path=${path}`)).text) as {
      changes: unknown[];
    };
    expect(changes).toMatchObject([{ path, address: clientAddress, name: proxyUser }]);
    const foreign = { host: 'evil.example', origin: 'https://evil.example' };
    const statuses = [
      await create(`${path}/a`, undefined, { origin: 'https://evil.example' }),
      await create(`${path}/a`, undefined, foreign),
      await create(`${path}/a`, undefined, { ...foreign, 'x-forwarded-host': siteName }),
    ].map(({ status }) => status);
    // Traefik itself has no route for other hosts.
    expect(statuses).toEqual(kind === 'traefik' ? [403, 404, 404] : [403, 421, 421]);
  });
});
