import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ClustersResponse } from '@/lib/api/clusters';
import { MemberNetwork } from '../faults/network';
import { runToEnd } from '../support/child';
import { composeServices } from '../support/compose';
import { type Container, type ContainerOptions, ownHosts, startContainer } from '../support/container';
import { chart, renderChart } from '../support/helm';
import { type Image, ImageBuilder } from '../support/image';
import { statefulSetOf } from '../support/kubernetes';
import { type Pod, startPod, startSidecars } from '../support/pods';
import { commandOfUnit } from '../support/systemd-unit';
import { removeDir, tempDir } from '../support/temp';
import { newIssuer } from '../support/tls-secrets';
import { until } from '../support/wait';

// Runs the Dockerfile's image as Docker, Compose and Kubernetes would. Building it also shows that Zoodeck builds on
// the newest Node.
let folder: string;
let builder: ImageBuilder;
let image: Image;
let network: MemberNetwork;
const running: Container[] = [];

beforeAll(async () => {
  folder = await tempDir('image');
  builder = new ImageBuilder(path.join(folder, 'images'));
  await builder.buildBase('base');
  image = await builder.build('base', 'zoodeck');
  network = new MemberNetwork(4);
}, 2_000_000);
afterEach(async () => {
  await Promise.all(running.splice(0).map((container) => container.stop()));
});
afterAll(async () => {
  network?.remove();
  await builder?.remove();
  await removeDir(folder);
});

function start(options: Partial<ContainerOptions> & { readonly name: string }): Container {
  const home = path.join(folder, options.name);
  const container = startContainer(image, { home, wrap: network.wrap(1), ...options });
  running.push(container);
  return container;
}

function untilRuns<Value>(what: string, container: Container, attempt: () => Promise<Value | undefined>) {
  return until(what, async () => {
    if (!container.child.running()) throw new Error(container.child.output());
    return attempt();
  });
}

/** Waits until the image's own health check passes, and returns its output. */
const healthy = (container: Container) =>
  untilRuns('the container is healthy', container, async () => {
    const { code, output } = await container.exec(...image.healthCheck);
    if (code !== 0) throw new Error(output);
    return output;
  });

/** Requests the cluster list as if through a published port on this machine. */
const clustersAt = async (address: string): Promise<string> => {
  const headers = { host: '127.0.0.1:3000' };
  return new Promise<string>((resolve, reject) => {
    const asked = get({ host: address, port: 3000, path: '/api/clusters', headers });
    asked
      .once('response', (answer) => resolve(answer.toArray().then((parts) => parts.join(''))))
      .once('error', reject);
  });
};

/** Waits until the console's only cluster has a leader, and returns its health. */
const clusterShownAt = (container: Container, address: string, ask = clustersAt) =>
  untilRuns('the console shows a leader', container, async () => {
    const { clusters }: ClustersResponse = JSON.parse(await ask(address));
    return clusters[0]?.health?.leader ? clusters[0].health : undefined;
  });

test('a container has no privileges, cannot change its own files and shuts down cleanly', async () => {
  const container = start({ name: 'member', args: ['zkServer.sh', 'start-foreground'] });
  expect(await healthy(container)).toBe('Mode: standalone\n');
  const { output } = await container.exec('cat', '/proc/1/status');
  expect(output).toMatch(/^Uid:\t1000\t1000\t1000\t1000$/m);
  expect(output).toMatch(/^CapEff:\t0+$/m);
  expect((await container.exec('touch', 'file')).output).toContain('Read-only file system');
  expect(await container.stop()).toBe(0);
  expect(container.child.output()).toContain('Stopping on SIGTERM.');
});

test('the package has the whole Helm chart', () => {
  const packed = path.join(image.files, 'opt/zoodeck/lib/node_modules/zoodeck/server/deploy/helm/zoodeck');
  const filesIn = (top: string) => readdirSync(top, { recursive: true }).sort();
  expect(filesIn(packed)).toEqual(filesIn(chart));
});

