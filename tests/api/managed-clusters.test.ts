import { expect, onTestFinished, test } from 'vitest';
import type { ConnectionTestResponse } from '@/lib/api/managed-clusters';
import type { RecorderView } from '@/lib/api/recorder';
import { startConsole } from '../support/console';
import { ConsoleApi, zoodeck } from '../support/console-api';
import { until } from '../support/wait';

test('discovers an ensemble from one member, and keeps recording it after the console is killed', async () => {
  const running = await startConsole({ ensemble: true, config: 'manage: { hosts: [127.0.0.0/8] }\n' });
  onTestFinished(() => running.stop());
  const api = new ConsoleApi(running.url);
  const { otherMembers, suggestedConnect } = await until('the member serves', async () => {
    const body = { connect: `127.0.0.1:${running.serverPort}` };
    const result = await api.send<ConnectionTestResponse>('POST', '/settings/connection-test', body);
    return result.ok ? result : undefined;
  });
  expect(otherMembers.length).toBeGreaterThanOrEqual(2);
  await api.send('POST', '/settings/clusters', {
    id: 'shop',
    connect: suggestedConnect,
    adminServer: false,
    metricsProvider: false,
    auth: [{ scheme: 'digest', secret: 'app:password' }],
  });
  await api.send('PUT', '/clusters/shop/recorder', { on: true });
  const isRecording = ({ state }: RecorderView): boolean => state === 'level';
  await api.when('/clusters/shop/recorder', isRecording);

  await running.killAndRestart();
  expect((await api.get<{ clusters: unknown[] }>('/clusters')).clusters).toContainEqual(
    expect.objectContaining({ id: 'shop', source: 'form', authSchemes: ['digest'] }),
  );
  await api.when('/clusters/shop/recorder', isRecording);
  const check = ['access', 'check', '--user', 'ann', '--can', 'read', '--data', running.dataDir];
  expect(() => zoodeck([...check, '--cluster', 'absent'])).toThrow(/There are .*shop/);
});
