import { until } from '../../../support/wait';
import { base64, type Api } from '../http';
import { plan, run } from '../jobs';
import { clusterAt, connected, type Script } from '../scene';
import { ownerAcl, type Application } from '../zookeeper';

interface Entry {
  readonly id: string;
  readonly at: string;
  readonly who: string | null;
  readonly act: string;
  readonly path: string | null;
  readonly result: string;
}

const entriesOf = (api: Api, query: string): Promise<Entry[]> => api.must(`GET /audit?${query}`);

/** Leaves an entry of each usual result. */
async function work(ann: Api, bob: Api, app: Application): Promise<void> {
  const write = (path: string, version: number) => ({ path, data: base64('new'), version });
  await app.fill({
    '/app/pool': '20',
    '/apple': '',
    '/done/a': '',
    '/half/a': '',
    '/half/b': '',
    '/none': '',
    '/partly/a': '',
  });
  await app.create('/partly/closed', '', { acl: ownerAcl });
  await ann.with({ 'x-zoodeck-reason': 'TICKET-12' }).send('PUT data', write('/app/pool', 0));
  await ann.send('PUT data', write('/app/pool', 0));
  await ann.send('PUT data', write('/apple', 0));
  await bob.send('PUT data', write('/app/pool', 1));
  await (await bob.fetch('GET export?path=/app')).text();
  const job = async (path: string, request: object, changed?: string): Promise<void> => {
    const planned = await plan(ann, null, request);
    if (changed !== undefined) await app.set(changed, 'changed after the plan');
    await run(ann, null, planned);
    await until(`the job on ${path} is logged`, async () =>
      (await entriesOf(ann, `path=${path}`)).find(({ result }) => result !== 'started'),
    );
  };
  await job('/done', { kind: 'deleteTree', paths: ['/done'] });
  await job('/half', { kind: 'deleteTree', paths: ['/half'] }, '/half/b');
  await job('/none', { kind: 'deleteTree', paths: ['/none'] }, '/none');
  await job('/copy', { kind: 'copyTree', from: { cluster: 'main', paths: ['/partly'] }, to: '/copy' });
}

export const audit: Script = {
  async run(scene) {
    const { server, app } = await scene.apache();
    const { api, dataDir, advance } = await scene.console({
      clusters: [clusterAt(server.address)],
      trustedProxies: ['127.0.0.1'],
      login: { proxy: { userHeader: 'x-user' } },
      roles: [
        { name: 'operators', who: ['user:ann'], can: ['all'] },
        { name: 'readers', who: ['user:bob'], can: ['read'] },
      ],
    });
    const ann = api.with({ 'x-user': 'ann' });
    const bob = api.with({ 'x-user': 'bob' });
    await connected(ann);
    await work(ann, bob, app);
    await advance(2_000);
    await ann.must('POST node', { path: '/last', data: null, mode: 'persistent', acl: null });

    const all = await entriesOf(ann, 'cluster=main');
    for (const { id } of await entriesOf(ann, '')) scene.labelId(id);
    await ann.step('the whole log', 'GET /audit');
    scene.keep('the first fields', Object.keys(all[0]!).slice(0, 8));
    await ann.step('as JSON', 'GET /audit?format=json&limit=1');
    await ann.step('as CSV', 'GET /audit?format=csv&path=/app');
    await ann.step('an unknown result', 'GET /audit?result=other');
    await ann.step('an invalid time', 'GET /audit?from=yesterday');
    const last = all.at(-1)!;
    const filters = {
      ...Object.fromEntries(
        [
          ...['done', 'failed', 'partial', 'refused', 'started', 'unknown'].map(
            (result) => `result=${result}`,
          ),
          'who=bob',
          'who=user:bob',
          'who=127.0.0.1&limit=2',
          'act=set',
          'act=deleteTree',
          'cluster=other',
          'path=/app',
          'text=ticket-12',
          'who=ann&path=/app&result=done',
          'limit=2',
        ].map((query) => [query, query]),
      ),
      'from an ISO time': `from=${last.at}`,
      'to a time': `to=${Date.parse(last.at) - 1_000}&limit=1`,
      'after an entry': `after=${all[0]!.id}&limit=2`,
      'before an entry': `before=${last.id}&limit=2`,
      // This download adds an entry.
      'all entries': 'limit=all&path=/app',
    };
    for (const [step, query] of Object.entries(filters)) {
      const reply = await ann.send<Entry[]>(`GET /audit?${query}`);
      const body =
        reply.status === 200
          ? reply.body.map(({ who, act, path, result }) => `${who} ${act} ${path} ${result}`)
          : reply.body;
      ann.keep(step, `GET /audit?${query}`, undefined, { ...reply, body });
    }
    const verify = ['zoodeck', 'audit', 'verify', '--data', dataDir];
    await scene.tool('verify the log', [...verify, '--has', last.id]);
    const missing = `${last.id.slice(0, -8)}00000000`;
    scene.labelId(missing);
    await scene.tool('verify with a missing entry', [...verify, '--has', missing]);
  },
};
