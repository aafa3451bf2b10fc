import { writeFile } from 'node:fs/promises';
import https from 'node:https';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { prometheusText } from '@/server/admin/prometheus-text';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { freePorts } from '@/tests/support/ports';
import * as certificates from '@/tests/support/quorum-certificates';
import { removeDir, tempDir } from '@/tests/support/temp';
import { sampleView } from './view';

let server: InProcessServer | null = null;
let dataDir = '';

afterEach(async () => {
  await server?.close();
  if (dataDir !== '') await removeDir(dataDir);
  server = null;
  dataDir = '';
});

const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

test('exports gauges, counters and summaries in Prometheus format with ZooKeeper 3.9 and 3.10 names', () => {
  const view = sampleView();
  view.metrics.counters.commit_count.add(3);
  view.metrics.summaries.fsynctime.add(4);
  for (let ms = 1; ms <= 100; ms += 1) view.metrics.percentiles.readlatency.add(ms);
  view.metrics.addNamespace(view.metrics.writePerNamespace, '/a"b\\c\nd/x', 12);
  const text = [...prometheusText(view)].join('');
  for (const metric of [
    '# HELP znode_count znode_count\n# TYPE znode_count gauge\nznode_count 7.0\n',
    '# HELP commit_count commit_count\n# TYPE commit_count counter\ncommit_count 3.0\n',
    '# TYPE commit_count_total counter\ncommit_count_total 3.0\n',
    '# TYPE fsynctime summary\nfsynctime{quantile="0.5",} 4.0\nfsynctime_count 1.0\nfsynctime_sum 4.0\n',
    '# TYPE readlatency summary\nreadlatency{quantile="0.5",} 50.0\nreadlatency{quantile="0.9",} 90.0\n' +
      'readlatency{quantile="0.95",} 95.0\nreadlatency{quantile="0.99",} 99.0\nreadlatency_count 100.0\nreadlatency_sum 5050.0\n',
    'updatelatency{quantile="0.5",} NaN\n',
    '# TYPE write_per_namespace summary\nwrite_per_namespace{key="a\\"b\\\\c\\nd",quantile="0.5",} 12.0\n' +
      'write_per_namespace_count{key="a\\"b\\\\c\\nd",} 1.0\n' +
      'write_per_namespace_sum{key="a\\"b\\\\c\\nd",} 12.0\n',
  ])
    expect(text).toContain(metric);
  const sample = /^[a-z_0-9]+(\{([a-z]+="(\\[\\"n]|[^"\\\n])*",)+\})? (NaN|-?[0-9.]+(E-?[0-9]+)?)$/;
  const lines = text.trimEnd().split('\n');
  expect(lines.filter((line) => !line.startsWith('# ') && !sample.test(line))).toEqual([]);
});

test('a server without a quorum shows no gauges', () => {
  const text = [...prometheusText(sampleView({ isServing: () => false }))].join('');
  expect(text).not.toContain(' gauge\n');
  expect(text).toContain('# TYPE commit_count counter\n');
});

test('the provider configured in zoo.cfg serves /metrics on its own port', async () => {
  dataDir = await tempDir('prometheus');
  server = await startInProcess(dataDir, {
    forceSync: 'no',
    'metricsProvider.className': provider,
    'metricsProvider.httpHost': '127.0.0.1',
    'metricsProvider.httpPort': 0,
  });
  const base = `http://127.0.0.1:${server.prometheusPorts[0]}`;
  const response = await fetch(`${base}/metrics`);
  expect(response.headers.get('content-type')).toBe('text/plain; version=0.0.4; charset=utf-8');
  const text = await response.text();
  expect(text).toContain('\nznode_count 5.0\n');
  expect(text).toMatch(/^process_cpu_seconds_total [0-9.]+$/m);
  expect(text).toMatch(/^process_resident_memory_bytes [1-9][0-9]+$/m);
  expect((await fetch(`${base}/`)).status).toBe(404);
});

/** Returns the HTTPS status, with or without a client certificate, or null if the connection is closed. */
function askSecurely(port: number, store: string | null): Promise<number | null> {
  const own = store === null ? {} : { cert: store, key: store };
  const options = { host: '127.0.0.1', port, path: '/metrics', ca: certificates.quorumCa, ...own };
  return new Promise((resolve) => {
    const asked = https.get({ ...options, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode ?? null);
    });
    asked.on('error', () => resolve(null));
  });
}

/** Starts the server with ZooKeeper 3.10's settings for metrics over HTTPS. */
async function startSecure(settings: Readonly<Record<string, string | number>>): Promise<readonly number[]> {
  dataDir = await tempDir('prometheus-tls');
  const stores = { key: path.join(dataDir, 'key.pem'), trust: path.join(dataDir, 'ca.pem') };
  await writeFile(stores.key, certificates.memberStore);
  await writeFile(stores.trust, certificates.quorumCa);
  server = await startInProcess(dataDir, {
    forceSync: 'no',
    'metricsProvider.className': provider,
    'metricsProvider.httpHost': '127.0.0.1',
    'metricsProvider.ssl.keyStore.location': stores.key,
    'metricsProvider.ssl.trustStore.location': stores.trust,
    ...settings,
  });
  return server.prometheusPorts;
}

test('with only an HTTPS port, requires a client certificate', async () => {
  const ports = await startSecure({ 'metricsProvider.httpsPort': 0 });
  expect(ports).toHaveLength(1);
  expect(await askSecurely(ports[0]!, certificates.elsewhereStore)).toBe(200);
  expect(await askSecurely(ports[0]!, null)).toBeNull();
  expect(await askSecurely(ports[0]!, certificates.strangerStore)).toBeNull();
  await expect(fetch(`http://127.0.0.1:${ports[0]}/metrics`)).rejects.toThrow('fetch failed');
  expect(server!.logged.join('')).toContain(
    'it does not speak TLS, which metricsProvider.httpsPort asks for',
  );
});

test('serves both HTTP and HTTPS, on two ports or on one', async () => {
  const open = { 'metricsProvider.ssl.need.client.auth': 'false' };
  const [plain, secure] = await startSecure({
    ...open,
    'metricsProvider.httpPort': 0,
    'metricsProvider.httpsPort': 0,
  });
  expect((await fetch(`http://127.0.0.1:${plain}/metrics`)).status).toBe(200);
  expect(await askSecurely(secure!, null)).toBe(200);
  await server!.close();
  await removeDir(dataDir);
  const [port] = await freePorts(1);
  const shared = await startSecure({
    ...open,
    'metricsProvider.httpPort': port!,
    'metricsProvider.httpsPort': port!,
  });
  expect(shared).toEqual([port]);
  expect((await fetch(`http://127.0.0.1:${port}/metrics`)).status).toBe(200);
  expect(await askSecurely(port!, null)).toBe(200);
});

test('rejects HTTPS without a key store, and names the missing setting', async () => {
  dataDir = await tempDir('prometheus-faulty');
  const settings = {
    'metricsProvider.className': provider,
    'metricsProvider.httpsPort': 0,
    'metricsProvider.ssl.need.client.auth': 'false',
  };
  await expect(startInProcess(dataDir, settings)).rejects.toThrow(
    'metricsProvider.httpsPort=0 needs metricsProvider.ssl.keyStore.location, which is not set.',
  );
});
