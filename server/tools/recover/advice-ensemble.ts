import { planStart, quorumOf, type StartOrder, type Voter } from '@/lib/data/recovery/election';
import { epochOf } from '@/lib/protocol/zxid';
import path from 'node:path';
import { hasTransaction, isBlank, lastChangeOf } from './dropped-writes';
import { conflictOf } from './inspect-newest';
import { hasData, hasFault, labelOf, servers, type MemberReport } from './inspect-report';

/** The ensemble that some reports describe: who votes, whose folder can stay, and who is missing. */

const smallestEnsemble = 3;

/** Whether the folder works as it is, or after a repair, or a change of a setting or of the disk. */
export function isUsable(member: MemberReport): boolean {
  const blocking = member.faultDetails.filter(
    (one) => one.repair !== null || one.losesData || one.startsOn.length < servers.length,
  );
  const isFixable = blocking.every(
    ({ kind, repair }) => repair !== null || /^(maxBuffer|diskFull)$/.test(kind),
  );
  const isWhole = hasData(member) && !member.isPartial && member.history?.isFuzzy !== true;
  return isWhole && (blocking.length > 0 ? isFixable : member.loads);
}

/** A folder with another name is a copy, which no server reads. */
export const isServersFolder = (folder: string): boolean => path.basename(folder) === 'version-2';

/** A folder that was given twice, or a copy of it, must not count twice towards a quorum. */
function distinct(members: readonly MemberReport[]): MemberReport[] {
  const isOwn = ({ snapDir }: MemberReport): boolean => snapDir === null || isServersFolder(snapDir);
  const keyOf = (one: MemberReport): string => one.myid ?? `${one.host} ${one.snapDir ?? labelOf(one)}`;
  const ownOf = (one: MemberReport): MemberReport | undefined => {
    const same = members.filter((other) => keyOf(other) === keyOf(one));
    return same.find(isOwn) ?? same[0];
  };
  return [...new Set(members.filter((one) => ownOf(one) === one))];
}

interface ReportedVoter extends Voter {
  readonly report: MemberReport | null;
}

export class Ensemble {
  /** Without recorders and copies. */
  readonly members: readonly MemberReport[];
  readonly voters: readonly MemberReport[];
  /** From zoo.cfg or /zookeeper/config. Empty if no report has them. */
  readonly configured: MemberReport['voters'];
  /**
   * The number of voters, or a guess if `configured` is empty.
   *
   * The guess is that the reports are of all voters, or of one or two out of three.
   */
  readonly size: number;
  readonly isStandalone: boolean;
  /** The members that must get their data from a leader. */
  readonly broken: readonly MemberReport[];

  constructor(
    readonly all: readonly MemberReport[],
    readonly newest: MemberReport | null,
  ) {
    this.members = distinct(all.filter((one) => !one.isRecorder));
    this.configured = [newest, ...all].find((one) => one !== null && one.voters.length > 0)?.voters ?? [];
    const observers = all.flatMap(({ observerIds }) => observerIds);
    this.voters = this.members.filter(({ myid }) =>
      myid !== null && this.configured.length > 0
        ? this.configured.some(({ id }) => id === myid)
        : !observers.includes(myid ?? ''),
    );
    const [only, ...others] = this.members;
    const looksStandalone =
      only === newest &&
      only.currentEpoch === null &&
      this.configured.length <= 1 &&
      (only.myid === null || epochOf(BigInt(only.lastZxid)) === 0);
    const runsAlone = only !== undefined && only.isRunning && only.hasNoPeers;
    this.isStandalone = others.length === 0 && (looksStandalone || runsAlone);
    const guess = Math.max(this.voters.length, smallestEnsemble);
    this.size = this.isStandalone ? 1 : Math.max(this.configured.length || guess, this.voters.length);
    const isStranger = (one: MemberReport): boolean =>
      newest !== null && ((isBlank(one) && !isBlank(newest)) || conflictOf(one, newest) !== null);
    const usable = this.members.filter((one) => isUsable(one) && !isStranger(one));
    // If all have a wrong digest, a copy from the leader changes nothing.
    const matching = usable.filter((one) => !hasFault(one, 'digestMismatch'));
    const intact = 2 * matching.length > this.members.length ? matching : usable;
    this.broken = this.members.filter((one) => !intact.includes(one));
  }

