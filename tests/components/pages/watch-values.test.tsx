import { cleanup, fireEvent } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WatchesWithDialogs } from '@/app/c/[cluster]/watches/watches-client';
import { NotificationsMenu } from '@/components/watches/notifications-menu';
import { WatchButton } from '@/components/watches/watch-button';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { openAcl } from '@/lib/protocol/data';
import { clusterApi } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { connectTo } from '../../support/connect';
import { pageScene } from '../../support/dom/page-scene';
import { all, controlOf, expectShown, factsOf, textOf, textsOf } from '../../support/dom/read-page';
import { plant } from '../../support/plant';
import { until } from '../../support/wait';

// The time of the member, the console and the page. It starts far from midnight, where rows would get a date.
let aheadMs = Date.UTC(2030, 2, 4, 10) - Date.now();
let heldAt: number | null = null;
beforeAll(() => {
  const { now } = Date;
  vi.spyOn(Date, 'now').mockImplementation(() => heldAt ?? now() + aheadMs);
});

/** Holds the time at the next second during `work`, and returns that time as the page shows it. */
async function inNextSecond(work: () => Promise<unknown>): Promise<string> {
  const at = Math.floor(Date.now() / 1_000 + 1) * 1_000;
  heldAt = at;
  await work().finally(() => (heldAt = null));
  aheadMs += at - Date.now();
  return new Date(at).toISOString().slice(11, 19);
}

const { scene, open } = pageScene('watched', { sessionTimeoutMs: 40_000 });
// The scene's own client would take a long render and a jump of the time for a lost connection.
let client: ReturnType<typeof connectTo>;
beforeAll(async () => {
  client = connectTo(scene.server.port, { sessionTimeoutMs: 40_000 });
  await client.getData('/');
});
afterAll(() => client.close());
const page = <WatchesWithDialogs cluster="watched" />;
const url = pagePaths.watches('watched');
const send = clusterApi('watched');
const saved = () => send('GET clusters/[cluster]/saved-watches');

afterEach(async () => {
  // nuqs keeps the parameters that a page has set until the next navigation.
  window.dispatchEvent(new PopStateEvent('popstate'));
  cleanup();
  for (const { path } of (await saved()).watches)
    await send('DELETE clusters/[cluster]/saved-watches', { query: { path } });
});

const set = (path: string, text: string) => client.setData(path, Buffer.from(text), -1);
const create = (path: string, text = '') => client.create(path, Buffer.from(text), openAcl, 'persistent');
const remove = (path: string) => client.delete(path, -1);

const untilActive = (count: number) =>
  until(
    `${count} watches run`,
    async () =>
      (await saved()).watches.filter(({ state }) => state === 'active').length === count || undefined,
  );

async function watch(
  ...watches: { path: string; mode?: SavedWatch['mode']; isMuted?: boolean }[]
): Promise<void> {
  await send('PUT clusters/[cluster]/saved-watches', { body: { watches } });
  await untilActive(watches.length);
}

/** Makes a change in a second of its own, waits until the console has recorded it, and returns its time. */
async function later(change: () => Promise<unknown>): Promise<string> {
  const { position } = await saved();
  return inNextSecond(async () => {
    await change();
    await expectShown(async () => (await saved()).position > position, true);
  });
}

const click = async (name: string) => fireEvent.click(await controlOf(name));
const lines = (root?: ParentNode) => textsOf('[aria-label="Changes of watched paths"] > li', root);
const watchList = () => textsOf('[data-watch-list] li').slice(1);
const topBar = () => all('[aria-label^="My watches"]').map((one) => `${one.ariaLabel} | ${textOf(one)}`);
const dialogs = () => all('[role=dialog]:not([data-toasts] *)');
const dialog = () => dialogs()[0] ?? document.createElement('div');
const isClosed = () => expectShown(() => dialogs().length, 0);

