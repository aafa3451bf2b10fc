import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import type { MultiOp } from '@/lib/protocol/multi';
import { MixedEnsemble } from '../support/ensemble-members';
import type { MemberKind } from '../support/member';
import { startReconfigurable, superClient } from '../support/reconfig';
import { TestRecorder } from '../support/recorder';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Changes that reach a recorder late or in bulk. None is missing, and none is recorded twice. */

/** Long enough that sessions do not expire on a busy machine. */
const sessionMs = 60_000;

const bytes = (value: string): Buffer => Buffer.from(value);
const create = (path: string, isEphemeral = false): MultiOp => ({
  op: 'create',
  path,
  data: null,
  acl: [...openAcl],
  flags: isEphemeral ? 1 : 0,
});
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

const mixtures: [string, readonly MemberKind[]][] = [
  ['Apache’s', ['apache', 'apache', 'apache']],
  ['ours', ['zoodeck', 'zoodeck', 'zoodeck']],
  ['both, Apache’s leading', ['zoodeck', 'zoodeck', 'apache']],
];

describe.each(mixtures)('ensemble: %s', (_name, kinds) => {
  let ensemble: MixedEnsemble;
  let client: ZooKeeperClient;
  let folder: string;
  let recorder: TestRecorder;
  beforeAll(async () => {
    folder = await tempDir('recorder-faults');
    recorder = new TestRecorder(folder);
    // A learner that is more than 500 transactions behind gets a full snapshot.
    const config = { snapshotSizeFactor: -1, maxSessionTimeout: sessionMs };
    ensemble = await MixedEnsemble.start({ kinds, isSteady: true, config });
    client = ensemble.client(undefined, sessionMs);
    begin();
    await recorder.reached(0n);
  });
  afterAll(async () => {
    await recorder?.stop();
    await ensemble?.stop();
    await removeDir(folder);
  });

  const begin = (): void => {
    recorder.start();
    recorder.follow(...ensemble.members);
  };
  const untilCaughtUp = async (): Promise<void> => {
    const { zxid } = await client.create('/mark-', null, openAcl, 'persistentSequential');
    await recorder.reached(zxid);
  };
  /** Kind and path, oldest first. */
  const reported = (path: string): string[] =>
    recorder
      .changes({ path, scope: 'below' })
      .map(({ kind, path: of }) => `${kind} ${of}`)
      .reverse();

  test('records a multi of 10,000 operations and a closed session with 5,000 ephemerals', async () => {
    await client.create('/m', null, openAcl, 'persistent');
    await client.multi(numbers(10_000).map((index) => create(`/m/${index}`)));
    const other = ensemble.client(undefined, sessionMs);
    for (const start of numbers(5))
      await other.multi(numbers(1_000).map((index) => create(`/m/e${start * 1_000 + index}`, true)));
    const { sessionId } = other.status;
    other.close();
    await until('the session is gone', async () =>
      (await client.exists('/m/e4999')).value === null ? true : undefined,
    );
    await untilCaughtUp();
    const made = recorder.changes({ path: '/m', scope: 'children', kinds: ['create'] });
    expect(new Set(made.map(({ path }) => path)).size).toBe(15_000);
    expect(made).toHaveLength(15_000);
    const ended = recorder.changes({ kinds: ['sessionEnd'], sessions: [sessionId!] });
    expect(ended).toHaveLength(5_000);
    expect(new Set(ended.map(({ zxid }) => zxid)).size).toBe(1);
  });

  test('records each change once when it is killed and restarted during writes', async () => {
    await client.create('/k', null, openAcl, 'persistent');
    let isOver = false;
    const writing = (async () => {
      let count = 0;
      for (; !isOver; count += 1) await client.create(`/k/${count}`, null, openAcl, 'persistent');
      return count;
    })();
    for (const signal of ['SIGKILL', undefined, 'SIGKILL'] as const) {
      await recorder.stop(signal);
      begin();
      await recorder.reached(0n);
    }
    isOver = true;
    const count = await writing;
    await untilCaughtUp();
    expect(reported('/k')).toEqual(['create /k', ...numbers(count).map((index) => `create /k/${index}`)]);
  });

  test('records the differences and a gap when it is so far behind that it gets a snapshot', async () => {
    await client.create('/s', bytes('old'), openAcl, 'persistent');
    await client.create('/s/gone', bytes('kept'), openAcl, 'persistent');
    await untilCaughtUp();
    await recorder.stop('SIGKILL');
    await client.delete('/s/gone', -1);
    await Promise.all(numbers(700).map((index) => client.create(`/s/${index}`, null, openAcl, 'persistent')));
    await client.setData('/s', bytes('new'), -1);
    begin();
    await untilCaughtUp();
    const found = recorder.changes({ path: '/s', scope: 'below' });
    expect(found).toHaveLength(704);
    expect(found.filter(({ sinceMs }) => sinceMs !== null)).toHaveLength(702);
    const deleted = recorder.changes({ path: '/s/gone', kinds: ['delete'] });
    expect(deleted.map((one) => [one.session, one.images().before?.data?.toString()])).toEqual([
      [0n, 'kept'],
    ]);
    const [gap, ...others] = recorder.changes({ kinds: ['gap'] });
    expect(others).toEqual([]);
    expect(gap!.sinceMs).toBeLessThan(gap!.atMs);
  });

  test('keeps recording after the leader is killed, and does not affect the epoch', async () => {
    const settledEpoch = async (): Promise<bigint> => (await ensemble.settled()) >> 32n;
    const before = await settledEpoch();
    const leader = await ensemble.leader();
    await client.create('/l', null, openAcl, 'persistent');
    await leader.kill();
    await ensemble.leader();
    await client.create('/l/1', null, openAcl, 'persistent');
    await untilCaughtUp();
    await leader.start();
    await ensemble.allServing();
    expect(await settledEpoch()).toBe(before + 1n);
    // The recorder polls all members during the election.
    await Promise.all(ensemble.members.map((member) => member.halt()));
    await Promise.all(ensemble.members.map((member) => member.start()));
    await ensemble.allServing();
    const { zxid } = await ensemble.client().create('/l/2', null, openAcl, 'persistent');
    await recorder.reached(zxid);
    expect(await settledEpoch()).toBe(before + 2n);
    expect(reported('/l')).toEqual(['create /l', 'create /l/1', 'create /l/2']);
    expect(recorder.changes({ kinds: ['gap'] }).length).toBeLessThan(2);
  });
});

