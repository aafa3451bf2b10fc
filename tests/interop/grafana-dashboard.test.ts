import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { createClient, openAcl } from '@/lib/client';
import { runToEnd, startChild, type Child } from '../support/child';
import { startConsole, type RunningConsole } from '../support/console';
import { zoodeck } from '../support/console-api';
import { root, startMember, type Member } from '../support/member';
import { freePorts } from '../support/ports';
import { createSlowDisk, type SlowDisk } from '../support/slow-disk';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Runs the queries of the Grafana dashboard on a real Prometheus, which scrapes a real console. The target has its own label `cluster`. */

interface Dashboard {
  readonly templating: { readonly list: readonly { name: string; type: string; query: string }[] };
  readonly panels: readonly {
    readonly title: string;
    readonly datasource: { readonly uid: string };
    readonly targets: readonly { readonly expr: string; readonly legendFormat: string }[];
  }[];
}

const dashboard = JSON.parse(
  readFileSync(path.join(root, 'server/deploy/grafana/zoodeck.json'), 'utf8'),
) as Dashboard;
const diskDelayMs = 200;

const manual = readFileSync(path.join(root, 'docs/operate/alerts.md'), 'utf8');
const fromManual = (key: string): string => new RegExp(`^${key}:[^\`]*`, 'm').exec(manual)![0];

let token: string;
let home: string;
let disk: SlowDisk;
let full: Member;
let stock: Member;
let console: RunningConsole;
let prometheus: Child;
let prometheusUrl: string;
let clients: ReturnType<typeof createClient>[] = [];

beforeAll(async () => {
  [home, disk] = await Promise.all([tempDir('grafana'), createSlowDisk()]);
  [full, stock] = await Promise.all([
    startMember('apache', { env: disk.env }),
    startMember('apache', { isStock: true }),
  ]);
  clients = [createClient(full.address), createClient(full.address)];
  for (const client of clients) client.connect();
  await clients[0]!.create('/orders', Buffer.alloc(10_000), openAcl, 'persistent');
  await clients[1]!.exists('/orders');
  await disk.setDelay(diskDelayMs);
  const [port, closedPort] = await freePorts(2);
  const noHttp = 'adminServer: false, metricsProvider: false';
  const config = [
    'login: { users: true }',
    "roles: [{ name: prometheus, who: ['token:prometheus'], can: [metrics] }]",
    'clusters:',
    `  - { id: full, connect: "${full.address}", writeProbe: true, ${noHttp} }`,
    `  - { id: stock, connect: "${stock.address}", ${noHttp} }`,
    `  - { id: down, connect: "127.0.0.1:${closedPort}", ${noHttp} }`,
    `  - { id: locked, connect: "127.0.0.1:${closedPort}", sasl: { username: a, secretFile: missing } }`,
  ].join('\n');
  console = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  const settings = ['--data', console.dataDir, '--config', path.join(console.dataDir, '../zoodeck.yaml')];
  token = zoodeck(['token', 'add', 'prometheus', '--can', 'metrics', ...settings]).trim();
  const file = path.join(home, 'prometheus.yml');
  const job = {
    ...parse(fromManual('scrape_configs')).scrape_configs[0],
    scrape_interval: '2s',
    authorization: { credentials: token },
    static_configs: [{ targets: [`127.0.0.1:${console.port}`], labels: { cluster: 'kubernetes' } }],
  };
  await writeFile(path.join(home, 'rules.yml'), fromManual('groups'));
  const rules = { global: { evaluation_interval: '2s' }, rule_files: ['rules.yml'] };
  await writeFile(file, JSON.stringify({ ...rules, scrape_configs: [job] }));
  prometheusUrl = `http://127.0.0.1:${port}`;
  prometheus = startChild('/usr/bin/prometheus', [
    `--config.file=${file}`,
    `--storage.tsdb.path=${path.join(home, 'tsdb')}`,
    `--web.listen-address=127.0.0.1:${port}`,
  ]);
  await until('the first rates and latencies of both members are scraped', async () => {
    const counts = await ask<Vector>('query', {
      query:
        'zoodeck_member_client_requests_per_second and on (cluster) zoodeck_member_latency_seconds{operation="sync"}',
    });
    return counts.result.length === 2 || undefined;
  });
});

afterAll(async () => {
  await Promise.all([...clients.map((client) => client.close()), prometheus?.stop(), console?.stop()]);
  await Promise.all([full?.stop(), stock?.stop()]);
  await Promise.all([disk?.remove(), removeDir(home)]);
});

interface Vector {
  readonly result: readonly { readonly metric: Record<string, string>; readonly value: [number, string] }[];
}

async function ask<Data>(route: string, parameters: Record<string, string>): Promise<Data> {
  const reply = await fetch(`${prometheusUrl}/api/v1/${route}?${new URLSearchParams(parameters)}`);
  const { data, error } = (await reply.json()) as { data: Data; error?: string };
  if (error !== undefined) throw new Error(`${JSON.stringify(parameters)}: ${error}`);
  return data;
}

