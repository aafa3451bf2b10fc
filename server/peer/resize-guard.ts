import type { Electorate } from '@/server/election/fast-leader-election';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { makeQuorumConfig } from '@/server/quorum/quorum-config';
import {
  findVoterLists,
  formatVoterLists,
  isDecisive,
  isSameList,
  nameServers,
  type VoterList,
  type VoterLists,
  votersOf,
  withList,
} from '@/server/quorum/voter-lists';
import type { Succession, VoterStore } from '@/server/zab/contract';
import type { Membership } from './membership';
import type { PeerOptions } from './options';

/** What a server needs in order to lead. The last of `lists` has the voters of `config`. */
interface Candidate {
  readonly config: QuorumConfig;
  readonly lists: VoterLists;
}

/**
 * `safeResizeEnabled`: lets the members' static server lists differ and change in any order.
 *
 * - Safety: a leader commits with a quorum of its own list. Before it serves, it also needs a decisive part of each list
 *   that its history may have been committed under. Those lists are on disk, and pass from a leader to its learners.
 * - Progress: every member votes with all servers that it hears of, and judges a candidate by the candidate's lists. So
 *   a member can elect and follow a leader whose list differs from its own.
 *
 * The lists travel as a comment in election messages and after the version in LEADERINFO, where Apache's server ignores
 * them. A member that is killed just after it first serves with a new list may still require the earlier one. The operator
 * then repeats that step.
 *
 * On Kubernetes the list stays static, because a reconfig needs an operator and a quorum. The members check its changes,
 * because Helm cannot check a rollback.
 */
export class ResizeGuard implements Electorate, Succession {
  /** Why no leader can be elected, or null. */
  refusal: string | null = null;
  readonly undecidedMaxMs: number;
  voters: ReadonlySet<ServerId>;
  private readonly others = new Map<ServerId, Candidate & { readonly text: string }>();

  constructor(
    private readonly options: PeerOptions,
    private readonly membership: Membership,
    private readonly store: VoterStore,
  ) {
    this.voters = membership.config.voters;
    this.undecidedMaxMs = Math.max(options.settings.zab.tickTimeMs, 500);
  }

  /** Data from before the setting counts as written under the present list. */
  start(hasData: boolean): void {
    if (hasData && this.recorded.length === 0)
      this.store.save({ epoch: this.options.ports.storage.epochs.currentEpoch, lists: this.lists });
  }

  /** A record is void if the member has since followed a leader without the setting. */
  private get recorded(): VoterLists {
    const { record } = this.store;
    const { currentEpoch } = this.options.ports.storage.epochs;
    return record !== null && record.epoch >= currentEpoch ? record.lists : [];
  }

  get lists(): VoterLists {
    return withList(this.recorded, votersOf(this.membership.config));
  }

  candidate(serverId: ServerId): Candidate | undefined {
    if (serverId !== this.options.settings.serverId) return this.others.get(serverId);
    return { config: this.membership.config, lists: this.lists };
  }

  // Election.

  get configText(): string {
    return `${this.membership.config.toText()}\n${formatVoterLists(this.lists)}`;
  }

  heard(from: ServerId, text: string): boolean {
    if (text === '' || this.others.get(from)?.text === text) return false;
    const config = this.membership.read(text, 'a notification');
    if (config?.voters.has(from) !== true) return false;
    this.others.set(from, { text, config, lists: withList(findVoterLists(text) ?? [], votersOf(config)) });
    const before = this.voters;
    const servers = new Map<ServerId, QuorumServer>();
    for (const one of [...this.others.values(), this.membership])
      for (const id of one.config.voters) servers.set(id, one.config.servers.get(id)!);
    const all = makeQuorumConfig(servers, 0n, null);
    this.voters = all.voters;
    this.options.ports.election.configure(this.membership.config, all);
    return [...all.voters].some((id) => !before.has(id));
  }

  canLead(leader: ServerId, supporters: ReadonlySet<ServerId>, empty: ReadonlySet<ServerId>): boolean {
    const candidate = this.candidate(leader);
    if (candidate === undefined) return false;
    const counted = withNewcomers(candidate, supporters, empty);
    return candidate.config.hasQuorum(counted) && candidate.lists.every((list) => isDecisive(list, counted));
  }

  stalled(leader: ServerId, supporters: ReadonlySet<ServerId>, empty: ReadonlySet<ServerId>): void {
    const candidate = this.candidate(leader);
    if (candidate === undefined) return;
    const present = [...supporters].flatMap((id) => this.candidate(id)?.lists.slice(-1) ?? []);
    const refusal = refusalOf(leader, candidate, withNewcomers(candidate, supporters, empty), present);
    if (refusal !== this.refusal) this.options.log.warn(refusal);
    this.refusal = refusal;
  }

  // Roles.

  /** Only this server can establish its epoch, so its own list need not be on disk before it does. */
  beginsEpoch(epoch: number): void {
    const { recorded } = this;
    this.store.save({ epoch, lists: recorded.length > 0 ? recorded : this.lists });
  }

  /** `lists` is null if the leader lacks the setting. */
  adopt(epoch: number, lists: VoterLists | null, leader: ServerId): void {
    const { config } = this.others.get(leader) ?? this.membership;
    this.store.save({ epoch, lists: lists ?? [votersOf(config)] });
  }

  /** The leader of `epoch` serves, so the earlier lists no longer matter. */
  established(epoch: number, isLeader: boolean): void {
    this.store.save({ epoch, lists: (isLeader ? this.lists : this.recorded).slice(-1) });
  }
}

/** An empty server that is being added has nothing to forget, unlike a voter that lost its data. It will follow any leader. */
function withNewcomers(
  { lists }: Candidate,
  supporters: ReadonlySet<ServerId>,
  empty: ReadonlySet<ServerId>,
): ReadonlySet<ServerId> {
  return new Set([...supporters, ...[...empty].filter((id) => !lists[0]!.includes(id))]);
}

/** `present` are the lists in the files of the servers that vote. */
function refusalOf(
  leader: ServerId,
  { lists }: Candidate,
  counted: ReadonlySet<ServerId>,
  present: VoterLists,
): string {
  const absent = (list: VoterList): string => nameServers(list.filter((id) => !counted.has(id)));
  const earlier = lists.slice(0, Math.max(lists.length - 1, 1)).find((list) => !isDecisive(list, counted));
  const changed = earlier && present.find((list) => !isSameList(list, earlier));
  if (earlier === undefined || changed === undefined) {
    const own = lists.at(-1)!;
    return `No leader can be elected: server ${leader} needs a majority of its ${own.length} voters, and has no vote from ${absent(own)}. Start the missing members. If they were removed from the list, restart server ${leader} with the new list.`;
  }
  const advice =
    earlier.length > changed.length
      ? `Go back to ${earlier.length} members with their volumes, then remove one at a time.`
      : 'Start the missing members with their volumes.';
  return `No leader can be elected: the voters changed from ${earlier.join(', ')} to ${changed.join(', ')}, and acknowledged writes may be only on ${absent(earlier)}. ${advice} If that data is lost, follow docs/operate/recovery.md.`;
}
