import { base64, type Api } from '../http';
import type { Script } from '../scene';
import { ownerAcl, ownerId } from '../zookeeper';

const all = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'];
const anyone = (...permissions: string[]) => ({ scheme: 'world', id: 'anyone', permissions });
const owner = { scheme: 'digest', id: ownerId, permissions: all };

async function create(api: Api): Promise<void> {
  const post = (step: string, path: string, more: object = {}) =>
    api.step(step, 'POST node', { path, data: base64('new'), mode: 'persistent', acl: null, ...more });
  await post('create', '/app/new');
  await post('create it again', '/app/new');
  await post('create without data', '/app/null', { data: null });
  await post('create without a parent', '/app/a/b/c');
  await post('create with parents', '/app/a/b/c', { parents: true });
  await post('create a sequential znode', '/app/item-', { mode: 'persistentSequential' });
  await post('create an ephemeral', '/app/ephemeral', { mode: 'ephemeral' });
  await post('create below an ephemeral', '/app/ephemeral/child');
  await post('create a container', '/app/container', { mode: 'container' });
  await post('create with a TTL', '/app/ttl', { mode: 'persistentWithTtl', ttlMs: 60_000 });
  await post('create with an ACL', '/app/shared', { acl: [anyone('READ'), owner] });
  await post('create below a protected parent', '/app/protected/child');
  await post('create below a closed parent', '/app/closed/child');
  await post('create with invalid base64', '/app/invalid', { data: 'not base64!' });
}

async function write(api: Api): Promise<void> {
  const path = '/app/db';
  const { stat } = await api.must<{ stat: { czxid: string } }>(`GET node?path=${path}`);
  const put = (step: string, value: string, more: object) =>
    api.step<{ change: number }>(step, 'PUT data', { path, data: base64(value), ...more });
  await put('write', 'host: db-2\npool: 20\n', { version: 0, czxid: stat.czxid });
  await put('write an old version', 'lost', { version: 0 });
  await put('write with another czxid', 'lost', { version: 1, czxid: '0xffffff' });
  await put('write without a version', 'lost', {});
  await put('write a missing znode', 'lost', { path: '/app/missing', version: 0 });
  await put('write a closed znode', 'lost', { path: '/app/closed', version: 0 });
  await put('write invalid JSON', '{"a":', { path: '/app/json', version: 0 });
  const { change } = await api
    .with({ 'x-zoodeck-reason': encodeURIComponent('扩容 #12') })
    .step<{ change: number }>('write with a reason', 'PUT data', {
      path,
      data: base64('host: db-2\npool: 50\n'),
      version: 1,
    });
  await api.step('read the change', `GET changes/${change}`);
  await api.step('preview the change', `GET changes/previews?ids=${change}`);
  await api.step('undo it', `POST changes/${change}/undo`);
  await api.step('undo it again', `POST changes/${change}/undo`);
  await api.step('list the changes', `GET changes?path=${path}`);
}

async function protect(api: Api): Promise<void> {
  const put = (step: string, acl: object[], more: object) =>
    api.step(step, 'PUT acl', { path: '/app/new', acl, ...more });
  await api.step('hash a password', 'POST digest', { user: 'owner', password: 'secret' });
  await put('set an ACL', [anyone('READ', 'ADMIN'), owner], { aversion: 0 });
  await put('set an old ACL version', [anyone(...all)], { aversion: 0 });
  await put('set an invalid ACL', [anyone(...all), { scheme: 'ip', id: 'host', permissions: all }], {
    aversion: 1,
  });
  await api.step('ask about a lockout', 'POST acl/lockout', { path: '/app/new', acl: [owner] });
  await put('lock the console out', [owner], { aversion: 1 });
  await put('allow the lockout', [owner], { aversion: 1, allowLockout: true });
  await api.step('ask for advice', 'POST advice', {
    writes: [{ op: 'create', path: '/app/protected/other' }],
  });
  const limits = { count: 10, bytes: null, countHard: null, bytesHard: null };
  await api.step('set a quota', 'PUT quota', { path: '/app/a', limits, version: null });
  await api.step('read the quota', 'GET quota?path=/app/a');
}

export const editor: Script = {
  async run(scene) {
    const { api, app } = await scene.standard();
    await app.fill({ '/app/db': 'host: db-1\npool: 20\n', '/app/json': '{"a":1}' });
    await app.create('/app/closed', 'secret', { acl: ownerAcl });
    await app.create('/app/protected', null, { acl: `${ownerAcl},ip:127.0.0.1:rwcda` });
    await create(api);
    await write(api);
    await protect(api);
    scene.keep('the tree', await app.tree('/app'));
    scene.keep('the quotas', await app.tree('/zookeeper/quota'));
  },
};
