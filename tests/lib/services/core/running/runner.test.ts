import { afterEach, beforeEach, expect, test } from 'vitest';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';

/** The fake member never responds, because these runs send no requests. */
let fake: FakeMember;
let host: ServicesHost;
let one: ClusterSettings;
let two: ClusterSettings;
beforeEach(async () => {
  fake = await startFakeMember(() => null);
  one = cluster('one', [fake.member.port]);
  two = cluster('two', [fake.member.port]);
  host = startServices([one, two]);
});
afterEach(async () => {
  await host.stop();
  await fake.stop();
});

class Sample extends Run {
  protected readonly failed = { event: 'sampleFailed', message: 'a sample failed' };
}

/** Work that finishes or fails when the test decides. */
function held(): { work: () => Promise<void>; end: () => void; fail: (error: Error) => void } {
  let end = (): void => undefined;
  let fail = (_: Error): void => undefined;
  const ended = new Promise<void>((resolve, reject) => {
    end = resolve;
    fail = reject;
  });
  return { work: () => ended, end, fail };
}

test('keeps running work and evicts the oldest finished run first', async () => {
  const runner = new Runner<Sample>('test.kept', 2, 'Not known.');
  const first = held();
  const second = held();
  const long = runner.start(new Sample(one, '/long'), first.work);
  const short = runner.start(new Sample(two, '/short'), second.work);
  expect([runner.running().length, runner.running(one)]).toEqual([2, [long]]);
  second.end();
  await expect.poll(() => short.state).toBe('done');
  const next = runner.start(new Sample(one, '/next'), held().work);
  expect([runner.find(one, long.id), runner.find(one, next.id)]).toEqual([long, next]);
  expect(() => runner.find(two, short.id)).toThrow('Not known.');
  expect(() => runner.find(two, long.id)).toThrow('Not known.');
});

test('a run reports the error that ended it, and only unexpected errors are logged', async () => {
  const runner = new Runner<Sample>('test.failed', 9, 'Not known.');
  const failed = async (error: Error, isStopped = false) => {
    const { work, fail } = held();
    const run = runner.start(new Sample(one, '/a'), work);
    if (isStopped) runner.stop(one, run.id);
    expect(run.state).toBe('running');
    fail(error);
    await expect.poll(() => run.isRunning).toBe(false);
    return [run.state, run.error?.code];
  };
  expect(await failed(new ApiError('NO_NODE', 'There is no node /a.'))).toEqual(['failed', 'NO_NODE']);
  expect(await failed(new ApiError('NO_NODE', 'There is no node /a.'), true)).toEqual(['stopped', 'NO_NODE']);
  expect(host.warnings).not.toContain('sampleFailed');
  expect(await failed(new Error('a defect'))).toEqual(['failed', 'INTERNAL']);
  expect(host.warnings).toContain('sampleFailed');
});

test('stops and discards running work when the console stops', async () => {
  const ending = startServices([one]);
  const runner = new Runner<Sample>('test.ended', 9, 'Not known.');
  const { work, end } = held();
  const run = runner.start(new Sample(one, '/a'), work);
  await ending.stop();
  expect(run.isStopRequested).toBe(true);
  expect(() => runner.find(one, run.id)).toThrow('Not known.');
  end();
  await expect.poll(() => run.state).toBe('stopped');
});
