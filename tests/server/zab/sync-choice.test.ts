import { expect, test } from 'vitest';
import { makeZxid } from '@/lib/protocol/zxid';
import { chooseSync, type SyncPlan } from '@/server/zab/sync-choice';

const at = (epoch: number, counter: number): bigint => makeZxid(BigInt(epoch), BigInt(counter));
const txns = (...zxids: bigint[]) => zxids.map((zxid) => ({ zxid, payload: Buffer.alloc(0) }));

/** The plan for a learner whose master has these transactions in memory. */
function planOf(peerZxid: bigint, recent: readonly bigint[], readsLog = true): SyncPlan {
  return chooseSync(peerZxid, {
    last: recent.at(-1)!,
    recent: txns(...recent),
    readsLog,
    alwaysSnapshot: false,
  });
}

test('a DIFF uses the log files up to the oldest transaction in memory, unless they may not be read', () => {
  expect(planOf(3n, [8n, 9n, 10n])).toEqual({ mode: 'DIFF', zxid: 10n, logUpTo: 8n, txns: txns(9n, 10n) });
  expect(planOf(3n, [8n, 9n, 10n], false)).toEqual({ mode: 'SNAP' });
});

test('a transaction that the leader lacks is truncated within its epoch', () => {
  const recent = [at(1, 4), at(1, 7), at(1, 8)];
  expect(planOf(at(1, 5), recent)).toEqual({ mode: 'TRUNC', zxid: at(1, 4), txns: txns(at(1, 7), at(1, 8)) });
  expect(planOf(at(1, 9), recent)).toEqual({ mode: 'TRUNC', zxid: at(1, 8), txns: [] });
});

test('a learner from an epoch that the leader missed gets a snapshot, because it may lack the last common zxid', () => {
  // The learner may have 1:4 and then 2:1. A TRUNC to 1:5 would leave it without that transaction.
  expect(planOf(at(2, 1), [at(1, 4), at(1, 5), at(3, 1)])).toEqual({ mode: 'SNAP' });
  expect(planOf(at(1, 6), [at(1, 4), at(1, 5), at(2, 1)])).toEqual({ mode: 'SNAP' });
});