test('disconnects when its queue is full, then reconnects and records the rest', async () => {
  const folder = await tempDir('recorder-behind');
  const ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  const recorder = new TestRecorder(folder, { queuedBytesMax: 500_000 });
  try {
    const client = ensemble.client();
    recorder.start();
    recorder.follow(...ensemble.members);
    await recorder.reached(0n);
    const value = Buffer.alloc(300_000, 'x');
    const made = await Promise.all(
      numbers(60).map((index) => client.create(`/v${index}`, value, openAcl, 'persistent')),
    );
    await recorder.reached(made.reduce((last, { zxid }) => (zxid > last ? zxid : last), 0n));
    expect(recorder.output).toContain(
      'is disconnecting from the leader until it has written what it received',
    );
    expect(recorder.changes({ kinds: ['create'] })).toHaveLength(60);
    expect(recorder.changes({ kinds: ['gap'] })).toEqual([]);
  } finally {
    await recorder.stop();
    await ensemble.stop();
    await removeDir(folder);
  }
});

test('records a reconfig like any other change and keeps running', async () => {
  const folder = await tempDir('recorder-reconfig');
  const recorder = new TestRecorder(folder);
  const ensemble = await startReconfigurable(['zoodeck', 'apache', 'apache']);
  try {
    recorder.start();
    recorder.follow(...ensemble.members);
    await recorder.reached(0n);
    const client = superClient(ensemble, [2, 3]);
    await client.reconfig({ leaving: '1' });
    const { zxid } = await client.create('/after', null, openAcl, 'persistent');
    await recorder.reached(zxid);
    const [change] = recorder.changes({ path: '/zookeeper/config', kinds: ['set'] });
    const { before, after } = change!.images();
    expect(before!.data!.toString()).toContain('server.1=');
    expect(after!.data!.toString()).not.toContain('server.1=');
    expect((await client.getConfig()).value.data!.toString()).not.toContain('1000001');
    expect(recorder.changes({ kinds: ['gap'] })).toEqual([]);
  } finally {
    await recorder.stop();
    await removeDir(folder);
  }
});
