import { expect, test } from 'vitest';
import { History } from '@/server/zab/history';
import { MemoryLog } from '@/tests/support/memory-log';

const txn = (zxid: bigint) => ({ zxid, payload: Buffer.from([Number(zxid)]) });

test('after a TRUNC with a reload, the recent history has no duplicate or truncated transactions', () => {
  const history = new History(new MemoryLog(), 8n, 500);
  for (let zxid = 5n; zxid <= 8n; zxid += 1n) history.remember(txn(zxid));
  // The reload replays from the snapshot onwards.
  for (let zxid = 3n; zxid <= 7n; zxid += 1n) history.remember(txn(zxid));
  history.truncate(7n, true);
  expect([...history.recent].map(({ zxid }) => zxid)).toEqual([5n, 6n, 7n]);
  expect(history).toMatchObject({ lastLogged: 7n, lastCommitted: 7n });
});