/** For each panel, the values of each query by their legends. */
async function panelsOf(cluster: string): Promise<Record<string, Record<string, number>[]>> {
  const valuesOf = async ({ expr, legendFormat }: Dashboard['panels'][number]['targets'][number]) => {
    const { result } = await ask<Vector>('query', { query: expr.replaceAll('$cluster', cluster) });
    const legendOf = (labels: Record<string, string>) =>
      legendFormat.replace(/\{\{(\w+)\}\}/g, (_, name: string) => labels[name] ?? 'missing label');
    return Object.fromEntries(result.map(({ metric, value }) => [legendOf(metric), Number(value[1])]));
  };
  const panels = dashboard.panels.map(
    async ({ title, targets }) => [title, await Promise.all(targets.map(valuesOf))] as const,
  );
  return Object.fromEntries(await Promise.all(panels));
}

const withoutData = (panels: Awaited<ReturnType<typeof panelsOf>>): string[] =>
  Object.keys(panels).filter((title) => panels[title]!.some((values) => Object.keys(values).length === 0));

test('the variables choose the data source of every panel, and list the clusters', async () => {
  const [source, cluster, ...others] = dashboard.templating.list;
  expect([source, others]).toMatchObject([
    { name: 'datasource', type: 'datasource', query: 'prometheus' },
    [],
  ]);
  expect(new Set(dashboard.panels.map(({ datasource }) => datasource.uid))).toEqual(
    new Set(['${datasource}']),
  );
  // Grafana turns label_values into this request.
  const [, selector, label] = /^label_values\((.+), (\w+)\)$/.exec(cluster!.query)!;
  expect(cluster!.name).toBe('cluster');
  expect(await ask(`label/${label}/values`, { 'match[]': selector! })).toEqual(['down', 'full', 'stock']);
});

test('each query of the Grafana dashboard has data, with the values that the member really has', async () => {
  const panels = await panelsOf('full');
  expect(withoutData(panels)).toEqual([]);
  expect(JSON.stringify(panels)).not.toMatch(/missing label|null/);
  const name = full.address;
  expect(panels).toMatchObject({
    'Members up': [{ Up: 1 }, { Listed: 1 }],
    Leader: [{ [name]: 1 }],
    'Client connections': [{ [name]: 2 }, {}],
    // Apache counts five znodes in an empty tree.
    Znodes: [{ [name]: 6 }],
  });
  const only = (title: string, query = 0) => Object.values(panels[title]![query]!)[0]!;
  expect(only('Write latency')).toBeGreaterThanOrEqual((0.9 * diskDelayMs) / 1000);
  expect(only('Write latency')).toBeLessThan(30);
  expect(only('Data size')).toBeGreaterThan(10_000);
  expect(only('Client connections', 1)).toBeGreaterThanOrEqual(1);
  // The clients only ping, while the console sends at least two words and three probes per sample.
  expect(only('Client requests')).toBeLessThan(only('Client requests', 1));
});

test('values that were not read are absent, and not zero', async () => {
  const srvrOnly = await panelsOf('stock');
  const down = await panelsOf('down');
  expect(withoutData(srvrOnly)).toEqual(['Write latency', 'Data size', 'Watches']);
  expect(Object.keys(srvrOnly['Read latency']![0]!)).toEqual([`${stock.address} (probe)`]);
  expect(srvrOnly['Client connections']![0]).toEqual({ [stock.address]: 0 });
  expect(srvrOnly['Problems']).toEqual([{ Problems: 0 }]);
  const shown = Object.keys(down).filter((title) => !withoutData(down).includes(title));
  expect(shown).toEqual(['Members up', 'Problems']);
  expect(down['Members up']).toEqual([{ Up: 0 }, { Listed: 1 }]);
});

test('the rules of the manual name the ZooKeeper cluster, and none for a problem of the console', async () => {
  const alerts = await until('the rule has found the outage', async () => {
    const found = await ask<{ alerts: Record<'labels' | 'annotations', Record<string, string>>[] }>(
      'alerts',
      {},
    );
    return found.alerts.some(({ annotations }) => annotations.summary?.startsWith('down: '))
      ? found.alerts
      : undefined;
  });
  const disabled = alerts.filter(({ labels }) => labels.kind === 'clustersDisabled');
  expect(disabled.map(({ labels }) => [labels.cluster, labels.target])).toEqual([
    [undefined, 'secretMissing'],
  ]);
});

test('promtool accepts the names and types of all metrics', async () => {
  const file = path.join(home, 'metrics.txt');
  await writeFile(
    file,
    await (
      await fetch(`${console.url}/api/metrics`, { headers: { authorization: `Bearer ${token}` } })
    ).text(),
  );
  await expect(runToEnd('sh', ['-c', '/usr/bin/promtool check metrics < "$0"', file])).resolves.toBe('');
});
