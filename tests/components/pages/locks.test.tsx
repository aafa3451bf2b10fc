import { screen } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { LocksPage } from '@/components/locks/locks-page';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { pageScene } from '../../support/dom/page-scene';
import { plant } from '../../support/plant';

const { scene, open } = pageScene('locks');

beforeAll(async () => {
  const urls = Array.from({ length: 3_000 }, (_, index) => [`/urls/u${index}`, { owner: 1n }]);
  await plant(scene.client, Object.fromEntries(urls));
  await clusterProber(findCluster('locks')).refresh(0);
});

test.each([
  [
    'en',
    /^Alerts for stuck locks and deadlocks are off, except for the last 20 .* 3,000 ephemeral .* 195 KiB\.$/,
  ],
  ['zh-CN', /^锁卡住和死锁的告警已停用.*3,000 个临时节点.*195 KiB。$/],
] as const)('in %s, the page says that too many sessions turn the alerts off', async (locale, line) => {
  open('/c/locks/locks', <LocksPage cluster="locks" tabs={null} />, locale);
  expect(await screen.findByText(line)).toBeDefined();
});
