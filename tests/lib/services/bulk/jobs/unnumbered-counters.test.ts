import { beforeAll, expect, test } from 'vitest';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { openAcl } from '@/lib/protocol/data';
import { compare, tree } from '../../../../support/comparisons';
import type { JobBody } from '../../../../support/import-jobs';
import { completed } from '../../../../support/restore-methods';
import { superuserScene } from '../../../../support/superuser-scene';

/** Which sequence counters a copy advances. Each folder has had 20 children that are gone. */

const scene = superuserScene('unnumbered-counters');
const provider = encodeURIComponent('dubbo://10.0.0.1:20880/Orders?timestamp=1800000000123');
const folders = {
  registry: [provider, 'ephemeral'],
  workers: ['host-a', 'ephemeral'],
  settings: ['timeout', 'persistent'],
  drained: null,
  lock: ['lock-', 'ephemeralSequential'],
  queue: ['item-', 'persistentSequential'],
} as const;

beforeAll(async () => {
  const { client } = scene;
  await client.create('/from', null, openAcl, 'persistent');
  for (const [name, child] of Object.entries(folders)) {
    await client.create(`/from/${name}`, null, openAcl, 'persistent');
    for (let round = 0; round < 20; round += 1) {
      await client.create(`/from/${name}/gone`, null, openAcl, 'persistent');
      await client.delete(`/from/${name}/gone`, -1);
    }
    if (child !== null) await client.create(`/from/${name}/${child[0]}`, null, openAcl, child[1]);
  }
});

async function advancedIn(root: string): Promise<string[]> {
  const advanced: string[] = [];
  for (const name of Object.keys(folders))
    if (nextSequence((await scene.client.exists(`${root}/${name}`)).value!) >= 20) advanced.push(name);
  return advanced;
}

test.each([
  ['numbered', ['lock', 'queue'], { count: 4, empty: 1, numbers: 82 }],
  [undefined, ['workers', 'settings', 'drained', 'lock', 'queue'], { count: 1, empty: 0, numbers: 21 }],
  ['all', Object.keys(folders), undefined],
] as const)('a copy with the counters %s advances %j', async (counters, names, unnumbered) => {
  const to = `/copy-${counters}`;
  const job = await completed(
    { kind: 'copyTree', from: { cluster: 'c', paths: ['/from'] }, to, counters },
    'c',
  );
  expect(await advancedIn(to)).toEqual(names);
  expect(job.unnumbered).toEqual(unnumbered && { ...unnumbered, listed: expect.any(Array) });
  if (counters === 'numbered') expect(job.unnumbered!.listed[0]).toBe(`${to}/drained`);
});

test.each([
  ['numbered', ['lock', 'queue']],
  [undefined, ['workers', 'settings', 'drained', 'lock', 'queue']],
  ['all', Object.keys(folders)],
] as const)('a sync with the counters %s advances %j', async (counters, names) => {
  const path = `/sync-${counters}`;
  await scene.client.create(path, null, openAcl, 'persistent');
  const { id: comparison } = await compare({ left: tree('c', '/from'), right: tree('c', path) }, {}, 'c');
  const request: JobBody = { kind: 'bringOver', path, comparison, lists: ['left'], counters };
  await completed(request, 'c');
  expect(await advancedIn(path)).toEqual(names);
});
