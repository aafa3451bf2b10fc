import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { AllWatchesDialog } from '@/components/watches/all-watches';
import { openAcl } from '@/lib/protocol/data';
import { pageScene } from '../../support/dom/page-scene';
import { watchesOf } from '../../support/saved-watches';

const { scene, open } = pageScene('all-watches');

test('it lists a watch with its cost, and ends it after a confirmation', async () => {
  const me = watchesOf('all-watches');
  await scene.client.create('/flag', Buffer.from('12345'), openAcl, 'persistent');
  await me.add({ path: '/flag' });
  const user = open(
    '/c/all-watches/watches',
    <AllWatchesDialog cluster="all-watches" open onOpenChange={() => undefined} />,
  );
  const row = await screen.findByRole('row', { name: /\/flag/ });
  expect(row.textContent).toMatch(/Subtree.*Everyone.*1.*5\sB/);
  await user.click(within(row).getByRole('button', { name: 'End the watch of /flag (Everyone)' }));
  const confirm = await screen.findByRole('button', { name: 'End watch' });
  expect((await me.list()).watches).toHaveLength(1);
  await user.click(confirm);
  await screen.findByText('Nobody watches this cluster');
  expect((await me.list()).watches).toEqual([]);
});
