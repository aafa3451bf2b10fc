import { expect, onTestFinished, test } from 'vitest';
import { runTrial, type Ending } from '../sim/advice/trial';
import { simulateAdvice } from '../sim/simulate';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { ApacheStage } from './apache-stage';

/** Follows the advice of `zkData recover inspect` after seeded accidents (tests/sim/advice). */

test('following the advice in every order loses no write in 5 simulated accidents', async () => {
  const { code, output } = await simulateAdvice(['--seeds', '1..5']);
  expect(output).toContain('5 seeds, 0 failed');
  expect(code).toBe(0);
});

/** The last choice is the advice's own course, without inspecting more members than it demands. */
const lastChoice = (count: number): number => count - 1;

/**
 * Apache begins a new log at a random point. If the last log has only the last write, no file proves that it was
 * acknowledged, and the advice rightly only offers it. With this `snapCount`, only a restart begins a log.
 */
const withoutRollover = 1_000;

const accidents: [title: string, seed: number, ending: Ending, snapCount?: number][] = [
  ['two members lose their logs', 34, 'whole'],
  ['two empty members serve', 86, 'whole'],
  ['two members serve without their logs', 59, 'whole'],
  ['two members serve without their last log', 9, 'whole', withoutRollover],
  ['two empty members served, but took no writes', 43, 'whole'],
  ['two members are restored from old copies', 15, 'whole'],
  ['two empty members have taken writes', 89, 'chosen'],
  ['two restored members have taken writes', 16, 'chosen'],
  ['files are one level too high, and an epoch file is empty', 29, 'whole'],
];

test.each(accidents)(
  "following the advice keeps the data of Apache's members: %s",
  async (_, seed, ending, snapCount) => {
    const stage = new ApacheStage(await tempDir('advice'), await freePorts(9), snapCount);
    onTestFinished(async () => {
      await stage.stop(stage.running);
      await removeDir(stage.home);
    });
    expect(await runTrial(stage, seed, lastChoice)).toBe(ending);
  },
);
