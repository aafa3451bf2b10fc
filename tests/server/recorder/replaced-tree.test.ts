import { expect, test } from 'vitest';
import { zxidNone } from '@/lib/protocol/zxid';
import { ReplacedTree } from '@/server/recorder/replaced-tree';

const lastLogged = 0x200000009n;

test.each([
  { leader: 'has the same', asked: lastLogged, mayWait: true, kept: lastLogged, waits: false },
  { leader: 'is late', asked: 0x200000004n, mayWait: true, kept: lastLogged, waits: true },
  { leader: 'stays behind', asked: 0x200000004n, mayWait: false, kept: zxidNone, waits: false },
  { leader: 'is in an earlier epoch', asked: 0x100000004n, mayWait: true, kept: zxidNone, waits: false },
])('handles a truncation request from a leader that $leader', async ({ asked, mayWait, kept, waits }) => {
  let hasLeft = false;
  const notes = { hasTree: true };
  const history = { lastLogged, uncommitted: [] };
  const tree = new ReplacedTree(
    null as never,
    notes as never,
    history as never,
    (event) => event(),
    expect.unreachable as never,
    () => (hasLeft = mayWait),
    expect.unreachable as never,
  );
  expect(await new Promise((done) => tree.truncate(asked, true, done))).toBe(kept);
  expect(hasLeft).toBe(waits);
});
