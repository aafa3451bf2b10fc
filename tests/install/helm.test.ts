import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseConfigFile } from '@/lib/config/file';
import { manageBlock } from '@/lib/config/manage';
import { resolveConfig } from '@/lib/config/resolve';
import { restartKeys } from '@/lib/config/restart-keys';
import { loadConfig } from '@/server/config/load';
import { runToEnd } from '../support/child';
import { chart, helm, renderChart, renderNotes } from '../support/helm';
import {
  environmentOf,
  filesOf,
  type Manifest,
  manifestOf,
  parseManifests,
  statefulSetOf,
} from '../support/kubernetes';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { caPem, clientKey, clientPem } from '../support/tls-certificates';

// Tests the chart's rendered output. tests/install/image.test.ts runs that output.
let folder: string;
beforeAll(async () => {
  folder = await tempDir('helm');
});
afterAll(() => removeDir(folder));

const render = (values?: object | string, release?: string) => renderChart(folder, values, release);
const ensembleName = 'zoodeck-zookeeper';
const certificate = { 'ca.crt': caPem, 'tls.crt': clientPem, 'tls.key': clientKey };
const secrets = { members: certificate, console: certificate, passwords: { zk: 'secret' } };

/** Returns the console's settings, resolved from its pod's variables and files. */
function consoleSettings(manifests: readonly Manifest[]) {
  const set = statefulSetOf(manifests, 'zoodeck');
  const { containers, volumes } = set.spec.template.spec;
  const readText = (file: string): string => {
    const mount = containers[0].volumeMounts.find(({ mountPath }) => mountPath === path.dirname(file));
    const volume = volumes.find(({ name }) => name === mount?.name);
    const text = volume && filesOf(volume, { manifests, secrets })?.[path.basename(file)];
    if (text === undefined) throw new Error(`The pod has no file ${file}.`);
    return text;
  };
  // The image sets ZOODECK_HOST, and its entry point removes the ZOODECK_PORT of a Service.
  const env: Record<string, string> = { ZOODECK_HOST: '::', ...environmentOf(set, 0), ZOODECK_PORT: '' };
  const name = env.ZOODECK_CONFIG;
  const file = name === undefined ? null : { name, content: parseConfigFile(name, readText(name)) };
  return resolveConfig({ options: {}, env, file, readText, absolutePath: (one) => one }).settings;
}

const zooCfg = (manifests: readonly Manifest[]) =>
  manifestOf(manifests, 'ConfigMap', ensembleName).data!['zoo.cfg']!;

/** Returns the settings of member 1, with its data folder moved into the test's folder. */
function memberSettings(manifests: readonly Manifest[]) {
  writeFileSync(path.join(folder, 'myid'), '1');
  const file = path.join(folder, 'zoo.cfg');
  writeFileSync(file, zooCfg(manifests).replace('dataDir=/data\n', `dataDir=${folder}\n`));
  return loadConfig([file], environmentOf(statefulSetOf(manifests, ensembleName), 1));
}

const login = { login: { users: true }, roles: [{ name: 'all', who: ['*'], can: ['all'] }] };
const orders = { id: 'orders', connect: 'zk1:2181' };
const peer = { podSelector: { matchLabels: { app: 'shop' } } };
const everything = {
  image: { repository: 'registry.example.com/zoodeck', tag: '1', pullSecrets: ['registry'] },
  console: {
    config: { ...login, basePath: '/zk', clusters: [orders] },
    existingSecrets: ['passwords'],
    ensembleCluster: { sasl: { username: 'console', secretFile: '/etc/zoodeck/secrets/passwords/zk' } },
    ingress: { enabled: true, host: 'zk.example.com', className: 'traefik', tlsSecret: 'web' },
    networkPolicy: { enabled: true, from: [peer] },
    serviceMonitor: { enabled: true, tokenSecret: 'token', labels: { release: 'prometheus' } },
    podLabels: { team: 'platform', 'app.kubernetes.io/component': 'other' },
    env: [{ name: 'TZ', value: 'UTC' }],
  },
  ensemble: {
    replicas: 5,
    config: { snapCount: 10_000_000, maxClientCnxns: 0, 'autopurge.purgeInterval': null },
    tls: {
      client: { existingSecret: 'members', consoleSecret: 'console' },
      quorum: { existingSecret: 'quorum' },
    },
    sasl: { existingSecret: 'jaas' },
    networkPolicy: { enabled: true, from: [peer], metricsFrom: [peer] },
    serviceMonitor: { enabled: true },
    persistence: { storageClass: 'ssd' },
    tolerations: [{ key: 'zookeeper', operator: 'Exists' }],
    topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule' }],
  },
};
const bothPorts = { existingSecret: 'members', clientAuth: 'none', allowPlaintext: true };

