import { startWebhook, type ReceivedAlert, type Webhook } from '../../../support/webhook';
import type { Api } from '../http';
import { clusterAt, connected, type Scene, type Script } from '../scene';
import type { Application } from '../zookeeper';

interface Setup {
  readonly scene: Scene;
  readonly api: Api;
  readonly app: Application;
  readonly webhook: Webhook;
  readonly advance: (ms: number) => Promise<void>;
}

interface Watch {
  readonly path: string;
  readonly ignored?: readonly string[];
  readonly target?: string;
}

interface Changes {
  readonly changes: readonly { readonly kind: string; readonly path: string }[];
}

/** Keeps only the settings, because the rest of the reply shows how far the first reading happened to get. */
async function save({ api }: Setup, step: string, watch: Watch): Promise<void> {
  const request = { watches: [watch] };
  const reply = await api.send<{ watches?: Watch[] }>('PUT saved-watches', request);
  const stored = reply.body.watches?.find(({ path }) => path === watch.path);
  const body = stored ? { path: stored.path, ignored: stored.ignored, target: stored.target } : reply.body;
  api.keep(step, 'PUT saved-watches', request, { ...reply, body });
  await api.poll<{ watches: { state: string }[] }>('GET saved-watches', ({ watches }) =>
    watches.every(({ state }) => state === 'active'),
  );
}

/** Rapid writes are merged, so each write waits until the watch lists it. */
async function listed({ api }: Setup, watch: string, kind: string, path: string): Promise<void> {
  await api.poll<Changes>(
    `GET saved-watches/changes?watch=${watch}`,
    ({ changes: [newest] }) => newest?.kind === kind && newest.path === path,
  );
}

/**
 * Advances the clock until a message arrives, or keeps an empty list. It stops at once, so the next writes fall into
 * the minute without messages, and share one even on a busy machine.
 */
async function keepMessages({ scene, webhook, advance }: Setup, step: string): Promise<void> {
  let messages: (ReceivedAlert & { incident?: string })[] = [];
  for (let passedMs = 0; passedMs < 90_000 && messages.length === 0; passedMs += 5_000) {
    await advance(5_000);
    messages = webhook.take().filter(({ kind }) => kind === 'watch');
  }
  for (const { incident } of messages) if (incident !== undefined) scene.labelId(incident);
  scene.keep(`${step}: messages`, messages, { prose: ['text'] });
}

/** Keeps the differences since the last call. */
async function readDifferences({ api }: Setup, step: string, watch: string): Promise<void> {
  const request = `GET saved-watches/differences?watch=${watch}`;
  const reply = await api.poll<{ isComplete: boolean; position: number }>(
    request,
    ({ isComplete }) => isComplete,
  );
  api.keep(`${step}: differences`, request, undefined, reply);
  await api.must('PUT saved-watches/seen', { watch, upTo: reply.body.position });
}

async function report(setup: Setup, step: string, watch: string): Promise<void> {
  await keepMessages(setup, step);
  await readDifferences(setup, step, watch);
}

async function watchConfiguration(setup: Setup): Promise<void> {
  const { api, app } = setup;
  const watch = '/config';
  await app.fill({ '/config/pool': '20', '/config/old': 'unused', '/config/locks/a': '' });
  await save(setup, 'ignore a path outside the watch', { path: watch, ignored: ['/other'] });
  const ignored = ['/config/locks/a', '/config/locks', '/config/cache'];
  await save(setup, 'watch a configuration', { path: watch, ignored, target: 'team' });

  await app.set('/config/locks/a', 'held');
  await app.set('/config/pool', '50');
  await listed(setup, watch, 'set', '/config/pool');
  await report(setup, 'set', watch);

  await app.create('/config/cache');
  await app.create('/config/cache-size', '64');
  await listed(setup, watch, 'create', '/config/cache-size');
  await report(setup, 'create', watch);

  await app.remove('/config/locks/a');
  await app.remove('/config/old');
  await listed(setup, watch, 'delete', '/config/old');
  await report(setup, 'delete', watch);

  await app.set('/config/pool', '5');
  await listed(setup, watch, 'set', '/config/pool');
  await app.set('/config/pool', '50');
  await api.poll<{ changes: { version?: number }[] }>(
    `GET saved-watches/changes?watch=${watch}`,
    ({ changes: [newest] }) => newest?.version === 3,
  );
  await report(setup, 'set and set back', watch);
  await api.must(`DELETE saved-watches?path=${watch}`);
}

