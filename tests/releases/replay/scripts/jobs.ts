import { base64, type Api } from '../http';
import { plan, run, undo } from '../jobs';
import type { Scene, Script } from '../scene';
import { ownerAcl, ownerId, type Application } from '../zookeeper';

/** Each job gets a subtree of its own with these znodes. */
async function fill(app: Application, root: string): Promise<void> {
  await app.fill({ [`${root}/app/db`]: 'host=db-1\nurl=db-1\\:3306\n', [`${root}/app/db/pool`]: '20' });
  await app.create(`${root}/app/queue/item-`, 'first', {
    mode: 'sequential',
    acl: `${ownerAcl},ip:127.0.0.1:rwcda`,
  });
}

const entry = (scheme: string, id: string, ...permissions: string[]) => ({ scheme, id, permissions });
const from = (root: string) => ({ cluster: 'main', paths: [`${root}/app`] });
const importOf = (root: string, name: string, text: string, more: object = {}) => ({
  kind: 'import',
  path: `${root}/app`,
  name,
  file: base64(text),
  overwrite: false,
  prune: false,
  ...more,
});

const requests: Record<string, (root: string, api: Api) => object | Promise<object>> = {
  change: (root) => ({
    kind: 'change',
    change: { op: 'set', path: `${root}/app/db/pool`, data: base64('50'), version: 0 },
  }),
  setValues: (root) => ({
    kind: 'setValues',
    values: [
      { path: `${root}/app/db`, data: null, version: 0 },
      { path: `${root}/app/db/pool`, data: base64('50'), version: 0 },
    ],
  }),
  deleteTree: (root) => ({ kind: 'deleteTree', paths: [`${root}/app`] }),
  deleteChildren: (root) => ({ kind: 'deleteChildren', path: `${root}/app` }),
  aclTree: (root) => ({
    kind: 'aclTree',
    paths: [`${root}/app`],
    acl: [entry('world', 'anyone', 'READ', 'ADMIN')],
  }),
  aclChange: (root) => ({
    kind: 'aclChange',
    paths: [`${root}/app`],
    grant: [entry('digest', ownerId, 'READ', 'WRITE')],
    revoke: [entry('world', 'anyone', 'WRITE')],
  }),
  copyTree: (root) => ({ kind: 'copyTree', from: from(root), to: `${root}/copy` }),
  moveTree: (root) => ({ kind: 'moveTree', from: from(root), to: `${root}/new/home`, parents: true }),
  replaceText: (root) => ({
    kind: 'replaceText',
    text: String.raw`db-(\d)`,
    syntax: 'regex',
    replacement: 'mysql-$1',
    znodes: [{ path: `${root}/app/db`, version: 0 }],
  }),
  async bringOver(root, api) {
    const side = (name: string) => ({ kind: 'tree', cluster: 'main', path: `${root}/app/${name}` });
    const { body } = await api.finish('POST comparisons', { left: side('db'), right: side('queue') });
    return {
      kind: 'bringOver',
      path: `${root}/app/queue`,
      comparison: body.id,
      lists: ['left', 'right', 'different'],
    };
  },
  import: (root) =>
    importOf(root, 'app.json', '{"db":{"pool":"50","user":"shop"}}', { overwrite: true, prune: true }),
};

async function review(scene: Scene, api: Api, app: Application): Promise<void> {
  const long = (host: string) =>
    `The first of many words. ${'word '.repeat(40)}${host} ${'word '.repeat(40)}`;
  await app.fill({
    '/review/a': 'url=db-1/a\n',
    '/review/b': 'url=db-1/b\n',
    '/review/json': '{"host":"db-1"}',
    '/review/long': long('db-1'),
  });
  const znodes = ['a', 'b', 'json', 'long'].map((name) => ({ path: `/review/${name}`, version: 0 }));
  const reviewed = await plan(api, null, {
    kind: 'replaceText',
    text: 'db-1',
    replacement: '"db-2"',
    znodes,
  });
  const advice = await api.must<{ groups: { paths: string[] }[] }>(`GET jobs/${reviewed.id}/advice`);
  // The groups summarize the values for people. Scripts read the warnings beside them.
  const groups = advice.groups.flatMap(({ paths }) => paths).sort();
  scene.keep('the advice for a replacement', { ...advice, groups });
  await run(api, null, reviewed);
  const { changes } = await api.must<{ changes: { id: number }[] }>('GET changes?path=/review/long');
  await api.step('preview a long value', `GET changes/previews?ids=${changes[0]!.id}`, undefined, {
    prose: ['before', 'after'],
  });
}

async function importFiles(scene: Scene, api: Api, app: Application): Promise<void> {
  await fill(app, '/files');
  const job = await plan(api, null, importOf('/files', 'app.properties', 'db=other\ntimeout=5\n'));
  await api.step('save a plan', `GET jobs/${job.id}/plan`);
  await api.step('list its commands', `GET jobs/${job.id}/commands`);
  await run(api, null, job);
  await api.step('read its report', `GET jobs/${job.id}/report`);
  await run(
    api,
    null,
    await plan(api, null, importOf('/files', 'app.yaml', 'cache:\n  size: 010\n  on: yes\n')),
  );
  for (const format of ['jsonl', 'backup', 'csv', 'zip']) {
    const exported = await api.fetch(`GET export?path=/files/app&format=${format}`);
    const file = base64(Buffer.from(await exported.arrayBuffer()));
    const request = { kind: 'import', path: `/files/${format}`, file, overwrite: false, prune: false };
    await run(api, null, await plan(api, null, { ...request, includeAcls: true }));
  }
  scene.keep('the tree after imports of each format', await app.tree('/files'));
}

export const jobs: Script = {
  async run(scene) {
    const { api, app } = await scene.standard();
    for (const [name, requestFor] of Object.entries(requests)) {
      const root = `/${name}`;
      await fill(app, root);
      const job = await plan(api, `${name}: plan`, await requestFor(root, api));
      await run(api, `${name}: run`, job);
      await api.step(`${name}: items`, `GET jobs/${job.id}/items`);
      scene.keep(`${name}: the tree`, await app.tree(root));
      await undo(api, `${name}: undo`, job);
      scene.keep(`${name}: the tree after the undo`, await app.tree(root));
    }
    await review(scene, api, app);
    await importFiles(scene, api, app);
  },
};
