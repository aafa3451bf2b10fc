import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import type { RecorderView } from '@/lib/api/recorder';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { LeaderSearch } from '@/lib/services/history/recorder/leader-search';
import { resolveNames } from '../lib/services/entry/managed-clusters/scene';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices } from '../support/console-host';
import { startApacheEnsemble } from '../support/ensemble';
import { fourLetter } from '../support/four-letter';
import { startMember, type Member, type MemberOptions, type ServerKind } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** The members name no quorum addresses that the console can use, so it looks on the hosts that it was given. */

const view = async ({ id }: ClusterSettings): Promise<RecorderView> =>
  (await callRoute(recorder.GET, 'GET', id)).body;

function startConsole(...clusters: ClusterSettings[]): void {
  const host = startServices(clusters);
  onTestFinished(() => host.stop());
}

async function record(settings: ClusterSettings): Promise<void> {
  await callRoute(recorder.PUT, 'PUT', settings.id, { body: { on: true } });
}

/** Waits until the recorder follows a leader and has a new write. */
async function follows(settings: ClusterSettings, member: Member): Promise<RecorderView> {
  const client = connectTo(member.port);
  const { zxid } = await client.create('/written-', null, openAcl, 'persistentSequential');
  await client.close();
  const seen = await until('the write is recorded', async () => {
    const now = await view(settings);
    return now.state === 'level' && (recordedHistoryOf(settings).position ?? 0n) >= zxid ? now : undefined;
  });
  expect(seen).toMatchObject({ source: 'leader', fault: null });
  return seen;
}

async function leaderOf(members: readonly Member[]): Promise<{ leader: Member; address: string }> {
  const leader = await until('a leader', async () => {
    const replies = await Promise.all(members.map(({ port }) => fourLetter(port, 'srvr')));
    return members[replies.findIndex((reply) => reply.includes('Mode: leader'))];
  });
  return {
    leader,
    address: `127.0.0.1:${/quorumPort=(\d+)/.exec(await fourLetter(leader.port, 'conf'))![1]}`,
  };
}

async function followedOldEnsemble() {
  const ensemble = await startApacheEnsemble(3, { release: 'apache 3.4', isStock: true });
  onTestFinished(() => ensemble.stop());
  const { members } = ensemble;
  const settings = cluster(
    'old',
    members.map(({ port }) => port),
  );
  startConsole(settings);
  return { members, settings, ...(await leaderOf(members)) };
}

test('follows the leader of 3.4, which lists no servers', async () => {
  const { settings, leader, address } = await followedOldEnsemble();
  const offer = await until('the offer', async () => {
    const now = await view(settings);
    return now.addresses.length > 0 ? now : undefined;
  });
  expect(offer).toMatchObject({ state: 'off', source: 'leader', fault: null, addresses: [address] });
  await record(settings);
  expect((await follows(settings, leader)).addresses).toEqual([address]);
});

test('finds the next leader of 3.4 after an election', async () => {
  const { members, settings, leader } = await followedOldEnsemble();
  await record(settings);
  await follows(settings, leader);
  await leader.kill();
  const next = await leaderOf(members.filter((member) => member !== leader));
  expect((await follows(settings, next.leader)).addresses).toEqual([next.address]);
});

/** Starts an ensemble of one. Its server line has `name`, which only Apache's JVM resolves to `address`. */
async function startAlone(
  kind: ServerKind,
  name: string,
  address: string,
  port: number,
  options: MemberOptions,
) {
  const dataDir = await tempDir('alone');
  onTestFinished(() => removeDir(dataDir));
  const hosts = path.join(dataDir, 'hosts');
  await writeFile(hosts, `127.0.0.1 localhost\n${address} ${name}\n`);
  await writeFile(path.join(dataDir, 'myid'), '1\n');
  const line = `${name}:${port}:${(await freePorts(1))[0]}`;
  const config = { initLimit: 10, syncLimit: 5, standaloneEnabled: false, 'server.1': line };
  const flags = kind === 'zoodeck' ? [] : [`-Djdk.net.hosts.file=${hosts}`];
  const member = await startMember(kind, { dataDir, config, flags, ...options });
  onTestFinished(() => member.stop());
  return member;
}

const adminOf = ({ adminPort }: Member) => ({ adminServer: `http://127.0.0.1:${adminPort}/commands` });

test('follows a stock leader with a private name, through the console’s dialer', async () => {
  const [port] = (await freePorts(1)) as [number];
  const member = await startAlone('apache 3.9', 'zoo1.invalid', '127.0.0.1', port, {
    isStock: true,
    admin: true,
  });
  resolveNames({});
  // The recorder of a cluster from the form connects through the console, which enforces the allowed hosts.
  const settings: ClusterSettings = { ...cluster('private', [member.port], adminOf(member)), source: 'form' };
  startConsole(settings);
  await record(settings);
  expect((await follows(settings, member)).addresses).toEqual([`127.0.0.1:${port}`]);
});

test('does not take the quorum port of another ensemble on the listed host', async () => {
  const [port] = (await freePorts(1)) as [number];
  const [open, stock, other] = await Promise.all([
    startAlone('apache 3.9', '127.0.0.2', '127.0.0.2', port, {}),
    startAlone('zoodeck', '127.0.0.3', '127.0.0.3', port, { isStock: true }),
    startAlone('apache 3.9', '127.0.0.1', '127.0.0.1', port, { admin: true }),
  ]);
  // The other ensemble also has the AdminServer's port.
  const clusters = [
    cluster('open', [open.port]),
    cluster('stock', [stock.port], adminOf(other)),
    cluster('other', [other.port]),
  ];
  startConsole(...clusters);
  const found = clusters.map((settings) => {
    const search = new LeaderSearch(settings);
    return until('the end of the search', async () => {
      const address = await search.find([{ host: 'zoo1.invalid', port }], 2_000);
      return address === 'unknown' ? undefined : { address };
    });
  });
  expect(await Promise.all(found)).toEqual([
    { address: null },
    { address: null },
    { address: { host: '127.0.0.1', port } },
  ]);
});