const service = '/dubbo/org.example.PayService';
const registration = (side: string, url: string): string =>
  `${service}/${side}s/${encodeURIComponent(`${url}&interface=org.example.PayService&side=${side}`)}`;
const provider = (host: string): string =>
  registration('provider', `dubbo://${host}:20880/org.example.PayService?application=pay`);

async function watchProviders(setup: Setup): Promise<void> {
  const { api, app } = setup;
  const watch = '/dubbo';
  const join = async (host: string): Promise<void> => {
    await app.create(provider(host), host, { mode: 'ephemeral' });
    await listed(setup, watch, 'create', provider(host));
  };
  const leave = async (host: string): Promise<void> => {
    await app.remove(provider(host));
    await listed(setup, watch, 'delete', provider(host));
  };
  await app.create(provider('192.0.2.1'), '192.0.2.1', { mode: 'ephemeral' });
  await app.create(`${service}/consumers`);
  await save(setup, 'watch a registry', { path: watch, ignored: [`${service}/consumers`], target: 'team' });

  const consumer = registration('consumer', 'consumer://192.0.2.9/org.example.PayService?application=shop');
  await app.create(consumer, '', { mode: 'ephemeral' });
  await join('192.0.2.2');
  await report(setup, 'a provider joins', watch);

  await leave('192.0.2.1');
  await report(setup, 'a provider leaves', watch);

  await leave('192.0.2.2');
  await join('192.0.2.2');
  await report(setup, 'a provider restarts', watch);

  await join('192.0.2.3');
  await leave('192.0.2.3');
  await report(setup, 'a provider comes and goes', watch);
  await api.must(`DELETE saved-watches?path=${watch}`);
}

/** By the name of the watched znode: an ignored path below it, and a znode that it would match as a pattern. */
const starredPaths: Record<string, readonly [ignored: string, other: string]> = {
  'star-name': ['*', 'other'],
  'star-parent': ['*/consumers', 'other/consumers'],
  'two-stars': ['**', 'other'],
  'star-at-the-end': ['tmp*', 'tmp1'],
  'star-inside': ['*.lock', 'other.lock'],
};

async function ignoreStars(setup: Setup): Promise<void> {
  const { scene, api, app } = setup;
  for (const [name, paths] of Object.entries(starredPaths))
    for (const path of paths) await app.create(`/stars/${name}/${path}`, 'old');
  // The stream ignores nothing, so it shows when the console has seen a write that a watch leaves out.
  const all = await api.stream('changes/stream?path=/stars');
  await all.next('the stream is active', ({ data }) => JSON.stringify(data).includes('"state":"active"'));
  for (const [name, paths] of Object.entries(starredPaths)) {
    const watch = `/stars/${name}`;
    const znodes = paths.map((path) => `${watch}/${path}`);
    await save(setup, `${name}: watch`, { path: watch, ignored: znodes.slice(0, 1) });
    for (const znode of znodes) {
      await app.set(znode, 'new');
      await all.next(znode, ({ event, data }) => event === 'change' && data['path'] === znode);
    }
    const { status, body } = await api.send<Partial<Changes>>(`GET saved-watches/changes?watch=${watch}`);
    scene.keep(`${name}: changes`, { status, paths: body.changes?.map(({ path }) => path) });
  }
}

export const watchWebhook: Script = {
  async run(scene) {
    const webhook = await startWebhook();
    scene.atEnd(() => webhook.stop());
    const { server, app } = await scene.apache();
    const { api, advance } = await scene.console({
      clusters: [clusterAt(server.address, { label: 'Orders' })],
      alerts: [{ type: 'webhook', name: 'team', url: webhook.url }],
      publicUrl: 'https://zoodeck.example.org',
    });
    await connected(api);
    const setup: Setup = { scene, api, app, webhook, advance };
    await watchConfiguration(setup);
    await watchProviders(setup);
    await ignoreStars(setup);
  },
};
