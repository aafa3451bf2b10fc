import { beforeAll, expect, test } from 'vitest';
import { limitsPath, limitsText, noLimits, quotaRoot, statsPath, unusedText } from '@/lib/protocol/quota';
import { findCluster } from '@/lib/services/core/clusters/find';
import { asPurpose, meter } from '@/lib/services/core/meter/meter';
import {
  forgetQuotas,
  readQuota,
  readQuotas,
  whyQuotaUnchecked,
} from '@/lib/services/health/diagnosis/facts/quota-uses';
import { cluster } from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { installTestClock } from '../../../../support/test-clock.ts';

const clock = installTestClock();
const scene = serviceScene('quota-uses', (port) =>
  ['many', 'paced', 'failing'].map((id) => cluster(id, [port])),
);
const count = 2_000;
const closedAcl = [{ perms: 31, scheme: 'digest', id: 'owner:x' }];

beforeAll(async () => {
  const paths = [...Array.from({ length: count }, (_, index) => `/teams/t${index}`), '/closed/a'];
  const limits = limitsText({ ...noLimits, count: 10 });
  await plant(scene.client, Object.fromEntries(paths.map((path) => [limitsPath(path), limits])));
  await plant(scene.client, Object.fromEntries(paths.map((path) => [statsPath(path), unusedText])));
  for (const path of [statsPath('/teams/t1'), limitsPath('/teams/t2'), `${quotaRoot}/closed`])
    await scene.client.setACL(path, closedAcl, -1);
});

test('reads thousands of quotas, and an unreadable one removes only itself', async () => {
  const many = findCluster('many');
  const why = (path?: string): string | undefined => whyQuotaUnchecked(many, path)?.en;
  expect(why('/teams/t0')).toBe('the console has no current reading');
  expect((await readQuotas(many, 1)).quotas).toHaveLength(count - 2);
  expect(['/teams/t0', '/teams/t10', '/teams/t1', '/teams/t2', '/closed/a'].map(why)).toEqual([
    undefined,
    undefined,
    `the console may not read ${statsPath('/teams/t1')}`,
    `the console may not read ${limitsPath('/teams/t2')}`,
    `the console may not read ${quotaRoot}/closed`,
  ]);
  expect(why()).toBeDefined();
  expect(await readQuota(many, '/teams/t1')).toBe(null);
});

test('reads a changing tree at most 10 times a second on average, and an unchanged one not again', async () => {
  const requests = (): number =>
    meter()
      .requestsOf('paced')
      .find(({ purpose }) => purpose === 'checks')?.total ?? 0;
  const round = async (afterMs: number, version: number): Promise<number> => {
    await clock.advance(afterMs);
    const before = requests();
    await asPurpose('paced', 'checks', () => readQuotas(findCluster('paced'), version));
    return requests() - before;
  };
  const pauseMs = (await round(0, 1)) * 100;
  expect(await round(pauseMs * 0.95, 2)).toBe(0);
  expect(await round(pauseMs * 0.1, 2)).toBeGreaterThan(count);
  expect(await round(pauseMs * 2, 2)).toBe(0);
});

test('after a failure, every quota is unchecked', () => {
  const failing = findCluster('failing');
  forgetQuotas(failing);
  expect(whyQuotaUnchecked(failing, '/teams/t0')?.en).toBe('the last reading of the quotas failed');
});
