import { expect, test } from 'vitest';
import { Heartbeat } from '@/lib/services/history/recorder/heartbeat';

test('reports a hung process as lagging until its next heartbeat', () => {
  const reported: string[] = [];
  const heartbeat = new Heartbeat(({ phase, behindSeconds = 0 }) =>
    reported.push(`${phase} ${behindSeconds}`),
  );
  const pass = (seconds: number): void => {
    for (let second = 0; second < seconds; second += 1) heartbeat.tick();
  };
  heartbeat.beat({ phase: 'level', reason: null, zxid: '0x1', znodes: 1, newestId: 0 });
  pass(4);
  heartbeat.beat();
  pass(6);
  heartbeat.beat();
  expect(reported).toEqual(['level 0', 'lagging 5', 'lagging 6', 'level 0']);
});
