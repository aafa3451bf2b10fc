import { base64, type Api } from '../http';
import { plan, run } from '../jobs';
import { clusterAt, connected, type Scene, type Script } from '../scene';
import { startReceiver } from '../webhook';

const password = 'a password for the replay';
const write = (path: string, version = 0) => ({ path, data: base64('new'), version });
/** These list every permission, and a release may add one. */
const allPermissions = { varies: ['rights', 'roles.can'] };

async function logIn(api: Api, name: string): Promise<Api> {
  const response = await api.fetch('POST /login', { name, password });
  return api.with({
    cookie: response.headers
      .getSetCookie()
      .map((line) => line.split(';')[0])
      .join('; '),
  });
}

async function useRoles(visitor: Api, ann: Api, bob: Api): Promise<void> {
  await visitor.step('read without a login', 'GET node?path=/app');
  await visitor.step('log in with a wrong password', 'POST /login', { name: 'ann', password: 'wrong' });
  await bob.step('who am I', 'GET /me');
  await bob.step('read an own znode', 'GET node?path=/app/orders/pool');
  await bob.step('read an ancestor', 'GET node?path=/app');
  await bob.step('list an ancestor', 'GET children?path=/app');
  await bob.step('read another team’s znode', 'GET node?path=/app/billing');
  await bob.step('write an own znode', 'PUT data', write('/app/orders/pool'));
  await bob.step('write another team’s znode', 'PUT data', write('/app/billing'));
  await bob.step('delete without the permission', 'POST jobs', {
    kind: 'deleteTree',
    paths: ['/app/orders/pool'],
  });
  await bob.step('read the audit log without the permission', 'GET /audit');
  await bob.step('read a masked value', 'GET node?path=/app/orders/secret');
  await bob.step('reveal without the permission', 'GET node?path=/app/orders/secret&reveal=1');
  await bob.step('export a masked value', 'GET export?path=/app/orders');
  await ann.step('reveal', 'GET node?path=/app/orders/secret&reveal=1');
  await ann.step(
    'look up a permission',
    'GET /access?user=bob&groups=orders&cluster=main&right=edit&path=/app/billing',
    undefined,
    allPermissions,
  );
  await ann.on('frozen').step('write to a read-only cluster', 'PUT data', write('/app/billing'));
  await ann.on('strict').step('write without a required reason', 'PUT data', write('/app/billing'));
}

async function approve(
  scene: Scene,
  ann: Api,
  bob: Api,
  next: (step: string, kind: string) => Promise<void>,
): Promise<void> {
  await bob.step('write what needs approval', 'PUT data', write('/app/orders/live'));
  const job = await plan(bob, null, { kind: 'change', change: { op: 'set', ...write('/app/orders/live') } });
  await run(bob, 'run without approval', job, {});
  await run(bob, 'request approval', job, { without: 'ask' });
  const kind = `approval-${job.id.slice(0, 8)}`;
  scene.label(kind, 'approval-ID');
  await next('the request: firing', kind);
  await bob.step('approve an own request', `POST jobs/${job.id}/approval`, { decision: 'approve' });
  await ann.finishStep('approve', `POST jobs/${job.id}/approval`, { decision: 'approve', note: 'Fine' });
  await next('the request: resolved', kind);
}

async function useToken(scene: Scene, visitor: Api, ann: Api): Promise<void> {
  const request = { name: 'reader', can: ['read'], paths: ['/app/billing/**'] };
  const reply = await ann.send<{ text: string; token: { id: string; made: number; ends: number } }>(
    'POST /tokens',
    request,
  );
  const { text, token } = reply.body;
  scene.label(text, 'token');
  scene.labelId(token.id);
  ann.keep('create a token', 'POST /tokens', request, reply);
  scene.keep('its days', Math.round((token.ends - token.made) / 86_400_000));
  const program = visitor.with({ authorization: `Bearer ${text}` });
  await program.step('read with the token', 'GET node?path=/app/billing');
  await program.step('write with the token', 'PUT data', write('/app/billing'));
  await program.step('create a token with the token', 'POST /tokens', { name: 'other' });
  await ann.step('remove the token', `DELETE /tokens/${token.id}`, undefined, allPermissions);
  await program.step('read with a removed token', 'GET node?path=/app/billing');
}

export const access: Script = {
  async run(scene) {
    const { server, app } = await scene.apache();
    await app.fill({
      '/app/billing': 'b',
      '/app/orders/pool': '20',
      '/app/orders/secret': 's',
      '/app/orders/live': 'l',
    });
    const { target, next } = await startReceiver(scene);
    const { api, dataDir, url, advance } = await scene.console({
      alerts: [target],
      clusters: [{}, { id: 'frozen', readOnly: true }, { id: 'strict', requireReason: true }].map((own) =>
        clusterAt(server.address, own),
      ),
      login: { users: true },
      roles: [
        { name: 'operators', who: ['group:sre'], can: ['all'] },
        {
          name: 'orders',
          who: ['group:orders'],
          on: { clusters: ['main'], paths: ['/app/orders/**'] },
          can: ['edit'],
        },
      ],
      masked: [{ paths: ['/app/*/secret'] }],
      approval: [{ paths: ['/app/orders/live'] }],
    });
    await scene.tool(
      'add the first user',
      ['zoodeck', 'user', 'add', 'ann', '--group', 'sre', '--data', dataDir],
      { input: password },
    );
    const browser = api.with({ origin: url });
    const ann = await logIn(browser, 'ann');
    await ann.step('add a user', 'POST /settings/users', { name: 'bob', password, groups: ['orders'] });
    const bob = await logIn(browser, 'bob');
    for (const cluster of ['main', 'frozen', 'strict']) await connected(ann.on(cluster));
    await useRoles(api, ann, bob);
    await approve(scene, ann, bob, (step, kind) => next(step, kind, advance));
    await useToken(scene, api, ann);
    await ann.step('remove a user', 'DELETE /settings/users/bob');
    await bob.step('read as a removed user', 'GET node?path=/app/orders/pool');
    scene.keep('the tree', await app.tree('/app'));
  },
};