test('an open page lists each change with its time, its kind and both values', async () => {
  await plant(client, {
    '/shop/pool': '{"host":"db","size":5}',
    '/shop/mode': 'calm',
    '/shop/old': 'leaving',
    '/shop/flag': 'on',
    '/shopping': 'beside',
  });
  const since = await inNextSecond(() => watch({ path: '/shop' }));
  open(url, page);
  await expectShown(watchList, ['/shop Subtree, 5 znodes']);
  await set('/shopping', 'unwatched');
  const pool = await later(() => set('/shop/pool', '{"host":"db","size":20}'));
  await expectShown(lines, [`${pool} /shop/pool Updated size 5 → 20`]);
  const busy = await later(() => set('/shop/mode', 'busy'));
  const added = await later(() => create('/shop/pool/deep', 'fresh'));
  const deleted = await later(() => remove('/shop/old'));
  const off = await later(() => set('/shop/flag', 'off'));
  const on = await later(() => set('/shop/flag', 'on'));
  const urgent = await later(() => set('/shop/mode', 'urgent!'));
  await expectShown(lines, [
    `${urgent} /shop/mode Updated calm → urgent! 2 writes`,
    `${pool} /shop/pool Updated size 5 → 20`,
    `${deleted} /shop/old Deleted leaving`,
    `${added} /shop/pool/deep Created fresh`,
    '1 znode changed and changed back',
  ]);
  await expectShown(
    () => [...watchList(), ...topBar()],
    ['/shop Subtree, 5 znodes 4', 'My watches: 4 differences | 4'],
  );
  await controlOf(`Since ${since}`);
  await expectShown(
    () => [textsOf('[data-change] del'), textsOf('[data-change] ins')],
    [
      ['calm', '5', 'leaving'],
      ['urgent!', '20', 'fresh'],
    ],
  );

  await click('Updated: /shop/mode');
  await expectShown(
    () => textsOf('p, h3, pre', dialog()),
    [
      '/shop/mode',
      `The combined effect of its changes from ${busy} to ${urgent}.`,
      'Before',
      '4 B version 0',
      'calm',
      'After',
      '7 B version 2',
      'urgent!',
    ],
  );
  await click('Close');
  await isClosed();
  await click('Deleted: /shop/old');
  await expectShown(
    () => textsOf('section:has(> h3)', dialog()).slice(0, 2),
    ['Before 7 B version 0 leaving cdrwa world:anyone', 'After No znode'],
  );
  const { pzxid } = (await client.getData('/shop')).value.stat;
  expect(factsOf(dialog())).toMatchObject({
    When: expect.stringContaining(deleted),
    Transaction: `0x${pzxid.toString(16)}`,
  });
  await click('Close');
  await isClosed();

  // An old value finds its row.
  fireEvent.change(all('main input')[0]!, { target: { value: 'CALM' } });
  await expectShown(lines, [`${urgent} /shop/mode Updated calm → urgent! 2 writes`]);

  // The list is virtual, and shows only the rows that fit.
  const height = vi.spyOn(Element.prototype, 'clientHeight', 'get').mockReturnValue(800);
  onTestFinished(() => height.mockRestore());
  fireEvent.change(all('main input')[0]!, { target: { value: '' } });
  await click('Every change');
  await expectShown(
    () => textsOf('[data-change]').map((text) => text.replace(' Undo…', '')),
    [
      `${urgent} /shop/mode Updated busy → urgent!`,
      `${on} /shop/flag Updated off → on`,
      `${off} /shop/flag Updated on → off`,
      `${deleted} /shop/old Deleted leaving`,
      `${added} /shop/pool/deep Created fresh`,
      `${busy} /shop/mode Updated calm → busy`,
      `${pool} /shop/pool Updated size 5 → 20`,
    ],
  );
});

test('each scope lists its own changes, and a muted, read or stopped watch counts none', async () => {
  const roots = ['/children', '/node', '/subtree', '/value'];
  for (const root of roots) await plant(client, { [root]: 'top', [`${root}/kid`]: 'one' });
  await watch({ path: '/node', mode: 'node' }, { path: '/subtree' });
  const user = open(
    url,
    <>
      {page}
      <WatchButton cluster="watched" path="/value" />
    </>,
  );
  await click('Watch');
  await click('Value');
  await untilActive(3);
  await click('Add watch');
  await expectShown(() => all('[role=dialog] input[placeholder]').length, 1);
  fireEvent.change(all('[role=dialog] input[placeholder]')[0]!, { target: { value: '/children/' } });
  await user.click(all('[role=dialog] [role=combobox]')[0]!);
  await user.click(await controlOf('Children'));
  fireEvent.submit(dialog().querySelector('form')!);
  await untilActive(4);

  for (const root of roots) {
    await create(`${root}/kid/deep`);
    await set(`${root}/kid`, 'two');
    await create(`${root}/new`);
    await set(root, 'changed');
  }
  const sections = () =>
    Object.fromEntries(
      all('main section[aria-busy]').map((section) => [
        section.ariaLabel,
        all('[data-change] button', section)
          .map(({ ariaLabel }) => ariaLabel)
          .sort(),
      ]),
    );
  await expectShown(sections, {
    '/children': ['Created: /children/new'],
    '/node': ['Created: /node/new', 'Updated: /node'],
    '/subtree': [
      'Created: /subtree/kid/deep',
      'Created: /subtree/new',
      'Updated: /subtree',
      'Updated: /subtree/kid',
    ],
    '/value': ['Updated: /value'],
  });
  const counts = () => [...watchList().sort(), ...topBar()];
  await expectShown(counts, [
    '/children 2 children 1',
    '/node Value and children, 2 children 2',
    '/subtree Subtree, 4 znodes 4',
    '/value Value 1',
    'My watches: 8 differences | 8',
  ]);

  await click('Actions for /subtree');
  await click('Mute');
  await click('Watching');
  await click('Stop watching');
  await expectShown(counts, [
    '/children 2 children 1',
    '/node Value and children, 2 children 2',
    '/subtree Subtree, 4 znodes · muted',
    'My watches: 3 differences | 3',
  ]);
  await expectShown(() => Object.keys(sections()).sort(), ['/children', '/node']);

  fireEvent.click(all('[data-watch-list] button').find((one) => textOf(one).includes('node'))!);
  await expectShown(() => lines().length, 2);
  const readAt = await inNextSecond(async () => {
    await click('Mark as read');
    await expectShown(lines, []);
  });
  await controlOf(`Since ${readAt}`);
  const time = await later(() => set('/node', 'again'));
  await expectShown(lines, [`${time} /node Updated changed → again`]);
  await expectShown(counts, [
    '/children 2 children 1',
    '/node Value and children, 2 children 1',
    '/subtree Subtree, 4 znodes · muted',
    'My watches: 2 differences | 2',
  ]);
});

