/**
 * Decides which members may be started. Any quorum elects its member with the highest vote, and every member that joins
 * that leader replaces its own data with the leader's. Pure.
 */

/** What a member announces in an election: its `currentEpoch`, and the last zxid that it has loaded. */
export interface Vote {
  readonly epoch: number;
  readonly zxid: bigint;
}

export interface VoterData {
  readonly vote: Vote;
  /** It has every write that must be kept. */
  readonly isComplete: boolean;
  /** Its data is damaged or gone. It may start only after that data was set aside, and while a leader serves. */
  readonly needsResync: boolean;
}

export interface Voter {
  /** `electing`: it runs without a leader, so it votes as soon as others start. */
  readonly state: 'serving' | 'electing' | 'stopped';
  /** Null if nothing is known about its data. */
  readonly data: VoterData | null;
}

export type StartOrder<One> =
  /** Whichever quorum forms, its leader has every write. */
  | { readonly kind: 'any' }
  /** Only `first` may run until they serve, in any order. It begins with the member that has the highest vote. */
  | { readonly kind: 'ordered'; readonly first: readonly One[] }
  /** A leader with every write serves, and the others may join it. */
  | { readonly kind: 'join' }
  /** No order keeps every write. All members need folders from one build. */
  | { readonly kind: 'build' };

export interface StartPlan<One> {
  /** These may have writes that all others lack. They must not start before their data was compared. */
  readonly unseen: readonly One[];
  /** For the other voters, while the unseen ones stay stopped. */
  readonly order: StartOrder<One>;
}

export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;

export const compareVotes = (a: Vote, b: Vote): number =>
  a.epoch - b.epoch || (a.zxid === b.zxid ? 0 : a.zxid > b.zxid ? 1 : -1);

interface Seen<One> extends VoterData {
  readonly voter: One;
}

/** A tie counts against the complete member, because the server id then decides. */
const beats = <One>(a: Seen<One>, b: Seen<One>): boolean => compareVotes(a.vote, b.vote) > 0;

function orderOf<One extends Voter>(seen: readonly Seen<One>[], size: number): StartOrder<One> {
  const quorum = quorumOf(size);
  const intact = seen.filter(({ needsResync }) => !needsResync).sort((a, b) => compareVotes(b.vote, a.vote));
  const winner = intact.find(({ isComplete }) => isComplete);
  if (winner === undefined || intact.length < quorum) return { kind: 'build' };
  const lacking = intact.filter(({ isComplete }) => !isComplete);
  // Such a member could be left out of the first election, but it would refuse the new leader's epoch and win the next one.
  if (lacking.some((one) => !beats(winner, one))) return { kind: 'build' };
  const canWin = (one: Seen<One>): boolean => intact.filter((other) => !beats(other, one)).length >= quorum;
  if (intact.length === size && !lacking.some(canWin)) return { kind: 'any' };
  const complete = intact.filter(({ isComplete }) => isComplete);
  const others = lacking
    .sort((a, b) => Number(b.voter.state === 'electing') - Number(a.voter.state === 'electing'))
    .slice(0, Math.max(quorum - complete.length, 0));
  const first = [...complete, ...others];
  return { kind: 'ordered', first: first.map(({ voter }) => voter) };
}

/** `voters` are all voters of the ensemble, without observers. */
export function planStart<One extends Voter>(voters: readonly One[]): StartPlan<One> {
  const seen = voters.flatMap((voter) => (voter.data === null ? [] : { ...voter.data, voter }));
  const unseen = voters.filter(({ data, state }) => data === null && state !== 'serving');
  const serving = voters.filter(({ state }) => state === 'serving');
  if (serving.length === 0) return { unseen, order: orderOf(seen, voters.length) };
  const hasLeaderAll = serving.some(({ data }) => data?.isComplete !== false);
  return { unseen, order: { kind: hasLeaderAll ? 'join' : 'build' } };
}