test.each<readonly [string, object, readonly string[]]>([
  ['the defaults', {}, ['zoodeck', ensembleName]],
  ['everything', everything, ['zoodeck', ensembleName]],
  ['TLS beside plaintext', { ensemble: { tls: { client: bothPorts } } }, ['zoodeck', ensembleName]],
  ['one member alone', { console: { enabled: false }, ensemble: { replicas: 1 } }, [ensembleName]],
  [
    'the console alone',
    { console: { config: { clusters: [orders] } }, ensemble: { ...everything.ensemble, enabled: false } },
    ['zoodeck'],
  ],
])('the chart passes lint, and our parsers accept its files, with %s', async (_, values, names) => {
  expect(await helm(folder, ['lint', '--strict', chart], values)).toContain('0 chart(s) failed');
  const manifests = await render(values);
  const sets = manifests.filter(({ kind }) => kind === 'StatefulSet').map(({ metadata }) => metadata.name);
  expect(sets).toEqual(names);
  if (names.includes('zoodeck'))
    expect(consoleSettings(manifests).clusters[0]).toMatchObject({ source: 'file' });
  if (names.includes(ensembleName))
    expect(memberSettings(manifests).warnings.filter((one) => !one.startsWith('With 1 voters'))).toEqual([]);
  expect(JSON.stringify(manifests)).not.toContain('subPath');
});

