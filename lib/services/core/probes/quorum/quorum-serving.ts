import { tolerableFailures } from '../membership/ensemble-config';
import {
  areCoherent,
  distinctProcesses,
  wasJustLooking,
  hasNoLeader,
  isRefused,
  isTimeout,
  lastChange,
  type Observation,
  observed,
  type ObservedMember,
  sameRoundMs,
  servingRole,
  sourceOf,
  votingFollowers,
  zxidAdvance,
} from './observations';
import type { Conclusion, MemberConclusion } from './quorum-conclusion';
import { restartLoop } from '../readings/restart-loop';
import {
  directMembers,
  formQuorum,
  groupsOf,
  idsWithout,
  majorityOf,
  mayFormQuorumWithout,
  type Voters,
  votesOf,
} from './voters';

/** Concludes how many voters are in sync while some member serves. It works with a lower and an upper bound. Pure. */

/** How long the others may still count a member whose process has ended. */
const endNoticedMs = 10_000;
/** How long they may count one that has gone silent, if `conf` does not report their syncLimit. */
const silenceNoticedMs = 60_000;
/**
 * The leader counts a follower while it loads the data, even if it then fails. So the count is trusted for a member that
 * does not answer only after this many readings, and a rise of the count only after this time.
 */
const steady = { readings: 3, ms: 30_000 };

export const servesWrites = (one: ObservedMember): boolean =>
  one.session !== null || (servingRole(one) !== null && servingRole(one) !== 'standalone');

const hasAnswered = (one: ObservedMember): boolean => one.contact.kind === 'serves' || hasNoLeader(one);

/** Whether a member in a restart loop is between two runs. It then counts as down, and not as unknown after each exit. */
function isBetweenRuns(one: ObservedMember, { members, leaders }: Voters): boolean {
  const { row, contact, served, session } = one;
  const isStarting = contact.kind === 'closes' && (served?.at ?? 0) < (row.starts.at(-1) ?? 0);
  if (leaders.length === 0 || session !== null || !(isRefused(one) || isStarting)) return false;
  const rows = members.map((other) => other.row);
  return restartLoop(row, rows, contact.at) !== null;
}

/** Returns when a voter went quiet or stopped serving. Null if it serves, or was never seen serving before it answered. */
function leftAt(one: ObservedMember): number | null {
  const { served, readings, quietSince, session } = one;
  if (quietSince !== null) return session === null ? quietSince : null;
  return hasNoLeader(one) && served !== null ? readings[readings.lastIndexOf(served) + 1]!.at : null;
}

/** Returns the voters that left so recently that the others' reports may predate it. */
function inDoubt({ members, leaders, observers }: Voters): ObservedMember[] {
  const witnesses = leaders.length > 0 ? leaders.slice(0, 1) : members.filter(servesWrites);
  const witnessAt = Math.max(...witnesses.map(({ session, contact }) => (session ?? contact).at));
  const limits = members.flatMap(({ report }) => report?.dropsAfterMs ?? []);
  const silenceMs = limits.length === 0 ? silenceNoticedMs : Math.max(...limits);
  return members.filter((one) => {
    const at = leftAt(one);
    if (at === null || observers.includes(one)) return false;
    if (one.contact.kind === 'closes') return witnessAt < at - sameRoundMs;
    return witnessAt - at < (isTimeout(one.contact) ? silenceMs : endNoticedMs);
  });
}

/** Whether a follower is in the leader's count. It may have joined or left between their readings. */
function isInCount(follower: ObservedMember, leader: ObservedMember): boolean {
  if (follower.session !== null) return true;
  const { at, syncedFollowers } = leader.row.reading!;
  const own = follower.readings.findLast((reading) => reading.at <= at + sameRoundMs);
  if (own?.role !== 'follower') return false;
  const then = leader.readings.findLast((reading) => reading.at <= own.at + sameRoundMs);
  return (then?.syncedFollowers ?? Infinity) <= syncedFollowers!;
}

