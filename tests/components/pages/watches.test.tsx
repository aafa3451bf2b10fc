import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { WatchesPage } from '@/components/watches/watches-page';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('watches');
const page = <WatchesPage cluster="watches" />;

test('without a watch, the page says so in Chinese too', async () => {
  open(pagePaths.watches('watches'), page, 'zh-CN');
  expect(await screen.findByText('还没有监听')).toBeDefined();
});

test('another client’s change is listed with its old and new value', async () => {
  await scene.client.create('/pool', Buffer.from('{"host":"db","size":5}'), openAcl, 'persistent');
  const user = open(pagePaths.watches('watches'), page);
  await user.type(await screen.findByLabelText('Path to watch'), '/pool');
  await user.click(screen.getByRole('button', { name: 'Add watch' }));
  await within(await screen.findByRole('region', { name: 'Watched paths' })).findByText(/"size":5/);
  await scene.client.setData('/pool', Buffer.from('{"host":"db","size":20}'), -1);
  const changes = await screen.findByRole('list', { name: 'Changes of watched paths' });
  await waitFor(() => expect(changes.textContent).toMatch(/size.*5→20/));
});
