import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { connectTo } from '../../../support/connect';
import { cluster, startServices, type ServicesHost } from '../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../support/in-process';
import { asUser, loginWith } from '../../../support/people';
import { askRoute, bodies, routes, type Route } from '../../../support/routes';
import { removeDir, tempDir } from '../../../support/temp';
import { until } from '../../../support/wait';

/**
 * Ann may do everything below /app/orders. What she may not see has unique words in it: names, values, ACLs, clients, jobs, backups,
 * notes and settings. No answer of any route has one of them.
 */
const hidden = 'quincunx';
const own = '/app/orders';
const secret = `/app/${hidden}-payroll`;

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
/** Ids of what others did, which Ann might guess. */
const known: Record<string, string[]> = {};
/** What names others' znodes and clients without words. */
const traces: string[] = [];

const ann = asUser('ann');
const operator = { ...asUser(`${hidden}-operator`, 'sre'), 'x-zoodeck-reason': `${hidden}%20reason` };
const find = (wanted: string): Route => routes.find(({ id }) => id === wanted)!;

async function asOperator(id: string, body: unknown = null, more: { params?: object; query?: string } = {}) {
  const params = { cluster: 'main', ...more.params };
  const answer = await askRoute(find(id), { headers: operator, params, body, query: more.query ?? '' });
  expect(answer.status, `${id}: ${answer.text.slice(0, 300)}`).toBe(200);
  return answer.text.startsWith('{') ? JSON.parse(answer.text) : answer.text;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

beforeAll(async () => {
  dir = await tempDir('hidden-names');
  server = await startInProcess(dir);
  const roles = [
    { name: 'orders', who: ['user:ann'], on: { clusters: ['main'], paths: [`${own}/**`] }, can: ['all'] },
    { name: 'operators', who: ['group:sre'], can: ['all'] },
  ];
  host = startServices(
    [cluster('main', [server.port]), cluster(`${hidden}-cluster`, [server.port])],
    undefined,
    loginWith(roles),
  );
  client = connectTo(server.port);
  await client.create('/app', null, openAcl, 'persistent');
  const acl = [...openAcl, { perms: 1, scheme: 'digest', id: `${hidden}-user:x` }];
  await client.create(secret, Buffer.from(`${hidden}-value`), acl, 'persistent');
  // Members count what is read by the names of top-level znodes.
  await client.create(`/${hidden}-top`, null, openAcl, 'persistent');
  await client.getData(`/${hidden}-top`);
  const locks = `${secret}/locks`;
  await client.create(locks, null, openAcl, 'persistent');
  for (const name of ['lock-', 'lock-'])
    await client.create(`${locks}/${name}`, Buffer.from(`${hidden}-holder`), openAcl, 'ephemeralSequential');
  await client.getData(secret, true);

  // Through the console, so that its history, jobs and settings have it too.
  const create = (path: string, text: string) =>
    asOperator('POST clusters/[cluster]/node', { path, data: base64(text), mode: 'persistent', acl: null });
  await create(`${secret}/child`, `${hidden}-child`);
  await create(`${secret}/gone`, `${hidden}-gone`);
  await asOperator('PUT clusters/[cluster]/data', {
    path: `${secret}/child`,
    data: base64(`${hidden}-changed`),
    version: 0,
  });
  const quota = { count: 5, bytes: null, countHard: null, bytesHard: null };
  await asOperator('PUT clusters/[cluster]/quota', { path: secret, limits: quota, version: null });
  const planned = await asOperator('POST clusters/[cluster]/jobs', {
    kind: 'deleteTree',
    paths: [`${secret}/gone`],
  });
  const job = { params: { id: planned.id } };
  const ended = (state: string) =>
    until(`the job is ${state}`, async () =>
      (await asOperator('GET clusters/[cluster]/jobs/[id]', null, job)).state === state ? true : undefined,
    );
  await ended('planned');
  await asOperator('POST clusters/[cluster]/jobs/[id]', { confirm: 'gone' }, job);
  await ended('done');
  await asOperator('POST clusters/[cluster]/notes', { at: Date.now(), text: `${hidden} note` });
  const proto = `syntax = "proto3"; package ${hidden}; message Salary { string name = 1; }`;
  await asOperator('POST clusters/[cluster]/protobuf', {
    files: [{ name: `${hidden}.proto`, data: base64(proto) }],
  });
  await asOperator('PUT clusters/[cluster]/protobuf', { path: secret, message: `${hidden}.Salary` });
  const { folders } = await asOperator('GET clusters/[cluster]/backups');
  const schedule = {
    name: `${hidden} nightly`,
    paths: [secret],
    when: 'daily at 02:30',
    timeZone: 'UTC',
    keep: 3,
  };
  await asOperator('POST clusters/[cluster]/backups', { ...schedule, folder: folders[0] });
  const { schedules } = await until('there is a backup', async () => {
    const found = await asOperator('GET clusters/[cluster]/backups');
    return found.schedules[0].files.length > 0 ? found : undefined;
  });
  const search = await asOperator('POST clusters/[cluster]/searches', {
    path: '/',
    text: hidden,
    places: ['name'],
  });
  const sizes = await asOperator('POST clusters/[cluster]/sizes', { path: '/' });
  const exported = await asOperator('POST clusters/[cluster]/exports', { paths: [secret] });
  const scan = await asOperator('POST clusters/[cluster]/lock-scans', { path: '/app' });
  for (const read of ['sessions', 'watches', 'ensemble']) await asOperator(`POST clusters/[cluster]/${read}`);
  const { changes } = await asOperator('GET clusters/[cluster]/changes');
  known['jobs'] = [planned.id];
  known['changes'] = changes.map(({ id }: { id: number }) => String(id));
  known['backups'] = [schedules[0].id];
  const file = { params: { id: schedules[0].id, name: schedules[0].files[0].name } };
  const upload = await asOperator('POST clusters/[cluster]/backups/[id]/files/[name]', {}, file);
  expect(upload.root).toBe(secret);
  known['uploads'] = [upload.id];
  known['searches'] = [search.id];
  known['sizes'] = [sizes.id];
  known['exports'] = [exported.id];
  known['lock-scans'] = [scan.id];
  known['notes'] = ['1'];
  const session = formatSessionId(BigInt(`0x${client.getSessionId().toString('hex')}`));
  known['sessions'] = [session];
  const { stat } = (await client.getData(secret)).value;

  traces.push(...[stat.czxid, stat.pzxid].map(formatZxid), session);
  for (const path of [own, `${own}/cart`])
    await askRoute(find('POST clusters/[cluster]/node'), {
      headers: ann,
      params: { cluster: 'main' },
      body: { path, data: base64('visible'), mode: 'persistent', acl: null },
    });
});
afterAll(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

/** Values are in base64, where the words look different. */
function withDecoded(text: string): string {
  const packed = text.match(/[A-Za-z0-9+/]{12,}={0,2}/g) ?? [];
  return [text, ...packed.map((one) => Buffer.from(one, 'base64').toString('latin1'))]
    .join('\n')
    .toLowerCase();
}

/** Each of the routes with the znodes and ids that somebody could name who has none of the words. */
async function* answersFor(
  headers: Readonly<Record<string, string>>,
  asked: readonly Route[],
): AsyncGenerator<[string, string]> {
  for (const route of asked) {
    const kind = /\[cluster\]\/([a-z-]+)\/\[/.exec(route.id)?.[1] ?? '';
    for (const id of ['unknown', ...(known[kind] ?? [])])
      for (const path of ['/', '/app', own]) {
        const body = JSON.parse(
          JSON.stringify(bodies[route.id] ?? null).replaceAll('"/a"', JSON.stringify(path)),
        );
        const isCommand = route.id.endsWith('[cluster]/commands');
        const answer = await askRoute(route, {
          headers,
          params: { cluster: 'main', id, seq: '0', stream: 'unknown', name: 'unknown' },
          query: `path=${encodeURIComponent(path)}&role=worker&name=x`,
          body: isCommand ? { member: `127.0.0.1:${server.port}`, word: 'mntr' } : body,
        });
        // An answer may say what was asked for.
        yield [`${route.id} ${path} ${id}`, answer.text.replaceAll(id, '')];
      }
  }
}

const reads = routes.filter(({ method }) => method === 'GET');
const others = routes.filter(({ method }) => method !== 'GET');

test('no answer has a word, a zxid or a session of what somebody may not see', async () => {
  const found: string[] = [];
  let seesOwn = 0;
  for await (const [asked, text] of answersFor(ann, [...reads, ...others])) {
    const told = withDecoded(text);
    for (const word of [hidden, ...traces]) if (told.includes(word)) found.push(`${asked}: ${word}`);
    if (told.includes('cart')) seesOwn += 1;
  }
  expect(found).toEqual([]);
  expect(seesOwn).toBeGreaterThan(5);
  expect((await client.getData(secret)).value.data?.toString()).toBe(`${hidden}-value`);
});

test('the same questions show the words to an operator, so they are where somebody could find them', async () => {
  const telling = new Set<string>();
  for await (const [asked, text] of answersFor(operator, reads))
    if (withDecoded(text).includes(hidden)) telling.add(asked.split(' ')[1]!);
  expect(telling.size, [...telling].sort().join()).toBeGreaterThan(20);
});
