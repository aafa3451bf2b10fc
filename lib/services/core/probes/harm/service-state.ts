import { hasJustLooked, hasNoLeader, isRefused, servingRole } from '../observations';
import type { Availability, JudgedMember } from '../quorum';
import { type Episode, lengthOf, overlap, stallMinMs } from './episodes';

/** Concludes from the members whether the cluster as a whole serves its clients. Pure. */

/** The kind of the outage, or null if the console cannot know. */
export type ServiceState = 'up' | 'stall' | 'noLeader' | 'noAnswer' | null;

export const listedMembers = ({ members }: Availability): JudgedMember[] =>
  members.filter(({ isRemoved }) => !isRemoved);

const listedVoters = (found: Availability): JudgedMember[] =>
  listedMembers(found).filter(({ row }) => row.lastRole !== 'observer');

/** An address that has been part of an ensemble has at least two peers, unless the members say otherwise. */
function voterCount(found: Availability): number {
  const listed = listedVoters(found);
  const isAlone = found.members.length === 1 && (listed[0]?.row.lastRole ?? 'standalone') === 'standalone';
  if (isAlone && listed[0]?.row.sharedAt === null) return 1;
  return listed.length === 1
    ? Math.max(3, found.quorum.voters ?? 0)
    : (found.quorum.voters ?? 2 * listed.length);
}

/** Whether clients can only be on the members of the connection string. */
export const listsAllMembers = (found: Availability): boolean =>
  listedVoters(found).length >= voterCount(found) && found.quorum.unlisted.length === 0;

const isLooking = (one: JudgedMember): boolean =>
  hasNoLeader(one) || (one.contact.kind === 'closes' && hasJustLooked(one));

const hangs = ({ contact }: JudgedMember): boolean =>
  contact.kind === 'silent' && contact.values.how === 'hangs';

/** A timeout says nothing, because the console's own network may fail. */
export const isAbsent = (one: JudgedMember): boolean =>
  one.presence !== 'serving' && (one.presence === 'down' || isLooking(one) || isRefused(one));

/** A single follower, or an unknown member behind a load balancer, does not show what the others do. */
export function seesAllWrites({ members }: Availability): boolean {
  const witnesses = members.filter((one) => servingRole(one) !== null && one.row.reading!.zxid !== null);
  return witnesses.length > 1 || witnesses.some((one) => servingRole(one) !== 'follower');
}

export function serviceStateOf(found: Availability): ServiceState {
  const { quorum, progress, members } = found;
  if (members.some(({ row }) => row.reading === null)) return null;
  if (progress?.isStalled === true) return seesAllWrites(found) ? 'stall' : null;
  if (quorum.writes === 'no') return 'noLeader';
  if (quorum.writes === 'yes' || members.some((one) => servingRole(one) !== null)) return 'up';
  const out = listedVoters(found).filter(
    (one) => isAbsent(one) || (one.presence !== 'serving' && hangs(one)),
  );
  if (out.length * 2 < voterCount(found)) return null;
  // Ports that refuse the console may be a firewall, as long as another member might serve.
  if (out.some(isLooking)) return 'noLeader';
  if (out.length < listedVoters(found).length) return null;
  return out.every(hangs) ? 'stall' : 'noAnswer';
}

/** Returns the part of a member's stall in which too few voters were left to commit a write. */
export function sharedStall(stall: Episode, all: readonly Episode[], found: Availability): Episode | null {
  const voters = listedVoters(found);
  const own = voters.map(({ name }) =>
    all.findLast(
      (one) => one.kind === 'stall' && one.member === name && one.sign !== 'unreached' && overlap(one, stall),
    ),
  );
  const absent = voters.filter((one, index) => own[index] === undefined && isAbsent(one)).length;
  const needed = Math.max(1, Math.ceil(voterCount(found) / 2) - absent);
  const stalls = own.filter((one) => one !== undefined);
  if (stalls.length < needed) return null;
  const from = stalls.map((one) => one.from).sort((left, right) => left - right)[needed - 1]!;
  const to = stalls.map((one) => one.to).sort((left, right) => right - left)[needed - 1]!;
  return lengthOf({ from, to }) < stallMinMs ? null : { kind: 'stall', member: null, from, to };
}