/** Returns the leader's counts of its followers from this time on. */
const countsSince = ({ readings }: ObservedMember, since: number): number[] =>
  readings
    .slice(readings.findLastIndex(({ role, at }) => role === 'looking' || at < since) + 1)
    .flatMap((reading) => votingFollowers(reading) ?? []);

/** Returns the leader's recent follower counts. Those from before a follower was seen to join are omitted as outdated. */
function recentCounts(leader: ObservedMember, followers: readonly ObservedMember[]): number[] {
  const { contact, readings } = leader;
  const before = readings.at(-2)?.at ?? contact.at;
  return countsSince(leader, Math.min(before, Math.max(contact.at - steady.ms, lastChange(followers))));
}

/** Returns the voters that stopped answering too recently for the leader's count to show whether they are in sync. */
function unconfirmed({ listed, leaders, synced }: Voters): ObservedMember[] {
  if (synced === null) return [];
  return listed.filter(
    ({ quietSince, session }) =>
      quietSince !== null &&
      session === null &&
      countsSince(leaders[0]!, quietSince - sameRoundMs).length < steady.readings,
  );
}

/** The voters in sync, split into those that the console sees serving and the others. */
interface Tally {
  readonly seen: readonly ObservedMember[];
  readonly seenVotes: number;
  /** The number of voters without an answer: those that do not respond, and those missing from the connection string. */
  readonly open: number;
  /** The lower and upper bound on how many of `open` are in sync, according to the other members. */
  readonly least: number;
  readonly most: number;
  /** False if the readings may be from before and after an election. */
  readonly isCoherent: boolean;
}

function tallyOf(voters: Voters): Tally {
  const { listed, leaders, synced, count } = voters;
  const seen = listed.filter(
    (one) => servesWrites(one) && (servingRole(one) !== 'leader' || one === leaders[0]),
  );
  const answering = listed.filter(
    (one) => hasAnswered(one) || one.session !== null || isBetweenRuns(one, voters),
  );
  const open = Math.max(0, count - votesOf(answering));
  if (synced === null) {
    const isCoherent = areCoherent(answering);
    // A follower implies a leader.
    const isLeaderHidden =
      isCoherent && leaders.length === 0 && seen.every(({ session }) => session === null);
    return {
      seen,
      seenVotes: votesOf(seen),
      open,
      least: isLeaderHidden ? Math.min(1, open) : 0,
      most: open,
      isCoherent,
    };
  }
  const followers = seen.filter((one) => one !== leaders[0]);
  const counted = followers.filter((one) => isInCount(one, leaders[0]!));
  // The leader's count may include members that are still loading the data, and in some releases followers without a vote.
  const countsOnlyVoters = leaders[0]!.row.reading!.nonVotingFollowers !== null;
  const mayBeCounted = voters.members.filter(
    (one) =>
      followers.includes(one) ||
      hasNoLeader(one) ||
      isBetweenRuns(one, voters) ||
      (one.quietSince !== null && wasJustLooking(one)) ||
      (servingRole(one) === 'follower' && !countsOnlyVoters),
  );
  // Only a follower that was read after the leader adds to its count. One that was read before it may have left.
  const joined = followers.filter(
    (one) => !counted.includes(one) && one.contact.at >= synced.at - sameRoundMs,
  );
  const counts = recentCounts(leaders[0]!, followers);
  const lowest = Math.min(synced.values.count, ...counts);
  // A count that rose and fell again is that of a member that keeps trying to join. It may rise again at any time.
  const highest = Math.max(
    synced.values.count,
    ...counts.filter((one, index) => one > (counts[index - 1] ?? one)),
  );
  // An unread member may be loading the data too.
  const unread = listed.filter(
    ({ contact }) => contact.kind === 'unread' && contact.values.why === 'overloaded',
  );
  const within = (number: number) => Math.min(open, Math.max(0, number));
  return {
    seen,
    seenVotes: Math.min(votesOf(seen), 1 + synced.values.count + joined.length),
    open,
    least: within(lowest - mayBeCounted.length - unread.length),
    most: within(highest - distinctProcesses(counted).length),
    isCoherent: leaders.length === 1,
  };
}

