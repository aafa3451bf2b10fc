import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClustersResponse, ClusterView } from '@/lib/api/clusters';
import { clusterQuery, clustersPollMs, writeZxid } from '@/lib/queries/clusters';

function holding(...zxids: string[]): QueryClient {
  const client = new QueryClient();
  const clusters = zxids.map((zxid, index) => ({ id: `c${index}`, session: { zxid } }) as ClusterView);
  for (const view of clusters)
    client.setQueryData(clusterQuery(view.id).queryKey, {
      clusters: [view],
      version: '',
    } satisfies ClustersResponse);
  return client;
}
const shown = (client: QueryClient) =>
  ['c0', 'c1'].map((id) => client.getQueryData(clusterQuery(id).queryKey)?.clusters[0]?.session.zxid);

test('an event’s zxid updates its cluster’s latest zxid, and an older one is ignored', () => {
  const client = holding('0x10000000f', '0x5');
  writeZxid(client, 'c0', '0x200000001');
  expect(shown(client)).toEqual(['0x200000001', '0x5']);
  writeZxid(client, 'c0', '0x10000ffff');
  writeZxid(client, 'unknown', '0x300000000');
  expect(shown(client)).toEqual(['0x200000001', '0x5']);
});

test('frequent events do not postpone the poll of their cluster', async () => {
  vi.useFakeTimers();
  const client = holding('0x1');
  const { queryKey } = clusterQuery('c0');
  const queryFn = vi.fn<() => ClustersResponse>(() => client.getQueryData(queryKey)!);
  const stop = new QueryObserver(client, { ...clusterQuery('c0'), queryFn }).subscribe(() => undefined);
  onTestFinished(() => {
    stop();
    vi.useRealTimers();
  });
  for (let zxid = 2; zxid <= 12; zxid += 1) {
    writeZxid(client, 'c0', `0x${zxid.toString(16)}`);
    await vi.advanceTimersByTimeAsync(clustersPollMs / 5);
  }
  expect(queryFn).toHaveBeenCalledTimes(2);
});
