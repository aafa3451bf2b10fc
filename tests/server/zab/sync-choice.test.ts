import { expect, test } from 'vitest';
import type { LoggedTxn } from '@/server/zab/contract';
import { chooseSync } from '@/server/zab/sync-choice';

const txns = (...zxids: number[]): LoggedTxn[] =>
  zxids.map((zxid) => ({ zxid: BigInt(zxid), payload: Buffer.alloc(0) }));

/** The sync plan for a learner at zxid 3. Its master has these later transactions on disk, and 8 to 10 in memory. */
function planOf(onDisk: readonly LoggedTxn[] | null): unknown {
  const plan = chooseSync(3n, {
    last: 10n,
    recent: txns(8, 9, 10),
    readAfter: () => onDisk,
    alwaysSnapshot: false,
  });
  return plan.mode === 'SNAP' ? plan.mode : [plan.mode, plan.txns.map(({ zxid }) => Number(zxid))];
}

test('a DIFF uses the log files up to the in-memory history, and allows skipped zxids', () => {
  expect(planOf(txns(4, 5, 7, 8, 9))).toEqual(['DIFF', [4, 5, 7, 8, 9, 10]]);
});

test('sends a SNAP if the log on disk does not reach the in-memory history', () => {
  expect(planOf(txns(4, 5))).toBe('SNAP');
  expect(planOf(txns(4, 5, 7))).toBe('SNAP');
  expect(planOf(null)).toBe('SNAP');
});
