import { afterAll, beforeAll, expect, test } from 'vitest';
import { renderChart } from '../support/helm';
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
])('only the %s gets its sidecar, variables and address families', async (part, own, other) => {
  const digest = `sha256:${'a'.repeat(64)}`;
  const sidecar = { name: 'login', image: 'proxy:1' };
  const envFrom = [{ secretRef: { name: 'variables' } }];
  const service = { ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv6', 'IPv4'] };
  const manifests = await renderChart(folder, {
    image: { tag: '1', digest },
    [part]: { extraContainers: [sidecar], envFrom, service },
  });
  expect(statefulSetOf(manifests, own).spec.template.spec.containers).toMatchObject([
    { image: `zoodeck@${digest}`, envFrom },
    sidecar,
  ]);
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
