import { expect, test } from 'vitest';
import * as file from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as one from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as all from '@/app/api/clusters/[cluster]/backups/route';
import type { BackupSchedule } from '@/lib/api/backups';
import { openAcl, permissions } from '@/lib/protocol/data';
import { treeOf } from '../../../../support/change-kinds';
import { callRoute, cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Creates a schedule through the API and restores one of its backups. */
const scene = serviceScenePerTest('restore', (port) => [cluster('c', [port])]);

const schedules = async () => (await callRoute(all.GET, 'GET', 'c')).body.schedules as BackupSchedule[];

const settings = { name: 'app', paths: ['/app'], when: 'every 6 hours', timeZone: 'Europe/Berlin', keep: 3 };

/** Returns the schedule when its first backup has finished. */
async function createSchedule(): Promise<BackupSchedule> {
  const { folders } = (await callRoute(all.GET, 'GET', 'c')).body as { folders: string[] };
  const made = await callRoute(all.POST, 'POST', 'c', { body: { ...settings, folder: folders[0] } });
  expect([made.status, made.body.schedules[0]!.name]).toEqual([200, 'app']);
  return until('the first backup', async () => {
    const [found] = await schedules();
    return found?.files.length === 1 && found.last !== null ? found : undefined;
  });
}

test('restoring a scheduled backup recreates deleted znodes and reverts changed ones', async () => {
  const { client } = scene;
  const readOnly = [{ ...openAcl[0]!, perms: permissions.READ | permissions.ADMIN | permissions.DELETE }];
  await client.create('/app', Buffer.from('root'), openAcl, 'persistent');
  await client.create('/app/guarded', Buffer.from([0, 255]), readOnly, 'persistent');
  for (let index = 0; index < 300; index += 1)
    await client.create(`/app/n${index}`, Buffer.from(`value ${index}`), openAcl, 'persistent');
  const before = await treeOf(client, '/app');
  const schedule = await createSchedule();

  await client.delete('/app/guarded', -1);
  for (let index = 0; index < 200; index += 1) await client.delete(`/app/n${index}`, -1);
  await client.setData('/app/n250', Buffer.from('changed'), -1);

  const params = { id: schedule.id, name: schedule.files[0]!.name };
  const { body: upload } = await callRoute(file.POST, 'POST', 'c', { params, body: {} });
  expect(upload.root).toBe('/app');
  const wish = { kind: 'import', path: '/app', upload: upload.id, overwrite: true, prune: false } as const;
  const planned = await plan(wish);
  expect(planned).toMatchObject({ state: 'planned', items: 202, restoredTo: schedule.files[0]!.at });
  expect(await run(planned)).toMatchObject({ state: 'done' });
  expect(await treeOf(client, '/app')).toEqual(before);
});

test('rejects other folders, other files and duplicate names, and a recreated schedule finds its files', async () => {
  await scene.client.create('/app', Buffer.from('root'), openAcl, 'persistent');
  const { id, folder, files } = await createSchedule();
  const refused = await callRoute(all.POST, 'POST', 'c', {
    body: { ...settings, name: 'etc', folder: '/etc' },
  });
  expect([refused.status, refused.body.error!.message]).toEqual([
    400,
    expect.stringContaining('Backups may not be written to /etc. Add it to backupFolders'),
  ]);
  const stranger = { params: { id, name: '../console/changes.db' } };
  expect((await callRoute(file.DELETE, 'DELETE', 'c', stranger)).status).toBe(404);
  const twice = await callRoute(all.POST, 'POST', 'c', { body: { ...settings, folder } });
  expect(twice.body.error!.message).toContain('There is already a schedule "app"');

  expect((await callRoute(one.DELETE, 'DELETE', 'c', { params: { id } })).body.schedules).toEqual([]);
  const again = await callRoute(all.POST, 'POST', 'c', { body: { ...settings, folder } });
  expect(again.body.schedules[0]!.files).toEqual(files);
  const params = { id, name: files[0]!.name };
  expect((await callRoute(file.DELETE, 'DELETE', 'c', { params })).body.schedules[0]).toMatchObject({
    files: [],
    problem: { kind: 'gone' },
  });
});
