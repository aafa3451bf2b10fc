import { until } from '../../support/wait';
import { hostileFiles } from './payloads';
import type { Reply, Scene } from './scene';

/** Valid requests that make the console parse hostile values and files. Each is polled until it finishes. */

const base = '/api/clusters/main';
const root = '/work';
const hangMs = 600_000;

async function finished(scene: Scene, label: string, resource: string, body: object): Promise<Reply['json']> {
  const { status, json } = await scene.send(label, 'POST', `${base}/${resource}`, JSON.stringify(body));
  if (status !== 200) throw new Error(`${label} did not start: ${JSON.stringify(json)}`);
  const ended = async () => {
    const { json: view } = await scene.send(label, 'GET', `${base}/${resource}/${json.id}`);
    return ['running', 'planning'].includes(view.state) ? undefined : view;
  };
  return until(`${label} ends`, ended, hangMs, 200);
}

const tree = (side: string) => ({ kind: 'tree', cluster: 'main', path: `${root}/${side}` });

export async function parseHostileValues(scene: Scene): Promise<void> {
  await scene.plant(root);
  const ruleSets = [
    {},
    { ignore: ['#$.nodes[*].port'], substitute: [`a=${'b'.repeat(9_990)}`, '1=2'] },
    {
      substitute: Array.from(
        { length: 200 },
        (_, index) => `#$.nodes[*].port: ${index}=${'9'.repeat(5_000)}`,
      ),
    },
  ];
  for (const [index, rules] of ruleSets.entries()) {
    const label = `a comparison with rule set ${index}`;
    const { id } = await finished(scene, label, 'comparisons', {
      left: tree('left'),
      right: tree('right'),
      ...rules,
    });
    const { json } = await scene.send(label, 'GET', `${base}/comparisons/${id}/differences?is=different`);
    for (const { path } of json.differences)
      await scene.send(`${label}, ${path}`, 'GET', `${base}/comparisons/${id}/difference?node=${path}`);
    const sync = { kind: 'bringOver', path: `${root}/right`, comparison: id, lists: ['different'] };
    await finished(scene, `the sync of ${label}`, 'jobs', sync);
  }
  await finished(scene, 'a search', 'searches', { path: root, text: 'nowhere', places: ['value'] });
  const check = {
    name: 'json',
    path: `${root}/left/*`,
    expect: { value: { json: '$.nodes[1].port', is: 1 } },
  };
  await scene.send('a check', 'POST', `${base}/checks/preview`, JSON.stringify(check));
}

export async function parseHostileFiles(scene: Scene): Promise<void> {
  for (const [name, bytes] of Object.entries(hostileFiles)) {
    const { status, json: upload } = await scene.send(
      `the upload of ${name}`,
      'POST',
      `${base}/uploads`,
      bytes(),
    );
    if (status === 413) continue;
    const job = {
      kind: 'import',
      path: '/imported',
      upload: upload.id,
      name,
      overwrite: false,
      prune: false,
    };
    const left = { kind: 'upload', upload: upload.id, name };
    await finished(scene, `the comparison of ${name}`, 'comparisons', { left, right: left });
    await finished(scene, `the import of ${name}`, 'jobs', job);
    const files = [{ name, data: bytes().toString('base64') }];
    await scene.send(`${name} as protobuf`, 'POST', `${base}/protobuf`, JSON.stringify({ files }));
  }
}