/** A proxy accepts the connection for a member that has stopped, and closes it. */
const isTurnedAway = (one: ObservedMember): boolean => isRefused(one) || one.contact.kind === 'closes';

/** Whether all of the leader's learners answer the console. A member that does not answer then cannot be one of them. */
function areLearnersSeen({ members, leaders }: Voters): boolean {
  const learners = leaders[0]?.row.reading?.learners ?? Infinity;
  const seen = directMembers(members).filter((one) =>
    ['follower', 'observer'].includes(servingRole(one) ?? ''),
  );
  return learners <= distinctProcesses(seen).length;
}

function concludeObserver(one: ObservedMember, { leaders, config, observers }: Voters): MemberConclusion {
  const reading = leaders[0]?.row.reading;
  if (!reading || reading.syncedObservers === null) return { presence: 'unknown', because: [] };
  const { syncedObservers: count, at } = reading;
  const because = [observed('syncedObservers', leaders[0]!.name, sourceOf(reading), at, { count })];
  // Observers may follow a follower instead of the leader, so the count alone does not show that one is missing.
  if (isTurnedAway(one) && count <= observers.filter(servesWrites).length)
    return { presence: 'down', because };
  const isSettled = at - (one.quietSince ?? at) >= (isTimeout(one.contact) ? silenceNoticedMs : endNoticedMs);
  // The console's recorder is an observer too, so a larger count proves nothing either.
  const all = config?.servers.filter(({ role }) => role === 'observer').length;
  return { presence: 'unknown', because, isCounted: isSettled && count === all };
}

interface Bounds {
  readonly writes: Conclusion['writes'];
  readonly proof: Observation | null;
  readonly least: number;
  readonly most: number;
}

function boundsOf(voters: Voters, tally: Tally, doubtful: readonly ObservedMember[]): Bounds {
  const { members, listed, leaders, reported } = voters;
  const { seen, seenVotes } = tally;
  const isGrouped = groupsOf(voters) !== null;
  const most = seenVotes + tally.most;
  const absent = listed.filter((one) => hasAnswered(one) && !seen.includes(one));
  // Too few voters remain for a quorum. Either the serving members have not noticed yet, or a reading predates an election.
  const isContradicted =
    reported !== null && (isGrouped ? !mayFormQuorumWithout(voters, absent) : most < majorityOf(voters));
  const isSeen = doubtful.length === 0 || (leaders.length > 0 && formQuorum(voters, seen));
  const proof = isSeen ? null : zxidAdvance(members, Math.max(...doubtful.map((one) => leftAt(one)!)));
  const writes = !isContradicted && (isSeen || proof !== null) ? 'yes' : 'unknown';
  const twins = listed.length - votesOf(listed) - (seen.length - votesOf(seen));
  const unsure = new Set([...doubtful.filter((one) => !hasNoLeader(one)), ...unconfirmed(voters)]);
  const counted = seenVotes + Math.max(0, tally.least - unsure.size - twins);
  const implied = writes === 'yes' && voters.config !== null && !isGrouped ? majorityOf(voters) : 0;
  return { writes, proof, least: Math.max(counted, implied), most };
}

/** Returns how many voters may fail while `votes` are in sync. Groups need their `ids`. Null if too costly to compute. */
function tolerance(voters: Voters, votes: number, ids: () => readonly string[]): number | null {
  const groups = groupsOf(voters);
  return groups === null ? Math.max(0, votes - majorityOf(voters)) : tolerableFailures(groups, ids());
}

