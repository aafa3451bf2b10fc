import { screen, within } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { mainRegistry } from '@/components/lenses/system-names';
import { SystemsPage } from '@/components/lenses/systems-page';
import type { LensView } from '@/lib/api/lenses';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';
import { plant } from '../../support/plant';

const { scene, open } = pageScene('registry');

beforeAll(async () => {
  const urls = Array.from(
    { length: 120 },
    (_, at) => `dubbo://10.0.0.${at + 1}:20880/a.Stock?application=shop`,
  );
  const providers = urls.map((url) => [`/dubbo/a.Stock/providers/${encodeURIComponent(url)}`, { owner: 1n }]);
  const rules = Array.from({ length: 12 }, (_, at) => [
    `/dubbo/config/dubbo/app${at}.configurators`,
    '  disabled: true',
  ]);
  await plant(scene.client, Object.fromEntries([...providers, ...rules]));
});

const page = <SystemsPage cluster="registry" />;

test('a search goes to the largest registry', () => {
  const registry = (root: string, value: string) =>
    ({ system: 'dubbo', root, facts: [{ name: 'interfaces', value }] }) as LensView;
  expect(mainRegistry([registry('/test', '9'), registry('/dubbo', '1,200')])?.root).toBe('/dubbo');
});

test('a cut list says so, and shows the other rows on request', async () => {
  const user = open(pagePaths.systems('registry', { view: 'hosts' }), page);
  await screen.findByText(/The first 100 of 120 are listed/);
  expect(screen.queryByText('10.0.0.120')).toBeNull();
  await user.click(screen.getByText('Show 120 rows'));
  await screen.findByText('10.0.0.120');
  expect(screen.queryByText(/The first/)).toBeNull();
});

test('a search without a match names the text, and can be cleared', async () => {
  const user = open(pagePaths.systems('registry', { q: '10.0.1.1' }), page);
  await screen.findByText('Nothing in this list matches “10.0.1.1”');
  await user.click(screen.getByText('Clear search'));
  await within(await screen.findByRole('region', { name: 'Interfaces' })).findByText('120');
});

test('a problem’s link shows its finding first, and a long list is counted', async () => {
  const user = open(
    `${pagePaths.systems('registry', { system: 'dubbo', root: '/dubbo' })}&target=rule+for+app9`,
    page,
  );
  const list = within(await screen.findByRole('list', { name: 'Problems and notes' }));
  const [first] = list.getAllByRole('listitem');
  expect([first!.textContent, first!.getAttribute('aria-current')]).toEqual([
    expect.stringContaining('A rule for app9'),
    'true',
  ]);
  expect(list.getAllByText(/^A rule for/)).toHaveLength(10);
  await user.click(list.getByText('Show 2 more problems'));
  expect(list.getAllByText(/^A rule for/)).toHaveLength(12);
});
