import { cleanup, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { WatchesWithDialogs } from '@/app/c/[cluster]/watches/watches-client';
import type { SavedWatch, SavedWatchesResponse } from '@/lib/api/saved-watches';
import { openAcl } from '@/lib/protocol/data';
import { clusterApi } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';
import { plant } from '../../support/plant';
import { until } from '../../support/wait';
import { storedLogText } from '../../support/watch-samples';

const { scene, open } = pageScene('watches');
const page = <WatchesWithDialogs cluster="watches" />;
const url = pagePaths.watches('watches');
const send = clusterApi('watches');
const saved = () => send('GET clusters/[cluster]/saved-watches');

afterEach(async () => {
  // nuqs keeps the parameters that a page has set until the next navigation.
  window.dispatchEvent(new PopStateEvent('popstate'));
  cleanup();
  localStorage.clear();
  for (const { path } of (await saved()).watches)
    await send('DELETE clusters/[cluster]/saved-watches', { query: { path } });
});

const set = (path: string, text: string) => scene.client.setData(path, Buffer.from(text), -1);
const create = (path: string, text = '') =>
  scene.client.create(path, Buffer.from(text), openAcl, 'persistent');
const isActive = () =>
  until(
    'the watches run',
    async () => (await saved()).watches.every(({ state }) => state === 'active') || undefined,
  );
const unreadIs = (count: number) =>
  until(`${count} are unread`, async () => (await saved()).unread === count || undefined);
const changes = async () => within(await screen.findByRole('list', { name: 'Changes of watched paths' }));
const watches = async () => within(await screen.findByRole('list', { name: 'Watched paths' }));

async function watch(path: string, text: string): Promise<void> {
  await create(path, text);
  await send('PUT clusters/[cluster]/saved-watches', { body: { watches: [{ path }] } });
  await isActive();
}

/** Changes the console's replies, for states that take days or thousands of znodes to reach. */
function pretend(fields: () => Partial<SavedWatch>, ofList: Partial<SavedWatchesResponse> = {}): void {
  const { fetch } = globalThis;
  vi.stubGlobal('fetch', async (address: string, init?: RequestInit) => {
    const reply = await fetch(address, init);
    if (!/saved-watches(\/seen)?$/.test(address)) return reply;
    const list = (await reply.json()) as SavedWatchesResponse;
    return Response.json({
      ...list,
      ...ofList,
      watches: list.watches.map((one) => ({ ...one, ...fields() })),
    });
  });
  onTestFinished(() => void vi.stubGlobal('fetch', fetch));
}

test('without a watch, the page says so in Chinese too', async () => {
  open(url, page, 'zh-CN');
  expect(await screen.findByText('暂无监听')).toBeDefined();
});

test('another client’s change is listed with its old and new value, and opens its difference', async () => {
  await create('/pool', '{"host":"db","size":5}');
  const user = open(url, page);
  await user.click(await screen.findByRole('button', { name: 'Add watch' }));
  await user.type(await screen.findByLabelText('Path to watch'), 'pool{Enter}');
  await screen.findByText(/Enter a valid path/);
  await user.type(screen.getByLabelText('Path to watch'), '{Home}/{Enter}');
  await (await watches()).findByText(/^Subtree/);
  await set('/pool', '{"host":"db","size":20}');
  const row = await (await changes()).findByRole('button', { name: 'Updated: /pool' });
  expect(row.closest('li')!.textContent).toMatch(/size.*5→20/);
  await user.click(row);
  await screen.findByRole('dialog', { name: 'Updated' });
  await waitFor(() => expect(location.search).toMatch(/^\?change=\d+$/));
});

async function recorded(path: string, ...values: string[]): Promise<void> {
  for (const value of values) {
    const { unread } = await saved();
    await set(path, value);
    await unreadIs(unread + 1);
  }
}

test('a watch opens on its net difference, which stays until it is marked as read', async () => {
  await watch('/read', 'first');
  await recorded('/read', 'second');
  await send('PUT clusters/[cluster]/saved-watches/seen', { body: { upTo: (await saved()).position } });
  await recorded('/read', 'third', 'fourth');
  const user = open(url, page);
  await screen.findByRole('button', { name: 'My watches: 1 difference' });
  const rows = (await changes()).getAllByRole('listitem');
  expect(rows.map((row) => row.textContent)).toEqual([expect.stringMatching(/second→fourth.*2 writes/)]);
  expect((await watches()).getByRole('img', { name: '1 difference' })).toBeDefined();
  await user.click(screen.getByRole('button', { name: 'Updated: /read' }));
  const dialog = await screen.findByRole('dialog', { name: 'Then and now' });
  await waitFor(() => expect(dialog.textContent).toMatch(/Before.*second.*After.*fourth/));
  await user.click(within(dialog).getByRole('button', { name: 'Show every change' }));
  await screen.findByText('3 changes');
  await user.click(await screen.findByRole('button', { name: /^Since/ }));
  await user.click(await screen.findByRole('button', { name: 'Mark as read' }));
  await screen.findByText('Nothing is different');
});

test('the top bar counts differences, not changes, and its list stays until it is marked as read', async () => {
  await watch('/many', 'first');
  await recorded('/many', 'second', 'third');
  await create('/many/below');
  await unreadIs(3);
  const user = open(pagePaths.tree('watches'), <p />);
  await user.click(await screen.findByRole('button', { name: 'My watches: 2 differences' }));
  await screen.findByText('third');
  expect((await saved()).unread).toBe(3);
  await user.click(screen.getByRole('button', { name: 'Mark as read' }));
  await screen.findByRole('button', { name: 'My watches: no differences' });
  await screen.findByText('Nothing is different');
});

test.each([
  ['en', /^.*pay has fewer providers: 2 → 110\.0\.0\.2:20880 left/, /^1 application restarted or moved/],
  ['zh-CN', /^.*pay 的提供者减少：2 → 110\.0\.0\.2:20880 下线/, /^1 个应用重启/],
] as const)(
  'a lost provider is the first line, and an application that is back is folded (%s)',
  async (locale, first, folded) => {
    const folder = `/${locale}/a.Api/providers`;
    const provider = (name: string, host: number) =>
      `${folder}/${encodeURIComponent(`dubbo://10.0.0.${host}:20880/a.Api?application=${name}&side=provider`)}`;
    await plant(scene.client, {
      [provider('pay', 1)]: '',
      [provider('pay', 2)]: '',
      [provider('item', 3)]: '',
    });
    await send('PUT clusters/[cluster]/saved-watches', { body: { watches: [{ path: `/${locale}` }] } });
    await isActive();
    for (const path of [provider('pay', 2), provider('item', 3)]) await scene.client.delete(path, -1);
    await create(provider('item', 4));
    await set(`/${locale}`, 'changed');
    await unreadIs(4);
    const user = open(url, page, locale);
    await user.click(await screen.findByRole('button', { name: folded }));
    await screen.findByText('10.0.0.4:20880');
    expect(document.querySelector('[data-change]')!.textContent).toMatch(first);
  },
);

test('znodes that came and went share a line, whose path can be ignored and restored', async () => {
  await create('/busy');
  await create('/busy/locks');
  await send('PUT clusters/[cluster]/saved-watches', { body: { watches: [{ path: '/busy' }] } });
  await isActive();
  for (const name of 'abc') {
    await create(`/busy/locks/${name}`);
    await scene.client.delete(`/busy/locks/${name}`, -1);
  }
  const user = open(url, page);
  await user.click(await screen.findByRole('button', { name: /^3 znodes came and went below/ }));
  await screen.findByRole('button', { name: 'Deleted: /busy/locks/c' });
  await user.click(screen.getByRole('button', { name: 'Ignore this path' }));
  await screen.findByText('Nothing is different');
  await (await watches()).findByText(/1 path ignored/);
  await user.click(screen.getByRole('button', { name: 'Actions for /busy' }));
  await user.click(await screen.findByRole('menuitem', { name: 'Ignore paths…' }));
  await user.type(await screen.findByLabelText('Path to ignore'), '/other{Enter}');
  await screen.findByText('Enter a valid path below /busy.');
  const ignored = async () => (await saved()).watches[0]!.ignored;
  await user.clear(screen.getByLabelText('Path to ignore'));
  await user.type(screen.getByLabelText('Path to ignore'), '/busy/tmp{Enter}');
  await screen.findByLabelText('Stop ignoring /busy/tmp');
  expect(await ignored()).toEqual(['/busy/locks', '/busy/tmp']);
  await user.click(screen.getByRole('button', { name: 'Stop ignoring /busy/locks' }));
  await expect.poll(ignored).toEqual(['/busy/tmp']);
});

test('the address selects a watch and filters its changes, and the others stay unread', async () => {
  await watch('/one', 'a');
  await watch('/two', 'a');
  await create('/one/kept');
  await create('/one/other');
  await set('/two', 'b');
  await unreadIs(3);
  const user = open(`${url}?selected=%2Fone&q=kept`, page);
  expect((await changes()).getAllByRole('listitem')).toHaveLength(1);
  await user.clear(screen.getByLabelText('Search paths, values, hosts'));
  await waitFor(async () => expect((await changes()).getAllByRole('listitem')).toHaveLength(2));
  await user.click(screen.getByRole('button', { name: 'Mark as read' }));
  await unreadIs(1);
  await user.click((await watches()).getByRole('button', { name: /^All watches/ }));
  await screen.findByRole('button', { name: 'Updated: /two' });
  await waitFor(() => expect(location.search).toBe(''));
});

test('the menu changes, mutes, copies and removes a watch, and the toast undoes that', async () => {
  const path = "/it's";
  await watch(path, 'a');
  const user = open(url, page);
  const choose = async (role: string, name: string): Promise<void> => {
    await user.click(await screen.findByRole('button', { name: `Actions for ${path}` }));
    await user.click(await screen.findByRole(role, { name }));
    await waitFor(() => expect(screen.queryByRole('menu')).toBeNull());
  };
  await choose('menuitemradio', 'Value');
  await (await watches()).findByText('Value');
  await choose('menuitem', 'Mute');
  await (await watches()).findByText('Value · muted');
  await choose('menuitem', 'Copy curl command');
  expect(await navigator.clipboard.readText()).toBe(
    `curl -N '${location.origin}/api/clusters/watches/changes/stream?path=%2Fit%27s&mode=value'`,
  );
  await choose('menuitem', 'Remove watch');
  await screen.findByText('No watches yet');
  await user.click(await screen.findByRole('button', { name: 'Undo' }));
  await (await watches()).findByText('Value · muted');
});

test.each<[Partial<SavedWatch>, RegExp, RegExp]>([
  [{ state: 'offline' }, /^Offline/, /No member answers/],
  [{ state: 'recorder' }, /^Waiting for the recorder/, /recorder is not in sync/],
  [{ state: 'denied' }, /^Denied by an ACL/, /denies the console READ/],
  [{ state: 'hidden' }, /^No permission/, /roles no longer show/],
  [{ state: 'failed', reason: 'Too many watches.' }, /^Failed/, /failed. Too many watches/],
  [{ behindSince: 1 }, /^Catching up/, /more changes than it can read/],
  [{ unreadable: 2 }, /^Partly unreadable/, /ACLs hide 2 znodes/],
  [{ target: 'ops', targetFault: 'failing' }, /^Not sent to ops/, /last message to ops failed/],
  [{ target: 'ops', pause: { from: 1, to: 2 ** 42 } }, /also to ops$/, /was not running from/],
  [
    { leavesOut: { what: 'changes', limit: 5_000, unit: 'znodes', isShared: true } },
    /^Above the limit/,
    /share a limit of 5,000 znodes/,
  ],
])('a watch with %j says so', async (fields, line, sentence) => {
  await send('PUT clusters/[cluster]/saved-watches', { body: { watches: [{ path: '/state' }] } });
  pretend(() => ({ state: 'active', ...fields }), { values: 'memory' });
  open(url, page);
  await (await watches()).findByText(line);
  await screen.findByText(sentence);
  expect(screen.getByText(/kept only in memory/)).toBeDefined();
});

test('a paused watch can be resumed', async () => {
  await watch('/idle', 'a');
  let fields: Partial<SavedWatch> = { state: 'paused' };
  pretend(() => fields);
  const user = open(url, page);
  await screen.findByText(/nobody opened it for 30 days/);
  const resume = screen.getByRole('button', { name: 'Resume watch' });
  fields = {};
  await user.click(resume);
  await waitFor(() => expect(screen.queryByText(/nobody opened it/)).toBeNull());
});

test('a new watch that is still starting reports its limit when it is known', async () => {
  let fields: Partial<SavedWatch> = { state: 'starting' };
  pretend(() => fields);
  open(`${url}?watch=%2Flarge`, page);
  await waitFor(() => expect(location.search).toBe(''));
  await (await watches()).findByText(/^Starting/);
  fields = { leavesOut: { what: 'oldValues', limit: 2 ** 26, unit: 'bytes', isShared: false } };
  await create('/large');
  await screen.findAllByText('The watch of /large is incomplete');
  expect(screen.getAllByText(/only for the first 64 MiB/)).not.toEqual([]);
});

test('stored watches and rows carry over, and a refused watch stays until it is discarded', async () => {
  await watch('/wide', 'a');
  const key = 'zoodeck.watched:["watches"]';
  localStorage.setItem(
    key,
    '[{"path":"/wide","mode":"value"},{"path":"/bad/","mode":"node"},{"path":"/new","mode":"children","isMuted":true}]',
  );
  localStorage.setItem('zoodeck.watch-log:["watches"]', storedLogText('/wide'));
  const user = open(url, page);
  await screen.findByText(/the console has not saved it/);
  expect((await saved()).watches.toSorted((one, other) => one.path.localeCompare(other.path))).toMatchObject([
    { path: '/new', mode: 'children', isMuted: true },
    { path: '/wide', mode: 'subtree' },
  ]);
  expect(JSON.parse(localStorage.getItem(key)!)).toMatchObject([{ path: '/bad/' }]);
  const rows = await screen.findByRole('list', { name: 'Earlier changes, stored in this browser' });
  expect(rows.textContent).toMatch(/stored-old→stored-new.*No tab was watching.*×7.*1 → 3 children/);
  await user.click(screen.getByRole('button', { name: 'Discard' }));
  expect(localStorage.getItem(key)).toBe('[]');
});

test('a link adds its watches, and keeps the other parameters', async () => {
  open(`${url}?watch=node:/l1,/l2&q=x`, page);
  await waitFor(() => expect(location.search).toBe('?q=x'));
  expect((await saved()).watches.map(({ path, mode }) => `${mode} ${path}`)).toEqual([
    'node /l1',
    'subtree /l2',
  ]);
});
