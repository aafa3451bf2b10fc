import { expect, test } from 'vitest';
import { noServer, type Vote } from '@/server/election/notification';
import { isBetterVote } from '@/server/election/vote-order';

// The cases follow FastLeaderElection.totalOrderPredicate of Apache ZooKeeper.
const vote = (peerEpoch: number, zxid: number, leader: number): Vote => ({
  leader,
  zxid: BigInt(zxid),
  peerEpoch: BigInt(peerEpoch),
  electionEpoch: 1n,
});

test.each([
  {
    name: 'a later epoch wins over a later zxid and a greater id',
    a: vote(3, 1, 1),
    b: vote(2, 9, 9),
    wins: true,
  },
  { name: 'a later zxid wins over a greater id', a: vote(2, 8, 1), b: vote(2, 7, 9), wins: true },
  { name: 'the greater id wins where all else is equal', a: vote(2, 7, 3), b: vote(2, 7, 2), wins: true },
  { name: 'a vote is not better than itself', a: vote(2, 7, 2), b: vote(2, 7, 2), wins: false },
  { name: 'an older epoch loses', a: vote(1, 9, 9), b: vote(2, 1, 1), wins: false },
  { name: 'a server of weight 0 is never chosen', a: vote(9, 9, 4), b: vote(1, 1, 1), wins: false },
  { name: 'a vote for no server never wins', a: vote(9, 9, noServer), b: vote(1, 1, 1), wins: false },
])('$name', ({ a, b, wins }) => {
  expect(isBetterVote(a, b, (server) => (server === 4 ? 0 : 1))).toBe(wins);
  expect(isBetterVote(b, a, (server) => (server === 4 ? 0 : 1)) && wins).toBe(false);
});
