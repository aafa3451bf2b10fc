import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { gzipSync } from 'node:zlib';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import { POST } from '@/app/api/mcp/route';
import { consoleHost, installHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { encodeAs } from '@/lib/data/values/encode-text';
import { assistantOn, type Assistant } from '../../../support/assistant';
import { callRoute, cluster } from '../../../support/console-host';
import { plan, run as runJob } from '../../../support/import-jobs';
import { plant } from '../../../support/plant';
import { serviceScene } from '../../../support/service-scene';
import { dropSingleton } from '../../../support/singletons';
import { providerName, valuesWithSecrets } from '../../base/secrets/samples';

/** The console has no login and no mask. */
const scene = serviceScene('assistant-secrets', (port) => [
  cluster('main', [port], { encodings: [{ path: '/gbk', encoding: 'gbk' }] }),
]);
const secret = 'Zq7xKa9w';
const providers = '/dubbo/shop.Orders/providers';
const provider = (token: string): string => `${providers}/${providerName.replaceAll('§', token)}`;
const settings = `pool=20\npassword=${secret}\n`;
let assistant: Assistant;

const propose = (input: object) => assistant.call('propose_change', { reason: 'asked for', ...input });
const valueOf = async (path: string) => (await scene.client.getData(path)).value.data?.toString();
const run = (url: string) =>
  callRoute(job.POST, 'POST', 'main', { params: { id: new URL(url).searchParams.get('opened')! }, body: {} });

beforeAll(async () => {
  installHost({ ...consoleHost(), settings: { ...consoleHost().settings, mcp: true } });
  await plant(scene.client, {
    ...Object.fromEntries(
      valuesWithSecrets.map((value, at) => [`/app/v${at}`, value.replaceAll('§', secret)]),
    ),
    '/app/db.password': secret,
    '/app/base64': Buffer.from(settings).toString('base64'),
    '/app/large': `${'a=1\n'.repeat(20_000)}${settings}`,
    '/edited/db': settings,
    '/locks': '',
    [provider(secret)]: '10.0.0.1',
  });
  await scene.client.create('/app/packed', gzipSync(settings), openAcl, 'persistent');
  await scene.client.create(
    '/locks/lock-',
    Buffer.from(`redis://:${secret}@a`),
    openAcl,
    'ephemeralSequential',
  );
  assistant = await assistantOn(
    new StreamableHTTPClientTransport(new URL('http://127.0.0.1:3000/api/mcp'), {
      fetch: async (url, init) =>
        init?.method === 'POST'
          ? POST(new Request(url, init), { params: Promise.resolve({}) })
          : new Response(null, { status: 405 }),
    }),
  );
});
beforeEach(() => dropSingleton('proposals'));

test('no tool returns a secret', async () => {
  const names = (await scene.client.getChildren('/app')).value.children;
  const calls: [string, Record<string, unknown>][] = [
    ...names.map((name): (typeof calls)[number] => ['read', { path: `/app/${name}` }]),
    ['read', { path: '/edited/db', offset: 17 }],
    ['read', { path: provider(secret) }],
    ['tree', { path: providers }],
    ['tree', { path: '/', usage: true }],
    ['search', { text: 'a', limit: 200 }],
    ['compare', { path: '/dubbo', otherPath: '/edited' }],
    ['lenses', { path: '/dubbo' }],
    ['locks', { path: '/locks' }],
    ['propose_change', { action: 'delete', path: '/dubbo', reason: 'asked for' }],
    ['health', {}],
  ];
  for (const [tool, input] of calls) {
    const { text, isError } = await assistant.call(tool, input);
    expect([tool, isError, text]).toEqual([tool, false, expect.not.stringMatching(/Zq7|Ka9w/)]);
  }
  expect((await assistant.call('read', { path: `${provider(secret)}/none` })).text).toMatch(
    /NO_NODE(?!.*Zq7)/,
  );
  expect((await assistant.call('read', { path: '/app/packed' })).data.value).toMatchObject({
    untrustedText: 'pool=20\npassword=…\n',
    hasHiddenSecrets: true,
  });
});

test('a search and a filter answer a right guess like a wrong one', async () => {
  const found = async (text: string): Promise<number> =>
    (await assistant.call('search', { text, places: ['name', 'path', 'value'] })).data.found;
  const base64 = Buffer.from(settings).toString('base64').slice(20, 30);
  for (const guess of ['Zq7', 'password=Z', 'token%3DZ', 'token=Z', 'admin:Z', base64]) {
    const listed = await assistant.call('tree', { path: providers, filter: guess });
    expect([guess, await found(guess), listed.data.matching]).toEqual([guess, 0, 0]);
  }
  expect(await found('weight=5')).toBeGreaterThan(0);
  expect(
    (await assistant.call('search', { text: 'pool=20', path: '/app/packed' })).data.results,
  ).toMatchObject([{ untrustedText: 'pool=20 password=…' }]);
});

test('a name that was shown without its secret leads to its znode', async () => {
  const [{ name }] = (await assistant.call('tree', { path: providers })).data.children;
  expect(`${providers}/${name}`).toBe(provider('…'));
  expect((await assistant.call('read', { path: provider('…') })).data.value.untrustedText).toBe('10.0.0.1');
});

test('a proposal that changes another field keeps the secret', async () => {
  const { untrustedText } = (await assistant.call('read', { path: '/edited/db' })).data.value;
  const value = `${untrustedText.replace('20', '50')}title=Loading…\n`;
  await run((await propose({ action: 'set', path: '/edited/db', value })).data.url);
  await expect.poll(() => valueOf('/edited/db')).toBe(`pool=50\npassword=${secret}\ntitle=Loading…\n`);
  expect((await assistant.call('changes')).text).not.toContain(secret);
});

test.each([
  { action: 'set', path: '/app/db.password', value: '…' },
  { action: 'set', path: '/edited/db', value: 'pin=…' },
  { action: 'set', path: '/app/packed', value: 'pool=50\npassword=…\n' },
  { action: 'set', path: '/locks', value: 'password=…' },
  { action: 'create', path: '/edited/copy', value: 'pool=20\npassword=…\n' },
  { action: 'create', path: provider('…').replace('weight%3D5', 'weight%3D6') },
])('refuses to write a placeholder: %j', async (proposal) => {
  expect((await propose(proposal)).data).toEqual({
    error: 'BAD_REQUEST',
    message: expect.stringContaining('secret'),
  });
});

test('the search of changes finds a job by its value, but not by a secret in it', async () => {
  await plant(scene.client, { '/saved/a': '', '/saved/b': '' });
  const values = Object.entries({ '/saved/a': settings, '/saved/b': 'other' }).map(([path, text]) => ({
    path,
    data: Buffer.from(text).toString('base64'),
    version: 0,
  }));
  await runJob(await plan({ kind: 'setValues', values }, 'main'));
  const found = async (text: string) =>
    (await assistant.call('changes', { path: '/saved', text })).data.changes;
  expect(await found('pool=20')).toMatchObject([{ path: '/saved/a' }]);
  expect(await found(secret.slice(0, 4))).toEqual([]);
  expect((await assistant.call('changes', { path: '/locks' })).text).toContain('Not recorded');
});

const gbk = (text: string): Buffer => Buffer.from(encodeAs(text, 'gbk')!);

test('a secret stays hidden if its name is garbled by a missing or wrong encoding', async () => {
  const text = `pool=20\nhost=db.example\n密码=${secret}\n`;
  const values = {
    '/mixed/plain': gbk(text),
    '/mixed/packed': gzipSync(gbk(`密码=${secret}`)),
    '/gbk/declared': gbk(text),
    '/gbk/utf8': Buffer.from(text),
  };
  await plant(scene.client, { '/mixed': '', '/gbk': '' });
  for (const [path, data] of Object.entries(values))
    await scene.client.create(path, data, openAcl, 'persistent');
  const shown = [];
  for (const path of Object.keys(values))
    shown.push((await assistant.call('read', { path })).data.value.untrustedText);
  const hidden = text.replace(secret, '…');
  expect(shown).toEqual(['…', '…', hidden, hidden]);
  for (const path of ['/mixed', '/gbk'])
    expect((await assistant.call('search', { path, text: secret.slice(0, 4) })).data.results).toEqual([]);
});

test('a proposal has the declared encoding, and changes no value that was not decoded', async () => {
  await plant(scene.client, { '/gbk/proposed': '', '/undeclared': '' });
  await scene.client.setData('/gbk/proposed', gbk(`env=测试\npassword=${secret}\n`), -1);
  await scene.client.setData('/undeclared', gbk('environment=测试'), -1);
  const set = (path: string, value: string) => propose({ action: 'set', path, value });
  expect((await set('/gbk/proposed', 'env=😀')).text).toContain('GBK, which has no 😀 (U+1F600)');
  expect((await set('/undeclared', 'environment=生产')).text).toContain('not UTF-8 text');
  await run((await set('/gbk/proposed', 'env=生产\npassword=…\n')).data.url);
  await expect
    .poll(async () => (await scene.client.getData('/gbk/proposed')).value.data)
    .toEqual(gbk(`env=生产\npassword=${secret}\n`));
});
