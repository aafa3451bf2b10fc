import { once } from 'node:events';
import net from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { GET as getOverview } from '@/app/api/clusters/[cluster]/overview/route';
import type { ClusterEvent } from '@/lib/api/overview';
import type { ClusterSettings } from '@/lib/config/settings';
import { Secret } from '@/lib/config/secret';
import { openAcl } from '@/lib/protocol/data';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { callRoute, cluster, type ServicesHost, startServices } from '../support/console-host';
import type { MixedEnsemble } from '../support/ensemble-members';
import { hiddenEnsemble } from '../support/hidden-ensemble';
import { type Bastion, HiddenNetwork } from '../support/hidden-network';
import * as pem from '../support/tls-certificates';

let network: HiddenNetwork;
let ensemble: MixedEnsemble;
let bastion: Bastion;
let host: ServicesHost;
let main: ClusterSettings;

beforeAll(async () => {
  network = await HiddenNetwork.start();
  const tls = {
    secureClientPort: 2281,
    secureClientPortAddress: '0.0.0.0',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.keyStore.location': network.file('member.pem', pem.memberPem + pem.memberKey),
    'ssl.trustStore.location': network.file('ca.pem', pem.caPem),
  };
  const admin = {
    'admin.enableServer': true,
    'admin.serverAddress': 'zk2.hidden',
    '4lw.commands.whitelist': 'srvr',
  };
  ({ ensemble } = await hiddenEnsemble(network, {
    kinds: ['zoodeck', 'apache', 'zoodeck'],
    isSteady: true,
    configOf: (id) => (id === 1 ? tls : id === 2 ? admin : {}),
  }));
  bastion = await network.bastion();
  const members = ensemble.members.map(({ host, port }) => ({ host, port }));
  const options = { adminServer: 'http://{host}:8080/commands', sessionTimeoutMs: 30_000 };
  main = { ...cluster('main', [], options), members, ssh: bastion.ssh };
  host = startServices([main]);
});
afterAll(async () => {
  await host?.stop();
  await ensemble?.stop();
  await network?.stop();
});

test('session, four-letter words, AdminServer and recorder share one SSH connection to the members', async () => {
  await expect(once(net.connect(ensemble.member(1).port, '127.0.0.11'), 'connect')).rejects.toThrow(
    'ECONNREFUSED',
  );
  const sources = async () =>
    (await callRoute(getOverview, 'GET', 'main')).body.members.map(
      ({ source }: { source: string }) => source,
    );
  await expect.poll(sources).toEqual(['mntr', 'adminServer', 'mntr']);
  await setRecorder(main, { on: true });
  await expect.poll(() => clusterRecorder(main).isInSync).toBe(true);
  const client = clusterSession(main).use();
  // Together these values are larger than the window of an SSH channel.
  const value = Buffer.alloc(900_000, 'abc');
  for (const path of ['/a', '/b', '/c', '/d']) {
    const { zxid } = await client.create(path, value, openAcl, 'persistent');
    expect((await client.getData(path)).value.data?.equals(value)).toBe(true);
    await expect.poll(() => recordedHistoryOf(main).position).toBeGreaterThanOrEqual(zxid);
  }
  expect(bastion.connections()).toBe(1);
});

test('TLS verifies the member’s host name, not the jump host’s', async () => {
  const own = await network.bastion();
  onTestFinished(own.close);
  const tls = { ca: pem.caPem, cert: pem.clientPem, key: new Secret(pem.clientKey), servername: null };
  const dialer = clusterDialer({ ...main, id: 'secure', ssh: own.ssh, tls });
  const stream = await dialer.connect({ host: 'localhost', port: 2281 }, { withinMs: 60_000 });
  stream.write('ruok');
  expect(String(await once(stream, 'data'))).toBe('imok');
  await expect(
    dialer.connect({ host: 'zk1.hidden', port: 2281 }, { withinMs: 60_000 }),
  ).rejects.toMatchObject({
    code: 'ERR_TLS_CERT_ALTNAME_INVALID',
  });
});

test('the recorder reconnects after the SSH connection is lost', async () => {
  bastion.cut();
  await expect.poll(bastion.connections).toBe(2);
  await expect.poll(() => clusterSession(main).view().state).toBe('connected');
  const { zxid } = await clusterSession(main).use().create('/later', null, openAcl, 'persistent');
  await expect.poll(() => recordedHistoryOf(main).position).toBeGreaterThanOrEqual(zxid);
});

test('reports a jump host that is down, and does not report the members as down', async () => {
  bastion.close();
  const closedAt = Date.now();
  const first = async () => {
    await clusterProber(main).refresh(0);
    return conditionsOf(main)[0]?.text;
  };
  await expect.poll(first).toContain(`The jump host root@127.0.0.1:${bastion.port} refuses connections`);
  expect(
    conditionsOf(main).filter(({ kind }) => ['memberDown', 'noneAnswers', 'outOfReach'].includes(kind)),
  ).toEqual([]);
  const { members, events } = (await callRoute(getOverview, 'GET', 'main')).body;
  expect(members).toMatchObject(members.map(() => ({ role: 'unknown' })));
  expect(events.filter(({ kind, at }: ClusterEvent) => kind === 'memberDown' && at > closedAt)).toEqual([]);
});
