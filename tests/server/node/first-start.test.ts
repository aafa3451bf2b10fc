import { expect, test } from 'vitest';
import { zxidNone } from '@/lib/protocol/zxid';
import type { Notification } from '@/server/election/notification';
import { judgeFirstStart } from '@/server/node/first-start';
import type { QuorumConfig } from '@/server/quorum/contract';
import { parseQuorumText } from '@/server/quorum/quorum-config';

const vote = (zxid: bigint, peerEpoch: bigint, state: Notification['state'] = 'LOOKING'): Notification => ({
  state,
  zxid,
  peerEpoch,
  leader: 2,
  electionEpoch: 1n,
  version: 2,
  config: '',
});

/** Every state in which another voter can be. */
const states = {
  silent: null,
  empty: vote(zxidNone, -1n),
  initialized: vote(0n, 0n),
  damaged: vote(zxidNone, 4n),
  wasStandalone: vote(7n, 0n),
  servedWithoutWrites: vote(0n, 1n),
  hasData: vote(0x4_0000_0007n, 4n),
  leads: vote(0n, 0n, 'LEADING'),
};
type State = keyof typeof states;

function judge(others: readonly State[], self = 1) {
  const voters = new Set(Array.from({ length: others.length + 1 }, (_, index) => index + 1));
  const hasQuorum = (ids: ReadonlySet<number>) => ids.size > voters.size / 2;
  const heard = others.flatMap((name, index) => {
    const message = states[name];
    return message === null ? [] : [[index + 2, message] as const];
  });
  return judgeFirstStart(self, { voters, hasQuorum } as unknown as QuorumConfig, new Map(heard));
}

const combinations = (count: number): State[][] =>
  count === 0
    ? [[]]
    : combinations(count - 1).flatMap((rest) =>
        (Object.keys(states) as State[]).map((one) => [...rest, one]),
      );

test.each([1, 3, 4, 5])(
  'with %i voters, a member initializes only if all have reported that they are empty',
  (size) => {
    for (const others of combinations(size - 1)) {
      const isNew = others.every((one) => one === 'empty' || one === 'initialized');
      expect(judge(others)?.mayInitialize ?? false, others.join()).toBe(isNew);
    }
  },
);

test('with two voters, the empty one also gets a vote if the other can lead', () => {
  const allowed = combinations(1).filter((others) => judge(others)?.mayInitialize);
  expect(allowed.flat()).toEqual(['empty', 'initialized', 'wasStandalone', 'servedWithoutWrites', 'hasData']);
});

test('after a resize, an empty member neither votes for a member that may lack writes, nor warns while it is being added', () => {
  const config = parseQuorumText('server.1=a:1:2\nserver.2=b:1:2');
  const judgeAfter = (lists: string) =>
    judgeFirstStart(2, config, new Map([[1, { ...states.hasData, config: `# voters=${lists}` }]]));
  expect(judgeAfter('1,2')?.mayInitialize).toBe(true);
  expect(judgeAfter('1,2,3 1,2')?.mayInitialize).toBe(false);
  expect(judgeAfter('1 1,2')).toBeNull();
});

test('the log names the relevant members, and says nothing if the others can elect a leader', () => {
  expect(judge(['empty', 'silent'])?.sentence).toContain('Waiting for server 3.');
  expect(judge(['hasData', 'empty'])?.sentence).toContain('on servers 1, 3. Keep the volume of server 2.');
  expect(judge(['hasData', 'silent'])).toBeNull();
  expect(judge(['hasData', 'hasData'])).toBeNull();
});

test('an observer waits for a leader', () => {
  expect(judge(['empty', 'empty'], 9)).toBeNull();
});
