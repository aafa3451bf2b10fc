import { afterAll, beforeAll, expect, test } from 'vitest';
import * as locksRoute from '@/app/api/clusters/[cluster]/locks/route';
import * as sessionsRoute from '@/app/api/clusters/[cluster]/sessions/route';
import type { Problem } from '@/lib/api/problems';
import type { ZooKeeperClient } from '@/lib/client/client';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { waitedLocks, whyLocksUnchecked } from '@/lib/services/ensemble/locks/lock-monitor';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { originFinders } from '@/lib/services/health/diagnosis/origins/find-origin';
import { withUnnamedClient } from '@/lib/services/health/diagnosis/unnamed-clients';
import { LensSessions } from '@/lib/services/health/lenses/lens-sessions';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';

/** The checks that need lists of sessions say when those are too long, or not allowed. */

const setups = {
  small: { words: '*', ephemerals: 1, nameBytes: 10 },
  large: { words: '*', ephemerals: 13_000, nameBytes: 10 },
  stock: { words: 'srvr', ephemerals: 1, nameBytes: 10 },
  uncounted: { words: 'srvr,cons,dump', ephemerals: 500, nameBytes: 3_000 },
};
const started: {
  readonly dir: string;
  readonly server: InProcessServer;
  readonly client: ZooKeeperClient;
}[] = [];
let host: ServicesHost;

beforeAll(async () => {
  for (const { words, ephemerals, nameBytes } of Object.values(setups)) {
    const dir = await tempDir('checks-off');
    const server = await startInProcess(dir, { '4lw.commands.whitelist': words });
    const client = connectTo(server.port);
    started.push({ dir, server, client });
    const paths = Array.from(
      { length: ephemerals - 1 },
      (_, index) => `/urls/${index}${'u'.repeat(nameBytes)}`,
    );
    await plant(
      client,
      Object.fromEntries([...paths, '/job/lock-0000000001'].map((path) => [path, { owner: 1n }])),
    );
  }
  host = startServices(Object.keys(setups).map((id, index) => cluster(id, [started[index]!.server.port])));
  for (const id of Object.keys(setups)) await clusterProber(findCluster(id)).refresh(0);
});
afterAll(async () => {
  await host?.stop();
  for (const { dir, server, client } of started) {
    client.close();
    await server.close();
    await removeDir(dir);
  }
});

const tooMany =
  /^listing \d+ connections? and 13,000 ephemeral znodes takes about 1,016 KiB, and the limit is 195 KiB$/;
const problemOf = (kind: Problem['kind']): Problem => ({
  kind,
  tone: 'warn',
  member: null,
  since: 0,
  value: 1,
  against: null,
  isCertain: true,
});
const checksOff = async (id: string) => (await callRoute(sessionsRoute.GET, 'GET', id)).body.checksOff;

async function whyHoldersOff(id: string): Promise<string | undefined> {
  const sessions = new LensSessions(findCluster(id));
  await sessions.read(Date.now());
  return sessions.whyOff?.en;
}

function whyLockUnchecked(id: string, path: string): string | undefined {
  waitedLocks(findCluster(id), Date.now());
  return whyLocksUnchecked(findCluster(id), path)?.en;
}

test('no check is off on a small cluster that allows the words', async () => {
  expect(whyLocksUnchecked(findCluster('small'))).not.toBe(null);
  await expect.poll(() => whyLockUnchecked('small', '/any')).toBeUndefined();
  expect(await whyHoldersOff('small')).toBeUndefined();
  expect(await checksOff('small')).toBeUndefined();
});

test('with many ephemerals, only opened locks are checked, and the reason has the value and the limit', async () => {
  await callRoute(locksRoute.GET, 'GET', 'large', { query: { path: '/job' } });
  await expect.poll(() => whyLockUnchecked('large', '/job')).toBeUndefined();
  expect(whyLockUnchecked('large', '/other')).toMatch(tooMany);
  expect(await whyHoldersOff('large')).toMatch(tooMany);
  expect((await checksOff('large'))?.locks?.en).toMatch(tooMany);
});

test('with many ephemerals, the connections still name a client, without a dump', async () => {
  const large = findCluster('large');
  const problem = problemOf('moreConnections');
  expect((await originFinders.connections(large, problem)).client).toMatchObject({ address: '127.0.0.1' });
  expect(clusterSessions(large).current()).toBe(null);
  expect(withUnnamedClient(large, problemOf('breakingConnections')).whyNoClient).toBeUndefined();
  expect(withUnnamedClient(large, problemOf('moreEphemerals')).whyNoClient?.en).toMatch(
    /13,000 ephemeral znodes .* the limit is 977 KiB$/,
  );
});

test('members that allow only srvr are named as the reason', async () => {
  const refused = 'the members do not allow the four-letter word';
  expect(await whyHoldersOff('stock')).toBe(`${refused} cons`);
  await expect.poll(() => whyLockUnchecked('stock', '/job')).toBe(`${refused} dump`);
  expect((await checksOff('stock'))?.locks?.en).toBe(`${refused} dump`);
  expect(withUnnamedClient(findCluster('stock'), problemOf('breakingConnections')).whyNoClient?.en).toBe(
    `${refused} cons`,
  );
});

test('without mntr, the size of the first dump turns the checks off', async () => {
  expect(await checksOff('uncounted')).toBeUndefined();
  await whyHoldersOff('uncounted');
  expect((await checksOff('uncounted'))?.locks?.en).toBe(
    'the last list of the sessions had 1.4 MiB, and the limit is 195 KiB',
  );
});
