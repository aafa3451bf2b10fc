import { expect, test } from 'vitest';
import * as file from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as schedule from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as backups from '@/app/api/clusters/[cluster]/backups/route';
import type { BackupSchedule } from '@/lib/api/backups';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene(
  'own-files',
  (port) => [cluster('a', [port])],
  loginWith([
    { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['backups'] },
    { name: 'operators', who: ['user:olga'], can: ['all'] },
  ]),
);
const ann = asUser('ann');
const olga = asUser('olga');
const list = async (headers: typeof ann): Promise<BackupSchedule[]> =>
  (await callRoute(backups.GET, 'GET', 'a', { headers })).body.schedules;
const withFiles = (count: number) =>
  until(`there are ${count} files`, async () => {
    const [found] = await list(olga);
    return found?.files.length === count && found.running === null ? found : undefined;
  });

test('a backup needs permission for all paths in it, even after its schedule’s paths change', async () => {
  await scene.client.create('/orders', null, openAcl, 'persistent');
  const { folders } = (await callRoute(backups.GET, 'GET', 'a', { headers: olga })).body;
  const settings = { name: 'nightly', when: 'daily at 02:30', timeZone: 'UTC', keep: 9, folder: folders[0] };
  const everything = { ...settings, paths: ['/'] };
  expect((await callRoute(backups.POST, 'POST', 'a', { headers: ann, body: everything })).status).toBe(403);
  await callRoute(backups.POST, 'POST', 'a', { headers: olga, body: everything });
  const whole = await withFiles(1);
  expect(await list(ann)).toEqual([]);

  const params = { id: whole.id };
  const orders = { ...settings, paths: ['/orders'] };
  await callRoute(schedule.PUT, 'PUT', 'a', { headers: olga, params, body: orders });
  expect(await list(ann)).toMatchObject([{ paths: ['/orders'], files: [], last: null }]);
  await callRoute(schedule.POST, 'POST', 'a', { headers: ann, params, body: {} });
  const both = await withFiles(2);

  const [own] = await list(ann);
  expect(own!.files).toEqual(both.files.filter(({ name }) => name !== whole.files[0]!.name));
  const fetched = async (name: string) => {
    const request = new Request('http://127.0.0.1:3000/api', { headers: { host: '127.0.0.1:3000', ...ann } });
    const reply = await file.GET(request, { params: Promise.resolve({ cluster: 'a', id: whole.id, name }) });
    await reply.body?.cancel();
    return reply.status;
  };
  expect(await fetched(own!.files[0]!.name)).toBe(200);
  expect(await fetched(whole.files[0]!.name)).toBe(404);
  // She cannot widen the schedule to the whole tree either.
  expect((await callRoute(schedule.PUT, 'PUT', 'a', { headers: ann, params, body: everything })).status).toBe(
    403,
  );
});
