import { screen, waitFor } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { MetricsPage } from '@/components/metrics/metrics-page';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { pageScene } from '../../support/dom/page-scene';

// Stored samples of a member that reports a mean of 1 ms. It was distant for five minutes, and later saturated.
const { scene, open } = pageScene('means');
const periods = {
  distant: { minutesAgo: 30, readProbeMs: 200, networkMs: 150 },
  saturated: { minutesAgo: 20, readProbeMs: 1_150, networkMs: 0.2 },
};
let now: number;
beforeAll(() => {
  now = Math.floor(clock.now() / minuteMs) * minuteMs;
  const member = `127.0.0.1:${scene.server.port}`;
  const rows = Object.values(periods).flatMap(({ minutesAgo, ...probes }) =>
    Array.from({ length: 30 }, (_, index) => ({
      at: now - minutesAgo * minuteMs + index * 10_000,
      member,
      sample: { znodes: 5, readCount: index * 100, readSumMs: index * 100, ...probes },
    })),
  );
  new SampleStore(metricsDatabase()).add('means', rows);
});

async function expectFigure({ minutesAgo }: { minutesAgo: number }, figure: string): Promise<void> {
  const from = now - (minutesAgo - 1) * minuteMs;
  const query = `zoom=${from}-${from + 3 * minuteMs}&at=${from + minuteMs}`;
  open(`/c/means/metrics?${query}`, <MetricsPage cluster="means" whatChanged={() => null} />);
  const heading = () => screen.getByRole('heading', { level: 3, name: 'Latency' }).closest('header')!;
  await waitFor(() => expect(heading().textContent).toContain(figure));
}

const remark = /some points show the console’s probe/;

test('a distant member is shown with its own mean', async () => {
  await expectFigure(periods.distant, 'Read 1 ms');
  expect(screen.queryByText(remark)).toBeNull();
});

test('a saturated member that reports a low mean is shown with the probe, and the chart says so', async () => {
  await expectFigure(periods.saturated, 'Read 1,150 ms');
  expect(screen.queryByText(remark)).not.toBeNull();
});
