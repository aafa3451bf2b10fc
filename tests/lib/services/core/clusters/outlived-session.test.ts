import { expect, onTestFinished, test } from 'vitest';
import { endCluster, forgetCluster } from '@/lib/config/per-cluster';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene('outlived', (port) => [cluster('main', [port])]);

test('a session that outlives its cluster leaves the next cluster’s zxid alone', async () => {
  const old = cluster('main', [scene.proxy.port]);
  const session = new ClusterSession(old);
  onTestFinished(() => session.end());
  const client = session.use();
  await client.sync('/');
  await lineageOf('main').wasReplacedSince(0);
  await endCluster(old);
  forgetCluster('main');
  scene.proxy.refuse(true);
  scene.proxy.cutAtRequest(1, 'request');
  void client.sync('/').catch(() => undefined);
  await until('the lost connection', () => client.status.state !== 'connected' || undefined);
  expect(lineageOf('main').newestZxid).toBe(0n);
});
