import { screen } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { POST as postSilence } from '@/app/api/clusters/[cluster]/silences/route';
import { AlertsPage } from '@/components/alerts/alerts-page';
import { consoleHost } from '@/lib/config/host';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { reportedConfigs } from '@/lib/services/core/probes/membership/read-config';
import { callRoute } from '../../support/console-host';
import { pageScene } from '../../support/dom/page-scene';
import { freePort } from '../../support/ports';

let downPort: number;
beforeAll(async () => void (downPort = await freePort()));
const { open } = pageScene('alerts', {}, () => [downPort]);

test('a silence without a problem names its member as the other pages do', async () => {
  const member = `127.0.0.1:${downPort}`;
  const cluster = consoleHost().settings.clusters[0]!;
  await clusterProber(cluster).refresh(0);
  reportedConfigs(cluster).set(member, {
    at: Date.now(),
    serverId: '7',
    fingerprint: member,
    membership: null,
    dropsAfterMs: null,
    maxClientCnxns: null,
  });
  const body = { kind: 'slowDisk' as const, member, until: Date.now() + 3_600_000 };
  expect((await callRoute(postSilence, 'POST', 'alerts', { body })).status).toBe(200);
  open('/c/alerts/alerts?tab=silences', <AlertsPage cluster="alerts" />);
  await screen.findByText('slowDisk zk7');
});

test('silences name their subjects', async () => {
  const until = Date.now() + 3_600_000;
  for (const member of ['order-service', null]) {
    const body = { kind: 'dubbo' as const, member, until };
    expect((await callRoute(postSilence, 'POST', 'alerts', { body })).status).toBe(200);
  }
  open('/c/alerts/alerts?tab=silences', <AlertsPage cluster="alerts" />);
  await screen.findByText('dubbo order-service');
  screen.getByText('All dubbo problems');
});