export function whileServing(voters: Voters): Conclusion {
  const { members, listed, observers, leaders, synced, reported, config } = voters;
  const tally = tallyOf(voters);
  const doubtful = tally.most === 0 ? [] : inDoubt(voters);
  const { writes, proof, least, most } = boundsOf(voters, tally, doubtful);
  const areAllIn = reported !== null && tally.isCoherent && least - tally.seenVotes >= tally.open;
  const witnesses: Observation[] = [
    ...(synced === null ? members.filter(servesWrites).map((one) => one.session ?? one.contact) : [synced]),
    ...(reported === null ? [] : [reported]),
  ];
  const concludeMember = (one: ObservedMember): MemberConclusion => {
    if (servesWrites(one)) return { presence: 'serving', because: one.session === null ? [] : [one.session] };
    if (hasAnswered(one)) return { presence: 'notServing', because: witnesses };
    if (observers.includes(one)) return concludeObserver(one, voters);
    if (isBetweenRuns(one, voters))
      return {
        presence: 'down',
        because: [observed('started', one.name, 'console', one.row.starts.at(-1)!, {})],
      };
    const isOwnVote =
      listed.includes(one) && votesOf(listed.filter((other) => other !== one)) < votesOf(listed);
    if (areAllIn && tally.open > 0 && isOwnVote) return { presence: 'serving', because: witnesses };
    // If it is not known to be a voter, it may be an observer, which the leader's count leaves out.
    const hasObservers =
      config?.servers.some(({ role }) => role === 'observer') ??
      leaders[0]?.row.reading?.syncedObservers !== 0;
    const isVoter = (listed.includes(one) && (reported !== null || one.served !== null)) || !hasObservers;
    const isOut = isVoter || (isTurnedAway(one) && areLearnersSeen(voters));
    if (synced !== null && tally.most === 0 && isOut && leaders.length === 1)
      return { presence: one.quietSince === null ? 'unknown' : 'down', because: [synced] };
    return {
      presence: 'unknown',
      because: witnesses,
      isCounted: tally.open > 0 && tally.least >= tally.open,
    };
  };
  const memberConclusions = members.map(concludeMember);
  const inSync = listed.filter((one) => memberConclusions[members.indexOf(one)]!.presence === 'serving');
  const absent = listed.filter((one) => hasAnswered(one) && !inSync.includes(one));
  const possibleIds = () => idsWithout(config!, voters, absent);
  const certainIds = () => (areAllIn ? possibleIds() : [...new Set(inSync.flatMap(({ id }) => id ?? []))]);
  const atLeast = tolerance(voters, least, certainIds);
  const isExact = least === most && (groupsOf(voters) === null || certainIds().length === least);
  const atMost = isExact ? atLeast : tolerance(voters, most, possibleIds);
  // Without a reported number of voters, two addresses with one id may be one voter or two.
  const isSized = reported !== null || votesOf(listed) === listed.length;
  const hasFigure = writes === 'yes' && leaders.length < 2 && isSized && !voters.isPartial;
  // A member that serves has a leader, even if the connection string omits it. One without a known role may be that leader.
  const areRolesKnown = members.every((one) => servingRole(one) !== null || hasNoLeader(one));
  const isLeaderOmitted =
    voters.isPartial && leaders.length === 0 && areRolesKnown && tally.open === 0 && tally.isCoherent;
  return {
    writes,
    holds: writes === 'yes' ? true : null,
    least: least + Number(isLeaderOmitted),
    most: most + Number(isLeaderOmitted),
    canLose: hasFigure && tally.isCoherent && atLeast === atMost ? atLeast : null,
    canLoseAtLeast: hasFigure ? (atLeast ?? 0) : 0,
    // A member that now refuses connections may have restarted with another id, so its reported id does not count.
    verifiedIds: votesOf(tally.seen.filter((one) => one.reportedId !== null && !isRefused(one))),
    restsOnCount: synced !== null && least > tally.seenVotes,
    memberConclusions,
    proof,
  };
}
