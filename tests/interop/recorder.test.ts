import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { MixedEnsemble } from '../support/ensemble-members';
import { memberKinds } from '../support/member';
import { TestRecorder } from '../support/recorder';
import { removeDir, tempDir } from '../support/temp';

/** The recorder follows Apache and Zoodeck leaders, and records every change by any client with the previous value. */

const bytes = (value: string): Buffer => Buffer.from(value);

describe.each(memberKinds)('with three %s members', (kind) => {
  let ensemble: MixedEnsemble;
  let client: ZooKeeperClient;
  let folder: string;
  let recorder: TestRecorder;
  beforeAll(async () => {
    folder = await tempDir('recorder');
    recorder = new TestRecorder(folder);
    ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind], isSteady: true });
    client = ensemble.client([1, 2, 3]);
    recorder.start();
    recorder.follow(await ensemble.leader());
    await recorder.reached(0n);
  });
  afterAll(async () => {
    await recorder?.stop();
    await ensemble?.stop();
    await removeDir(folder);
  });

  const untilCaughtUp = async (): Promise<void> => {
    const { zxid } = await client.create('/mark-', null, openAcl, 'persistentSequential');
    await recorder.reached(zxid);
  };
  const reported = (path: string) =>
    recorder.changes({ path, scope: 'below' }).map(({ kind: what, path: of, images }) => {
      const { before, after } = images();
      return [what, of, before?.data?.toString() ?? null, after?.data?.toString() ?? null];
    });

  test('records a create, a set and a delete with their values and the session', async () => {
    await client.create('/app', bytes('a'), openAcl, 'persistent');
    await client.setData('/app', bytes('b'), -1);
    await client.delete('/app', -1);
    await untilCaughtUp();
    expect(reported('/app')).toEqual([
      ['delete', '/app', 'b', null],
      ['set', '/app', 'a', 'b'],
      ['create', '/app', null, 'a'],
    ]);
    const [last] = recorder.changes({ path: '/app' });
    expect(last!.session).toBe(client.status.sessionId);
  });

  test('catches up on changes made while it was stopped or killed', async () => {
    await client.create('/away', bytes('0'), openAcl, 'persistent');
    await untilCaughtUp();
    for (const signal of [undefined, 'SIGKILL'] as const) {
      await recorder.stop(signal);
      await client.setData('/away', bytes(signal ?? 'ended'), -1);
      recorder.start();
      recorder.follow(await ensemble.leader());
      await untilCaughtUp();
    }
    expect(reported('/away')).toEqual([
      ['set', '/away', 'ended', 'SIGKILL'],
      ['set', '/away', '0', 'ended'],
      ['create', '/away', null, '0'],
    ]);
  });
});
