import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { runCommand } from '@/lib/services/ensemble/commands/run-command';
import { listLocks } from '@/lib/services/ensemble/locks/lock-list';
import { readMembers } from '@/lib/services/ensemble/members-view/members';
import { clusterConnections } from '@/lib/services/ensemble/sessions/session-reading';
import { readSession, readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { readWatches, watchersOf } from '@/lib/services/ensemble/sessions/watches';
import { readClient } from '@/lib/services/health/clients/client';
import { LensSessions } from '@/lib/services/health/lenses/lens-sessions';
import { inspect } from '@/server/tools/recover/inspect';
import { cluster, startServices } from '../support/console-host';
import { startApacheEnsemble } from '../support/ensemble';
import { HostClient } from '../support/host-client';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { startEnsemble } from '../support/test-ensemble';

/** Tests that the console does not take what it could not read from real members for nothing. */

function serve(...clusters: ClusterSettings[]): void {
  const host = startServices(clusters);
  onTestFinished(() => host.stop());
}

/** Opens a session that holds a lock and watches its parent. */
async function holderAt(port: number): Promise<string> {
  const client = otherClient(port, 30_000);
  onTestFinished(() => client.close());
  await client.create('/lock', null, openAcl, 'persistent');
  await client.create('/lock/lock-', null, openAcl, 'ephemeralSequential');
  await client.getData('/lock', true);
  return formatSessionId(client.getSessionId().readBigInt64BE());
}

async function seenBy(settings: ClusterSettings, session: string) {
  const watches = (await readWatches(settings, '')).reading!;
  const { coverage, sessions } = (await readSessions(settings)).reading!;
  const row = sessions.find(({ id }) => id === session)!;
  const lens = new LensSessions(settings);
  await lens.read(Date.now());
  return {
    lens: lens.isConnected(BigInt(session)),
    coverage: [coverage, watches.coverage, watchersOf(settings, '/lock').coverage],
    isWhole: (await clusterConnections(settings).fresh(Date.now())).isWhole,
    state: [row.state, (await readClient(settings, { session }, 'en')).sessions[0]!.state],
    holder: (await listLocks(settings)).locks[0]!.holder.client,
    watches: [row.watches, readSession(settings, session).watches?.total ?? null],
    disconnected: sessions.filter(({ state }) => state === 'disconnected').length,
  };
}

test.each([
  ['apache', 'unlisted'],
  // It does not report its servers, so only the leader's count shows the observer.
  ['apache 3.4', 'unverified'],
] as const)('%s: a client of an unlisted observer is unknown, not disconnected', async (kind, gap) => {
  const ensemble = await startEnsemble({
    kinds: [kind, kind, kind],
    observers: [3],
    isSteady: true,
    tickMs: 2_000,
  });
  const ports = ensemble.members.map(({ port }) => port);
  const all = cluster('all', ports);
  const voters = cluster('voters', ports.slice(0, 2));
  const one = cluster('one', ports.slice(0, 1));
  serve(all, voters, one);
  const session = await holderAt(ports[2]!);
  (await HostClient.open(ports[0]!, '127.0.0.1')).drop();
  expect(await seenBy(all, session)).toEqual({
    coverage: ['complete', 'complete', 'complete'],
    lens: true,
    isWhole: true,
    state: ['connected', 'connected'],
    holder: 'live',
    watches: [1, 1],
    disconnected: 1,
  });
  // A member of an ensemble has peers, even if it does not report them.
  for (const [settings, why] of [
    [voters, gap],
    [one, 'unlisted'],
  ] as const)
    expect(await seenBy(settings, session)).toEqual({
      coverage: [why, why, why],
      lens: null,
      isWhole: false,
      state: ['unknown', 'unknown'],
      holder: null,
      watches: [null, null],
      disconnected: 0,
    });
});

test('stock 3.4 refuses to list watches, so a session has an unknown number', async () => {
  const member = await startMember('apache 3.4', { isStock: true });
  onTestFinished(() => member.stop());
  const settings = cluster('stock', [member.port]);
  serve(settings);
  expect(await seenBy(settings, await holderAt(member.port))).toMatchObject({
    coverage: ['complete', 'none', 'none'],
    holder: 'live',
    watches: [null, null],
  });
});

test('3.4 lacks dirs and digests, and its folders are healthy without a snapshot', async () => {
  const ensemble = await startApacheEnsemble(3, { release: 'apache 3.4', isStock: true });
  onTestFinished(() => ensemble.stop());
  const { members } = ensemble;
  const settings = cluster(
    'old',
    members.map(({ port }) => port),
  );
  serve(settings);
  await clusterProber(settings).refresh(0);
  const member = members[0]!.address;
  await expect(runCommand(settings, { member, word: 'dirs' })).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: `dirs needs ZooKeeper 3.5.1 or later, and ${member} runs 3.4.10.`,
  });
  expect((await readMembers(settings)).digests).toMatchObject({ why: 'unsupported', enableWith: null });
  const client = otherClient(members[0]!.port);
  await client.create('/a', null, openAcl, 'persistent');
  await client.close();
  await Promise.all(members.map((one) => one.halt()));
  const folders = members.map(({ dataDir }) => dataDir);
  const hasSnapshot = (folder: string) =>
    readdirSync(path.join(folder, 'version-2')).some((name) => name.startsWith('snapshot'));
  expect(folders.some((folder) => !hasSnapshot(folder))).toBe(true);
  expect(await inspect(folders)).toMatchObject({
    action: 'start',
    members: folders.map(() => ({ loads: true, faults: [] })),
  });
});

test('3.5 has dirs, but no digests', async () => {
  const { address: member, port, stop } = await startMember('apache 3.5');
  onTestFinished(stop);
  const settings = cluster('old', [port]);
  serve(settings);
  await clusterProber(settings).refresh(0);
  expect((await runCommand(settings, { member, word: 'dirs' })).raw).toContain('datadir_size');
  await expect(runCommand(settings, { member, word: 'hash' })).rejects.toThrow(
    'hash needs ZooKeeper 3.6.0 or later',
  );
});
