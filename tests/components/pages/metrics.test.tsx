import { cleanup, screen, waitFor } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { MetricsPage } from '@/components/metrics/metrics-page';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import type { Sample } from '@/lib/services/ensemble/metrics/fields';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { pageScene } from '../../support/dom/page-scene';

// Stored samples of a member that was slow five minutes ago, and has reported no watches since.
const { scene, open } = pageScene('charts');
let now: number;
/** A whole minute, so that it is a point at each resolution. */
let slowAt: number;
beforeAll(() => {
  now = Math.floor(clock.now() / 10_000) * 10_000;
  slowAt = Math.floor(now / minuteMs - 5) * minuteMs;
  const member = `127.0.0.1:${scene.server.port}`;
  const row = (at: number, sample: Sample) => ({ at, member, sample: { znodes: 5, ...sample } });
  const slow = { readProbeMs: 900, syncProbeMs: 3_739, outstanding: 41, watches: 8, heapBytes: 2 ** 31 };
  const calm = { readProbeMs: 0.4, syncProbeMs: 3.5, outstanding: 0, heapBytes: 2 ** 26 };
  // Later rows keep the present filled, however long the tests take.
  const recent = Array.from({ length: 90 }, (_, index) => row(now + (index - 6) * 10_000, calm));
  const store = new SampleStore(metricsDatabase());
  store.add('charts', [row(now - 23 * hourMs, calm), row(slowAt, slow), ...recent]);
  for (let round = 0; round < 3; round += 1) store.rollUp(now);
});

const headingOf = (name: string): string =>
  screen.getByRole('heading', { level: 3, name }).closest('header')!.textContent;

async function expectHeadings(query: string, latency: string, others: readonly string[]): Promise<void> {
  open(`/c/charts/metrics?${query}`, <MetricsPage cluster="charts" whatChanged={() => null} />);
  await waitFor(() => expect(headingOf('Latency')).toContain(latency));
  expect(['Outstanding requests', 'Client watches', 'Heap'].map(headingOf)).toEqual(others);
  expect(screen.queryByRole('heading', { name: 'GC time' })).toBeNull();
  cleanup();
}

test.each(['15m', '6h', '7d'])('the headings have the present values at %s', (range) =>
  expectHeadings(`range=${range}`, 'Read 0.4 msSync 3.5 msWrite latency unknown', [
    'Outstanding requests0',
    'Client watches',
    'Heap64 MiB',
  ]),
);

test('a past range marks its figures as present, and a pinned time has its own', async () => {
  const range = `zoom=${now - 10 * minuteMs}-${now - 4 * minuteMs}`;
  await expectHeadings(range, 'Now Read 0.4 ms', [
    'Outstanding requestsNow 0',
    'Client watches',
    'HeapNow 64 MiB',
  ]);
  await expectHeadings(`${range}&at=${slowAt}`, 'Sync 3,739 ms', [
    'Outstanding requests41',
    'Client watches8',
    'Heap2 GiB',
  ]);
});
