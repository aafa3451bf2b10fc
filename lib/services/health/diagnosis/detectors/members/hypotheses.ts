import type { NonServingMember } from '@/lib/services/core/probes/not-serving';
import {
  hasNoLeader,
  isTimeout,
  type Observation,
  observed,
  servesInEnsemble,
  sourceOf,
} from '@/lib/services/core/probes/observations';
import type { Availability, JudgedMember } from '@/lib/services/core/probes/quorum';
import { closes } from '@/lib/services/core/probes/reading';
import type { Silence } from '@/lib/services/core/probes/silence';
import type { Cause, Hypothesis } from '../../evidence/candidates';
import { electionMs } from './missing-members';

/** For each symptom, all causes that can produce it, with the observations for and against them. Pure. */

/** The share of its limit from which a member's open files count as nearly used up. */
const filesShare = 0.85;
/** For how long a closed connection shows that a member reaches the leader. */
const recentMs = 60_000;
/** A member that was away for longer has more likely been given other settings or data. */
const unchangedMs = 300_000;

/** These failures name their cause. */
const directCauses: Readonly<Partial<Record<Silence, Cause>>> = {
  moved: 'dns',
  noAddress: 'dns',
  certificate: 'memberCertificate',
  ownCertificate: 'consoleCertificate',
  foreign: 'wrongAddress',
};

/** The reasons for which a process exits. Only its log can distinguish them. */
const exitCauses: readonly Cause[] = [
  'outOfMemory',
  'diskFull',
  'damagedData',
  'killed',
  'portInUse',
  'serverLines',
];

/** These end a process before it serves. */
const startFailures: readonly Cause[] = ['damagedData', 'portInUse', 'serverLines'];

/** Returns the last count of its open files, if that was near the limit. */
export function filesNearLimit({
  name,
  readings,
}: Pick<JudgedMember, 'name' | 'readings'>): Observation<'openFiles'> | null {
  const last = readings.findLast(
    ({ up, silence, source }) => up && silence === undefined && source !== 'client',
  );
  const { openFiles: open = null, openFilesMax: max = null } = last ?? {};
  if (open === null || max === null || max <= 0 || open < max * filesShare) return null;
  return observed('openFiles', name, sourceOf(last!), last!.at, { open, max });
}

export function connectionLimit({ name, report }: JudgedMember): Observation | null {
  const limit = report?.maxClientCnxns ?? 0;
  return limit > 0 ? observed('connectionLimit', name, 'conf', report!.at, { limit }) : null;
}

export const servedAs = ({ name, served }: JudgedMember): Observation | null =>
  served && observed('servedAs', name, sourceOf(served), served.at, { role: served.role });

/** Why a member does not answer the console, or closes its connections. */
export function whyQuiet(one: JudgedMember, { members }: Availability): Hypothesis[] {
  const { name, contact, presence, because, row } = one;
  const how = contact.kind === 'silent' ? contact.values.how : 'closes';
  const direct = how === 'closes' ? undefined : directCauses[how];
  if (direct !== undefined) return [{ cause: direct, supporting: [contact], isProven: true }];
  const works = presence === 'serving' ? because.slice(0, 1) : [];
  const left = presence === 'down' ? because.slice(0, 1) : [];
  const isNew = row.lastRole === null && row.lastZxid === null;
  const never =
    isNew && presence !== 'down' ? observed('neverAnswered', name, 'console', contact.at, {}) : null;
  const stopped: Hypothesis = { cause: 'stopped', supporting: left, excluding: works };
  const hostOff: Hypothesis = { cause: 'hostOff', supporting: left, excluding: works };
  const paused: Hypothesis = { cause: 'paused', supporting: left, excluding: works };
  // Several hosts or processes rarely go silent at once.
  const alike = members
    .filter((other) => other.presence !== 'down' && isTimeout(other.contact))
    .map((other) => other.contact);
  const blocked: Hypothesis = {
    cause: 'consoleLink',
    supporting: alike.length > 1 && alike.includes(contact) ? alike.slice(0, 2) : works,
  };
  const near = filesNearLimit(one);
  const files: Hypothesis = {
    cause: 'openFiles',
    supporting: near === null ? [] : [near, contact, ...works],
  };
  const address: Hypothesis = { cause: 'wrongAddress', supporting: [never], isUnlikely: !isNew };
  const port: Hypothesis = { cause: 'clientPort', needsLog: presence === 'down' };
  const exits = presence === 'serving' ? [] : exitCauses.map((cause) => ({ cause, needsLog: true }));
  switch (how) {
    case 'refused':
      return [
        { ...stopped, supporting: [contact, ...left] },
        // A firewall usually drops packets, so a closed port of a running member is more often its own setting.
        ...(works.length > 0 && one.session === null
          ? [{ ...port, supporting: [contact, ...works] }, blocked, address]
          : [blocked, address, port]),
        ...exits,
      ];
    case 'hangs':
      return [paused, blocked, files, hostOff, ...exits];
    case 'closes':
      return [
        { cause: 'connectionLimit', supporting: presence === 'down' ? [] : [connectionLimit(one), ...works] },
        { cause: 'cannotJoin', supporting: [flapping(one), ...left], excluding: works },
        { cause: 'tlsPort', supporting: [never], isUnlikely: !isNew },
        { cause: 'totalLimit' },
        // A proxy accepts connections for a member that has stopped, and closes them.
        { ...blocked, supporting: [] },
        stopped,
      ];
    default:
      // A full queue of connections drops new ones, so a process that accepts none looks like a host that is off.
      return [hostOff, blocked, paused, files, { cause: 'wrongAddress' }];
  }
}

