import { expect, test } from 'vitest';
import * as exporting from '@/app/api/clusters/[cluster]/export/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { lenses } from '@/lib/lenses/all';
import { secretPlaces } from '@/lib/lenses/secret-places';
import { isSystemAt, possibleRoots } from '@/lib/lenses/secrets';
import { accounts } from '@/lib/services/core/access/accounts';
import { callRoute, cluster } from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { dropSingleton } from '../../../../support/singletons';

// No lens is running here, as is the case just after startup.
const scene = serviceScene('system-secrets', (port) => [cluster('main', [port], { chroot: '/inner' })]);
const omitted = async (path: string) =>
  (await callRoute(node.GET, 'GET', 'main', { query: { path } })).body.dataOmitted;

/** Creates the same user in a Kafka tree, and in a tree of no known system. */
const plantUsers = (kafka: string, other: string) =>
  plant(scene.client, {
    [`/inner${kafka}/config/users/ann`]: 'word',
    [`/inner${kafka}/brokers`]: null,
    [`/inner${kafka}/admin`]: null,
    [`/inner${other}/config/users/ann`]: 'word',
  });

test.each(secretPlaces)('$system is recognised by the same child names as by its lens', async (secrets) => {
  const { system, signs, places, name } = secrets;
  const lens = lenses.find((one) => one.system === system)!;
  expect(lens.rootAt('/x', signs.flat())).toBe('/x');
  const subsets = signs
    .flat()
    .reduce<string[][]>((all, sign) => all.flatMap((some) => [some, [...some, sign]]), [[]]);
  for (const names of subsets) {
    const isFound = await isSystemAt({ system, path: '/x' }, (path) =>
      names.includes(path.slice('/x/'.length)),
    );
    expect(isFound, names.join()).toBe(lens.rootAt('/x', names) === '/x');
  }
  // Otherwise most paths of any tree would cost requests.
  expect(name !== undefined || places.every((place) => !place.startsWith('*'))).toBe(true);
});

test.each([
  ['/config/users/ann', ['kafka /']],
  ['/a/config/users/b/config/brokers', ['kafka /a', 'kafka /a/config/users/b']],
  ['/solr/security.json', ['solr /solr']],
  ['/ledgers/00/0000/L0001', ['bookkeeper /ledgers']],
  ['/configs/users/ann', []],
  ['/a/b/c/d/e/f', []],
])('%s may be a credential of %j', (path, roots) => {
  expect(possibleRoots(path).map((root) => `${root.system} ${root.path}`)).toEqual(roots);
});

test('masks a credential from the first request, even after its system is gone or a restart', async () => {
  await plantUsers('/kafka', '/app');
  expect([await omitted('/kafka/config/users/ann'), await omitted('/app/config/users/ann')]).toEqual([
    'masked',
    null,
  ]);
  await scene.client.delete('/inner/kafka/brokers', -1);
  dropSingleton('secretRoots');
  expect(await omitted('/kafka/config/users/ann')).toBe('masked');
});

test('the audit log records an export that contains a credential as a reveal', async () => {
  await plantUsers('/events', '/shop');
  const exported = async (path: string) => {
    const request = new Request(`http://127.0.0.1:3000/api?path=${path}&format=csv&reveal=1`, {
      headers: { host: '127.0.0.1:3000' },
    });
    return (await exporting.GET(request, { params: Promise.resolve({ cluster: 'main' }) })).text();
  };
  for (const path of ['/shop', '/events']) expect(await exported(path)).toContain('word');
  const reveals = accounts().audit.between(0, 1e9, { act: 'reveal' });
  expect(reveals.map(({ path }) => path)).toEqual([expect.stringMatching(/^\/events\/config/)]);
});
