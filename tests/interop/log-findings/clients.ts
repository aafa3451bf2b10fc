import { expect, onTestFinished } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { connectRequest, connectResponse, saslRequest } from '@/lib/protocol/proto';
import { limitsText, noLimits } from '@/lib/protocol/quota';
import { handshake, request } from '../../support/client-frames';
import type { EnsembleMember } from '../../support/ensemble-members';
import { HostClient } from '../../support/host-client';
import { serverJaasText } from '../../support/jaas';
import { freePort } from '../../support/ports';
import { memberStore, quorumCa } from '../../support/quorum-certificates';
import { RawConnection } from '../../support/raw-connection';
import { createSlowDisk } from '../../support/slow-disk';
import { until } from '../../support/wait';
import { connected, finds, logs, type Events } from './scene';

/** Events on a standalone server that keeps running. */

const saslProvider = { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' };

async function dial(port: number): Promise<RawConnection> {
  const connection = await RawConnection.open(port);
  onTestFinished(() => connection.destroy());
  return connection;
}

async function session({ port }: EnsembleMember, sessionId = 0n, passwd: Buffer = Buffer.alloc(16)) {
  const connection = await dial(port);
  connection.send(
    connectRequest.encode({ protocolVersion: 0, lastZxidSeen: 0n, timeOut: 1, sessionId, passwd }),
  );
  return connectResponse.decode((await connection.next())!);
}

/** Apache counts a connection some time after it accepts it, so a burst can pass a limit. */
async function dialUntil(member: EnsembleMember, phrase: string): Promise<void> {
  await until(phrase, async () => {
    (await dial(member.port)).write(handshake);
    return member.output().includes(phrase) || undefined;
  });
}

export const clientEvents: Events = {
  async 'a standalone server that purges and pauses'(scene) {
    const config = { 'autopurge.purgeInterval': 1, 'jvm.pause.monitor': true };
    const member = (await scene.serving(1, { config })).member(1);
    await finds(member, 'standalone', 'Reading configuration from: ');
    await finds(member, 'purge');
    await finds(member, 'purgeCompleted');
    member.suspend();
    const endMs = performance.now() + 2_000;
    await until('the pause has lasted', () => performance.now() > endMs || undefined);
    member.resume();
    await finds(member, 'jvmPause');
  },
  async 'a large request, and HTTP on the client port'(scene) {
    const member = (await scene.serving(1)).member(1);
    (await dial(member.port)).write(Buffer.from('0016e360', 'hex'));
    await finds(member, 'largeRequest', 'Len error', 'length of 1500000', 'jute.maxbuffer=1048575');
    (await dial(member.port)).write(Buffer.from('GET / HTTP/1.1\r\n\r\n'));
    await logs(member, 'length of 1195725856');
  },
  async 'too many connections from one host'(scene) {
    const member = (await scene.serving(1, { config: { maxClientCnxns: 3 } })).member(1);
    await dialUntil(member, 'Too many connections from /127.0.0.1 - max is 3');
    await finds(member, 'connectionLimit');
  },
  async 'too many connections in all'(scene) {
    const member = (await scene.serving(1, { properties: ['-Dzookeeper.maxCnxns=3'] })).member(1);
    await dialUntil(member, 'Too many connections max allowed is 3');
    await finds(member, 'totalLimit');
  },
  async 'too many open files'(scene) {
    const wrap = (): string[] => ['prlimit', '--nofile=150:150'];
    const ensemble = await scene.serving(1, { wrap });
    // Apache loads the classes for a session from files.
    await connected(ensemble);
    await Promise.all(Array.from({ length: 20 }, () => dialUntil(ensemble.member(1), 'Too many open files')));
    await finds(ensemble.member(1), 'openFiles');
  },
  async 'a session that expires, and its client that returns'(scene) {
    const member = (await scene.serving(1)).member(1);
    const { sessionId, passwd } = await session(member);
    const id = `0x${sessionId.toString(16)}`;
    await finds(member, 'sessionExpired', `Expiring session ${id}, timeout of 1000ms exceeded`);
    expect((await session(member, sessionId, passwd!)).sessionId).toBe(0n);
    await logs(member, `Invalid session ${id} for client /127.0.0.1:`, 'probably expired');
  },
  async 'refused sessions'(scene) {
    const properties = [
      '-Dzookeeper.sessionRequireClientSASLAuth=true',
      '-Dzookeeper.connection_throttle_tokens=3',
      '-Dzookeeper.connection_throttle_fill_time=1000000',
    ];
    const member = (await scene.serving(1, { properties, config: saslProvider })).member(1);
    const open = (zxid = 0n): Promise<HostClient> => HostClient.open(member.port, '127.0.0.1', zxid);
    await expect(open(99n)).rejects.toThrow('ended the connection');
    await finds(member, 'clientAhead', 'Refusing session');
    await (await open()).read('/');
    await finds(member, 'loginRequired', 'expected authentication scheme [sasl]');
    await (await open()).logInWrongly();
    await finds(member, 'loginRefused', 'No authentication provider for scheme: unknown');
    await expect(open()).rejects.toThrow('ended the connection');
    await finds(member, 'throttled', 'Connection throttle rejected');
  },
  async 'a failed SASL login'(scene) {
    const file = scene.file('jaas.conf', serverJaasText({ ann: 'secret' }));
    const properties = [`-Djava.security.auth.login.config=${file}`, '-Dzookeeper.fips-mode=false'];
    const member = (await scene.serving(1, { properties, config: saslProvider })).member(1);
    const connection = await dial(member.port);
    connection.write(handshake);
    for (const token of ['', 'username="ann"']) {
      await connection.next();
      connection.write(request(1, ops.sasl.code, saslRequest.encode({ token: Buffer.from(token) })));
    }
    await finds(member, 'loginRefused', 'failed to SASL authenticate', 'SaslException');
  },
  async 'a client without TLS on the secure port'(scene) {
    const port = await freePort();
    const config = {
      secureClientPort: port,
      secureClientPortAddress: '127.0.0.1',
      serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
      'ssl.keyStore.location': scene.file('member.pem', memberStore),
      'ssl.trustStore.location': scene.file('ca.pem', quorumCa),
    };
    const member = (await scene.serving(1, { config })).member(1);
    (await until('the port is open', () => dial(port))).write(handshake);
    await finds(member, 'clientTls', 'Unsuccessful handshake with session 0x0', 'NotSslRecordException');
    await RawConnection.open(port, '127.0.0.1', 10_000, { rejectUnauthorized: false }).then(
      (connection) => connection.next(),
      () => null,
    );
    await logs(member, 'SSLHandshakeException');
  },
  async 'exceeded quotas'(scene) {
    const ensemble = await scene.serving(1, { properties: ['-Dzookeeper.enforceQuota=true'] });
    const client = await connected(ensemble);
    const create = (znode: string, text = ''): Promise<unknown> =>
      client.create(znode, Buffer.from(text), openAcl, 'persistent');
    await create('/app');
    await create('/zookeeper/quota/app');
    await create(
      '/zookeeper/quota/app/zookeeper_limits',
      limitsText({ ...noLimits, count: 1, bytesHard: 3 }),
    );
    await create('/zookeeper/quota/app/zookeeper_stats', 'count=0,bytes=0');
    await create('/app/child');
    await finds(ensemble.member(1), 'quota', 'Quota exceeded: /app [current count=2, softCountLimit=1]');
    await expect(client.setData('/app', Buffer.from('large'), -1)).rejects.toThrow(/quota/i);
    await logs(ensemble.member(1), 'Quota exceeded: /app [current bytes=5, hardByteLimit=3]');
  },
  async 'a slow disk'(scene) {
    const disk = await createSlowDisk();
    onTestFinished(() => disk.remove());
    const ensemble = await scene.serving(1, { env: disk.env });
    const client = await connected(ensemble);
    await disk.setDelay(1_200);
    await client.create('/slow', null, openAcl, 'persistent');
    await finds(ensemble.member(1), 'slowDisk', 'fsync-ing the write ahead log in SyncThread:0 took ');
  },
};
