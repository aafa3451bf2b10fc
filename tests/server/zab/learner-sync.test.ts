import { expect, test } from 'vitest';
import { configOf, LeaderStage } from './leader-stage';

test('a joining follower receives uncommitted proposals after NEWLEADER', () => {
  const stage = new LeaderStage(configOf('1 2 3', 1n));
  stage.learner(2);
  stage.propose();
  expect(stage.learner(3).heard()).toEqual([
    'LEADERINFO 0',
    'DIFF 0',
    'NEWLEADER 0',
    'PROPOSAL 1',
    'UPTODATE 4294967295',
  ]);
});
