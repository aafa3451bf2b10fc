import fs from 'node:fs';
import net from 'node:net';
import { onTestFinished } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ZooKeeperClient } from '@/lib/client/client';
import { startChild } from '../../support/child';
import type { EnsembleMember, MixedEnsemble } from '../../support/ensemble-members';
import { jaasText } from '../../support/jaas';
import { freePort } from '../../support/ports';
import { memberStore, quorumCa, strangerStore } from '../../support/quorum-certificates';
import { createSlowDisk } from '../../support/slow-disk';
import { until } from '../../support/wait';
import { connected, filesOf, finds, logs, type Events } from './scene';

/** Events between the members of an ensemble. */

/** Its first part is too long for DNS, so no name server is asked. */
const unknownHost = `${'x'.repeat(64)}.invalid`;

/** Makes a port drop new connections, like a firewall: its listener accepts nothing, and its backlog is full. */
async function silence(port: number): Promise<void> {
  const script = `require('net').createServer().listen({ port: ${port}, host: '127.0.0.1', backlog: 1 }, () => {
    require('fs').writeSync(1, 'listening');
    process.kill(process.pid, 'SIGSTOP');
  })`;
  const child = startChild(process.execPath, ['-e', script]);
  onTestFinished(async () => void (await child.kill()));
  await until('it listens', () => child.output().includes('listening') || undefined);
  for (let count = 0; count < 2; count += 1) {
    const socket = net.connect(port, '127.0.0.1').on('error', () => {});
    onTestFinished(() => void socket.destroy());
    await new Promise((resolve) => socket.once('connect', resolve));
  }
}

/** Starts members 1 and 3, so that 3 leads. */
async function startTwo(
  ensemble: MixedEnsemble,
): Promise<[follower: EnsembleMember, leader: EnsembleMember]> {
  await Promise.all([1, 3].map((id) => ensemble.member(id).start()));
  return [ensemble.member(1), ensemble.member(3)];
}

const channelTo = ({ id, peerPorts }: EnsembleMember): string =>
  `Cannot open channel to ${id} at election address /127.0.0.1:${peerPorts.election}`;

