import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import * as exportRun from '@/app/api/clusters/[cluster]/exports/[id]/route';
import * as exportRuns from '@/app/api/clusters/[cluster]/exports/route';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { exported, plan, run, upload } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

/** Export formats for other programs can be imported again without loss. */
const scene = serviceScene('round-trips', (port) => [cluster('c', [port])]);

const values: Readonly<Record<string, Buffer | null>> = {
  '': Buffer.from('of its own'),
  '/lang': Buffer.from('both value and children'),
  '/lang/stopwords.txt': Buffer.from('the\r\nand\r\n'),
  '/lang/größe': Buffer.from('007'),
  '/bytes': Buffer.from([0, 1, 0xff]),
  '/empty': Buffer.alloc(0),
  '/null': null,
};

test.each(['csv', 'zip'])('a subtree round-trips through %s, without its ephemerals', async (format) => {
  const top = `/${format}`;
  for (const [path, data] of Object.entries(values))
    await scene.client.create(top + path, data, openAcl, 'persistent');
  await scene.client.create(`${top}/live`, Buffer.from('x'), openAcl, 'ephemeral');
  const file = await exported(top, format);
  const sent = await upload(file);
  const target = `/copy-${format}`;
  await run(await plan({ kind: 'import', path: target, upload: sent.id, overwrite: true, prune: false }));
  for (const [path, data] of Object.entries(values))
    expect((await scene.client.getData(target + path)).value.data, path).toEqual(data);
  expect((await scene.client.exists(`${target}/live`)).value).toBeNull();
  const again = await plan({ kind: 'import', path: top, upload: sent.id, overwrite: true, prune: true });
  expect(again).toMatchObject({ items: 0, left: [{ path: `${top}/live`, why: 'ephemeral' }] });
  if (format === 'csv') expect(sent.root).toBe(top);
  else expect(Object.keys(unzipSync(file))).toContain('lang/.znode');
});

test.each([
  ['yaml', {}],
  ['json', { '/bytes': 'binary' }],
  ['properties', { '/bytes': 'binary', '/null': 'noValue' }],
] as const)('%s round-trips, and an import deletes nothing that the export named', async (format, unfit) => {
  const top = `/${format}`;
  for (const [path, data] of Object.entries(values))
    await scene.client.create(top + path, data, openAcl, 'persistent');
  await scene.client.create(`${top}/live`, Buffer.from('x'), openAcl, 'ephemeral');
  const closed = [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }];
  await scene.client.create(`${top}/secure`, Buffer.from('hunter2'), closed, 'persistent');
  const leftOut = Object.entries({ ...unfit, '/live': 'ephemeral', '/secure': 'unreadable' })
    .map(([path, why]) => ({ path: top + path, why }))
    .sort((one, other) => one.path.localeCompare(other.path));
  const held = Object.entries(values).filter(([path]) => !(path in unfit));

  const { id } = (await callRoute(exportRuns.POST, 'POST', 'c', { body: { paths: [top] } })).body;
  const file = await exported(`${top}&id=${id}`, format);
  expect((await callRoute(exportRun.GET, 'GET', 'c', { params: { id } })).body).toMatchObject({
    state: 'done',
    nodes: held.length,
    leftOut: { count: leftOut.length, first: leftOut },
  });

  const request = { kind: 'import', upload: (await upload(file)).id, overwrite: true } as const;
  const target = `/copy-${format}`;
  await run(await plan({ ...request, path: target, prune: false }));
  for (const [path, data] of held)
    expect((await scene.client.getData(target + path)).value.data, path).toEqual(data);
  for (const { path } of leftOut)
    expect((await scene.client.exists(path.replace(top, target))).value, path).toBeNull();
  expect(await plan({ ...request, path: top, prune: true })).toMatchObject({ items: 0 });
});
