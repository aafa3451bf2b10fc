import { afterAll, beforeAll, expect, test } from 'vitest';
import * as clusters from '@/app/api/clusters/route';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser, rulesWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
beforeAll(async () => {
  dir = await tempDir('rule-paths');
  server = await startInProcess(dir);
  const access = rulesWith(
    [
      { name: 'all', who: ['user:sam'], can: ['all'] },
      { name: 'orders', who: ['user:ann'], can: ['edit'], on: { paths: ['/app/orders/**'] } },
    ],
    {
      approval: [{ paths: ['/app/*/live/**', '/payroll/**'] }, { clusters: ['other'] }],
      masked: [{ paths: ['/app/*/password', '/payroll/**'] }],
    },
  );
  host = startServices([cluster('a', [server.port])], undefined, access);
});
afterAll(async () => {
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

test('a user sees only the approval paths within the subtree that they can read', async () => {
  const pathsOf = async (name: string) =>
    (await callRoute(clusters.GET, 'GET', 'a', { headers: asUser(name) })).body.clusters[0]!.approvalPaths;
  expect(await pathsOf('sam')).toEqual(['/app/*/live/**', '/payroll/**']);
  expect(await pathsOf('ann')).toEqual(['/app/orders/live/**']);
});

test('a user sees only the masks within the subtree that they can read', async () => {
  const { body } = await callRoute(clusters.GET, 'GET', 'a', { headers: asUser('ann') });
  expect(body.clusters[0]!.maskedPaths).toEqual(['/app/orders/password']);
});
