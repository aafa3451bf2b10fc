import { base64, type Api } from '../http';
import { confirmationOf, plan, run, undo } from '../jobs';
import { clusterAt, connected, type Scene, type Script } from '../scene';
import { ownerAcl, ownerId, ownerLogin, type Application } from '../zookeeper';

async function failHalfway(scene: Scene, api: Api, app: Application): Promise<void> {
  await app.fill({ '/half/a': '1', '/half/b': '2', '/half/c': '3' });
  const job = await plan(api, null, { kind: 'deleteTree', paths: ['/half'] });
  await app.set('/half/b', 'changed after the plan');
  await run(api, 'halfway: run', job);
  await api.step('halfway: the rest', `GET jobs/${job.id}/items?rest=true`);
  const report = await api.must<string>(`GET jobs/${job.id}/report`);
  // The fifth column is a message.
  scene.keep(
    'halfway: the report',
    report.split('\r\n').map((row) => row.split(',').slice(0, 4).join(',')),
  );
  await api.step('halfway: the history', 'GET changes?path=/half');
  scene.keep('halfway: the tree', await app.tree('/half'));
  await undo(api, 'halfway: undo', job);
  scene.keep('halfway: the tree after the undo', await app.tree('/half'));

  await app.fill({ '/atomic/a': '1', '/atomic/b': '2' });
  const values = ['a', 'b'].map((name) => ({ path: `/atomic/${name}`, data: base64('new'), version: 0 }));
  const atomic = await plan(api, null, { kind: 'setValues', values });
  await app.set('/atomic/b', 'changed after the plan');
  await run(api, 'one transaction: run', atomic);
  scene.keep('one transaction: the tree', await app.tree('/atomic'));

  await app.fill({ '/partly/source/open': '1' });
  await app.create('/partly/source/closed', '2', { acl: ownerAcl });
  await app.create('/partly/source/ephemeral', '3', { mode: 'ephemeral' });
  const from = { cluster: 'main', paths: ['/partly/source'] };
  await run(
    api,
    'unreadable source: run',
    await plan(api, null, { kind: 'copyTree', from, to: '/partly/copy' }),
  );
  scene.keep('unreadable source: the tree', await app.tree('/partly'));
}

async function refuse(scene: Scene, api: Api, app: Application): Promise<void> {
  await app.fill({ '/refused/a': '1', '/refused/b': '2' });
  const job = await plan(api, null, { kind: 'deleteTree', paths: ['/refused'] });
  await run(api, 'run without confirm', job, {});
  await run(api, 'run with another confirm', job, { confirm: 'other' });
  await api.step('discard the plan', `DELETE jobs/${job.id}`);
  await run(api, 'run a discarded plan', job);
  const tryPlan = async (step: string, request: object) =>
    api.keep(step, 'POST jobs', request, await api.finish('POST jobs', request, 'planning'), {
      prose: ['details.reason'],
    });
  const from = { cluster: 'main', paths: ['/refused/a'] };
  await tryPlan('delete a missing znode', { kind: 'deleteTree', paths: ['/missing'] });
  await tryPlan('delete /zookeeper', { kind: 'deleteTree', paths: ['/zookeeper'] });
  await tryPlan('copy onto a znode', { kind: 'copyTree', from, to: '/refused/b' });
  await tryPlan('move below itself', { kind: 'moveTree', from, to: '/refused/a/below' });
  await tryPlan('import a broken file', {
    kind: 'import',
    path: '/refused',
    name: 'a.json',
    file: base64('{"a":'),
    overwrite: true,
    prune: true,
  });
  await tryPlan('plan an unknown kind', { kind: 'unknown' });
  await api.step('read an unknown job', 'GET jobs/none');
  await run(
    api,
    'clean up recent children',
    await plan(api, null, { kind: 'deleteChildren', path: '/refused', olderThanDays: 1 }),
  );
  scene.keep('the tree after the refusals', await app.tree('/refused'));
}

async function lockOut(scene: Scene, api: Api, app: Application): Promise<void> {
  await app.fill({ '/lockout/acl': '1', '/lockout/restore': 'old' });
  const acl = [
    { scheme: 'digest', id: ownerId, permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
  ];
  const job = await plan(api, null, { kind: 'aclTree', paths: ['/lockout/acl'], acl });
  await run(api, 'lockout by an ACL', job);
  await run(api, 'lockout by an ACL, allowed', job, { allowLockout: true });

  await app.create('/lockout/saved', 'saved', { acl: ownerAcl });
  const file = base64(await (await api.on('owner').fetch('GET export?path=/lockout/saved')).text());
  const restore = await plan(api, null, {
    kind: 'import',
    path: '/lockout/restore',
    file,
    overwrite: true,
    includeAcls: true,
    prune: false,
  });
  await run(api, 'lockout by a restore', restore);

  const from = { cluster: 'owner', paths: ['/lockout/saved'] };
  const move = await plan(api, null, { kind: 'moveTree', from, to: '/lockout/moved' });
  await run(api, 'move to where the console cannot read', move, {
    ...confirmationOf(move),
    allowLockout: true,
  });
  scene.keep('the tree after the lockouts', await app.tree('/lockout'));
}

export const failingJobs: Script = {
  async run(scene) {
    const { server, app } = await scene.apache();
    const auth = [{ scheme: 'digest', secretFile: await scene.write('login', ownerLogin) }];
    const { api } = await scene.console({
      clusters: [clusterAt(server.address), clusterAt(server.address, { id: 'owner', auth })],
    });
    await connected(api);
    await connected(api.on('owner'));
    await failHalfway(scene, api, app);
    await refuse(scene, api, app);
    await lockOut(scene, api, app);
  },
};