  get quorum(): number {
    return quorumOf(this.size);
  }

  get unseenCount(): number {
    return this.size - this.voters.length;
  }

  get intactVoters(): MemberReport[] {
    return this.voters.filter((one) => !this.broken.includes(one));
  }

  get isQuorumRunning(): boolean {
    return this.voters.filter(({ isRunning }) => isRunning).length >= this.quorum;
  }

  /** Whether a leader may serve. A member that runs in a container, or has not written since its start, looks stopped. */
  get mayServe(): boolean {
    const { isQuorumRunning, unseenCount, quorum } = this;
    const able = this.voters.filter((one) => one.isRunning || !this.broken.includes(one));
    return isQuorumRunning || (unseenCount > 0 && able.length + unseenCount >= quorum);
  }

  /** The running members that may have writes only in memory: their folders are damaged, and no intact voter runs with them. */
  get unsaved(): MemberReport[] {
    const isWhole = (one: MemberReport): boolean => isUsable(one) && !hasFault(one, 'logCutOff');
    const keepers = this.intactVoters.filter((one) => one.isRunning && isWhole(one));
    const isKept = (one: MemberReport): boolean =>
      keepers.some(({ currentEpoch }) => (currentEpoch ?? 0) >= (one.currentEpoch ?? 0));
    return this.members.filter((one) => one.isRunning && !isWhole(one) && !isKept(one));
  }

  /** Whether the folder has the last change of the newest one. */
  isComplete(member: MemberReport): boolean {
    const { newest } = this;
    if (newest === null || (isBlank(member) && !isBlank(newest))) return false;
    if (member.lastZxid === newest.lastZxid) return true;
    const change = lastChangeOf(newest);
    const isSameEpoch = epochOf(BigInt(member.lastZxid)) === epochOf(BigInt(newest.lastZxid));
    return hasTransaction(member, change) ?? (isSameEpoch && lastChangeOf(member) >= change);
  }

  /** `isServing`: the running members have a leader, which stays. Otherwise they are stopped first. */
  startOrder(isServing: boolean): StartOrder<MemberReport> {
    const seen = this.voters.map((report): ReportedVoter => {
      const zxid = BigInt(report.lastZxid);
      const vote = { epoch: Math.max(report.currentEpoch ?? 0, epochOf(zxid)), zxid };
      const data = { vote, isComplete: this.isComplete(report), needsResync: this.broken.includes(report) };
      return { report, data, state: !report.isRunning ? 'stopped' : isServing ? 'serving' : 'electing' };
    });
    const unseen: ReportedVoter = { report: null, data: null, state: 'stopped' };
    const { order } = planStart([...seen, ...Array.from({ length: this.unseenCount }, () => unseen)]);
    return order.kind === 'ordered' ? { ...order, first: order.first.map(({ report }) => report!) } : order;
  }

  /** The client addresses of the voters, or null if one is unknown. */
  addressesWithout(without: readonly MemberReport[]): string | null {
    const withPort = (voter: MemberReport['voters'][number]) => {
      const port = this.members.find(({ myid }) => myid === voter.id)?.clientPort ?? null;
      return {
        ...voter,
        client: voter.client ?? (port === null ? null : voter.peer.replace(/\d+:\d+$/, String(port))),
      };
    };
    const others = this.configured.filter(({ id }) => !without.some(({ myid }) => myid === id)).map(withPort);
    const isKnown =
      others.every(({ client }) => client !== null) && without.every(({ myid }) => myid !== null);
    return others.length > 0 && isKnown ? others.map(({ client }) => client).join(',') : null;
  }

  /** The ids of all members, or null if some are unknown. */
  get ids(): string[] | null {
    const given = this.members.flatMap(({ myid }) => myid ?? []);
    const voting = new Set([...this.configured.map(({ id }) => id), ...given]);
    const observers = this.all.flatMap(({ observerIds }) => observerIds);
    return voting.size >= this.size ? [...new Set([...voting, ...observers])] : null;
  }
}
