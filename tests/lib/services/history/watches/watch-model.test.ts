import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as seenChanges from '@/lib/services/history/recorder/watching/seen-changes';
import { WatchHistory } from '@/lib/services/history/recorder/watching/watch-history';
import { runModel, type Failure } from '../../../../interop/watch-model/run';
import { connectTo } from '../../../../support/connect';
import { extended } from '../../../../support/extended';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

/** The model of tests/interop/watch-model.test.ts, on a server in this process. */

let dir: string;
let server: InProcessServer;

beforeEach(async () => {
  dir = await tempDir('watch-model');
  server = await startInProcess(dir, { forceSync: 'no' });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await server.close();
  await removeDir(dir);
});

function run(failures: readonly Failure[], waitMaxMs?: number) {
  const { port } = server;
  const members = {
    ports: [port],
    quorumPorts: null,
    hasRecursiveWatches: true,
    connect: () => connectTo(port),
  };
  return runModel(1, members, failures, waitMaxMs);
}

test('watches show every change across a lost connection', async () => {
  expect((await run(['connection'])).faults).toEqual([]);
});

describe('the model detects an injected bug', extended, () => {
  const { changesBetween } = seenChanges;
  const { add } = WatchHistory.prototype;
  const spyOnChanges = (changes: typeof changesBetween) =>
    vi.spyOn(seenChanges, 'changesBetween').mockImplementation(changes);

  const bugs: readonly (readonly [string, RegExp, () => void])[] = [
    [
      'merged writes are not marked',
      /^wrong old value/,
      () => spyOnChanges((seen) => changesBetween(seen).map((change) => ({ ...change, thinned: 0 }))),
    ],
    [
      'a comparison omits deletions',
      /^missing: .*the net change delete/,
      () =>
        spyOnChanges((seen) => (seen.gapFromMs !== null && seen.after === null ? [] : changesBetween(seen))),
    ],
    ['a gap is not marked', /^missing/, () => vi.spyOn(WatchHistory.prototype, 'addGap').mockReturnValue()],
    [
      'changes are recorded twice',
      /^duplicated/,
      () =>
        vi.spyOn(WatchHistory.prototype, 'add').mockImplementation(function (this: WatchHistory, changes) {
          add.call(this, [...changes, ...changes]);
        }),
    ],
  ];

  test.each(bugs)('%s', async (_, fault, plant) => {
    plant();
    const { faults } = await run(['connection', 'expiry', 'restart'], 5_000);
    expect(faults).toContainEqual(expect.stringMatching(fault));
  });
});
