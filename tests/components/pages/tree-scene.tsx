import { fireEvent } from '@testing-library/react';
import { beforeAll, beforeEach, vi } from 'vitest';
import { TreePage } from '@/app/c/[cluster]/tree/tree-page';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { systemClock } from '@/server/runtime/clock';
import { connectTo } from '../../support/connect';
import { pageScene } from '../../support/dom/page-scene';
import { all } from '../../support/dom/read-page';
import {
  contentOf,
  contentsOf,
  dialog,
  expectExactly,
  find,
  partsOf,
  press,
} from '../../support/dom/screen-text';

/** On a busy machine, loading a lazy part of the page blocks this process, and so the member, for seconds. */
const sessionTimeoutMs = 40_000;

/** The Tree page on a real member, with a plain client that writes and reads the same znodes. */
export function treeScene(id: string) {
  const { scene, open } = pageScene(id, { sessionTimeoutMs });
  let client: ZooKeeperClient;
  /** Returns a new session. The caller must close it. */
  const connect = () => connectTo(scene.server.port, { sessionTimeoutMs });
  beforeAll(() => {
    client = connect();
    return () => void client.close();
  });
  // A virtual list renders the rows that fit its height, which is always 0 in jsdom.
  beforeAll(() => {
    const sizes = (['clientWidth', 'clientHeight'] as const).map((size) =>
      vi.spyOn(Element.prototype, size, 'get').mockReturnValue(600),
    );
    // The page has no style sheets here, and matching jsdom's own takes a tenth of the time.
    const style = vi
      .spyOn(globalThis, 'getComputedStyle')
      .mockImplementation((element) => (element as HTMLElement).style);
    return () => [...sizes, style].forEach((spy) => spy.mockRestore());
  });
  beforeEach(() => deleteChildren(client, ''));
  return {
    client: () => client,
    connect,
    show: (path: string, query = '') =>
      open(`/c/${id}/tree?path=${encodeURIComponent(path)}&${query}`, <TreePage clusterId={id} />),
    /** Creates persistent znodes in this order. */
    async create(values: Record<string, string | Buffer | null>, acl: readonly Acl[] = openAcl) {
      for (const [path, value] of Object.entries(values))
        await client.create(path, value === null ? null : Buffer.from(value), acl, 'persistent');
    },
    write: (path: string, value: string) => client.setData(path, Buffer.from(value), -1),
    statOf: async (path: string) => (await client.exists(path)).value!,
    valueOf: async (path: string) => (await client.getData(path)).value.data?.toString() ?? null,
    aclOf: async (path: string) => (await client.getACL(path)).value.acl,
    namesIn: async (path: string) => (await client.getChildren(path)).value.children.toSorted(),
  };
}

/** The parents in these tests let the client delete their children, also those that it cannot read. */
async function deleteChildren(client: ZooKeeperClient, parent: string): Promise<void> {
  for (const name of (await client.getChildren(parent || '/')).value.children) {
    const path = `${parent}/${name}`;
    if (path === '/zookeeper') continue;
    await client.delete(path, -1).catch(async (error) => {
      if (!isKeeperError(error, 'NOTEMPTY')) throw error;
      await deleteChildren(client, path);
      await client.delete(path, -1);
    });
  }
}

/** Lets the member record its writes at another time. */
export async function writtenAt(time: string, write: () => Promise<unknown>): Promise<void> {
  const clock = vi.spyOn(systemClock, 'wallMs').mockReturnValue(Date.parse(time));
  await write().finally(() => clock.mockRestore());
}

/** The texts of each row of the tree, indented by its level. The mark of a recent change is left out. */
export const treeRows = (): string[] =>
  all('[role=treeitem]').map((row) => {
    const marks = partsOf(row.lastElementChild).filter((part) => part !== 'changed');
    const name = row.querySelector('bdi');
    // The root has a count only after an event about it.
    if (contentOf(name) === '/') return '/';
    const parts = name === null ? partsOf(row) : [contentOf(name), ...marks];
    return '  '.repeat(Number(row.getAttribute('aria-level')) - 1) + parts.join(' | ');
  });

/** The path of the open znode. */
export const openPath = () =>
  document.querySelector('nav[aria-label=Path]')?.closest('section')?.getAttribute('aria-label');

/** Waits until a save has ended, with its review and its draft. */
export const expectSaved = () => expectExactly(() => [dialog(), contentsOf('[data-action-bar]')], [null, []]);

export const valueLines = (): string[] => contentsOf('[role=tabpanel] [data-line]');

export const treeRow = async (name: string): Promise<HTMLElement> =>
  (await find('[role=treeitem] bdi', name)).closest('[role=treeitem]')!;

export const pressInTree = (key: string): boolean => fireEvent.keyDown(all('[role=tree]')[0]!, { key });

/** The texts of the open review, without its buttons. */
export const review = (): string[] => [
  ...contentsOf('h2', dialog()),
  ...partsOf(dialog()?.querySelector('[data-review]')),
];

export const toast = (title: string) => find('[data-toasts] h2', title);

/** Presses Undo in the toast that has this title. */
export async function undo(title: string): Promise<void> {
  const shown = (await toast(title)).parentElement!.parentElement;
  await press('Undo', () => shown);
}
