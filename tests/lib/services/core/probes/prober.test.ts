import { expect, test } from 'vitest';
import { Prober } from '@/lib/services/core/probes/prober';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

test('a round awaits a slow member only if that member answered last time', async () => {
  let answer: (reading: ProbeReading) => void = () => undefined;
  const prober = new Prober({
    cluster: 'c',
    members: [{ host: 'zk1', port: 2181 }],
    probe: () => new Promise((resolve) => (answer = resolve)),
    onEvents: () => undefined,
  });
  const awaited: boolean[] = [];
  for (const up of [true, false, true]) {
    const round = prober.refresh(0);
    awaited.push(prober.awaitsReading);
    answer({ ...unread, up });
    await round;
    expect(prober.awaitsReading).toBe(false);
  }
  prober.stop();
  expect(awaited).toEqual([false, true, false]);
});
