import { cleanup, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { MetricsPage } from '@/components/metrics/metrics-page';
import { clock } from '@/lib/config/clock';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { fromSrvr, unread } from '@/lib/services/core/probes/readings/reading';
import { sampleOf } from '@/lib/services/ensemble/metrics/fields';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('reported');

test.each([
  ['3.4.14', '14', 30, 'Avg 14 ms · max 312 ms'],
  ['3.9.5', '1.4375', 20, 'Avg 1.4 ms · max 312 ms'],
])(
  'a tab has the average and maximum in srvr of %s, and the address keeps it',
  async (version, average, minutesAgo, name) => {
    const from = Math.floor(clock.now() / 60_000 - minutesAgo) * 60_000;
    const srvr = `Zookeeper version: ${version}-abc\nLatency min/avg/max: 0/${average}/312\nZxid: 0x5\nMode: standalone\nNode count: 5\n`;
    const rows = Array.from({ length: 18 }, (_, index) => {
      const reading = { ...unread, ...fromSrvr(parseSrvr(srvr)!), up: true, at: from + index * 10_000 };
      const sample = sampleOf(reading, [reading], 0, { readProbeMs: 0.4 })!;
      return { at: reading.at, member: `127.0.0.1:${scene.server.port}`, sample };
    });
    new SampleStore(metricsDatabase()).add('reported', rows);
    const page = <MetricsPage cluster="reported" whatChanged={() => null} />;
    const user = open(`/c/reported/metrics?zoom=${from}-${from + 180_000}&at=${from + 60_000}`, page);
    await screen.findByRole('button', { name: 'Read 0.4 ms', pressed: true });
    await user.click(screen.getByRole('button', { name }));
    await vi.waitFor(() => expect(location.search).toContain('latency=reported'));
    const address = location.pathname + location.search;
    cleanup();
    open(address, page);
    await screen.findByRole('button', { name, pressed: true });
    screen.getByText(/^Since start or srst/);
  },
);
