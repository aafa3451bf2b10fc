import { useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { act, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { useSave } from '@/components/editing/use-save';
import { openAcl, permissions } from '@/lib/protocol/data';
import { useIsDenied } from '@/lib/queries/acls';
import { api, clusterApi } from '@/lib/queries/api';
import { useChildren } from '@/lib/queries/children';
import { drafts } from '@/lib/queries/drafts';
import { LiveUpdates } from '@/lib/queries/live-updates';
import { usePresentMetrics } from '@/lib/queries/metrics';
import { RowStats } from '@/lib/queries/row-stats';
import { useSavedWatches, useWatchRequests } from '@/lib/queries/saved-watches';
import { invalidateNode, nodeQuery, readNode } from '@/lib/queries/znodes';
import { digestId } from '@/lib/services/core/acls/digest';
import { connectTo } from '../../support/connect';
import { pageScene } from '../../support/dom/page-scene';
import { renderComponent } from '../../support/dom/render';

// The pages' hooks with the real routes. They have no event stream, whose refetches would hide stale data.
const cluster = 'hooks';
const { scene } = pageScene(cluster);
const send = clusterApi(cluster);

/** The returned object always has the hook's latest result. */
function mount<Result>(useResult: (client: QueryClient) => Result) {
  const latest = {} as { client: QueryClient; result: Result };
  function Caller() {
    const client = useQueryClient();
    Object.assign(latest, { client, result: useResult(client) });
    return null;
  }
  renderComponent(<Caller />);
  return latest;
}

const create = (path: string, acl = openAcl) =>
  scene.client.create(path, Buffer.from('old'), acl, 'persistent');

test('a save removes its draft, unless the user typed more while it was sent', async () => {
  const path = '/typed';
  await create(path);
  const key = { user: '', cluster, path, part: 'value' } as const;
  onTestFinished(() => drafts.drop(key));
  const { clusters } = await api('GET clusters');
  const reread = () => readNode(cluster, path, {});
  const target = { current: await reread(), reread };
  const editor = mount(() => useSave(clusters[0]!, key, target, () => undefined));
  const save = (text: string, version: number): Promise<void> => {
    const body = { path, data: btoa(text), version };
    return editor.result.send({
      change: { op: 'set', ...body },
      direct: () => send('PUT clusters/[cluster]/data', { body }),
      titleOf: () => 'Saved',
    });
  };
  drafts.keep(key, { text: 'new' }, false);
  await act(async () => {
    const saving = save('new', 0);
    drafts.keep(key, { text: 'newer' }, false);
    await saving;
  });
  expect(drafts.read(key)).toEqual({ text: 'newer' });
  await act(() => save('newer', 1));
  expect(drafts.read(key)).toBeNull();
  expect((await reread()).data).toBe(btoa('newer'));
});

test('an open znode and its children are read again after events were lost', async () => {
  await create('/missed');
  const pane = mount((client) => ({
    value: useQuery(nodeQuery(cluster, '/missed')).data?.data,
    children: useChildren(client, cluster, '/missed', '').data?.names,
  }));
  await waitFor(() => expect(pane.result).toEqual({ value: btoa('old'), children: [] }));
  await scene.client.setData('/missed', Buffer.from('new'), 0);
  await create('/missed/child');
  const rows = new RowStats(cluster, () => undefined);
  new LiveUpdates(pane.client, cluster, () => rows).receive({ kind: 'resync' });
  await waitFor(() => expect(pane.result).toEqual({ value: btoa('new'), children: ['child'] }));
});

test('a znode can be edited as soon as its ACL grants the console Write', async () => {
  const { READ, WRITE, ADMIN } = permissions;
  const granting = (perms: number) => [
    { scheme: 'digest', id: digestId('owner', 'secret'), perms: ADMIN },
    { scheme: 'ip', id: '127.0.0.1', perms },
  ];
  const credentials = [{ scheme: 'digest', auth: Buffer.from('owner:secret') }];
  const owner = connectTo(scene.server.port, { credentials });
  onTestFinished(() => void owner.close());
  await create('/granted', granting(READ));
  const denied = mount(() => useIsDenied(cluster, useQuery(nodeQuery(cluster, '/granted')).data, 'WRITE'));
  await waitFor(() => expect(denied.result).toBe(true));
  await owner.setACL('/granted', granting(READ | WRITE), 0);
  await invalidateNode(denied.client, cluster, '/granted');
  await waitFor(() => expect([denied.result, denied.client.isFetching()]).toEqual([false, 0]));
});

test('the list of watches shows each edit, although no znode has changed', async () => {
  const path = '/quiet';
  await create(path);
  await send('PUT clusters/[cluster]/saved-watches', { body: { watches: [{ path }] } });
  const list = mount(() => ({
    watches: useSavedWatches(cluster).data?.watches,
    ...useWatchRequests(cluster),
  }));
  await waitFor(() => expect(list.result.watches).toMatchObject([{ path, isMuted: false }]));
  await list.result.save([{ path, isMuted: true }]);
  await waitFor(() => expect(list.result.watches).toMatchObject([{ path, isMuted: true }]));
  await list.result.remove(path);
  await waitFor(() => expect(list.result.watches).toEqual([]));
});

test('the charts have no present values while their requests fail', async () => {
  const present = mount(() => usePresentMetrics(cluster, ['znodes']));
  await waitFor(() => expect(present.result).toBeDefined());
  // A reverse proxy answers like this while the console is down.
  const proxy = vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(async () => new Response('', { status: 502 }));
  onTestFinished(() => proxy.mockRestore());
  await present.client.refetchQueries();
  await waitFor(() => expect(present.result).toBeUndefined());
  proxy.mockRestore();
  await present.client.refetchQueries();
  await waitFor(() => expect(present.result).toBeDefined());
});