function flapping({ name, row: { looked = null, reading }, contact }: JudgedMember): Observation | null {
  const flaps =
    looked !== null && (closes(reading!) || contact.at - (looked.closedAt ?? -Infinity) <= recentMs);
  return flaps ? observed('flaps', name, 'console', contact.at, {}) : null;
}

function syncing({ members, leaders }: Availability): Observation | null {
  const reading = members.find(({ name }) => name === leaders[0])?.row.reading;
  if (
    !reading ||
    reading.learners === null ||
    reading.syncedFollowers === null ||
    reading.syncedObservers === null
  )
    return null;
  const count = reading.learners - reading.syncedFollowers - reading.syncedObservers;
  return count > 0 ? observed('syncing', leaders[0]!, sourceOf(reading), reading.at, { count }) : null;
}

export function onsetOf({ name, since, after }: NonServingMember): Observation | null {
  return after === 'unknown'
    ? null
    : observed(after === 'start' ? 'started' : 'stoppedServing', name, 'console', since, {});
}

/**
 * Whether it has served, and was not away for long before its last start. So its zoo.cfg and its data are probably
 * right, although any restart may load others.
 */
function wasWorking({ served, row }: JudgedMember): boolean {
  const startedAt = row.starts.at(-1);
  // Only a serving member reports a zxid.
  if (served === null) return row.lastZxid !== null && startedAt === undefined;
  return (startedAt ?? 0) - served.at <= unchangedMs;
}

/** Why a running member does not join the others. A quick restart can pass unseen, so the onset excludes nothing. */
export function whyNotServing(one: JudgedMember, idle: NonServingMember, all: Availability): Hypothesis[] {
  const onset = onsetOf(idle);
  const worked = wasWorking(one);
  const started = worked ? null : onset;
  // It reaches the leader and fails there, again and again. Otherwise it probably finds no leader.
  const flaps = flapping(one);
  const learner = syncing(all);
  const findsLeader = flaps !== null;
  return [
    { cause: 'serverLines', supporting: findsLeader ? [] : [started], isUnlikely: worked || findsLeader },
    { cause: 'peerLink', supporting: findsLeader ? [] : [onset] },
    { cause: 'electionPort', supporting: findsLeader ? [] : [onset], isUnlikely: findsLeader },
    { cause: 'foreignData', supporting: findsLeader ? [started, flaps] : [], isUnlikely: worked },
    { cause: 'diskFull', supporting: [worked ? onset : null, flaps] },
    { cause: 'slowSync', supporting: learner === null ? [flaps] : [learner, onset] },
    { cause: 'peerAuth' },
    { cause: 'peerDns', isUnlikely: findsLeader },
    { cause: 'diskHangs' },
    { cause: 'largePacket', supporting: [flaps] },
    { cause: 'sameId', isUnlikely: worked },
    { cause: 'damagedData', needsLog: true },
    { cause: 'outOfMemory', needsLog: true },
  ];
}

/** Why a member keeps exiting. `since` is the first of its starts. */
export function whyExits(one: JudgedMember, since: number): Hypothesis[] {
  const gotToServe = one.readings.some(
    (reading) => reading.at >= since && (servesInEnsemble(reading) || reading.role === 'standalone'),
  );
  return exitCauses.map((cause) => ({
    cause,
    supporting: cause === 'diskFull' ? [flapping(one)] : [],
    isUnlikely: (gotToServe && startFailures.includes(cause)) || (cause === 'serverLines' && wasWorking(one)),
  }));
}

/** Why the members that answer have no leader. `stalled` is the stall with which the outage began. */
export function whyNoLeader(
  { quorum, members, hasConfig }: Availability,
  forMs: number,
  stalled: Observation | null,
): Hypothesis[] {
  const missing = members.filter((one) => !hasNoLeader(one)).map(({ contact }) => contact);
  if (quorum.holds === false) return [{ cause: 'tooFewVoters', supporting: missing, isProven: true }];
  const looking = members.filter(hasNoLeader).map(({ contact }) => contact);
  const flaps = members.map(flapping);
  const wereWorking = members.filter(hasNoLeader).every(wasWorking);
  return [
    ...(forMs < electionMs ? [{ cause: 'election', supporting: [...looking, ...missing] } as const] : []),
    // Without the configuration, there may be more voters, or a missing one may have the deciding weight.
    quorum.holds === true && hasConfig
      ? { cause: 'tooFewVoters', excluding: looking }
      : { cause: 'tooFewVoters', supporting: missing },
    { cause: 'peerLink' },
    { cause: 'serverLines', isUnlikely: wereWorking },
    { cause: 'peerDns' },
    { cause: 'diskFull', supporting: flaps },
    { cause: 'foreignData', supporting: flaps, isUnlikely: wereWorking },
    { cause: 'largePacket', supporting: flaps },
    { cause: 'peerAuth' },
    { cause: 'electionPort' },
    { cause: 'diskHangs', supporting: [stalled] },
    { cause: 'slowSync' },
    { cause: 'sameId', isUnlikely: wereWorking },
    { cause: 'damagedData', needsLog: true },
    { cause: 'outOfMemory', needsLog: true },
  ];
}
