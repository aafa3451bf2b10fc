import { type EnsembleConfig, isQuorum, participantIds } from '../membership/ensemble-config';

/**
 * Computes which failures stop writes if the members have different server lists. A leader continues while it has a
 * quorum by its own list. In an election, each member accepts only the voters of its own list, and waits for a quorum
 * of them. Sets of members are bit masks. Pure.
 */

/** A leader or follower that is in sync. */
export interface Peer {
  readonly id: string;
  readonly list: EnsembleConfig;
  readonly isLeader: boolean;
}

export interface Resilience<Of extends Peer> {
  readonly canLose: number;
  /** The failure of any one of these can stop writes. */
  readonly needed: readonly Of[];
  /** Two sets that can each elect a leader if the network separates them. */
  readonly split: readonly [readonly Of[], readonly Of[]] | null;
}

/** The search visits every subset. */
const peersMax = 11;

function memoized(compute: (set: number) => boolean): (set: number) => boolean {
  const known = new Map<number, boolean>();
  return (set) => known.get(set) ?? known.set(set, compute(set)).get(set)!;
}

interface Rules {
  readonly bit: number;
  readonly voters: number;
  /** The voters that it would vote for, which are those with a weight. */
  readonly candidates: number;
  readonly isQuorum: (set: number) => boolean;
}

const among = <Item>(items: readonly Item[], set: number): Item[] =>
  items.filter((_, index) => (set >> index) & 1);

const setOf = <Item>(items: readonly Item[], test: (item: Item) => boolean): number =>
  items.reduce((set, item, index) => (test(item) ? set | (1 << index) : set), 0);

function rulesOf(peers: readonly Peer[]): Rules[] {
  return peers.map(({ list }, index) => {
    const voterIds = participantIds(list);
    const voters = setOf(peers, ({ id }) => voterIds.includes(id));
    return {
      bit: 1 << index,
      voters,
      candidates: voters & setOf(peers, ({ id }) => list.groups.size === 0 || list.weights.get(id) !== 0),
      isQuorum: memoized((set) => isQuorum(list, new Set(among(peers, set).map(({ id }) => id)))),
    };
  });
}

/** Adds members to a set until `joins` holds for no other. */
function grown(all: readonly Rules[], from: number, joins: (one: Rules, set: number) => boolean): number {
  const next = from | setOf(all, (one) => joins(one, from));
  return next === from ? from : grown(all, next, joins);
}

/**
 * Simulates an election in which this candidate has the newest data. Returns whether it becomes a working leader, and
 * the members whose votes are wasted if it does not.
 */
function campaign(all: readonly Rules[], candidate: Rules, running: number) {
  // A member sends its vote only to the voters in its own list. Other members learn it only once it has decided.
  const sendersTo = ({ bit }: Rules) => setOf(all, ({ voters }) => (voters & bit) !== 0);
  const supporters = grown(
    all,
    candidate.bit,
    (one, set) =>
      (running & one.bit) !== 0 &&
      (one.candidates & candidate.bit) !== 0 &&
      (set & one.voters & sendersTo(one)) !== 0,
  );
  const decided = grown(
    all,
    0,
    (one, set) => (supporters & one.bit) !== 0 && one.isQuorum(supporters & (sendersTo(one) | set)),
  );
  // Each supporter first votes for itself. A member that adopts that vote, but rejects the candidate, is stuck with it.
  const wasted = grown(
    all,
    supporters,
    (one, set) => (running & one.bit) !== 0 && (set & one.candidates & sendersTo(one)) !== 0,
  );
  return { wasted, wins: (decided & candidate.bit) !== 0 && candidate.isQuorum(decided) };
}

/** Returns null if there are too many peers, or if writes depend on other members. */
export function resilienceOf<Of extends Peer>(peers: readonly Of[]): Resilience<Of> | null {
  if (peers.length > peersMax) return null;
  const all = rulesOf(peers);
  const everybody = 2 ** peers.length - 1;
  const leader = all[peers.findIndex(({ isLeader }) => isLeader)];
  const campaigns = (running: number) => among(all, running).map((one) => campaign(all, one, running));
  // Any member may have the newest data.
  const alwaysElects: (running: number) => boolean = memoized(
    (running) =>
      running !== 0 &&
      campaigns(running).every(({ wins, wasted }) => wins || alwaysElects(running & ~wasted)),
  );
  const mayElect = memoized((running) => campaigns(running).some(({ wins }) => wins));
  const writes = (running: number) =>
    (leader !== undefined && (running & leader.bit) !== 0 && leader.isQuorum(running)) ||
    alwaysElects(running);
  if (!writes(everybody)) return null;
  const sets = Array.from({ length: everybody }, (_, index) => index + 1);
  const fatal = sets.filter((failed) => !writes(everybody & ~failed));
  const side = sets.find((set) => mayElect(set) && mayElect(everybody & ~set));
  return {
    canLose: Math.min(...fatal.map((failed) => among(all, failed).length)) - 1,
    needed: peers.filter((_, index) => fatal.includes(1 << index)),
    split: side === undefined ? null : [among(peers, side), among(peers, everybody & ~side)],
  };
}
