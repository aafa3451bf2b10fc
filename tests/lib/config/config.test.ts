import { inspect } from 'node:util';
import { describe, expect, test } from 'vitest';
import { ensembleMembers } from '@/lib/config/bundled';
import { ConfigError } from '@/lib/config/errors';
import { parseConfigFile } from '@/lib/config/file';
import { type ConfigInputs, resolveConfig } from '@/lib/config/resolve';
import * as certificates from '../../support/tls-certificates';

function faultsOf(attempt: () => unknown): string[] {
  try {
    attempt();
  } catch (error) {
    if (error instanceof ConfigError) return error.message.split('\n');
    throw error;
  }
  return [];
}

const files: Record<string, string> = {
  'ca.pem': certificates.caPem,
  'client.pem': certificates.clientPem,
  'client.key': certificates.clientKey,
  'member.key': certificates.memberKey,
  'damaged.pem': '-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n',
  secret: 'app:from-file\n',
  empty: '\n',
};

function inputs(part: Partial<ConfigInputs> & { text?: string }): ConfigInputs {
  const { text, ...rest } = part;
  return {
    options: {},
    env: {},
    file:
      text === undefined ? null : { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) },
    readText: (name) => {
      const content = files[name];
      if (content === undefined) throw Object.assign(new Error(name), { code: 'ENOENT' });
      return content;
    },
    absolutePath: (name, from) => `/${from}/${name}`,
    ...rest,
  };
}

