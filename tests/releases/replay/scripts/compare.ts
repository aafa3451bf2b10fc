import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { jsonLines, type Api } from '../http';
import { plan, run } from '../jobs';
import { clusterAt, connected, type Scene, type Script } from '../scene';
import { ownerAcl, ownerLogin, type Application } from '../zookeeper';

const stagingAcl = `world:anyone:rwa,${ownerAcl}`;
const prodAcl = 'world:anyone:rwcda,ip:192.0.2.1:r';

/** By name: the values of both sides. */
const values: Record<string, readonly [staging: string | Buffer | null, prod: string | Buffer | null]> = {
  equal: ['same', 'same'],
  text: ['on', 'off'],
  binary: [Buffer.from([0, 255]), Buffer.from([0, 254])],
  'null-or-empty': [null, ''],
  'yaml-field': ['host: db-1\npool: 20\n', '# Reviewed\nhost: db-2\npool: 50\n'],
  'yaml-type': ['version: 1.10\n', 'version: 1.1\n'],
  'yaml-layout': ['host: db\npool: 20\n', '# Reviewed\npool:   20\nhost: db\n'],
  'properties-field': ['host=db-1\npool=20\n', 'host=db-1\npool=50\nretries=3\n'],
  'properties-layout': ['host=db\npool=20\n', '# Reviewed\npool = 20\nhost = db\n'],
  'json-layout': ['{"host":"db","pool":20}', '{\n  "pool": 20,\n  "host": "db"\n}'],
};

async function fillStaging(app: Application): Promise<void> {
  for (const [name, [value]] of Object.entries(values)) await app.create(`/app/${name}`, value);
  await app.create('/app/acl', 'same', { acl: stagingAcl });
  await app.create('/app/acl-and-value', 'on', { acl: stagingAcl });
  await app.create('/app/new/child', 'new', { acl: stagingAcl });
  await app.create('/app/protected', '');
  await app.create('/app/protected/new', 'new');
  await app.create('/app/instance', '', { mode: 'ephemeral' });
  await app.create('/app/item-', '', { mode: 'sequential' });
}

async function fillProd(app: Application, root: string): Promise<void> {
  for (const [name, [, value]] of Object.entries(values)) await app.create(`${root}/${name}`, value);
  await app.create(`${root}/acl`, 'same', { acl: prodAcl });
  await app.create(`${root}/acl-and-value`, 'off', { acl: prodAcl });
  await app.create(`${root}/protected`, '', { acl: `ip:127.0.0.1:rwcda,${ownerAcl}` });
  await app.create(`${root}/old/child`, 'old');
}

const sidesOf = (root: string): object => ({
  left: { kind: 'tree', cluster: 'staging', path: '/app' },
  right: { kind: 'tree', cluster: 'main', path: root },
});

async function readDifferences(api: Api): Promise<void> {
  const id = await api.finishStep('compare two clusters', 'POST comparisons', sidesOf('/read'));
  const route = `comparisons/${id}`;
  await api.step('list the differences', `GET ${route}/differences?preview=1`);
  await api.step('list a page of one kind', `GET ${route}/differences?is=different&limit=2`);
  for (const name of ['yaml-field', 'properties-field', 'yaml-layout', 'acl', 'new/child'])
    await api.step(`read the difference of ${name}`, `GET ${route}/difference?node=/${name}`);

  const rules = { ignore: ['/old/**', '/yaml-field#$.host', '#$.pool'], all: true };
  await api.must(`PUT ${route}`, rules);
  const again = await api.poll<{ state: string }>(`GET ${route}`, ({ state }) => state !== 'running');
  api.keep('apply other rules', `PUT ${route}`, rules, again);
  await api.step('list the differences under those rules', `GET ${route}/differences`);
  await api.finishStep('compare with a missing znode', 'POST comparisons', sidesOf('/missing'));
}

interface Saved {
  readonly comparisons: readonly { readonly id: string; readonly running: boolean }[];
}

async function runSaved(api: Api, step: string, id: string): Promise<void> {
  await api.must(`POST saved-comparisons/${id}`, {});
  const reply = await api.poll<Saved>('GET saved-comparisons', ({ comparisons }) => !comparisons[0]!.running);
  api.keep(step, 'GET saved-comparisons', undefined, reply, { varies: ['body.timeZone'] });
}

