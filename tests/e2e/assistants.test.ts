import * as current from '@modelcontextprotocol/client';
import * as currentStdio from '@modelcontextprotocol/client/stdio';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { assistantOn } from '../support/assistant';
import { closePages, sharedBrowser } from '../support/browser';
import { runToEnd } from '../support/child';
import type { RunningConsole } from '../support/console';
import { otherClient } from '../support/other-client';
import { freePort } from '../support/ports';
import { axeFaultsLightAndDark } from './axe';
import { openPageAs, startWithLogin } from './people';

const zoodeck = path.resolve(import.meta.dirname, '../../lib/launch/start.mjs');
let running: RunningConsole;
let token: string;
let clients: ZooKeeperClient[] = [];
const places: Stat[] = [];

beforeAll(async () => {
  const roles = ["{ name: all, who: ['user:ann', 'token:bot'], can: [all] }"];
  running = await startWithLogin({ users: { ann: [] }, roles, config: 'mcp: true\n' });
  const where = ['--data', running.dataDir, '--config', path.join(running.dataDir, '../zoodeck.yaml')];
  token = /^\S+$/m.exec(await runToEnd(process.execPath, [zoodeck, 'token', 'add', 'bot', ...where]))![0];
  clients = [otherClient(running.serverPort, 40_000), otherClient(running.serverPort, 40_000)];
  await clients[0]!.create('/billing', Buffer.from('old'), openAcl, 'persistent');
  for (const [index, client] of clients.entries()) {
    const name = `/billing/_c_${crypto.randomUUID()}-lock-`;
    places.push(
      (await client.create(name, Buffer.from(`worker-${index}`), openAcl, 'ephemeralSequential')).value.stat,
    );
  }
});
afterAll(async () => {
  for (const client of clients) client.close();
  await running?.stop();
});

const byHttp = () =>
  new StreamableHTTPClientTransport(new URL(`${running.url}/api/mcp`), {
    requestInit: { headers: { authorization: `Bearer ${token}` } },
  });

function byCommand(url = running.url, ZOODECK_TOKEN = token): StdioClientTransport {
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: [zoodeck, 'mcp', '--url', url],
    env: { ZOODECK_TOKEN },
    stderr: 'ignore',
  });
  onTestFinished(() => transport.close());
  return transport;
}

test('the official MCP client reads which session holds a lock and since when', async () => {
  const [holder, waiter] = places.map(({ ephemeralOwner, ctime }, index) => ({
    untrustedText: `worker-${index}`,
    session: formatSessionId(ephemeralOwner),
    address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
    since: new Date(Number(ctime)).toISOString(),
  }));
  for (const transport of [byHttp(), byCommand()]) {
    const { call } = await assistantOn(transport);
    // The console may have read the session list just before these sessions started.
    await expect
      .poll(async () => (await call('locks')).data.locks, { interval: 500 })
      .toMatchObject([{ path: '/billing', holder, waiting: 1 }]);
    expect((await call('locks', { path: '/billing' })).data.queues).toMatchObject([
      { holders: [holder], waiters: [waiter] },
    ]);
  }
});

test('a client pinned to the current MCP revision works over HTTP and through zoodeck mcp', async () => {
  const transports = [
    new current.StreamableHTTPClientTransport(new URL(`${running.url}/api/mcp/`), {
      requestInit: { headers: { authorization: `Bearer ${token}` }, redirect: 'error' },
    }),
    new currentStdio.StdioClientTransport({
      command: process.execPath,
      args: [zoodeck, 'mcp', '--url', running.url],
      env: { ZOODECK_TOKEN: token },
    }),
  ];
  for (const transport of transports) {
    const client = new current.Client(
      { name: 'test', version: '1' },
      { versionNegotiation: { mode: { pin: '2026-07-28' } } },
    );
    onTestFinished(() => client.close());
    await client.connect(transport);
    const { content } = await client.callTool({ name: 'tree', arguments: { limit: '10' } });
    expect(content).toMatchObject([{ text: expect.stringContaining('billing') }]);
  }
});

test('zoodeck mcp replies after its input closes, and forwards the console’s supported revisions', async () => {
  const _meta = {
    'io.modelcontextprotocol/protocolVersion': '2099-01-01',
    'io.modelcontextprotocol/clientCapabilities': {},
  };
  const line = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'server/discover', params: { _meta } });
  const script = 'echo "$1" | "$2" "$3" mcp --url "$4" 2>/dev/null';
  const args = ['-c', script, 'sh', line, process.execPath, zoodeck, running.url];
  const printed = await runToEnd('/bin/sh', args, { env: { ZOODECK_TOKEN: token } });
  expect(JSON.parse(printed)).toMatchObject({ id: 1, error: { data: { supported: ['2026-07-28'] } } });
});

test('a client that tries OAuth gets an error that explains how to create a token', async () => {
  const authProvider: current.OAuthClientProvider = {
    redirectUrl: 'http://127.0.0.1/back',
    clientMetadata: { redirect_uris: ['http://127.0.0.1/back'] },
    clientInformation: () => undefined,
    saveClientInformation: () => undefined,
    tokens: () => undefined,
    saveTokens: () => undefined,
    redirectToAuthorization: () => undefined,
    saveCodeVerifier: () => undefined,
    codeVerifier: () => '',
  };
  const transport = new current.StreamableHTTPClientTransport(new URL(`${running.url}/api/mcp`), {
    authProvider,
  });
  await expect(new current.Client({ name: 'test', version: '1' }).connect(transport)).rejects.toThrow(
    'zoodeck token add',
  );
});

test('zoodeck mcp explains how to fix a wrong token or an unreachable console', async () => {
  await expect(assistantOn(byCommand(running.url, 'wrong'))).rejects.toThrow(/not known here.*ZOODECK_TOKEN/);
  await expect(assistantOn(byCommand(`http://127.0.0.1:${await freePort()}`))).rejects.toThrow(
    /ECONNREFUSED.*--url/,
  );
});

test('a user opens the URL of an assistant’s proposal and runs it', async () => {
  const { call } = await assistantOn(byHttp());
  const { data } = await call('propose_change', {
    action: 'set',
    path: '/billing',
    value: 'new',
    reason: '<b>as asked</b>',
  });
  const browser = await sharedBrowser();
  onTestFinished(() => closePages());
  const { page, faults } = await openPageAs(browser, running, 'ann');
  await page.goto(data.url);
  const plan = page.getByRole('dialog');
  await plan.getByText('An assistant proposed this as bot').waitFor();
  await plan.getByText('<b>as asked</b>').waitFor();
  await plan.getByText('set -v 0 /billing new', { exact: true }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const value = async () => (await clients[0]!.getData('/billing')).value.data?.toString();
  expect(await value()).toBe('old');
  await plan.getByRole('button', { name: 'Save', exact: true }).click();
  await expect.poll(value).toBe('new');
  expect(faults).toEqual([]);
});
