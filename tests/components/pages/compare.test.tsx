import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { ComparePage } from '@/components/compare/compare-page';
import type { JobRequest } from '@/lib/api/jobs';
import { pageScene } from '../../support/dom/page-scene';
import { plant } from '../../support/plant';

const { scene, open } = pageScene('compare');

function compare(left: string, right: string, more = '') {
  const syncs: JobRequest[] = [];
  const user = open(
    `/c/compare/compare?left=tree:compare:${left}&right=tree:compare:${right}${more}`,
    <ComparePage cluster="compare" valueChange={() => null} onSync={(_, request) => syncs.push(request)} />,
  );
  return { user, syncs };
}

test('a subtree that one side has is one row with the name of that side, and is synced as a whole', async () => {
  const parent = '/environments/europe-west';
  await plant(scene.client, {
    [`${parent}/staging/new/a`]: '1',
    [`${parent}/staging/new/b`]: '2',
    [`${parent}/prod`]: null,
  });
  const { user, syncs } = compare(`${parent}/staging`, `${parent}/prod`);
  const row = await screen.findByRole('button', { name: /^\/new.*3 znodes · Only in …\/staging$/ });
  expect(within(screen.getByRole('list', { name: 'Differences' })).getAllByRole('listitem')).toHaveLength(1);
  await user.click(row);
  const inside = await screen.findByRole('list', { name: 'Znodes below /new' });
  expect(inside.textContent).toBe('+/new/a1+/new/b2');
  await user.click(screen.getByRole('checkbox', { name: 'Select /new/a' }));
  await user.click(screen.getByRole('checkbox', { name: 'Select /new' }));
  await user.click(screen.getByRole('button', { name: 'Sync 1 selected' }));
  const comparison = expect.any(String) as string;
  expect(syncs).toEqual([
    { kind: 'bringOver', path: `${parent}/prod`, comparison, lists: [], paths: ['/new/**'] },
  ]);
});

test('points out a rule that begins with the root, and corrects it', async () => {
  await plant(scene.client, { '/app/junk': 'x', '/other': null });
  const { user } = compare('/app', '/other', '&ignore=/app/junk');
  const hints = await screen.findByRole('list', { name: 'Rules that match nothing' });
  expect(hints.textContent).toContain('The ignore rule /app/junk matches nothing.');
  screen.getByRole('button', { name: 'Ignore rules (1) and substitutions' });
  await user.click(within(hints).getByRole('button', { name: 'Change to /junk' }));
  await screen.findByText(/^Both sides are equal/);
  expect(screen.queryByRole('list', { name: 'Rules that match nothing' })).toBe(null);
});

test('names a missing left root, and does not offer to sync everything', async () => {
  await plant(scene.client, { '/kept/a': 'x' });
  compare('/typo', '/kept');
  await screen.findByText('/typo does not exist.');
  expect(screen.getByRole('button', { name: /^Sync all/ })).toHaveProperty('disabled', true);
});