test('without a login or the choice to have none, the console does not start', async () => {
  const { child } = start({ name: 'undecided' });
  expect(await child.exited).toBe(1);
  expect(child.output()).toContain('ZOODECK_REQUIRE_LOGIN=false');
});

test('without a command or a cluster, the console runs with its bundled ensemble', async () => {
  const container = start({ name: 'alone', env: { ZOODECK_REQUIRE_LOGIN: 'false' } });
  expect(await healthy(container)).toBe('/api/health: 200\n');
  expect(await clusterShownAt(container, network.address(1))).toMatchObject({ members: 4, down: [] });
  expect(await container.stop()).toBe(0);
});

test('the compose file’s services form an ensemble and a console that shows it', async () => {
  const services = composeServices(image, path.join(folder, 'compose'), network);
  const containers = new Map(services.map((options) => [options.name, start(options)]));
  const modes = await Promise.all([...containers.values()].map(healthy));
  expect(modes.sort()).toEqual([
    '/api/health: 200\n',
    'Mode: follower\n',
    'Mode: follower\n',
    'Mode: leader\n',
  ]);
  await containers.get('zk1')!.exec('zkCli.sh', 'create', '/from', 'zk1');
  const read = await containers.get('zk2')!.exec('bin/zkCli.sh', '-server', 'zk3:2181', 'get', '/from');
  expect(read).toEqual({ code: 0, output: 'zk1\n' });
  const place = services.findIndex(({ name }) => name === 'console') + 1;
  const shown = await clusterShownAt(containers.get('console')!, network.address(place));
  expect(shown).toMatchObject({ members: 3, down: [] });
  const codes = await Promise.all([...containers.values()].map((container) => container.stop()));
  expect(codes).toEqual([0, 0, 0, 0]);
});

test('the commands of the systemd units run with the documented configuration files', async () => {
  const [server, console] = ['zoodeck-server', 'zoodeck'].map((name) => {
    const unit = commandOfUnit(name, path.join(folder, name));
    // The image, unlike the unit, makes the console listen on the network, where this test reaches it.
    return start({ ...unit, env: { ...unit.env, ZOODECK_REQUIRE_LOGIN: 'false' } });
  });
  const shown = await clusterShownAt(console!, network.address(1));
  expect(shown).toMatchObject({ members: 1, down: [] });
  expect(await Promise.all([console!.stop(), server!.stop()])).toEqual([0, 0]);
});

/** Prints the common name in the certificate at a member's TLS port. */
const certificateProgram = `const socket = require('tls').connect({ host: 'localhost', port: 2281, rejectUnauthorized: false }, () => {
  console.log(socket.getPeerCertificate().subject.CN);
  socket.destroy();
})`;

const passes = (probe: Parameters<Pod['probe']>[0], { container, probe: ask }: Pod) =>
  untilRuns(`the ${probe} passes`, container, async () => {
    const { passed, output } = await ask(probe);
    if (!passed) throw new Error(output);
    return output;
  });