export const memberEvents: Events = {
  async 'election ports that refuse, do not answer, or have no address'(scene) {
    const nameOf = (id: number): string => (id === 4 ? unknownHost : '127.0.0.1');
    const ensemble = await scene.prepare(4, { nameOf, properties: ['-Dzookeeper.cnxTimeout=500'] });
    const member = ensemble.member(1);
    await silence(ensemble.member(3).peerPorts.election);
    await member.start();
    await finds(member, 'peerRefuses', channelTo(ensemble.member(2)), 'Connection refused', 'LOOKING');
    await finds(member, 'peerUnreachable', channelTo(ensemble.member(3)), 'Connect timed out');
    await finds(
      member,
      'unknownHost',
      'Cannot open channel to 4 at election address',
      'UnknownHostException',
    );
  },
  async 'a server line that points at the member itself'(scene) {
    const member = (await scene.prepare(3)).member(1);
    member.change({ 'server.2': `localhost:${await freePort()}:${member.peerPorts.election}` });
    await member.start();
    await finds(member, 'sameId');
  },
  async 'a quorum port that cannot be reached'(scene) {
    const ensemble = await scene.prepare(3, { config: { initLimit: 4 } });
    const port = await freePort();
    ensemble.member(1).change({ 'server.3': `127.0.0.1:${port}:${ensemble.member(3).peerPorts.election}` });
    const [follower, leader] = await startTwo(ensemble);
    await finds(follower, 'lostLeader', `Failed connect to /127.0.0.1:${port}`, 'Connection refused');
    await finds(leader, 'syncTimeout', 'Timeout while waiting for epoch from quorum');
  },
  async 'a follower that dies'(scene) {
    const ensemble = await scene.prepare(3, { isSteady: true });
    const [follower, leader] = await startTwo(ensemble);
    await ensemble.allServing();
    await finds(leader, 'learnerSync', 'Peer state changed: leading - broadcast');
    await finds(leader, 'sentDiff');
    await finds(follower, 'diffSync', 'Peer state changed: following - broadcast');
    await follower.kill();
    await finds(leader, 'lostLearner', '******* GOODBYE /127.0.0.1:');
    await finds(leader, 'lostFollowers', 'Not sufficient followers synced');
  },
  async 'a follower whose disk hangs'(scene) {
    const disk = await createSlowDisk();
    onTestFinished(() => disk.remove());
    const variables = Object.entries(disk.env).map((pair) => pair.join('='));
    const ensemble = await scene.prepare(3, { wrap: (id) => (id === 2 ? ['env', ...variables] : []) });
    const [, leader] = await startTwo(ensemble);
    await ensemble.allServing();
    await ensemble.member(2).start();
    await ensemble.allServing();
    const client = await connected(ensemble, [3]);
    await disk.setDelay(Infinity);
    await client.create('/waiting', null, openAcl, 'persistent');
    await finds(leader, 'slowFollower', 'Closing connection to peer due to transaction timeout');
    await disk.setDelay(0);
  },
  async 'a member that has accepted a later epoch'(scene) {
    const ensemble = await scene.serving(3, { isSteady: true });
    const leader = await ensemble.leader();
    const member = ensemble.members.find((one) => one !== leader)!;
    await member.kill();
    fs.writeFileSync(filesOf(member, 'acceptedEpoch')[0]!, '90');
    await member.start();
    await finds(member, 'newerEpoch', 'is less than accepted epoch, 90');
  },
  async 'a forwarded request above the jute.maxbuffer of the leader'(scene) {
    const large = ['env', 'JAVA_TOOL_OPTIONS=-Djute.maxbuffer=5000000'];
    const ensemble = await scene.prepare(3, { isSteady: true, wrap: (id) => (id === 1 ? large : []) });
    const [follower, leader] = await startTwo(ensemble);
    await ensemble.allServing();
    const connection = { members: [{ host: follower.host, port: follower.port }], chroot: '' };
    const client = new ZooKeeperClient({ connection, sessionTimeoutMs: 10_000, requestBytesMax: 5_000_000 });
    client.connect();
    onTestFinished(() => client.close());
    await until('it answers', () => client.exists('/'));
    const written = client.create('/large', Buffer.alloc(3_000_000), openAcl, 'persistent').catch(() => null);
    await finds(leader, 'largeTransaction', 'Unreasonable length = 3000');
    await written;
  },
  async 'members with different passwords'(scene) {
    const config = {
      'quorum.auth.enableSasl': true,
      'quorum.auth.learnerRequireSasl': true,
      'quorum.auth.serverRequireSasl': true,
    };
    const wrap = (id: number): string[] => {
      const file = scene.file(`jaas${id}.conf`, jaasText('member', `secret${id}`));
      return ['env', `JAVA_TOOL_OPTIONS=-Djava.security.auth.login.config=${file}`];
    };
    const properties = ['-Dzookeeper.fips-mode=false'];
    for (const member of await startTwo(await scene.prepare(3, { config, wrap, properties })))
      await finds(member, 'peerAuth', 'Failed to authenticate using SASL', 'SaslException');
  },
  async 'a member whose certificate is not trusted'(scene) {
    const configOf = (id: number) => ({
      sslQuorum: true,
      'ssl.quorum.hostnameVerification': false,
      'ssl.quorum.keyStore.location': scene.file(`key${id}.pem`, id === 3 ? strangerStore : memberStore),
      'ssl.quorum.trustStore.location': scene.file('ca.pem', quorumCa),
    });
    const [member, stranger] = await startTwo(await scene.prepare(3, { configOf }));
    await finds(member, 'peerAuth', 'SSLHandshakeException');
    await logs(member, channelTo(stranger));
  },
};
