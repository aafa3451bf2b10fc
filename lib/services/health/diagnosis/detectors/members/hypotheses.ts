import type { NonServingMember } from '@/lib/services/core/probes/readings/not-serving';
import { type Observation, observed, sourceOf } from '@/lib/services/core/probes/quorum/observations';
import type { Availability, JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import type { Silence } from '@/lib/services/core/probes/sources/silence';
import type { Cause, Hypothesis } from '../../evidence/candidates';
import { electionMs } from './missing-members';

/**
 * For each symptom, all causes that can produce it, in a fixed order. Pure.
 *
 * List a new cause under each symptom that it produces, and add its text to lib/i18n/en/server/evidence.ts. A
 * recognized log line supports its cause, and confirms it if `proves` is set. The cause of a fatal line is a candidate
 * of every outage.
 */

/** The share of its limit from which a member's open files count as nearly used up. */
const filesShare = 0.85;

/** These failures name their cause. */
const directCauses: Readonly<Partial<Record<Silence, Cause>>> = {
  moved: 'dns',
  noAddress: 'dns',
  certificate: 'memberCertificate',
  ownCertificate: 'consoleCertificate',
  weakTls: 'weakTls',
  handshake: 'tlsHandshake',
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

/** What keeps a running member out of its ensemble. */
const joinCauses: readonly Cause[] = [
  'peerLink',
  'peerDns',
  'peerAuth',
  'electionPort',
  'serverLines',
  'sameId',
  'diskFull',
  'diskHangs',
  'foreignData',
  'slowSync',
  'largePacket',
];
const loadCauses: readonly Cause[] = ['damagedData', 'outOfMemory'];

export const listed = (causes: readonly Cause[]): Hypothesis[] => causes.map((cause) => ({ cause }));
const ifLogged = (causes: readonly Cause[]): Hypothesis[] =>
  causes.map((cause) => ({ cause, needsLog: true }));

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

/** Why a member does not answer the console, or closes its connections. */
export function whyQuiet(
  { contact, presence, because }: JudgedMember,
  { quorum }: Availability,
): Hypothesis[] {
  const how = contact.kind === 'silent' ? contact.values.how : 'closes';
  const direct = how === 'closes' ? undefined : directCauses[how];
  if (direct !== undefined) return [{ cause: direct, proof: [contact] }];
  const excluding = presence === 'serving' ? because.slice(0, 1) : [];
  const exits = presence === 'serving' ? [] : ifLogged(exitCauses);
  if (how === 'closes')
    return [
      { cause: 'connectionLimit' },
      { cause: 'totalLimit' },
      { cause: 'tlsPort' },
      ...(quorum.mode === 'standalone' ? [] : [{ cause: 'cannotJoin', excluding } as const]),
      // A proxy accepts connections for a member that has stopped, and closes them.
      { cause: 'stopped', excluding },
      { cause: 'consoleLink' },
    ];
  if (how === 'refused')
    return [
      { cause: 'stopped', excluding },
      { cause: 'consoleLink' },
      { cause: 'wrongAddress' },
      { cause: 'clientPort' },
      ...exits,
    ];
  // A full queue of connections drops new ones, so a process that accepts none looks like a host that is off.
  return [
    { cause: 'hostOff', excluding },
    { cause: 'paused', excluding },
    { cause: 'consoleLink' },
    { cause: 'openFiles' },
    ...(how === 'hangs' ? exits : [{ cause: 'wrongAddress' } as const]),
  ];
}

export function onsetOf({ name, since, after }: NonServingMember): Observation | null {
  return after === 'unknown'
    ? null
    : observed(after === 'start' ? 'started' : 'stoppedServing', name, 'console', since, {});
}

/** Why a running member does not serve. */
export const whyNotServing = ({ quorum }: Availability): Hypothesis[] =>
  quorum.mode === 'standalone'
    ? listed(['diskFull', 'diskHangs', ...loadCauses])
    : [...listed(joinCauses), ...ifLogged(loadCauses)];

/** Why a member keeps exiting. */
export const whyExits = (): Hypothesis[] => listed(exitCauses);

/** Why the members that answer have no leader. */
export function whyNoLeader(all: Availability, forMs: number): Hypothesis[] {
  const { quorum, members, hasConfig } = all;
  if (quorum.holds === false)
    return [{ cause: 'tooFewVoters', proof: members.map(({ contact }) => contact) }];
  // Without the configuration, there may be more voters, or a missing one may have the deciding weight.
  const areEnough = quorum.holds === true && hasConfig;
  return [
    ...(forMs < electionMs ? [{ cause: 'election' } as const] : []),
    ...(areEnough ? [] : [{ cause: 'tooFewVoters' } as const]),
    ...whyNotServing(all),
  ];
}
