import { until } from '../../../support/wait';
import { base64, type Api } from '../http';
import type { Scene, Script } from '../scene';
import type { Application } from '../zookeeper';

// Rapid writes are merged, so each write waits for the event of the one before it.

async function followEvents(scene: Scene, api: Api, app: Application): Promise<void> {
  const events = await api.stream('events');
  const hello = await events.next('hello', ({ event }) => event === 'hello');
  const stream = String(hello.data['stream']);
  scene.labelId(stream);
  scene.keep('events: hello', hello, { varies: ['session'] });
  await api.step('events: watch', `PUT events/${stream}`, { watches: [{ path: '/live', mode: 'subtree' }] });
  const next = async (kind: string) =>
    scene.keep(`events: ${kind}`, await events.next(kind, ({ data }) => data['kind'] === kind));
  await app.create('/live/a', '1');
  await next('created');
  await app.set('/live/a', '2');
  await next('dataChanged');
  await app.remove('/live/a');
  await next('deleted');
  await api.step('events: an unknown stream', 'PUT events/none', { watches: [] });
}

async function streamChanges(scene: Scene, api: Api, app: Application): Promise<void> {
  await api.must('PUT saved-watches', { watches: [{ path: '/config' }] });
  const active = await api.poll<{ watches: { state: string }[] }>(
    'GET saved-watches',
    ({ watches }) => watches[0]?.state === 'active',
  );
  api.keep('watches: list', 'GET saved-watches', undefined, active, {
    varies: ['pause', 'seen', 'position'],
  });
  const changes = await api.stream('changes/stream?path=/config');
  scene.keep('changes: ready', await changes.next('ready', ({ event }) => event === 'ready'));
  const next = async (step: string, stream = changes) =>
    scene.keep(`changes: ${step}`, await stream.next(step, ({ event }) => event === 'change'));
  await app.set('/config/pool', '50');
  await next('set');
  await app.create('/config/binary', Buffer.from([0, 255]));
  await next('create');
  const resumeAt = changes.lastId;
  await app.remove('/config/binary');
  await next('delete');
  await next('resume', await api.with({ 'last-event-id': resumeAt }).stream('changes/stream?path=/config'));
  await api.must('PUT data', { path: '/config/db', data: base64('host=db-2\n'), version: 0 });
  await next('set by the console');
  const unread = () => api.must<{ unread: number }>('GET saved-watches');
  await until('four changes are unread', async () => (await unread()).unread === 4 || undefined);
  await api.step('watches: changes', 'GET saved-watches/changes');
  await api.step('watches: an unknown target', 'PUT saved-watches', {
    watches: [{ path: '/config', target: 'none' }],
  });
  await api.step('watches: remove', 'DELETE saved-watches?path=/config');
}

export const watches: Script = {
  async run(scene) {
    const { api, app } = await scene.standard();
    await app.fill({ '/live': null, '/config/pool': '20', '/config/db': 'host=db-1\n' });
    await followEvents(scene, api, app);
    await streamChanges(scene, api, app);
  },
};
