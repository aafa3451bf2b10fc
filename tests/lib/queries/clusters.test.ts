import { QueryClient } from '@tanstack/react-query';
import { expect, test } from 'vitest';
import type { ClustersResponse, ClusterView } from '@/lib/api/clusters';
import { clusterQuery, writeZxid } from '@/lib/queries/clusters';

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
