import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { setFormClusters } from '@/lib/config/live-settings';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterLenses, startLenses } from '@/lib/services/health/lenses/rounds';
import { connectTo } from '../../../support/connect';
import { cluster, startServices, type ServicesHost } from '../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../support/in-process';
import { instanceOf } from '../../../support/lens-trees/generated/services';
import { plant } from '../../../support/plant';
import { removeDir, tempDir } from '../../../support/temp';
import { installTestClock } from '../../../support/test-clock.ts';

const clock = installTestClock();
let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('lenses-new');
  server = await startInProcess(dir);
  host = startServices([]);
  client = connectTo(server.port);
});

afterAll(async () => {
  await client.close();
  await host.stop();
  await server.close();
  await removeDir(dir);
});

test('an idle added cluster gets no lens reads, and its first application is found without a scan', async () => {
  startLenses();
  await setFormClusters([{ ...cluster('added', [server.port]), source: 'form' }]);
  const [added] = consoleHost().settings.clusters;
  const lenses = clusterLenses(added!);
  const pass = async (seconds: number): Promise<void> => {
    await clusterProber(added!).refresh(0);
    await clock.advance(seconds * 1_000);
  };
  await pass(20);
  const { requests, scanState } = lenses;
  expect(scanState.scannedAt).not.toBeNull();
  await pass(600);
  expect(lenses.requests).toBe(requests);

  await plant(client, instanceOf('billing', 'pod-7'));
  await clusterProber(added!).refresh(0);
  for (let seconds = 0; seconds < 20 && lenses.list().length === 0; seconds += 1) await clock.advance(1_000);
  expect(lenses.list()).toMatchObject([{ path: '/services', isPending: true }]);
  expect(lenses.scanState).toEqual(scanState);
  await pass(5);
  expect(lenses.list()).toMatchObject([{ isPending: false, findings: [] }]);

  for (const path of ['/services/billing/pod-7', '/services/billing', '/services'])
    await client.delete(path, -1);
  await pass(90);
  expect(lenses.list()[0]?.findings).toMatchObject([
    { is: { en: 'billing has no registered instance. Clients cannot find it' } },
  ]);

  await setFormClusters([]);
  const last = lenses.requests;
  await clock.advance(60_000);
  expect(lenses.requests).toBe(last);
});