describe('cluster configuration', () => {
  test.each([undefined, 'clusters: []\n'])('defaults to the bundled ensemble (%j)', (text) => {
    const { settings, bundled } = resolveConfig(inputs(text === undefined ? {} : { text }));
    expect(bundled).toEqual({ kind: 'ensemble', serverPort: 2181, peerPort: 2188 });
    expect(settings).toMatchObject({
      host: '127.0.0.1',
      port: 3000,
      dataDir: '/workingDirectory/./data',
      sampleEveryMs: 10_000,
    });
    expect(settings.clusters).toMatchObject([
      {
        id: 'local',
        label: 'Bundled ensemble',
        bundled: true,
        members: [2181, 2182, 2183, 2184].map((port) => ({ host: '127.0.0.1', port })),
        adminServer: null,
        metricsProvider: null,
        prometheus: null,
        backups: [],
      },
    ]);
  });

  test.each([
    [{ single: true }, {}],
    [{}, { ZOODECK_SINGLE: '1' }],
  ])('uses one standalone server on request (%j, %j)', (options, env) => {
    const { settings, bundled } = resolveConfig(inputs({ options, env }));
    expect(bundled?.kind).toBe('single');
    expect(settings.clusters).toMatchObject([
      { id: 'local', label: 'Bundled server', members: [{ host: '127.0.0.1', port: 2181 }] },
    ]);
  });

  test('derives the ensemble’s ports from --server-port and --peer-port', () => {
    const planOf = (options: object) => resolveConfig(inputs({ options })).bundled!;
    expect(ensembleMembers(planOf({ serverPort: '2281' }))).toEqual([
      {
        name: 'zk1',
        serverId: 1,
        role: 'participant',
        clientPort: 2281,
        quorumPort: 2288,
        electionPort: 3288,
      },
      {
        name: 'zk2',
        serverId: 2,
        role: 'participant',
        clientPort: 2282,
        quorumPort: 2289,
        electionPort: 3289,
      },
      {
        name: 'zk3',
        serverId: 3,
        role: 'participant',
        clientPort: 2283,
        quorumPort: 2290,
        electionPort: 3290,
      },
      { name: 'zk4', serverId: 4, role: 'observer', clientPort: 2284, quorumPort: 2291, electionPort: 3291 },
    ]);
    expect(ensembleMembers(planOf({ peerPort: '7000' }))[3]).toMatchObject({
      quorumPort: 7003,
      electionPort: 8003,
    });
  });

  test('--connect adds a cluster and disables the bundled server unless it is requested', () => {
    const connected = resolveConfig(inputs({ options: { connect: 'zk1,zk2:2182/app' } }));
    expect(connected.bundled).toBeNull();
    expect(connected.settings.clusters).toMatchObject([{ id: 'main', bundled: false, chroot: '/app' }]);
    const both = resolveConfig(inputs({ options: { connect: 'zk1', withServer: true, serverPort: '2200' } }));
    expect(both.bundled?.serverPort).toBe(2200);
    expect(both.settings.clusters.map((cluster) => cluster.id)).toEqual(['local', 'main']);
  });

  test('the command line overrides the environment, which overrides the file', () => {
    const text = 'port: 8000\nhost: 10.0.0.1\nrequireLogin: false\ndata: kept\nclusters: []\n';
    const env = { ZOODECK_PORT: '8001', ZOODECK_CONNECT: 'zk9', ZOODECK_ALLOWED_HOSTS: 'zk.example, other' };
    const { settings } = resolveConfig(inputs({ text, env, options: { port: '8002' } }));
    expect(settings).toMatchObject({ port: 8002, host: '10.0.0.1', dataDir: '/file/kept' });
    expect(settings.allowedHosts).toEqual(['zk.example', 'other']);
    expect(settings.clusters[0]?.members).toEqual([{ host: 'zk9', port: 2181 }]);
    expect(resolveConfig(inputs({ text, env })).settings.port).toBe(8001);
    expect(resolveConfig(inputs({ text })).settings.port).toBe(8000);
  });

  test('reads and validates the base path and trusted proxies from every source', () => {
    const text = 'basePath: /file/\ntrustedProxies: [10.0.0.0/8]\n';
    const env = { ZOODECK_BASE_PATH: '/env', ZOODECK_TRUSTED_PROXIES: '::1, 127.0.0.1' };
    expect(resolveConfig(inputs({ text })).settings).toMatchObject({
      basePath: '/file',
      trustedProxies: ['10.0.0.0/8'],
    });
    expect(resolveConfig(inputs({ text, env })).settings).toMatchObject({
      basePath: '/env',
      trustedProxies: ['10.0.0.0/8', '::1', '127.0.0.1'],
    });
    expect(resolveConfig(inputs({ env, options: { basePath: '/line' } })).settings.basePath).toBe('/line');
    expect(resolveConfig(inputs({})).settings).toMatchObject({ basePath: '', trustedProxies: [] });
    expect(() => resolveConfig(inputs({ options: { basePath: 'zk' } }))).toThrow(
      '--base-path: must be a path such as /zk',
    );
    expect(() => resolveConfig(inputs({ text: 'basePath: /api\n' }))).toThrow('must not begin with /api');
    for (const entry of ['proxy.example', '10.0.0.0/33', '1.2.3.4/8/9']) {
      expect(() => resolveConfig(inputs({ env: { ZOODECK_TRUSTED_PROXIES: entry } }))).toThrow(
        'must be an IP address',
      );
    }
  });

  test('reads several clusters with their TLS, credentials and other options from a file', () => {
    const text = `
sampleEverySeconds: 5
clusters:
  - id: prod
    label: Production
    connect: zk1:2281,zk2:2281
    production: true
    readOnly: true
    tls: { ca: ca.pem, cert: client.pem, key: client.key, servername: zk.internal }
    auth:
      - { scheme: digest, secretEnv: ZK_SECRET }
      - { scheme: digest, secretFile: secret }
    sasl: { username: bob, secretEnv: SASL_PASSWORD }
    adminServer: https://{host}:8443/commands
  - { id: test, connect: zk3, color: violet, adminServer: false, tls: true }
`;
    const { settings, bundled } = resolveConfig(
      inputs({ text, env: { ZK_SECRET: 'app:from-env', SASL_PASSWORD: 'of bob' } }),
    );
    const [prod, other] = settings.clusters;
    expect(bundled).toBeNull();
    expect(settings.sampleEveryMs).toBe(5_000);
    expect(prod).toMatchObject({ label: 'Production', color: 'red', production: true, readOnly: true });
    expect(prod?.tls).toMatchObject({
      ca: files['ca.pem'],
      cert: files['client.pem'],
      servername: 'zk.internal',
    });
    expect(prod?.tls?.key?.reveal()).toBe(files['client.key']);
    expect(prod?.credentials.map(({ secret }) => secret.reveal())).toEqual(['app:from-env', 'app:from-file']);
    expect(prod?.sasl?.username).toBe('bob');
    expect(prod?.sasl?.password.reveal()).toBe('of bob');
    expect(other).toMatchObject({
      label: 'test',
      color: 'violet',
      adminServer: null,
      credentials: [],
      sasl: null,
    });
    expect(other?.tls).toEqual({ ca: null, cert: null, key: null, servername: null });
  });

  test('reads Prometheus settings with a secret reference, labels and instance names', () => {
    const text = `
clusters:
  - id: a
    connect: zk1
    metricsProvider: false
    prometheus:
      { url: 'https://prom:9090', scheme: basic, secretEnv: PROM, labels: { job: zk }, instances: { 'zk1:2181': x } }
  - { id: b, connect: zk2, prometheus: { url: 'http://prom:9090' } }
`;
    const [a, b] = resolveConfig(inputs({ text, env: { PROM: 'me:pw' } })).settings.clusters;
    expect(a).toMatchObject({
      metricsProvider: null,
      prometheus: { labels: { job: 'zk' }, instances: { 'zk1:2181': 'x' } },
    });
    expect(a?.prometheus?.authorization?.reveal()).toBe('Basic bWU6cHc=');
    expect(b?.prometheus).toMatchObject({ authorization: null, instance: '{host}:7000' });
    expect(b?.metricsProvider).toBe('http://{host}:7000/metrics');
    const faulty = text.replace('https://prom', 'https://me:pw@prom').replace('PROM,', 'GONE,');
    expect(faultsOf(() => resolveConfig(inputs({ text: faulty })))[0]).toContain(
      'clusters[0].prometheus.url: must be an http or https URL such as http://prometheus:9090, without a password in it',
    );
  });

  test('accepts a configuration file in JSON', () => {
    const text = JSON.stringify({ clusters: [{ id: 'a', connect: 'zk1' }] });
    expect(resolveConfig(inputs({ text })).settings.clusters[0]?.id).toBe('a');
  });
});

