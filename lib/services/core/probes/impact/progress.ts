import { servingRole, zxidAdvance } from '../quorum/observations';
import type { Availability, JudgedMember, QuorumView } from '../quorum/quorum';
import type { ImpactRecord } from './record';
import type { Stall } from './stall-signs';

/** Corrects the quorum, which is derived from the members' roles, by whether their requests actually complete. Pure. */

/** The readings and probes of one round are a little apart, and the last write may fall between them. */
const roundMs = 3_000;

function quorumWhileStalled({ quorum, members }: Availability, stalled: readonly JudgedMember[]): QuorumView {
  // It is a stall only if the member reports outstanding requests. Otherwise the probe's connection may be broken.
  const queued = stalled.filter(
    ({ row }) => row.reading!.outstanding && row.reading!.zxid !== null && row.sharedAt === null,
  );
  const leads = (one: JudgedMember) => servingRole(one) === 'leader';
  const followers = members.filter((one) => servingRole(one) === 'follower');
  const isEverywhere =
    quorum.mode === 'standalone' ||
    queued.some(leads) ||
    (members.some(leads) && followers.every((one) => queued.includes(one)));
  return {
    ...quorum,
    writes: queued.length > 0 && isEverywhere ? 'no' : 'unknown',
    canLose: quorum.mode === 'standalone' ? 0 : null,
    canLoseAtLeast: undefined,
    assumes: undefined,
  };
}

/** A voter whose disk hangs acknowledges no write, so it does not add to the fault tolerance. */
function quorumWithout(quorum: QuorumView, voters: number): QuorumView {
  if (voters === 0) return quorum;
  const canLose = quorum.canLose === null ? null : Math.max(0, quorum.canLose - voters);
  return { ...quorum, canLose, canLoseAtLeast: undefined };
}

export function withProgress(found: Availability, record: ImpactRecord): Availability {
  const serving = found.members.filter((one) => servingRole(one) !== null && !one.isRemoved);
  const stalls = new Map(
    [...record.stalls].filter(([member]) => serving.some(({ name }) => name === member)),
  );
  const confirmed = (of: Stall['of']) =>
    serving.filter(
      (one) =>
        stalls.get(one.name)?.isConfirmed &&
        stalls.get(one.name)!.of === of &&
        (servingRole(one) !== 'observer' || one.row.sharedAt !== null),
    );
  const stalled = confirmed('requests');
  const synced = Math.max(0, ...serving.map(({ name }) => record.syncedAt(name)));
  const answeredAt = Math.max(0, ...serving.map(({ name }) => record.answeredAt(name)));
  const since = Math.max(...stalled.map(({ name }) => stalls.get(name)!.since)) + roundMs;
  const others = serving.filter((one) => !stalled.includes(one));
  // The probe may wait on one of the members behind a shared address, while the others commit.
  const witnesses = serving.filter((one) => others.includes(one) || one.row.sharedAt !== null);
  const isStalled =
    stalled.length > 0 &&
    zxidAdvance(witnesses, since) === null &&
    !others.some(({ name }) => record.syncedAt(name) > since);
  return {
    ...found,
    quorum: isStalled
      ? quorumWhileStalled(found, stalled)
      : quorumWithout(found.quorum, confirmed('disk').length),
    progress: { stalls, isStalled, syncedAt: synced, answeredAt },
  };
}
