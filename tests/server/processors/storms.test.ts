import { describe, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { createFlags, eventTypes } from '@/lib/protocol/proto';
import { Backlogs } from '@/server/net/backlogs';
import { LearnerPath } from '@/server/processors/learner-path';
import { sessionPassword } from '@/server/session/session-password';
import { WatchTable } from '@/server/tree/watch-manager';
import type { LeaderHost } from '@/server/zab/contract';
import { LearnerRequests } from '@/server/zab/learner-requests';
import { Outbox } from '@/server/zab/outbox';
import { revalidatedBytes } from '@/server/zab/quorum-packet';
import { Upstream } from '@/server/zab/upstream';
import { Random } from '@/tests/sim/random';
import { expectLinear } from '@/tests/support/work';
import { Stage } from './stage';

const range = (count: number): number[] => [...Array(count).keys()];
const { ephemeral: flags } = createFlags;

function withSessions(count: number) {
  const stage = new Stage({ znodesMax: Infinity });
  const clients = range(count).map(() => stage.session());
  for (const [at, client] of clients.entries()) client.create(`/instance-${at}`, { flags });
  stage.log.sync();
  return { stage, clients };
}

function finishExpiry({ pipeline, log, nowMs }: Stage): void {
  while (pipeline.outstanding > 0) {
    log.sync();
    pipeline.continueExpiry(nowMs);
  }
}

describe('the work grows linearly', () => {
  test.each(['expire', 'close'])('when sessions %s together', (how) =>
    expectLinear(50, (size) => {
      const { stage, clients } = withSessions(size);
      return () => {
        if (how === 'expire') stage.advance(60_000);
        else for (const client of clients) client.send('closeSession');
        finishExpiry(stage);
        expect(stage.database.tree.ephemeralsCount).toBe(0);
      };
    }),
  );

  test('when clients reconnect to a follower, and half of them give up', () =>
    expectLinear(50, (size) => {
      const stage = new Stage();
      const { pipeline } = stage;
      const upstream = new Upstream(new Outbox());
      const revalidate = (id: bigint, timeoutMs: number): void =>
        upstream.revalidate(id, timeoutMs, (isValid, nowMs) => pipeline.revalidated(id, isValid, nowMs));
      pipeline.serve(new LearnerPath({ request() {}, sync() {}, revalidate }, pipeline));
      const all = range(size).map((at) => ({ sessionId: BigInt(at + 1), one: stage.client() }));
      return () => {
        for (const { sessionId, one } of all) one.connect({ sessionId, passwd: sessionPassword(sessionId) });
        for (const { one } of all.slice(size / 2)) one.drop('it gave up');
        for (const { sessionId } of all) upstream.revalidated(revalidatedBytes(sessionId, true), 0);
        expect(all.filter(({ one }) => one.client.phase === 'open')).toHaveLength(size / 2);
      };
    }));

  test('when syncs wait for one commit', () =>
    expectLinear(100, (size) => () => {
      const done = new Set();
      const host = { syncDone: (tag: unknown) => void done.add(tag) } as unknown as LeaderHost;
      const requests = new LearnerRequests({ host, lastProposed: 1n, outstanding: 1, flush() {} });
      for (const tag of range(size)) requests.sync(tag, 0);
      requests.committed(1n, 0);
      expect(done.size).toBe(size);
    }));

  test('when children change below a znode with many watchers, while a recursive watch exists', () =>
    expectLinear(100, (size) => () => {
      const table = new WatchTable();
      let events = 0;
      const watcher = () => ({ notify: () => void (events += 1) });
      table.add('/app', watcher(), 'persistentRecursive');
      for (const one of range(size).map(watcher)) table.add('/app', one);
      for (const at of range(size))
        table.trigger(`/app/${at}`, eventTypes.NodeCreated, openAcl, { zxidHigh: 0, zxidLow: at });
      expect(events).toBe(size);
    }));

  test('when slow readers exceed the limit for unread output', () =>
    expectLinear(200, (size) => () => {
      const backlogs = new Backlogs(size / 2);
      let dropped = 0;
      for (let at = 0; at < size; at += 1) backlogs.note({ unsent: 1, drop: () => void (dropped += 1) }, 1);
      expect(dropped / size).toBeCloseTo(0.5, 1);
    }));
});

test('a write does not wait for all expired sessions, and a session that returns in time survives', () => {
  const { stage, clients } = withSessions(1_000);
  stage.advance(60_000);
  const late = clients.at(-1)!;
  late.create('/late');
  expect(late.answer().err).toBe(0);
  expect(stage.database.sessions.size).toBeGreaterThan(700);
  stage.advance(2_000);
  finishExpiry(stage);
  expect([...stage.database.sessions.all()]).toEqual([late.client.session]);
});

test('a request that waits for its turn keeps its session alive', () => {
  const { stage, clients } = withSessions(2);
  stage.pipeline.heardFrom(clients[0]!.client, stage.nowMs + 59_000);
  stage.advance(60_000);
  finishExpiry(stage);
  expect([...stage.database.sessions.all()]).toEqual([clients[0]!.client.session]);
});

test('a follower reports the last activity of a client that has disconnected since', () => {
  const { stage, clients } = withSessions(2);
  const reported = (): bigint[] => [...stage.pipeline.takeTouched()].map(([sessionId]) => sessionId);
  reported();
  clients[0]!.send('ping');
  for (const client of clients) client.drop('it left');
  expect([reported(), reported()]).toEqual([[clients[0]!.client.session!.sessionId], []]);
});

test.each([1, 2, 3])(
  'a close removes exactly its own ephemerals, whatever is outstanding (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const { stage, clients } = withSessions(60);
    const owners = new Map(clients.map((client, at) => [`/instance-${at}`, client]));
    stage.database.onDigestMismatch = () => expect.unreachable('the digests differ');
    while (clients.length > 3) {
      const at = random.int(0, 2);
      const path = `/lock-${random.int(0, 5)}`;
      const client = clients[at]!;
      if (random.chance(0.1)) {
        clients.splice(at, 1)[0]!.send('closeSession');
        for (const [owned, owner] of owners) if (owner === client) owners.delete(owned);
      } else if (random.chance(0.2)) {
        client.multi([
          { op: 'create', path, data: null, acl: [...openAcl], flags },
          { op: 'check', path: '/missing', version: 0 },
        ]);
      } else if (owners.delete(path)) client.delete(path);
      else {
        client.create(path, { flags });
        owners.set(path, client);
      }
      if (!random.chance(0.1)) continue;
      stage.log.sync();
      const left = [...stage.database.tree.ephemeralOwners().values()].flatMap((paths) => [...paths]);
      expect(left.sort()).toEqual([...owners.keys()].sort());
    }
  },
);

test('the watches of a closed connection go in steps, while changes still fire those of others', () => {
  const stage = new Stage();
  const gone = stage.session();
  const other = stage.session();
  const cleanups: IterableIterator<void>[] = [];
  stage.pipeline.runCleanup = (steps) => void cleanups.push(steps);
  for (const at of range(1_000)) gone.read('exists', `/${at}`, true);
  other.read('exists', '/999', true);
  gone.take();
  gone.drop('it left');
  cleanups[0]!.next();
  const { dataWatches } = stage.database.tree;
  expect(dataWatches.size).toBeGreaterThan(700);
  other.create('/999');
  stage.log.sync();
  for (const steps of cleanups) Array.from(steps);
  expect(other.takeOrder()).toContain('NodeCreated /999');
  expect([gone.take(), dataWatches.size, dataWatches.pathCount, dataWatches.watcherCount]).toEqual([
    [],
    0,
    0,
    0,
  ]);
});
