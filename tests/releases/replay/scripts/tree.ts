import { buffer } from 'node:stream/consumers';
import yauzl from 'yauzl';
import type { Api } from '../http';
import type { Scene, Script } from '../scene';
import { ownerAcl, shownData } from '../zookeeper';

const provider = encodeURIComponent(
  'dubbo://10.0.0.7:20880/com.shop.OrderService?application=orders&side=provider&version=1.0.0',
);

async function read(api: Api): Promise<void> {
  for (const name of ['db', 'empty', 'null', 'binary', '订单', 'closed'])
    await api.step(`read ${name}`, `GET node?path=/app/${name}`);
  await api.step(
    'read an ephemeral',
    `GET node?path=${encodeURIComponent(`/dubbo/com.shop.OrderService/providers/${provider}`)}`,
  );
  await api.step('read a large value', 'GET node?path=/large');
  await api.step('list children', 'GET children?path=/app');
  await api.step('list a page', 'GET children?path=/app&offset=2&limit=3');
  await api.step('filter children', 'GET children?path=/app&filter=D');
  await api.step('list a queue', 'GET children?path=/queue');
  await api.step('list providers', 'GET children?path=/dubbo/com.shop.OrderService/providers');
  await api.step('read Stats', 'POST stats', { path: '/app', names: ['db', 'closed', 'missing'] });
  await api.step('read values', 'POST values', { paths: ['/app/db', '/app/closed', '/missing'] });
  await api.step('list missing parents', 'GET missing-parents?path=/app/a/b/c');
  await api.finishStep('measure a subtree', 'POST sizes', { path: '/app' });
  await api.finishStep('summarize ACLs', 'POST acl-scans', { path: '/app' });
}

async function fail(api: Api): Promise<void> {
  await api.step('read a missing znode', 'GET node?path=/missing');
  await api.step('list a missing znode', 'GET children?path=/missing');
  await api.step('list a closed znode', 'GET children?path=/app/closed');
  await api.step('read a relative path', 'GET node?path=app');
  await api.step('read without a path', 'GET node');
  await api.step('list too many', 'GET children?path=/app&limit=20001');
  await api.step('read the past without a recorder', 'GET node?path=/app&at=1700000000000');
  await api.step('read an unknown cluster', 'GET /clusters/other/node?path=/');
  await api.step('read an unknown search', 'GET searches/none');
  await api.step('export a missing znode', 'GET export?path=/missing');
  await api.with({ 'content-type': 'text/plain' }).step('send another type', 'POST values', { paths: ['/'] });
  await api
    .with({ origin: 'https://example.org' })
    .step('send from another site', 'POST values', { paths: ['/'] });
}

async function search(api: Api): Promise<void> {
  const find = async (step: string, pattern: object): Promise<void> => {
    const request = { path: '/app', places: ['value'], ...pattern };
    const reply = await api.finish<{ id: string; state: string; results?: { path: string }[] }>(
      'POST searches',
      request,
    );
    // Znodes are read in parallel.
    reply.body.results?.sort((one, other) => (one.path < other.path ? -1 : 1));
    api.keep(step, 'POST searches', request, reply, { prose: ['excerpt'] });
  };
  await find('search names', { text: 'DB', places: ['name'] });
  await find('search values', { text: 'db-1', previews: true });
  await find('search escaped text', { text: 'db-1:3306' });
  await find('search Chinese', { text: '订单', places: ['name', 'value'] });
  await find('search with case', { text: 'POOL', matchCase: true });
  await find('search a glob', { text: '/app/*y', syntax: 'glob', places: ['path'] });
  await find('search a regular expression', {
    text: String.raw`pool\W+(\d+)`,
    syntax: 'regex',
    previews: true,
  });
  await find('search an invalid expression', { text: '(', syntax: 'regex' });
}

async function unzipped(response: Response): Promise<object[]> {
  const zip = await yauzl.fromBufferPromise(Buffer.from(await response.arrayBuffer()));
  const files: object[] = [];
  for await (const entry of zip.eachEntry())
    files.push({
      name: entry.fileName,
      data: shownData(await buffer(await zip.openReadStreamPromise(entry))),
    });
  return files;
}

async function download(scene: Scene, api: Api): Promise<void> {
  await api.step('export', 'GET export?path=/app');
  await api.step('export two subtrees', 'GET export?path=/queue&path=/dubbo');
  await api.step('export CSV', 'GET export?path=/app&format=csv');
  scene.keep('export a zip', await unzipped(await api.fetch('GET export?path=/app&format=zip')));
}

export const tree: Script = {
  async run(scene) {
    const { api, app } = await scene.standard();
    await app.fill({
      '/app/db': '{"host":"db-1","pool":20}',
      '/app/db/replica': 'url=jdbc\\:mysql\\://db-1\\:3306\nname=\\u8ba2\\u5355\n',
      '/app/empty': '',
      '/app/null': null,
      '/app/binary': Buffer.from([0, 255, 254, 1]),
      '/app/订单': 'pool: 5\nnote: "a, \\"b\\""\n',
      '/large': 'x'.repeat(300_000),
    });
    await app.create('/app/closed', 'db-1', { acl: ownerAcl });
    for (const name of ['b-', 'a-', 'b-']) await app.create(`/queue/${name}`, name, { mode: 'sequential' });
    await app.create(`/dubbo/com.shop.OrderService/providers/${provider}`, '10.0.0.7', { mode: 'ephemeral' });
    await read(api);
    await fail(api);
    await search(api);
    await download(scene, api);
  },
};