test.each([
  ['console', 'zoodeck', ensembleName],
  ['ensemble', ensembleName, 'zoodeck'],
])('only the %s gets its service account, which the chart creates on request', async (part, own, other) => {
  const annotations = { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::123456789012:role/zoodeck' };
  const none = [undefined, false];
  const cases: [object, unknown[], object[]][] = [
    [{}, none, []],
    [{ name: 'existing', automountToken: true }, ['existing', true], []],
    [{ create: true, annotations }, [own, false], [{ metadata: { name: own, annotations } }]],
  ];
  for (const [serviceAccount, expected, created] of cases) {
    const manifests = await render({ [part]: { serviceAccount } });
    const accountOf = (set: string): unknown[] =>
      ['serviceAccountName', 'automountServiceAccountToken'].map((key) =>
        Reflect.get(statefulSetOf(manifests, set).spec.template.spec, key),
      );
    expect([accountOf(own), accountOf(other)]).toEqual([expected, none]);
    expect(manifests.filter(({ kind }) => kind === 'ServiceAccount')).toMatchObject(created);
  }
});

test('the ensemble can have another id in the console, and a new volume has 10 GiB', async () => {
  const manifests = await render({ console: { ensembleCluster: { id: 'payments' } } });
  expect(consoleSettings(manifests).clusters).toMatchObject([{ id: 'payments' }]);
  expect(JSON.stringify(statefulSetOf(manifests, 'zoodeck'))).toContain('"storage":"10Gi"');
});

test('chart values reach zoodeck.yaml, zoo.cfg and the Ingress', async () => {
  const manifests = await render(everything);
  const settings = consoleSettings(manifests);
  expect(settings).toMatchObject({ basePath: '/zk', access: { publicUrl: 'https://zk.example.com/zk' } });
  expect(settings.clusters).toMatchObject([
    { id: 'main', tls: { ca: caPem, cert: clientPem }, sasl: { username: 'console' }, adminServer: null },
    { id: 'orders' },
  ]);
  expect(settings.clusters[0]!.members.map(({ port }) => port)).toEqual(Array(5).fill(2281));
  const lines = zooCfg(manifests).split('\n');
  expect(lines).toEqual(expect.arrayContaining(['snapCount=10000000', 'maxClientCnxns=0', 'sslQuorum=true']));
  expect(zooCfg(manifests)).not.toContain('purgeInterval');
  expect(manifestOf(manifests, 'Ingress', 'zoodeck').spec).toMatchObject({
    tls: [{ secretName: 'web', hosts: ['zk.example.com'] }],
    rules: [{ host: 'zk.example.com', http: { paths: [{ path: '/zk' }] } }],
  });
});

test('a role keeps its `on`, which Helm reads as `true`', async () => {
  const values = `console:
  config:
    login: { users: true }
    roles:
      - { name: orders, who: ['*'], on: { clusters: [main] }, can: [edit] }`;
  expect(consoleSettings(await render(values)).access.roles).toMatchObject([{ clusters: ['main'] }]);
});

test('each selector matches only its own objects, even next to a release with a long name', async () => {
  const manifests = await render(everything);
  const all = [...manifests, ...(await render(everything, 'x'.repeat(53)))];
  const sets = all.filter(({ kind }) => kind === 'StatefulSet').map(({ metadata }) => metadata.name);
  const services = all.filter(({ kind }) => kind === 'Service');
  expect(sets.filter((name) => name.length > 52)).toEqual([]);
  expect(services.filter(({ metadata }) => metadata.name.length > 63)).toEqual([]);
  const selected = manifests.flatMap(({ kind, metadata, spec }) => {
    const selector = (spec?.selector ?? spec?.podSelector) as { matchLabels?: object } | undefined;
    if (selector === undefined) return [];
    const matches = (labels: Readonly<Record<string, string>>) =>
      Object.entries(selector.matchLabels ?? selector).every(([key, value]) => labels[key] === value);
    const found =
      kind === 'ServiceMonitor'
        ? services.filter((one) => matches(one.metadata.labels)).map((one) => one.metadata.name)
        : sets.filter((name) => matches(statefulSetOf(all, name).spec.template.metadata.labels));
    return `${kind} ${metadata.name}: ${found.join()}`;
  });
  expect(selected.sort()).toEqual(
    [
      ...['NetworkPolicy', 'Service', 'ServiceMonitor', 'StatefulSet'].map(
        (kind) => `${kind} zoodeck: zoodeck`,
      ),
      ...['NetworkPolicy', 'PodDisruptionBudget', 'Service', 'StatefulSet'].map(
        (kind) => `${kind} ${ensembleName}: ${ensembleName}`,
      ),
      `Service ${ensembleName}-members: ${ensembleName}`,
      `ServiceMonitor ${ensembleName}: ${ensembleName}-members`,
    ].sort(),
  );
});

test('a network policy without peers allows no other pod', async () => {
  const policy = { networkPolicy: { enabled: true } };
  const manifests = await render({ console: policy, ensemble: policy });
  const pods = (name: string) => ({ podSelector: manifestOf(manifests, 'StatefulSet', name).spec.selector });
  expect(manifestOf(manifests, 'NetworkPolicy', 'zoodeck').spec.ingress).toEqual([]);
  expect(manifestOf(manifests, 'NetworkPolicy', ensembleName).spec.ingress).toEqual([
    { from: [pods(ensembleName), pods('zoodeck')] },
  ]);
});

const sidecar = { service: { targetPort: 4180 }, extraContainers: [{ name: 'login', image: 'proxy:1' }] };
const behind = { ...sidecar, loopbackOnly: true };

test.each<readonly [string, object, string, string]>([
  ['by default', {}, '127.0.0.1', 'listens only inside its pod'],
  ['with a login', { config: login }, '::', 'zoodeck user add'],
  ['when it is open', { allowAnonymous: true }, '::', 'WARNING: The console has no login'],
  ['beside a sidecar', { ...sidecar, allowAnonymous: true }, '::', 'Other pods can bypass the sidecar'],
  ['behind a sidecar', { ...behind, config: login }, '127.0.0.1', 'through the sidecar at port 4180'],
  [
    'behind an open sidecar',
    { ...behind, allowAnonymous: true },
    '127.0.0.1',
    'whom the sidecar lets through',
  ],
  [
    'if its sidecar is missing',
    { ...behind, extraContainers: [] },
    '127.0.0.1',
    'The values have no sidecar',
  ],
  ['on loopback alone', { loopbackOnly: true, config: login }, '127.0.0.1', 'listens only inside its pod'],
])('the notes say who can reach the console %s', async (_, console, host, sentence) => {
  expect(consoleSettings(await render({ console })).host).toBe(host);
  expect(await renderNotes(folder, { console })).toContain(sentence);
});

test.each([
  [{}, 'turnedOff'],
  [{ manage: true }, null],
])('an open console behind a sidecar does not count as personal, with %j', async (config, block) => {
  const manifests = await render({ console: { ...behind, allowAnonymous: true, config } });
  expect(manageBlock(consoleSettings(manifests))).toBe(block);
});

test('a variable cannot put a console without a login on the network', async () => {
  const manifests = await render({ console: { env: [{ name: 'ZOODECK_HOST', value: '0.0.0.0' }] } });
  expect(() => consoleSettings(manifests)).toThrow('refuses to serve 0.0.0.0 without login');
});

test('a change restarts only the pods that cannot reload it', async () => {
  const before = await render({ console: { config: login } });
  const restarted = async (config: object, ensemble: object = {}) => {
    const after = await render({ console: { config: { ...login, ...config } }, ensemble });
    const pod = (manifests: Manifest[], name: string) =>
      JSON.stringify(statefulSetOf(manifests, name).spec.template);
    return ['zoodeck', ensembleName].filter((name) => pod(before, name) !== pod(after, name));
  };
  const roles = [{ name: 'readers', who: ['*'], can: ['read'] }];
  expect(await restarted({ roles, clusters: [orders], masked: [{ paths: ['/a'] }] })).toEqual([]);
  expect(await restarted({}, { replicas: 4 })).toEqual([ensembleName]);
  expect(await restarted({}, { config: { tickTime: 1_000 } })).toEqual([ensembleName]);
  const needRestart = {
    login: { users: true, ldap: { url: 'ldaps://ldap', base: 'dc=example' } },
    basePath: '/zk',
    publicUrl: 'https://zk.example.com',
    trustedProxies: ['10.0.0.0/8'],
    audit: { keepDays: 7 },
  };
  const setByChart = ['host', 'port', 'data', 'requireLogin'];
  expect([...Object.keys(needRestart), ...setByChart].sort()).toEqual([...restartKeys].sort());
  for (const [key, value] of Object.entries(needRestart))
    expect(await restarted({ [key]: value }), key).toEqual(['zoodeck']);
});

test.each([
  ['console: { replicas: 2 }', /must be 1, not 2.*logins, history and jobs/],
  ['console: { replicaCount: 1 }', /replicaCount/],
  ['image: { digest: latest }', /digest/],
  ['console: { extraContainers: [{ name: a }] }', /image/],
  ['ensemble: { persistence: { existingClaim: a } }', /each member needs its own volume/],
  ['ensemble: { service: { targetPort: 1 } }', /must not have targetPort/],
  ['ensemble: { replicas: 0 }', /ensemble.replicas/],
  ['ensemble: { replicas: three }', /ensemble.replicas/],
  ['ensemble: { persistence: { size: 10GB } }', /persistence.size/],
  ['ensemble: { tls: { client: { clientAuth: always } } }', /clientAuth/],
  ['ensemble: { config: { a: "1\\nclientPort=1" } }', /ensemble.config.a/],
  ['ensemble: { config: { reconfigEnabled: true } }', /must not have reconfigEnabled/],
  ['ensemble: { config: { server.9: a } }', /must not have server.9/],
  ['ensemble: { tls: { client: { existingSecret: a } } }', /Set ensemble.tls.client.consoleSecret/],
  ['ensemble: { tls: { client: { consoleSecret: a } } }', /needs ensemble.tls.client.existingSecret/],
  ['ensemble: { fullnameOverride: zoodeck }', /the same name/],
  ['ensemble: { enabled: false }', /has no cluster/],
  ['{ console: { enabled: false }, ensemble: { enabled: false } }', /nothing to install/],
  ['console: { config: { host: 0.0.0.0 } }', /must not have host/],
  ['console: { config: { login: { users: true } } }', /needs console.config.roles/],
  ['console: { config: { clusters: [{ id: main, connect: a }] } }', /has the id "main"/],
  ['console: { ingress: { enabled: true, host: a } }', /ingress needs.*Set console.config.login/],
  ['console: { service: { type: LoadBalancer } }', /service.type needs.*Set console.config.login/],
  ['console: { allowAnonymous: true, ingress: { enabled: true } }', /needs console.ingress.host/],
  [`console: { config: ${JSON.stringify(login)}, serviceMonitor: { enabled: true } }`, /needs a token/],
])('the chart rejects %s', async (values, message) => {
  await expect(render(values)).rejects.toThrow(message);
});

test('an earlier installation changes by only one member at a time, and keeps the size of its volumes', async () => {
  // The part of the Kubernetes API that Helm reads for a dry run.
  const listOf = (groupVersion: string, ...kinds: string[]) => ({
    groupVersion,
    resources: kinds.map((kind) => ({
      kind,
      name: `${kind.toLowerCase()}s`,
      namespaced: true,
      verbs: ['get'],
    })),
  });
  const answers: Record<string, object> = {
    '/version': { major: '1', minor: '28', gitVersion: 'v1.28.0' },
    '/api': { versions: ['v1'] },
    '/apis': {
      groups: ['apps', 'policy'].map((name) => ({
        name,
        versions: [{ groupVersion: `${name}/v1`, version: 'v1' }],
      })),
    },
    '/api/v1': listOf('v1', 'ConfigMap', 'Service', 'Pod'),
    '/apis/apps/v1': listOf('apps/v1', 'StatefulSet'),
    '/apis/policy/v1': listOf('policy/v1', 'PodDisruptionBudget'),
    [`/apis/apps/v1/namespaces/default/statefulsets/${ensembleName}`]: {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      spec: {
        replicas: 3,
        volumeClaimTemplates: [{ spec: { resources: { requests: { storage: '1536Mi' } } } }],
      },
    },
  };
  const api = createServer((request, response) => {
    const answer = answers[request.url!.split('?')[0]!];
    response
      .writeHead(answer ? 200 : 404, { 'content-type': 'application/json' })
      .end(JSON.stringify(answer));
  });
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const address = `http://127.0.0.1:${(api.address() as AddressInfo).port}`;
  const options = [
    '--dry-run=server',
    '--disable-openapi-validation',
    '--take-ownership',
    '--kube-apiserver',
    address,
  ];
  const resize = (replicas: number, release = 'zoodeck', size = '') =>
    helm(folder, ['template', release, chart, ...options], { ensemble: { replicas, persistence: { size } } });
  try {
    for (const replicas of [2, 3, 4]) expect(await resize(replicas)).toContain(`replicas: ${replicas}`);
    for (const replicas of [1, 5])
      await expect(resize(replicas)).rejects.toThrow('the ensemble has 3 members');
    expect(await resize(5, 'new')).toContain('replicas: 5');
    expect(await resize(3)).toContain('storage: 1536Mi');
    expect(await resize(3, 'zoodeck', '1.5Gi')).toContain('storage: 1.5Gi');
    await expect(resize(3, 'zoodeck', '1536M')).rejects.toThrow(
      'has 1536Mi, and Kubernetes cannot change that',
    );
    const sets = '/apis/apps/v1/namespaces/default/statefulsets';
    answers[`${sets}/zoodeck`] = answers[`${sets}/${ensembleName}`]!;
    const withClaim = (existingClaim: string) =>
      helm(folder, ['template', 'zoodeck', chart, ...options], {
        console: { persistence: { existingClaim } },
      });
    expect(await withClaim('')).not.toContain('claimName');
    await expect(withClaim('own')).rejects.toThrow('kubectl delete statefulset zoodeck`');
  } finally {
    api.close();
  }
});

test('the examples of docs/deploy/kubernetes.md render', async () => {
  const page = readFileSync(path.join(root, 'docs/deploy/kubernetes.md'), 'utf8');
  const examples = [...page.matchAll(/^```yaml\n(# values.yaml\n[^]*?)^```/gm)];
  expect(examples.length).toBeGreaterThan(1);
  for (const [, values] of examples) {
    const text = manifestOf(await render(values), 'ConfigMap', 'zoodeck').data!['zoodeck.yaml']!;
    expect(parseConfigFile('zoodeck.yaml', text).clusters).not.toEqual([]);
  }
});

test('the chart has the version of the package', () => {
  const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
  const described = parse(readFileSync(path.join(chart, 'Chart.yaml'), 'utf8'));
  expect(described).toMatchObject({ version, appVersion: version });
});

test('the plain manifests start and probe their pods as the chart does', async () => {
  const plain = ['zookeeper.yaml', 'zoodeck.yaml'].flatMap((file) =>
    parseManifests(readFileSync(path.join(root, 'server/deploy/kubernetes', file), 'utf8')),
  );
  const rendered = await render({ ensemble: { fullnameOverride: 'zookeeper' } });
  const essentials = (manifests: Manifest[], name: string) => {
    const { serviceName, replicas, ordinals, template } = statefulSetOf(manifests, name).spec;
    const [container] = template.spec.containers;
    const mounts = container.volumeMounts.map(({ mountPath }) => mountPath);
    return {
      serviceName,
      replicas,
      ordinals,
      pod: template.spec.securityContext,
      container: {
        ...container,
        image: null,
        env: null,
        volumeMounts: null,
        ports: new Set(container.ports),
      },
      mounts: new Set(mounts.filter((one) => one !== '/etc/zoodeck/config')),
    };
  };
  for (const name of ['zookeeper', 'zoodeck'])
    expect(essentials(plain, name)).toEqual(essentials(rendered, name));

  const hosts = [1, 2, 3].map((id) => `zookeeper-${id}.zookeeper-members`);
  expect(consoleSettings(plain)).toMatchObject({
    host: '127.0.0.1',
    clusters: [{ members: hosts.map((host) => ({ host, port: 2181 })) }],
  });
  const home = path.join(folder, 'plain');
  mkdirSync(home);
  const folders = ['CONF', 'DATA', 'DATA_LOG', 'LOG'].map((name) => [`ZOO_${name}_DIR`, home]);
  const env = { ...environmentOf(statefulSetOf(plain, 'zookeeper'), 2), ...Object.fromEntries(folders) };
  await runToEnd(path.join(root, 'server/deploy/docker-entrypoint.sh'), ['true'], { env });
  const file = path.join(home, 'zoo.cfg');
  expect(loadConfig([file], {}).warnings).toEqual([]);
  expect(readFileSync(path.join(home, 'myid'), 'utf8')).toBe('2\n');
  const quorumLines = (text: string) => text.match(/^(server\.|quorumListen|4lw|safeResize).*/gm)!.sort();
  const chartFile = manifestOf(rendered, 'ConfigMap', 'zookeeper').data!['zoo.cfg']!;
  expect(quorumLines(readFileSync(file, 'utf8'))).toEqual(
    quorumLines(chartFile.replaceAll('.apps.svc.cluster.local', '')),
  );
});