async function sync(
  scene: Scene,
  api: Api,
  app: Application,
  root: string,
  options: object,
  rules = {},
): Promise<void> {
  const { body } = await api.finish('POST comparisons', { ...sidesOf(root), ...rules });
  const job = await plan(api, `sync ${root}: plan`, {
    kind: 'bringOver',
    path: root,
    comparison: body.id,
    ...options,
  });
  await api.step(`sync ${root}: plan file`, `GET jobs/${job.id}/plan`);
  await run(api, `sync ${root}: run`, job);
  scene.keep(`sync ${root}: the tree`, await app.tree(root));
}

async function syncAndCheck(scene: Scene, api: Api, app: Application): Promise<void> {
  const settings = { name: 'Drift', ...sidesOf('/all') };
  // The list names the machine's time zone.
  const fields = { varies: ['body.timeZone'] };
  const { comparisons } = await api.step<Saved>(
    'save a comparison',
    'POST saved-comparisons',
    settings,
    fields,
  );
  const { id } = comparisons[0]!;
  await api.step('save its name again', 'POST saved-comparisons', settings);
  await runSaved(api, 'run it before the sync', id);
  const lists = ['left', 'right', 'different'];
  await sync(scene, api, app, '/all', { lists }, { includeAcls: true });
  await runSaved(api, 'run it after the sync', id);
  await api.step('remove it', `DELETE saved-comparisons/${id}`, undefined, fields);
  await sync(
    scene,
    api,
    app,
    '/keep-acls',
    { lists, keepAcls: true, newAcl: 'source' },
    { includeAcls: true },
  );
  await sync(scene, api, app, '/chosen', {
    paths: ['/text', '/yaml-layout', '/new/child'],
    newAcl: 'source',
  });
}

async function inPipeline(scene: Scene, staging: string, prod: string, app: Application): Promise<void> {
  const zkCompare = (step: string, left: string, right: string, ...options: string[]): Promise<string> =>
    scene.tool(`zkData: ${step}`, ['zkData', 'compare', staging + left, prod + right, '--json', ...options], {
      output: 'jsonLines',
    });
  // With --plan, the output also has a review for people, so a program reads the file.
  const savePlan = async (step: string, file: string, ...options: string[]): Promise<void> => {
    // No relative has the ACL of that child, and the releases have no common flag that chooses one.
    const sides = [`${staging}/app`, `${prod}/pipeline`, '--ignore', '/new/child'];
    await scene.tool(`zkData: ${step}`, ['zkData', 'compare', ...sides, '--plan', file, ...options]);
    scene.keep(`zkData: ${file}`, jsonLines(await readFile(path.join(scene.folder, file), 'utf8')));
  };
  await zkCompare('only the layout differs', '/app/yaml-layout', '/read/yaml-layout');
  await zkCompare('only the ACL differs', '/app/acl', '/read/acl');
  await zkCompare('the left side is missing', '/missing', '/read');
  await zkCompare('the right side is missing', '/app/new', '/missing');
  await zkCompare('with a login', '/secret', '/secret', '--auth', `digest:${ownerLogin}`);
  await zkCompare('each kind of difference', '/app', '/pipeline');
  await savePlan('plan without ACLs', 'keep-acls.jsonl', '--keep-acls');
  await savePlan('plan', 'plan.jsonl');
  await scene.tool('zkData: apply', ['zkData', 'apply', 'plan.jsonl', '--server', prod]);
  scene.keep('zkData: the tree', await app.tree('/pipeline'));
  await zkCompare('after the plan', '/app', '/pipeline');
}

export const compare: Script = {
  async run(scene) {
    const staging = await scene.apache();
    const prod = await scene.apache();
    scene.label(staging.server.address, 'staging');
    await fillStaging(staging.app);
    for (const root of ['/read', '/all', '/keep-acls', '/chosen', '/pipeline'])
      await fillProd(prod.app, root);
    await staging.app.create('/secret', 'one', { acl: ownerAcl });
    await prod.app.create('/secret', 'two', { acl: ownerAcl });
    const { api } = await scene.console({
      clusters: [clusterAt(prod.server.address), clusterAt(staging.server.address, { id: 'staging' })],
    });
    await connected(api);
    await connected(api.on('staging'));
    await readDifferences(api);
    await syncAndCheck(scene, api, prod.app);
    await inPipeline(scene, staging.server.address, prod.server.address, prod.app);
  },
};
