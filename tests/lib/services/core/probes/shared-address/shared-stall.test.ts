import { expect, test } from 'vitest';
import { SharedStall } from '@/lib/services/core/probes/shared-address/shared-stall';

/** Answers of three members in turn, one every 5 s for two minutes. Returns the seconds at which a stall was reported. */
async function reported(
  answerAt: (seconds: number) => { zxid: number; outstanding: number },
  opensAt: (seconds: number) => boolean,
) {
  const found = { seconds: [] as number[], attempts: 0 };
  let seconds = 0;
  const stall = new SharedStall(async () => {
    found.attempts += 1;
    return opensAt(seconds);
  });
  for (; seconds <= 120; seconds += 5) {
    const { zxid, outstanding } = answerAt(seconds);
    // The third member has no clients.
    const answer = { zxid: `0x${zxid.toString(16)}`, outstanding: seconds % 15 === 10 ? 0 : outstanding };
    if (stall.add(seconds * 1_000, answer).stalledSince !== null) found.seconds.push(seconds);
    await Promise.resolve();
  }
  return found;
}

test('a stall is reported within 30 s, and without a break until the zxid advances', async () => {
  const isStalled = (seconds: number) => seconds >= 30 && seconds < 90;
  const { seconds } = await reported(
    (at) => (isStalled(at) ? { zxid: 25, outstanding: at } : { zxid: at, outstanding: 0 }),
    (at) => !isStalled(at),
  );
  expect(seconds).toEqual([50, 55, 60, 65, 70, 75, 80, 85]);
});

test('heavy reads are no stall, and cost one session every 30 s', async () => {
  const found = await reported(
    (at) => ({ zxid: 7, outstanding: 100 + at }),
    () => true,
  );
  expect(found).toEqual({ seconds: [], attempts: 4 });
});

test('no session is opened while writes commit or nothing waits', async () => {
  for (const answerAt of [
    (at: number) => ({ zxid: at, outstanding: 9 }),
    () => ({ zxid: 7, outstanding: 0 }),
  ])
    expect(await reported(answerAt, () => false)).toEqual({ seconds: [], attempts: 0 });
});
