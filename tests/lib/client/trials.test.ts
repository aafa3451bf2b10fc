import type { Packet } from 'node-zookeeper-client/lib/ConnectionManager.js';
import { expect, test } from 'vitest';
import { Trials } from '@/lib/client/trials';
import { errorCodes } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';

/** A request for an operation that the member was assumed to support, so several were sent at once. */
const sent = (): Packet =>
  ({
    request: { header: { xid: 1, type: ops.whoAmI.code } },
    callback: () => undefined,
  }) as unknown as Packet;

test.each([
  ['stays open', (trials: Trials) => trials.deliverRefusals()],
  ['ends', (trials: Trials) => trials.ended(true, 'zk1:2181')?.deliver()],
])('answers all pipelined requests that a member rejects when the connection %s', (_, follow) => {
  const learned: unknown[] = [];
  const trials = new Trials({
    knows: () => 'has',
    learn: (code, has) => void learned.push([code, has]),
    ping: () => undefined,
  });
  const answered: string[] = [];
  for (const caller of ['first', 'second'])
    trials.answered(sent(), errorCodes.UNIMPLEMENTED, () => void answered.push(caller));
  expect(answered).toEqual([]);
  follow(trials);
  expect(answered).toEqual(['first', 'second']);
  expect(learned).toEqual(Array(2).fill([ops.whoAmI.code, false]));
});