// tests/install/helm.test.ts compares the plain manifests with the chart.
test('the Kubernetes probes distinguish a running member from a serving one', async () => {
  const hostsFile = path.join(folder, 'cluster-hosts');
  // The cluster's DNS resolves a pod's name only some time after the pod starts.
  writeFileSync(hostsFile, ownHosts);
  const tls = {
    client: { existingSecret: 'members', consoleSecret: 'console' },
    quorum: { existingSecret: 'quorum' },
  };
  const ensemble = { tls, serviceMonitor: { enabled: true } };
  const manifests = await renderChart(folder, { ensemble });
  const members = statefulSetOf(manifests, 'zoodeck-zookeeper');
  const console = statefulSetOf(manifests, 'zoodeck');
  const { replicas, serviceName, ordinals } = members.spec;
  const domain = `${serviceName}.apps.svc.cluster.local`;
  const issue = newIssuer('clients');
  const secrets = {
    members: issue('first', [`*.${domain}`]),
    console: issue('console'),
    quorum: newIssuer('quorum')('member', [`*.${domain}`]),
  };
  const sources = { manifests, secrets };
  const numbers = Array.from({ length: replicas }, (_, index) => index + (ordinals?.start ?? 0));
  const pod = (set: typeof members, ordinal: number, node: number): Pod => {
    const started = startPod(image, set, ordinal, { home: folder, network, node, hostsFile, sources });
    running.push(started.container);
    return started;
  };

  const first = pod(members, numbers[0]!, 1);
  await passes('startupProbe', first);
  expect(await first.probe('readinessProbe')).toMatchObject({ passed: false });
  expect(await first.probe('livenessProbe')).toMatchObject({ passed: true });

  const names = numbers.map(
    (number, index) => `${network.address(index + 1)} ${members.metadata.name}-${number}.${domain}\n`,
  );
  writeFileSync(hostsFile, `${ownHosts}${names.join('')}`);
  const others = numbers.slice(1).map((number, index) => pod(members, number, index + 2));
  const ready = await Promise.all([first, ...others].map((one) => passes('readinessProbe', one)));
  expect(ready.sort()).toEqual(['Mode: follower\n', 'Mode: follower\n', 'Mode: leader\n']);
  for (const port of [2181, 8080])
    await expect(once(connect(port, network.address(1)), 'connect')).rejects.toThrow('ECONNREFUSED');
  const metrics = await fetch(`http://${network.address(1)}:7000/metrics`);
  expect(await metrics.text()).toContain('znode_count');

  const shown = pod(console, 0, replicas + 1);
  for (const probe of ['startupProbe', 'readinessProbe', 'livenessProbe'] as const)
    await passes(probe, shown);
  // The console is reachable only from inside its pod, which is how `kubectl port-forward` connects.
  const address = network.address(replicas + 1);
  await expect(clustersAt(address)).rejects.toThrow('ECONNREFUSED');
  const program =
    "fetch('http://127.0.0.1:3000/api/clusters').then((answer) => answer.text()).then(console.log)";
  const inside = async () => (await shown.container.exec('node', '-e', program)).output;
  expect(await clusterShownAt(shown.container, address, inside)).toMatchObject({ members: 3, down: [] });

  // A changed ConfigMap and a renewed certificate need no restart.
  const renamed = await renderChart(folder, { ensemble, console: { ensembleCluster: { label: 'Renamed' } } });
  shown.update({ manifests: renamed, secrets });
  const served = async () => (await first.container.exec('node', '-e', certificateProgram)).output;
  expect(await served()).toMatch(/^first$/m);
  first.update({ manifests, secrets: { ...secrets, members: issue('renewed', [`*.${domain}`]) } });
  await expect.poll(served, { timeout: 60_000, interval: 500 }).toMatch(/^renewed$/m);
  await expect.poll(inside, { timeout: 60_000, interval: 500 }).toContain('"label":"Renamed"');
});

/** A login proxy that knows one cookie, and passes all other requests without a user. */
const proxyProgram = `const http = require('http');
http.createServer((request, response) => {
  const { 'x-forwarded-user': forged, ...headers } = request.headers;
  if (headers.cookie === 'login=ann') headers['x-forwarded-user'] = 'ann';
  const upstream = http.request('http://127.0.0.1:3000' + request.url, { method: request.method, headers });
  upstream.on('response', (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
  request.pipe(upstream.on('error', () => response.destroy()));
}).listen(4180);
process.on('SIGTERM', () => process.exit());`;

/** Prints the status and the body of a response, or the code of the error. */
const requestProgram = `const { body, ...options } = JSON.parse(process.argv[1]);
require('http').request(options, async (answer) => console.log(answer.statusCode, (await answer.toArray()).join('')))
  .on('error', ({ code }) => console.log(code)).end(body);`;