describe('configuration errors', () => {
  test('reports invalid or overlapping ports only if the bundled ensemble would start', () => {
    const reported = (options: object) => faultsOf(() => resolveConfig(inputs({ options })));
    expect(reported({ serverPort: '65000' })).toEqual([
      "--server-port: the ensemble's ports end at 66010, but the highest port is 65535; choose lower ones",
    ]);
    expect(reported({ peerPort: '2183' })).toEqual([
      '--server-port: the client ports 2181–2184 overlap the quorum or election ports (--peer-port 2183)',
    ]);
    expect(reported({ serverPort: '65000', single: true })).toEqual([]);
    expect(reported({ serverPort: '65000', connect: 'zk1' })).toEqual([]);
    expect(faultsOf(() => resolveConfig(inputs({ env: { ZOODECK_SINGLE: 'yes' } })))).toEqual([
      'ZOODECK_SINGLE: must be one of 0, 1, true, false (it is "yes")',
    ]);
  });

  test('reports all errors in a file at once, each with its field, limit and value', () => {
    const text = `
port: 70000
sampleEverySeconds: soon
clusters:
  - id: Prod
    label: ${'x'.repeat(61)}
    connect: zk1:99999
    color: mauve
    readonly: true
  - connect: zk2
  - { id: a, connect: zk3, tls: { cert: client.pem, kee: x } }
  - { id: a, connect: zk4, adminServer: zk4 }
`;
    expect(faultsOf(() => parseConfigFile('z.yaml', text)).sort()).toEqual(
      [
        'z.yaml: port: must be at most 65535 (it is 70000)',
        'z.yaml: sampleEverySeconds: must be a number (it is "soon")',
        'z.yaml: clusters[0].id: must be lower-case letters, digits and hyphens (it is "Prod")',
        'z.yaml: clusters[0].label: must have at most 60 characters (it has 61)',
        'z.yaml: clusters[0].connect: must be host:port,host:port/chroot: "zk1:99999" has port 99999, which is not between 1 and 65535 (it is "zk1:99999")',
        'z.yaml: clusters[0].color: must be one of blue, teal, violet, pink, orange, red, grey (it is "mauve")',
        'z.yaml: clusters[0].readonly: is not a known field',
        'z.yaml: clusters[1].id: is missing',
        'z.yaml: clusters[2].tls.kee: is not a known field',
        'z.yaml: clusters[2].tls: must have both cert and key, or neither',
        'z.yaml: clusters[3].adminServer: must be an http or https URL such as http://{host}:8080/commands, or false (it is "zk4")',
      ].sort(),
    );
  });

  test('rejects duplicate cluster IDs and an ID that --connect already uses', () => {
    const twice = 'clusters: [{ id: a, connect: zk1 }, { id: a, connect: zk2 }]';
    expect(faultsOf(() => parseConfigFile('z.yaml', twice))).toEqual([
      'z.yaml: clusters[1].id: is the id of clusters[0] too; ids appear in URLs and must be unique (it is "a")',
    ]);
    const taken = inputs({ text: 'clusters: [{ id: main, connect: zk1 }]', options: { connect: 'zk2' } });
    expect(faultsOf(() => resolveConfig(taken))).toEqual([
      'zoodeck.yaml: clusters: the id "main" is taken by --connect',
    ]);
  });

  test('reports invalid YAML with its position', () => {
    expect(faultsOf(() => parseConfigFile('z.yaml', 'clusters: [\n  {'))[0]).toMatch(
      /^z\.yaml: .* at line 2/,
    );
    expect(faultsOf(() => parseConfigFile('z.yaml', 'port: 1\nport: 2'))[0]).toContain(
      'Map keys must be unique',
    );
    expect(faultsOf(() => parseConfigFile('z.yaml', '- a'))).toEqual([
      'z.yaml: must be a group of fields (it is a list)',
    ]);
  });

  test('lists the valid alert types for an unknown one, and never shows a URL in an error', () => {
    const text = `
clusters: [{ id: a, connect: zk1, prometheus: { url: 'prom.example/hunter2' } }]
alerts:
  - { type: pager, url: 'https://hooks.example.org/hunter2' }
  - { type: slack, url: 'hooks.example.org/hunter2' }
  - { type: email, to: [hunter2], from: a@example.org, smtp: 'smtp://me:hunter2@mail' }
`;
    const faults = faultsOf(() => parseConfigFile('z.yaml', text));
    expect(faults).toContain('z.yaml: alerts[0].type: must be one of webhook, slack, email, alertmanager');
    expect(faults).toHaveLength(5);
    expect(faults.join()).not.toContain('hunter2');
  });

  test('names the option or variable in an error, and reports it with the file’s errors', () => {
    const text =
      'clusters: [{ id: a, connect: zk1, auth: [{ scheme: digest, secretEnv: NOT_SET }], tls: { ca: gone.pem } }]';
    const faulty = inputs({
      text,
      options: { port: 'x', connect: 'zk:a' },
      env: { ZOODECK_SERVER_PORT: '0' },
    });
    expect(faultsOf(() => resolveConfig(faulty)).sort()).toEqual(
      [
        '--port: must be a whole number (it is "x")',
        '--connect: must be host:port,host:port/chroot: "zk:a" is not host:port (it is "zk:a")',
        'ZOODECK_SERVER_PORT: must be at least 1 (it is 0)',
        'zoodeck.yaml: clusters[0].tls.ca: gone.pem cannot be read (ENOENT)',
        'zoodeck.yaml: clusters[0].auth[0].secretEnv: the variable NOT_SET is not set',
      ].sort(),
    );
  });
});

