import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ClustersResponse } from '@/lib/api/clusters';
import type { ConfigurationStatus } from '@/lib/api/configuration';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { startConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';
import { openEvents } from '../support/event-stream';
import { startGate } from '../support/gate';
import { startInProcess } from '../support/in-process';
import { removeDir, tempDir } from '../support/temp';

test('a reload under load changes one cluster and one role, and disturbs nothing else', async () => {
  const dir = await tempDir('reload');
  const server = await startInProcess(dir, { forceSync: 'no' });
  const gate = await startGate(server.port);
  const client = connectTo(server.port);
  const paths = [
    '/old',
    '/new',
    '/open',
    '/secret',
    '/bulk',
    ...Array.from({ length: 1_000 }, (_, at) => `/bulk/n${at}`),
  ];
  await client.multi(
    paths.map((at) => ({ op: 'create', path: at, data: null, acl: [...openAcl], flags: 0 })),
  );
  const config = (chroot: string, readable: string) => `
trustedProxies: [127.0.0.1]
login: { proxy: { userHeader: x-user } }
roles:
  - { name: operators, who: ['user:ann'], can: [all] }
  - { name: readers, who: ['user:bob'], on: { paths: [${readable}] }, can: [read] }
clusters:
  - { id: steady, connect: '127.0.0.1:${gate.port}' }
  - { id: changing, connect: '127.0.0.1:${server.port}${chroot}' }
`;
  const running = await startConsole({ config: config('/old', '/open, /secret') });
  let isWriting = true;
  const load = (async () => {
    while (isWriting) for (const at of ['/secret', '/open']) await client.setData(at, null, -1);
  })();
  onTestFinished(async () => {
    isWriting = false;
    await load;
    await running.stop();
    await client.close();
    gate.stop();
    await server.close();
    await removeDir(dir);
  });
  const as = (user: string) => new ConsoleApi(running.url, { 'x-user': user });
  const ann = as('ann');
  const watch = async (user: string) => {
    const events = await openEvents(`${running.url}/api/clusters/steady/events`, { 'x-user': user });
    const resource = `/clusters/steady/events/${(await events.next('hello')).stream}`;
    const watches = ['/secret', '/open'].map((at) => ({ path: at, mode: 'node' }));
    return {
      ...events,
      resource,
      ...(await as(user).send<{ watches: object[] }>('PUT', resource, { watches })),
    };
  };
  const clusters = async () => (await ann.get<ClustersResponse>('/clusters')).clusters;
  const annEvents = await watch('ann');
  const bobEvents = await watch('bob');
  await expect.poll(bobEvents.unread, { timeout: 60_000 }).toContain('"/secret"');
  const { sessionId } = (await clusters())[0]!.session;
  const { id } = await ann.send<JobView>('POST', '/clusters/steady/jobs', {
    kind: 'deleteTree',
    paths: ['/bulk'],
  });
  const job = `/clusters/steady/jobs/${id}`;
  await ann.when<JobView>(job, ({ state }) => state === 'planned');
  const { reached, release } = gate.holdAt('/bulk/n');
  await ann.send('POST', job, { confirm: 'bulk' });
  await reached;

  const file = path.join(running.dataDir, '..', 'zoodeck.yaml');
  writeFileSync(file, config('/new', '/open'));
  await expect(as('bob').send('POST', '/settings/reload')).rejects.toThrow('403');
  expect(await ann.send<ConfigurationStatus>('POST', '/settings/reload')).toMatchObject({ invalid: null });
  expect(await clusters()).toMatchObject([{ session: { sessionId } }, { chroot: '/new' }]);
  expect(await ann.get(job)).toMatchObject({ state: 'running' });
  release();
  expect(await ann.when<JobView>(job, ({ state }) => state !== 'running')).toMatchObject({
    state: 'done',
    done: 1_001,
  });

  await bobEvents.ended;
  await expect(as('bob').send('PUT', bobEvents.resource, { watches: [] })).rejects.toThrow('has expired');
  expect((await watch('bob')).watches).toMatchObject([{ active: false }, { active: true }]);
  await ann.send('PUT', annEvents.resource, { watches: [{ path: '/after', mode: 'node' }] });
  await client.create('/after', null, openAcl, 'persistent');
  await expect.poll(annEvents.unread, { timeout: 60_000 }).toContain('"created","path":"/after"');
  expect(await (await ann.fetch('GET', '/audit')).text()).toContain('clusters, roles');

  // The console detects the changed file without a reload request.
  writeFileSync(file, `${config('/new', '/open')}  - { id: third, conect: '127.0.0.1:1' }\n`);
  const status = await ann.when<ConfigurationStatus>('/settings/reload', ({ invalid }) => invalid !== null);
  expect(status.invalid!.issues).toMatchObject([{ line: 10 }, { line: 10 }]);
});
