import { describe, expect, test } from 'vitest';
import { savedWatchesResponse } from '@/lib/api/saved-watches';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { interfaceOf } from '../support/company-data';
import { apiCallerOf } from '../support/console';
import { cluster, companyStage } from './company-stage';
import { savePicture, takesPictures } from './pictures';

// README shows these pages with the company's tree. Its other pictures are the tutorial's.
const edits = [
  ['/config/application/application.yml', 'size: 20', 'size: 50'],
  ['/config/gateway/routes.json', '"qps":500', '"qps":800'],
  ['/config/mall-order/feature.newCheckout', 'false', 'true'],
  ['/config/mall-order/spring.datasource.url', 'db-old', 'db-new'],
] as const;

describe.each(['en', 'zh-CN'])('in %s', (locale) => {
  const { stage, open } = companyStage();
  const screen = { locale, viewport: { width: 1280, height: 640 } };

  test('a Dubbo service shows its providers', async () => {
    const folder = `/dubbo/${interfaceOf('order', 'OrderQuery')}/providers`;
    const page = await open(pagePaths.tree(cluster, folder), screen);
    for (const text of ['10.20.1.13:20880', 'gray', '1.1.0'])
      await expect.poll(() => page.getByRole('tabpanel').innerText()).toContain(text);
    if (takesPictures) await savePicture(page, `${locale}/providers.png`, 3_000, 640);
  });

  test('a watch shows what a deployment has changed', async () => {
    const { client } = stage.company;
    const call = apiCallerOf(stage.running, cluster);
    await call('PUT', 'saved-watches', { watches: [{ path: '/config', mode: 'subtree' }] });
    const watch = async () =>
      savedWatchesResponse.parse((await call('GET', 'saved-watches')).body).watches[0];
    await expect.poll(watch).toMatchObject({ state: 'active' });
    for (const [path, old, next] of edits) {
      const { data } = (await client.getData(path)).value;
      await client.setData(path, Buffer.from(String(data).replace(old, next)), -1);
    }
    await client.create('/config/mall-order/order.timeout', Buffer.from('30s'), openAcl, 'persistent');
    await expect.poll(watch).toMatchObject({ unread: edits.length + 1 });
    const page = await open(pagePaths.watches(cluster), screen);
    for (const text of ['maximum-pool-size', 'limit.qps', 'db-old', 'db-new', 'order.timeout'])
      await expect.poll(() => page.getByRole('main').innerText()).toContain(text);
    if (takesPictures) await savePicture(page, `${locale}/differences.png`, 3_000, 640);
  });
});
