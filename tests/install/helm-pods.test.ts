import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { chart, helm, renderChart, renderNotes } from '../support/helm';
import { manifestOf, statefulSetOf } from '../support/kubernetes';
import { removeDir, tempDir } from '../support/temp';

/** The values that adapt the chart's pods and Services to a platform. */

let folder: string;
beforeAll(async () => {
  folder = await tempDir('helm-pods');
});
afterAll(() => removeDir(folder));

test.each([
  ['console', 'zoodeck', 'zoodeck-zookeeper'],
  ['ensemble', 'zoodeck-zookeeper', 'zoodeck'],
])('only the %s gets its containers, variables and address families', async (part, own, other) => {
  const digest = `sha256:${'a'.repeat(64)}`;
  const sidecar = { name: 'login', image: 'proxy:1' };
  const initContainers = [
    { name: 'prepare', image: 'proxy:1' },
    { name: 'native', image: 'proxy:1', restartPolicy: 'Always' },
  ];
  const envFrom = [{ secretRef: { name: 'variables' } }];
  const service = { ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv6', 'IPv4'] };
  const manifests = await renderChart(folder, {
    image: { tag: '1', digest },
    [part]: { initContainers, extraContainers: [sidecar], envFrom, service },
  });
  expect(statefulSetOf(manifests, own).spec.template.spec.containers).toMatchObject([
    { image: `zoodeck@${digest}`, envFrom },
    sidecar,
  ]);
  expect(statefulSetOf(manifests, own).spec.template.spec.initContainers).toEqual(initContainers);
  expect(manifestOf(manifests, 'Service', own).spec).toMatchObject(service);
  expect(JSON.stringify(manifests.filter(({ metadata }) => metadata.name === other))).not.toMatch(
    /envFrom|proxy:1|ipFamil/,
  );
});

test('the Service and the network policy can lead to a sidecar', async () => {
  const networkPolicy = { enabled: true, from: [{ podSelector: {} }] };
  const manifests = await renderChart(folder, { console: { service: { targetPort: 4180 }, networkPolicy } });
  expect(manifestOf(manifests, 'Service', 'zoodeck').spec.ports).toEqual([
    { name: 'http', port: 3000, targetPort: 4180 },
  ]);
  expect(manifestOf(manifests, 'NetworkPolicy', 'zoodeck').spec.ingress).toMatchObject([
    { ports: [{ port: 4180 }] },
  ]);
});

const proxy = { name: 'login', image: 'proxy:1', ports: [{ name: 'http', containerPort: 4180 }] };
const native = { ...proxy, restartPolicy: 'Always' };
const loopback = { loopbackOnly: true, service: { targetPort: 4180 } };
const ingress = { enabled: true, host: 'zk.example.com' };
const proxyLogin = (...trustedProxies: string[]) => ({
  login: { proxy: { userHeader: 'X-Forwarded-User' } },
  roles: [{ name: 'all', who: ['*'], can: ['all'] }],
  trustedProxies,
});
const renderFor = (version: string, values: object): Promise<string> =>
  helm(folder, ['template', 'zoodeck', chart, '--kube-version', version], values);

test('loopbackOnly changes only the address and the declared port of the console', async () => {
  const console = {
    ingress,
    config: proxyLogin('127.0.0.1'),
    service: loopback.service,
    extraContainers: [proxy],
    networkPolicy: { enabled: true, from: [{ podSelector: {} }] },
    serviceMonitor: { enabled: true, tokenSecret: 'token' },
  };
  const open = JSON.stringify(await renderChart(folder, { console }));
  const closed = await renderChart(folder, { console: { ...console, loopbackOnly: true } });
  expect(JSON.stringify(closed)).toBe(
    open.replace('"::"', '"127.0.0.1"').replace('"ports":[{"name":"http","containerPort":3000}],', ''),
  );
  expect(JSON.stringify(closed)).not.toBe(open);
  expect(await renderNotes(folder, { console: { ...console, loopbackOnly: true } })).not.toMatch(
    /bypass|no login|no sidecar/,
  );
});

test.each<readonly [string, object]>([
  ['an injected sidecar', { ...loopback, ingress, allowAnonymous: true }],
  ['a port named http', { ...loopback, service: { targetPort: 'http' }, extraContainers: [proxy] }],
  ['a native sidecar', { ...loopback, initContainers: [native] }],
  ['a block of trusted addresses', { ...loopback, config: proxyLogin('10.0.0.0/8', '127.0.0.0/8') }],
  ['all addresses as trusted', { ...loopback, config: proxyLogin('0.0.0.0/0') }],
  ['variables from a Secret', { ...loopback, config: proxyLogin(), envFrom: [{ secretRef: { name: 'a' } }] }],
])('the console stays on loopback with %s', async (_, console) => {
  expect(await renderFor('1.29.0-gke.1', { console })).toContain('ZOODECK_HOST, value: 127.0.0.1');
});

test.each<readonly [string, object]>([
  ['ingress cannot reach a console', { loopbackOnly: true, allowAnonymous: true, ingress }],
  ['serviceMonitor cannot reach a console', { loopbackOnly: true, serviceMonitor: { enabled: true } }],
  ['service.type cannot reach a console', { loopbackOnly: true, service: { type: 'NodePort' } }],
  ['ingress needs a login', { ...loopback, ingress, extraContainers: [proxy] }],
  ["is 3000, the console's own port", { ...loopback, service: { targetPort: 3000 } }],
  ["is http, the console's own port", { ...loopback, service: { targetPort: 'http' } }],
  ['must not have ZOODECK_HOST', { ...loopback, env: [{ name: 'ZOODECK_HOST', value: '::' }] }],
  ['needs 127.0.0.1 in', { ...loopback, config: proxyLogin('10.0.0.0/8', '::1') }],
  ['init container login, which must exit', { ...loopback, initContainers: [proxy] }],
  ['image', { initContainers: [{ name: 'prepare' }] }],
])('the chart refuses a sidecar that cannot work: %s', async (message, console) => {
  await expect(renderChart(folder, { console })).rejects.toThrow(message);
});

test('a native sidecar needs Kubernetes 1.29, and a name for its port needs 1.33', async () => {
  for (const part of ['console', 'ensemble']) {
    await expect(renderFor('1.28.9', { [part]: { initContainers: [native] } })).rejects.toThrow(
      `Move it to ${part}.extraContainers`,
    );
    expect(await renderFor('1.28.9', { [part]: { initContainers: [proxy] } })).toContain('initContainers');
  }
  const console = { ...loopback, service: { targetPort: 'http' }, initContainers: [native] };
  await expect(renderFor('1.32.4', { console })).rejects.toThrow("Use the port's number");
  expect(await renderFor('1.33.0', { console })).toContain('targetPort: http');
});

test('a number in quotes reaches zoodeck.yaml as it is', async () => {
  const values = `console:
  ensembleCluster: { sessionTimeoutMs: '30000' }
  config: { audit: { keepDays: '14', keepLines: '10000000' } }`;
  const { data } = manifestOf(await renderChart(folder, values), 'ConfigMap', 'zoodeck');
  expect(parse(data!['zoodeck.yaml']!)).toMatchObject({
    audit: { keepDays: '14', keepLines: '10000000' },
    clusters: [{ sessionTimeoutMs: '30000' }],
  });
});

test('an existing claim replaces the template, and the pod does not wait for the Secret of a cluster', async () => {
  const console = { persistence: { existingClaim: 'own' }, existingSecrets: ['orders'] };
  const { spec } = statefulSetOf(await renderChart(folder, { console }), 'zoodeck');
  expect(spec).not.toHaveProperty('volumeClaimTemplates');
  expect(spec.template.spec.volumes.slice(-2)).toMatchObject([
    { secret: { secretName: 'orders', optional: true } },
    { name: 'data', persistentVolumeClaim: { claimName: 'own' } },
  ]);
});

const relabelings = [{ sourceLabels: ['cluster'], targetLabel: 'k8s_cluster' }];

test.each([
  [{}, { honorLabels: true, interval: '30s' }],
  // As after `helm upgrade --reuse-values`.
  [{ honorLabels: null }, { honorLabels: true }],
  [{ honorLabels: false }, { honorLabels: false }],
  [
    { relabelings, metricRelabelings: relabelings },
    { relabelings, metricRelabelings: relabelings },
  ],
])('the ServiceMonitor of the console follows %j', async (values, endpoint) => {
  const console = { allowAnonymous: true, serviceMonitor: { enabled: true, ...values } };
  const { spec } = manifestOf(await renderChart(folder, { console }), 'ServiceMonitor', 'zoodeck');
  expect(spec.endpoints).toMatchObject([endpoint]);
});
