import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { expect, test } from 'vitest';
import { ScanPanel } from '@/components/locks/scan-panel';
import type { ScanView } from '@/lib/api/locks';
import { apiQuery } from '@/lib/queries/api';
import { renderedText } from '../support/dom/render';

const done: ScanView = {
  id: 's',
  path: '/',
  state: 'done',
  startedAt: 0,
  read: 12,
  left: 0,
  limited: false,
  skipped: 0,
  missing: false,
  found: [],
  deadlocks: [],
  fault: null,
};

function panelOf(scan: ScanView): string {
  const client = new QueryClient({ defaultOptions: { queries: { enabled: false } } });
  client.setQueryData(
    apiQuery('GET clusters/[cluster]/lock-scans/[id]', { cluster: 'a', id: 's' }).queryKey,
    scan,
  );
  const ignore = (): void => undefined;
  return renderedText(
    <QueryClientProvider client={client}>
      <ScanPanel cluster="a" id="s" shown={null} onOpen={ignore} onClose={ignore} />
    </QueryClientProvider>,
  );
}

test('only a search for locks that read everything reports that there are none', () => {
  expect(panelOf(done)).toContain('Nothing found');
  const partial: readonly Partial<ScanView>[] = [
    { state: 'cancelled' },
    { state: 'failed' },
    { state: 'running' },
    { limited: true },
    { skipped: 1 },
  ];
  for (const change of partial) expect(panelOf({ ...done, ...change })).not.toMatch(/Nothing found|No locks/);
  expect(panelOf({ ...done, state: 'cancelled', left: 30 })).toContain(
    'None in the part that was read · 12 znodes read, 30 left',
  );
});

test('a search below a mistyped path says that the znode is missing', () => {
  expect(panelOf(done)).toContain('No locks');
  expect(panelOf({ ...done, missing: true })).toMatch(/Nothing found The znode does not exist/);
});

test('the results are ordered by path, whichever reply came first', () => {
  const lock = {
    family: 'curator',
    kind: 'lock',
    use: 'lock',
    holders: 1,
    waiting: 0,
    waitingSince: null,
  } as const;
  const found = ['/order-10', '/bill', '/order-2'].map((path) => ({ ...lock, path }));
  expect(panelOf({ ...done, found })).toMatch(/bill.*order-2.*order-10/);
});
