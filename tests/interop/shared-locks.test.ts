import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { Lock, type LockOptions } from '@/lib/recipes/lock';
import { Semaphore } from '@/lib/recipes/semaphore';
import { ensurePath } from '@/lib/recipes/waiting';
import { runToEnd, startChild } from '../support/child';
import { connectTo } from '../support/connect';
import {
  curatorClassPath,
  root,
  startMember,
  type Member,
  type MemberKind,
  useNewestApache,
} from '../support/member';
import { runKazoo } from '../support/python';
import { until } from '../support/wait';

useNewestApache();

/**
 * Our locks compete with kazoo's and Curator's on the same paths. Every client gets its turns, and no conflicting
 * holders overlap.
 */

const rounds = 40;

function runCurator(args: readonly string[]): Promise<string> {
  const source = path.join(root, 'tests/interop/java/Contend.java');
  return runToEnd('java', ['-Xmx256m', '-XX:+UseSerialGC', '-cp', curatorClassPath(), source, ...args]);
}

/**
 * Enters the critical section of a lock and counts the conflicting holders in it. Exclusive (`x`) conflicts with any
 * holder, shared (`s`) only with `x`.
 */
async function meet(client: ZooKeeperClient, place: string, kind: 'x' | 's'): Promise<number> {
  await ensurePath(client, `${place}-room`);
  const { path: own } = (await client.create(`${place}-room/${kind}-`, null, openAcl, 'ephemeralSequential'))
    .value;
  const { children } = (await client.getChildren(`${place}-room`)).value;
  await client.delete(own, -1);
  return children.filter((name) => !own.endsWith(name) && (kind === 'x' || name.startsWith('x'))).length;
}

async function contend(client: ZooKeeperClient, lock: Lock, options: LockOptions = {}): Promise<number> {
  const kind = options.mode === 'shared' ? 's' : 'x';
  let met = 0;
  for (let round = 0; round < rounds; round += 1)
    met += await lock.run(() => meet(client, lock.path, kind), options);
  return met;
}

describe.each<MemberKind>(['apache', 'zoodeck'])('on a server of kind %s', (kind) => {
  let member: Member;
  beforeAll(async () => {
    member = await startMember(kind);
  });
  afterAll(() => member?.stop());

  test('locks are mutually exclusive with kazoo’s', async () => {
    const client = connectTo(member.port);
    const kazoo = { names: 'kazoo' } as const;
    const shared = new Lock(client, '/k/kazoo-rw', kazoo);
    const [theirs, ...ours] = await Promise.all([
      runKazoo('contend.py', [member.address, '/k', String(rounds)]),
      contend(client, new Lock(client, '/k/kazoo', kazoo)),
      contend(client, shared, { mode: 'shared' }).then(() => contend(client, shared)),
      contend(client, new Lock(client, '/k/plain')),
    ]);
    await client.close();
    expect(theirs.trim().split('\n')).toEqual(
      ['kazoo x', 'kazoo-rw x', 'plain x'].map((name) => `${name}: ${rounds} rounds, met 0`),
    );
    expect(ours).toEqual([0, 0, 0]);
  });

  test('locks and semaphores interoperate with Curator’s', async () => {
    const client = connectTo(member.port);
    const shared = new Lock(client, '/c/curator-rw', { names: 'curator' });
    const seats = new Semaphore(client, '/c/seats', 2);
    const sit = async (): Promise<number> => {
      let crowded = 0;
      for (let round = 0; round < rounds; round += 1)
        crowded += await seats.run(async () => ((await meet(client, '/c/seats', 'x')) > 1 ? 1 : 0));
      return crowded;
    };
    const [theirs, ...ours] = await Promise.all([
      runCurator([member.address, '/c', String(rounds)]),
      contend(client, new Lock(client, '/c/plain')),
      contend(client, shared, { mode: 'shared' }).then(() => contend(client, shared)),
      sit(),
      sit(),
    ]);
    await client.close();
    const names = ['plain x', 'curator-rw s', 'curator-rw x', 'seats seats'];
    expect(theirs.trim().split('\n')).toEqual(names.map((name) => `${name}: ${rounds} rounds, met 0`));
    expect(ours).toEqual([0, 0, 0, 0]);
  });

  test('acquires a lock after its kazoo holder is killed', async () => {
    const client = connectTo(member.port);
    const script = path.join(root, 'tests/interop/kazoo/hold.py');
    const holder = startChild('/usr/bin/python3', ['-u', script, member.address, '/killed']);
    await until('kazoo holds the lock', () => (holder.output().includes('held') ? true : undefined));
    const lock = new Lock(client, '/killed', { names: 'kazoo' });
    expect(await lock.tryAcquire()).toBeNull();
    const next = lock.acquire();
    await holder.kill();
    await (await next).release();
    await client.close();
  });
});
