import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { consoleHost, installHost } from '@/lib/config/host';
import { openApiOf } from '@/lib/services/entry/openapi/document';
import { family } from '@/lib/services/health/self-monitoring/text-format';
import manifest from '@/package.json';
import { monitorMetrics } from '@/server/admin/mntr';
import { prometheusText } from '@/server/admin/prometheus-text';
import type { ServerView } from '@/server/admin/server-view';
import { startOptions } from '../docs/settings-descriptions';
import { settingsSchema } from '../docs/settings-schema';
import { commandLines } from '../releases/surface/flags';
import { resolvedConsole, serverSettings } from '../releases/surface/settings';
import { expectReleaseKept } from '../releases/surface/store';
import type { OpenApi } from '../releases/surface/surface';
import { sampleView } from '../server/admin/view';
import { startServices } from '../support/console-host';
import { chart } from '../support/helm';
import { root } from '../support/project-files.ts';
import { routes } from '../support/routes';

// A scrape omits the metrics that have no value. The calls of `family` have them all.
vi.mock('@/lib/services/health/self-monitoring/text-format', { spy: true });

/** Returns the type of each metric. */
async function consoleMetrics(): Promise<object> {
  const services = startServices([]);
  onTestFinished(() => services.stop());
  const { archive } = resolvedConsole('data: /data', {
    ZOODECK_ARCHIVE_FOLDER: path.join(services.dataDir, 'archives'),
    ZOODECK_ARCHIVE_KEY: `AGE-SECRET-KEY-1${'Q'.repeat(58)}`,
  }).settings;
  installHost({ ...consoleHost(), settings: { ...consoleHost().settings, archive } });
  const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: { host: '127.0.0.1:3000' } });
  await routes.find(({ id }) => id === 'GET metrics')!.handler(request, { params: Promise.resolve({}) });
  return Object.fromEntries(vi.mocked(family).mock.calls.map(([name, type]) => [name, type]));
}

function serverMetrics(): Record<string, object> {
  // Only the names matter, and a leader has the most.
  const leader = {
    config: { voters: new Map() },
    leader: { proposalBytes: {} },
    observerMaster: null,
    masterId: 1n,
  };
  const view = sampleView({ ensemble: () => leader as unknown as ReturnType<ServerView['ensemble']> });
  const types = [...prometheusText(view)].join('').matchAll(/^# TYPE (\S+) (\S+)$/gm);
  return {
    'server metric': Object.fromEntries([...types].map(([, name, type]) => [name, type])),
    'mntr key': new Set([...monitorMetrics(view)].map(([name]) => name)),
  };
}

function openApi(): OpenApi {
  const described = routes.map(({ id, method, handler }) => ({
    path: id.slice(method.length + 1),
    method,
    spec: handler.spec,
  }));
  return openApiOf(described, {
    version: manifest.version,
    url: '',
    needsLogin: true,
    cluster: undefined,
  }) as OpenApi;
}

test('each change of the last release’s routes, settings, flags and metrics has a reason', async () => {
  const chartFile = (name: string) => parse(readFileSync(path.join(chart, name), 'utf8'));
  const server = await serverSettings();
  const { settings, ...launcher } = resolvedConsole('');
  const { clusters: _, ...general } = settings;
  expectReleaseKept('programs', {
    openApi: openApi(),
    inputs: {
      'zoodeck.yaml': settingsSchema(),
      'values.yaml': chartFile('values.schema.json'),
      ...(await commandLines()),
    },
    fixed: {
      script: new Set(readdirSync(path.join(root, 'server/bin'))),
      variable: new Set(startOptions.flatMap(([, variable]) => variable ?? [])),
      'zoo.cfg': server.keys,
      'chart value': chartFile('values.yaml'),
      'console metric': await consoleMetrics(),
      ...serverMetrics(),
    },
    resolved: {
      launcher,
      console: general,
      cluster: resolvedConsole('clusters: [{ id: a, connect: zk1 }]').settings.clusters[0]!,
      'zoo.cfg': server.defaults,
    },
  });
});
