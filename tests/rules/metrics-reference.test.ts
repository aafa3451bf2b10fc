import path from 'node:path';
import { format } from 'oxfmt';
import { expect, onTestFinished, test, vi } from 'vitest';
import formatting from '@/.oxfmtrc.json';
import { consoleHost, installHost } from '@/lib/config/host';
import { meter } from '@/lib/services/core/meter/meter';
import { unread } from '@/lib/services/core/probes/readings/reading';
import { memberMetricsText } from '@/lib/services/health/self-monitoring/member-metrics';
import { scrape } from '@/lib/services/health/self-monitoring/metrics';
import { prometheusText } from '@/lib/services/health/self-monitoring/prometheus';
import { consoleReport } from '@/lib/services/health/self-monitoring/report';
import { family } from '@/lib/services/health/self-monitoring/text-format';
import { applyBudget } from '@/lib/services/health/storage/budget';
import { metricsReference } from '../docs/metrics-reference';
import { resolvedConsole } from '../releases/surface/settings';
import { cluster, startServices } from '../support/console-host';
import { root } from '../support/project-files.ts';

// A scrape omits the metrics that have no value. The calls of `family` have them all.
vi.mock('@/lib/services/health/self-monitoring/text-format', { spy: true });

/** Only a sample shows a metric's labels, and a console without members, backups or problems lacks these samples. */
function formatMissingSamples(): void {
  meter().request('main', 'probe');
  meter().probe('main', 'zk1:2181', 0.01);
  prometheusText(
    {
      ...consoleReport(consoleHost().settings.clusters),
      tasks: [{ name: 'backups', state: 'ok', lastSuccessAt: null, failures: 0 }],
    },
    meter(),
    [{ cluster: 'main', schedule: 'daily', hasProblem: false, lastGoodAt: null, bytes: null, nodes: null }],
    [
      {
        cluster: '',
        kind: 'clustersDisabled',
        member: null,
        tone: 'warn',
        check: 'a',
        target: 'b',
        sources: [{ cluster: 'main', path: null }],
      },
    ],
    [{ name: 'ops', type: 'slack', isFailing: false, delivered: 0, failed: 0 }],
  );
  const write = { ms: 1, source: 'probe', from: 0, to: 1, count: 1, atLeast: false } as const;
  const latency = { read: null, write, sync: null, networkMs: null, probeFault: null };
  memberMetricsText([{ cluster: 'main', member: 'zk1:2181', reading: unread, latency, rates: null }]);
}

test('docs/reference/metrics.md is up to date (npm run docs:settings)', async () => {
  const services = startServices([cluster('main', [])]);
  onTestFinished(() => services.stop());
  const { archive } = resolvedConsole('data: /data', {
    ZOODECK_ARCHIVE_FOLDER: path.join(services.dataDir, 'archives'),
    ZOODECK_ARCHIVE_KEY: `AGE-SECRET-KEY-1${'Q'.repeat(58)}`,
  }).settings;
  installHost({ ...consoleHost(), settings: { ...consoleHost().settings, archive } });
  // First, so that a problem of this machine, such as a filling disk, cannot change the order of the labels.
  formatMissingSamples();
  await applyBudget();
  await scrape();

  const filepath = path.join(root, 'docs/reference/metrics.md');
  const { code } = await format(filepath, metricsReference(vi.mocked(family).mock.calls), formatting);
  await expect(code).toMatchFileSnapshot(filepath);
});
