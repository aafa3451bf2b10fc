import { expect, onTestFinished, test } from 'vitest';
import { settingInForce } from '@/lib/services/ensemble/members/line-in-force';
import { cluster } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { freePort } from '../../../../support/ports';
import { removeDir, tempDir } from '../../../../support/temp';

test('reads a setting from the shared AdminServer of members on one host', async () => {
  const dir = await tempDir('line-in-force');
  const adminPort = await freePort();
  const admin = {
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': adminPort,
  };
  const servers = await Promise.all([
    startInProcess(`${dir}/1`),
    startInProcess(`${dir}/2`, admin, { 'zookeeper.enforceQuota': 'true' }),
  ]);
  onTestFinished(async () => {
    for (const server of servers) await server.close();
    await removeDir(dir);
  });
  const ports = servers.map(({ port }) => port);
  const pair = cluster('pair', ports, { adminServer: `http://{host}:${adminPort}/commands` });
  expect(await settingInForce(pair, 'reconfigEnabled')).toBe('off');
  // The AdminServer says nothing about the other member.
  expect(await settingInForce(pair, 'enforceQuota')).toBe('unknown');
});
