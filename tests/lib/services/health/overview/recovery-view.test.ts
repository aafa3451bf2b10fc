import { expect, onTestFinished, test } from 'vitest';
import { GET } from '@/app/api/clusters/[cluster]/recovery/route';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { callRoute, cluster, startServices } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { asUser, loginWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

test('data directories require the members permission, and zxids require read access to the whole tree', async () => {
  const dir = await tempDir('recovery');
  const server = await startInProcess(dir, { '4lw.commands.whitelist': '*' });
  const access = loginWith([
    { name: 'operator', who: ['user:op'], can: ['all'] },
    { name: 'reader', who: ['user:rita'], can: ['read'] },
    { name: 'team', who: ['user:ann'], can: ['read'], on: { paths: ['/app/**'] } },
  ]);
  const host = startServices([cluster('main', [server.port])], undefined, access);
  onTestFinished(async () => {
    await host.stop();
    await server.close();
    await removeDir(dir);
  });
  const seenBy = async (name: string): Promise<RecoveryResponse> =>
    (await callRoute(GET, 'GET', 'main', { headers: asUser(name) })).body;
  const whole = await until('the folders are known', async () => {
    const view = await seenBy('op');
    return view.members[0]!.dataDir === null ? undefined : view;
  });
  const zxid = expect.stringMatching(/^0x/);
  expect(whole).toMatchObject({
    kind: 'standalone',
    outage: null,
    members: [{ dataDir: dir, dataLogDir: dir, lastServed: { zxid } }],
  });
  const noFolders = { dataDir: null, dataLogDir: null };
  expect((await seenBy('rita')).members).toMatchObject([{ ...noFolders, lastServed: { zxid } }]);
  expect((await seenBy('ann')).members).toMatchObject([{ ...noFolders, lastServed: { zxid: null } }]);
});