test('another page announces the newest change in a toast and on the desktop, unless its watch is muted', async () => {
  const notices: string[] = [];
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal(
    'Notification',
    class {
      static permission = 'granted';
      static requestPermission = () => Promise.resolve('granted');
      constructor(title: string, { body }: NotificationOptions) {
        notices.push(`${title}\n${body}`);
      }
    },
  );
  vi.spyOn(document, 'hasFocus').mockReturnValue(false);
  await plant(client, { '/app/limit': '10', '/app/lock': 'held', '/quiet': 'a' });
  await watch({ path: '/app' }, { path: '/quiet', isMuted: true });
  open(pagePaths.members('watched'), <NotificationsMenu cluster="watched" />);
  await expectShown(topBar, ['My watches: no differences | ']);
  await click('Notifications');
  await click('Desktop notifications');
  const toasts = () => textsOf('[data-toasts] [role=dialog]').filter((text) => /^\/(app|quiet)/.test(text));
  await later(() => set('/quiet', 'b'));
  await later(() => set('/app/limit', '25'));
  await expectShown(toasts, ['/app/limit 10 → 25 Open']);
  const deleted = await later(() => remove('/app/lock'));
  const deletion = '/app/lock Deleted · held · 2 differences Open';
  await expectShown(toasts, [deletion, '/app/limit 10 → 25 Open']);
  const last = await later(() => set('/app/limit', '70'));
  await expectShown(toasts, [deletion, '/app/limit 25 → 70 · 2 differences Open']);
  expect(notices).toEqual([
    '/app/limit\n10 → 25\nwatched',
    '/app/lock\nDeleted · held\n2 differences\nwatched',
    '/app/limit\n25 → 70\n2 differences\nwatched',
  ]);
  await click('Open');
  await expectShown(() => location.pathname + location.search, pagePaths.tree('watched', '/app/limit'));
  await click('My watches: 2 differences');
  await expectShown(lines, [
    `${last} /app/limit Updated 10 → 70 2 writes`,
    `${deleted} /app/lock Deleted held`,
  ]);
});

test('applications and bulks of znodes get one line each, with their counts and addresses', async () => {
  const provider = (name: string, host: number, timeout = 3_000) =>
    `/dubbo/${name}.Api/providers/${encodeURIComponent(`dubbo://10.0.0.${host}:20880/${name}.Api?application=${name}&side=provider&timeout=${timeout}`)}`;
  const before = [
    provider('pay', 1),
    provider('pay', 2),
    provider('pay', 3),
    provider('item', 4),
    provider('cart', 6),
  ];
  await plant(client, { ...Object.fromEntries(before.map((path) => [path, ''])), '/dubbo/jobs': '' });
  await watch({ path: '/dubbo' });
  await later(() => remove(provider('pay', 2)));
  const fewer = await later(() => remove(provider('pay', 3)));
  const more = await later(() => create(provider('item', 5)));
  await later(() => remove(provider('cart', 6)));
  const other = await later(() => create(provider('cart', 6, 300)));
  await later(() => Promise.all(Array.from({ length: 12 }, (_, index) => create(`/dubbo/jobs/${index}`))));
  open(url, page);
  await expectShown(lines, [
    `${fewer} pay has fewer providers: 3 → 1 10.0.0.2:20880 10.0.0.3:20880 left pay 1 interface`,
    `${other} cart has other parameters timeout: 3000 → 300 on 1 instance cart 1 interface`,
    `${more} item has more providers: 1 → 2 10.0.0.5:20880 joined item 1 interface`,
    '12 znodes were created in /dubbo/jobs',
  ]);
  await expectShown(topBar, ['My watches: 4 differences | 4']);
  fireEvent.click(all('li > div > button[aria-expanded]').at(-1)!);
  await expectShown(() => all('li li [data-change] button').length, 12);
});