test.each([
  ['IPv4', 'extraContainers', {}],
  ['IPv6', 'initContainers', { restartPolicy: 'Always' }],
])('with only %s, other pods reach a console on loopback only through its %s', async (family, list, more) => {
  const pods = new MemberNetwork(2);
  onTestFinished(() => pods.remove());
  const runIn = (node: number, ...command: string[]): Promise<string> => {
    const [program = '', ...args] = [...pods.wrap(node), ...command];
    return runToEnd(program, args);
  };
  for (const node of family === 'IPv6' ? [1, 2] : []) {
    await runIn(node, 'ip', '-4', 'addr', 'flush', 'dev', 'eth0');
    await runIn(node, 'ip', 'addr', 'add', `fd00::${node}/64`, 'dev', 'eth0', 'nodad');
  }
  const host = family === 'IPv6' ? 'fd00::1' : pods.address(1);
  const ask = (port: number, url: string, headers: object = {}, rest: object = {}): Promise<string> =>
    runIn(
      2,
      process.execPath,
      '-e',
      requestProgram,
      JSON.stringify({ host, port, path: url, headers, ...rest }),
    );

  const home = path.join(folder, family);
  const manifests = await renderChart(folder, {
    ensemble: { enabled: false },
    console: {
      loopbackOnly: true,
      service: { targetPort: 4180 },
      ingress: { enabled: true, host: 'zk.example.com', tlsSecret: 'web' },
      [list]: [{ name: 'login', image: 'zoodeck', command: ['node', '-e', proxyProgram], ...more }],
      config: {
        login: { proxy: { userHeader: 'X-Forwarded-User' } },
        trustedProxies: ['127.0.0.1'],
        roles: [
          { name: 'operators', who: ['user:ann'], can: ['all'] },
          { name: 'prometheus', who: ['token:prometheus'], can: ['metrics'] },
        ],
        clusters: [{ id: 'main', connect: '127.0.0.1:2181' }],
      },
    },
  });
  const hostsFile = path.join(home, 'hosts');
  mkdirSync(home);
  writeFileSync(hostsFile, ownHosts);
  const set = statefulSetOf(manifests, 'zoodeck');
  const where = { home, network: pods, node: 1, hostsFile, sources: { manifests, secrets: {} } };
  running.push(...startSidecars(image, set, where));
  const pod = startPod(image, set, 0, where);
  running.push(pod.container);
  for (const probe of ['startupProbe', 'readinessProbe', 'livenessProbe'] as const) await passes(probe, pod);

  const ann = { host: 'zk.example.com', cookie: 'login=ann' };
  const forged = { host: 'zk.example.com', 'x-forwarded-user': 'ann' };
  expect(await ask(3000, '/api/clusters', forged)).toBe('ECONNREFUSED\n');
  expect(await ask(4180, '/api/clusters', ann)).toMatch(/^200 .*"id":"main"/);
  expect(await ask(4180, '/api/clusters', forged)).toMatch(/^401 /);
  expect(await ask(4180, '/api/clusters', { ...ann, host: 'other.example.org' })).toMatch(/^421 /);
  const note = { method: 'POST', body: JSON.stringify({ at: Date.now(), text: 'deployed' }) };
  const writeFrom = (origin: string): Promise<string> =>
    ask(4180, '/api/clusters/main/notes', { ...ann, origin, 'content-type': 'application/json' }, note);
  expect(await writeFrom('https://zk.example.com')).toMatch(/^200 /);
  expect(await writeFrom('https://other.example.org')).toContain('BAD_ORIGIN');

  // Prometheus names the pod's address in the Host header.
  const { output } = await pod.container.exec('sh', '-c', 'zoodeck token add prometheus 2>/dev/null');
  const authorization = `Bearer ${output.trim()}`;
  expect(await ask(4180, '/api/metrics', { authorization })).toMatch(/^200 .*^zoodeck_/ms);
});
