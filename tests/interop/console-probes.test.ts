import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dialerOf } from '@/lib/client/transports';
import { openAcl } from '@/lib/protocol/data';
import { connectRequest } from '@/lib/protocol/proto';
import { adminTarget } from '@/lib/services/core/probes/sources/admin-server';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import { readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { readWatches } from '@/lib/services/ensemble/sessions/watches';
import { cluster, startServices } from '../support/console-host';
import { startMember, type Member, useNewestApache } from '../support/member';
import { RawConnection } from '../support/raw-connection';
import { releases } from '../support/releases.ts';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

useNewestApache();

/** Tests what the console reports about a real member that has problems. */
let member: Member;
const sessions: RawConnection[] = [];
beforeAll(async () => {
  member = await startMember('apache', { config: { maxClientCnxns: 3 } });
});
afterAll(async () => {
  for (const session of sessions) session.destroy();
  await member.stop();
});

function probe() {
  const target = { host: '127.0.0.1', port: member.port };
  return probeMember({
    member: target,
    dialer: dialerOf({}),
    adminServer: null,
    metricsProvider: null,
    holdsSession: false,
  });
}

/** A connection is certain to be counted once the member has answered its handshake. */
async function holdConnection(): Promise<true | undefined> {
  const session = await RawConnection.open(member.port);
  const handshake = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 30_000, sessionId: 0n, passwd: null };
  session.send(connectRequest.encode(handshake));
  if ((await session.next()) === null) return undefined;
  sessions.push(session);
  return true;
}

test('a hung member is down, and is up again after it resumes', async () => {
  expect(await probe()).toMatchObject({ up: true, source: 'mntr', product: 'apache' });
  process.kill(member.child.pid, 'SIGSTOP');
  try {
    const hung = await probe();
    expect(hung).toMatchObject({ up: false, role: 'down' });
    expect(hung.fault).toContain('did not answer within 2000 ms');
  } finally {
    process.kill(member.child.pid, 'SIGCONT');
  }
  await until('it is up again', async () => ((await probe()).up ? true : undefined));
});

test('a member at maxClientCnxns is up, and the probe reports why it cannot be read', async () => {
  while (sessions.length < 3) await until('a session holds a connection', holdConnection);
  const reported = await probe();
  expect(reported).toMatchObject({ up: true, role: 'unknown', source: 'client' });
  expect(reported.fault).toContain('maxClientCnxns');
});

test('reads roles, metrics, connections and watches from members of three releases', async () => {
  const ensemble = await startEnsemble({ kinds: ['apache 3.8.0', 'apache 3.8', 'apache 3.9'] });
  const ports = ensemble.members.map(({ port }) => port);
  const settings = cluster('releases', ports);
  const services = startServices([settings]);
  onTestFinished(() => services.stop());
  for (const { id } of ensemble.members) {
    const client = ensemble.client([id]);
    await client.create(`/of-${id}`, null, openAcl, 'ephemeral');
    await client.getData(`/of-${id}`, true);
  }
  const readings = settings.members.map((one) =>
    probeMember({ ...adminTarget(settings, one), metricsProvider: null, holdsSession: false }),
  );
  const known = { up: true, product: 'apache', fault: null, blindSpots: [], watches: 1, ephemerals: 3 };
  expect(await Promise.all(readings)).toMatchObject([
    { ...known, version: '3.8.0', role: 'follower', source: 'mntr' },
    { ...known, version: releases['ZooKeeper 3.8'], role: 'follower', source: 'mntr' },
    { ...known, version: releases['ZooKeeper 3.9'], role: 'leader', source: 'mntr' },
  ]);
  const { reading: sessions } = await readSessions(settings);
  const holders = sessions!.sessions.filter(({ ephemerals }) => ephemerals === 1);
  expect(holders.map(({ member: at }) => at).sort()).toEqual(ports.map((port) => `127.0.0.1:${port}`).sort());
  const { reading: watches } = await readWatches(settings, 'of-');
  expect(watches!.byPath.map(({ path, watchers }) => [path, watchers])).toEqual([
    ['/of-1', 1],
    ['/of-2', 1],
    ['/of-3', 1],
  ]);
});