describe('secrets', () => {
  test('rejects an inline secret without showing it', () => {
    const text = 'clusters: [{ id: a, connect: zk1, auth: [{ scheme: digest, secretEnv: "app:hunter2" }] }]';
    const [fault] = faultsOf(() => parseConfigFile('z.yaml', text));
    expect(fault).toContain('clusters[0].auth[0].secretEnv: must be the name of an environment variable');
    expect(fault).not.toContain('hunter2');
    const inline = 'clusters: [{ id: a, connect: zk1, auth: [{ scheme: digest, secret: "app:hunter2" }] }]';
    expect(faultsOf(() => parseConfigFile('z.yaml', inline)).join()).not.toContain('hunter2');
  });

  test('reports an invalid secret without showing its value', () => {
    const entry = (auth: string, S = 'hunter2') =>
      inputs({ text: `clusters: [{ id: a, connect: zk1, auth: [${auth}] }]`, env: { S } });
    expect(faultsOf(() => resolveConfig(entry('{ scheme: digest, secretEnv: S }')))).toEqual([
      'zoodeck.yaml: clusters[0].auth[0].secretEnv: a digest credential must read user:password',
    ]);
    expect(faultsOf(() => resolveConfig(entry('{ scheme: digest, secretEnv: S }', 'app:${PW}')))).toEqual([
      'zoodeck.yaml: clusters[0].auth[0].secretEnv: contains a placeholder such as ${NAME} that was not expanded',
    ]);
  });

  test('rejects an invalid alert URL at startup without showing it', () => {
    const text = `
alerts:
  - { type: slack, secretEnv: HOOK }
  - { type: webhook, secretFile: secret }
  - { type: email, to: [a@example.org], from: b@example.org, smtp: 'smtp://mail:25', secretEnv: HOOK }
`;
    const message = 'must be an http or https URL without a user name or password';
    for (const HOOK of ['hooks.example.org/hunter2', 'https://', 'https://me:hunter2@hooks.example.org/'])
      expect(faultsOf(() => resolveConfig(inputs({ text, env: { HOOK } })))).toEqual([
        `zoodeck.yaml: alerts[0].secretEnv: ${message}`,
        `zoodeck.yaml: alerts[1].secretFile: ${message}`,
      ]);
    const written = "alerts: [{ type: webhook, url: 'https://me:hunter2@hooks.example.org/' }]";
    expect(faultsOf(() => parseConfigFile('z.yaml', written))).toEqual([`z.yaml: alerts[0].url: ${message}`]);
    const right = 'alerts: [{ type: slack, secretEnv: HOOK }]';
    const env = { HOOK: 'https://hooks.example.org/hunter2' };
    expect(resolveConfig(inputs({ text: right, env })).settings.alerts).toMatchObject([{ type: 'slack' }]);
  });

  test('rejects a missing or inline SASL password without showing it', () => {
    const entry = (sasl: string) =>
      inputs({ text: `clusters: [{ id: a, connect: zk1, sasl: ${sasl} }]`, env: {} });
    expect(faultsOf(() => resolveConfig(entry('{ username: bob }'))).join()).toContain(
      'clusters[0].sasl: must have either secretEnv or secretFile',
    );
    const inline = faultsOf(() => resolveConfig(entry('{ username: bob, password: hunter2 }'))).join();
    expect(inline).toContain('clusters[0].sasl.password: is not a known field');
    expect(inline).not.toContain('hunter2');
  });

  test('rejects unusable TLS certificates and keys at startup', () => {
    const entry = (tls: string) => inputs({ text: `clusters: [{ id: a, connect: zk1, tls: ${tls} }]` });
    expect(faultsOf(() => resolveConfig(entry('{ ca: damaged.pem }'))).join()).toMatch(
      /^zoodeck.yaml: clusters\[0\].tls: cannot be used \(/,
    );
    expect(faultsOf(() => resolveConfig(entry('{ cert: client.pem, key: member.key }'))).join()).toMatch(
      /cannot be used \(ERR_OSSL_X509_KEY_VALUES_MISMATCH\)/,
    );
    expect(faultsOf(() => resolveConfig(entry('{ ca: secret }')))).toEqual([
      'zoodeck.yaml: clusters[0].tls.ca: secret holds no PEM text',
    ]);
  });

  test('printed or serialised settings do not contain secrets', () => {
    const text =
      'clusters: [{ id: a, connect: zk1, auth: [{ scheme: digest, secretEnv: S }], sasl: { username: bob, secretEnv: S }, tls: { cert: client.pem, key: client.key } }]';
    const { settings } = resolveConfig(inputs({ text, env: { S: 'app:hunter2' } }));
    const printed = [
      JSON.stringify(settings),
      inspect(settings, { depth: 9 }),
      `${settings.clusters[0]?.credentials[0]?.secret}`,
    ];
    expect(printed.join()).not.toMatch(/hunter2|PRIVATE KEY/);
    expect(settings.clusters[0]?.credentials[0]?.secret.reveal()).toBe('app:hunter2');
  });
});

test('merges global and per-cluster protobuf settings, and reports a missing file at startup', () => {
  const text = `protobuf: { files: [ca.pem], messages: { /a: shop.A, '/*/b': shop.B } }
clusters:
  - id: one
    connect: zk:2181
    protobuf: { files: [secret], messages: { /a: shop.C } }
`;
  const { settings } = resolveConfig(inputs({ text }));
  expect(settings.clusters[0]!.protobuf).toEqual({
    files: ['ca.pem', 'secret'].map((name) => ({ name, path: `/file/${name}` })),
    messages: [
      { path: '/a', message: 'shop.A' },
      { path: '/*/b', message: 'shop.B' },
      { path: '/a', message: 'shop.C' },
    ],
  });
  const faults = (change: string) =>
    faultsOf(() => resolveConfig(inputs({ text: text.replace('secret', change) })));
  expect(faults('gone.proto')).toEqual([
    'zoodeck.yaml: clusters[0].protobuf.files[0]: gone.proto cannot be read (ENOENT)',
  ]);
  expect(
    faultsOf(() => resolveConfig(inputs({ text: text.replace('/a: shop.C', 'a: shop.C') })))[0],
  ).toContain('must be a path such as /shop/orders');
});
