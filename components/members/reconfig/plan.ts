import type { ConfigMember, ConfigRole, ReconfigRequest, ReconfigResponse } from '@/lib/api/reconfig';

/** A new member, as typed into the form. */
export interface NewMember {
  readonly id: string;
  readonly role: ConfigRole;
  readonly host: string;
  readonly quorumPort: string;
  readonly electionPort: string;
  readonly clientPort: string;
}

export const emptyNewMember: NewMember = {
  id: '',
  role: 'participant',
  host: '',
  quorumPort: '2888',
  electionPort: '3888',
  clientPort: '2181',
};

export interface MembershipEdits {
  /** The roles that differ from the configuration, by server ID. */
  readonly roles: Readonly<Record<string, ConfigRole>>;
  readonly leaving: readonly string[];
  readonly newMember: NewMember | null;
}

export const noEdits: MembershipEdits = { roles: {}, leaving: [], newMember: null };

export type NewMemberError = 'id' | 'idTaken' | 'host' | 'port' | 'samePorts' | 'addressTaken';

const hostPattern = /^([A-Za-z0-9._-]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)$/;

function isPort(text: string): boolean {
  return /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535;
}

function shownHost(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

/** Returns the first validation error of a new member. It checks the same fields as the leader does. */
export function newMemberError(
  newMember: NewMember,
  members: readonly ConfigMember[],
): NewMemberError | null {
  const { id, host, quorumPort, electionPort, clientPort } = newMember;
  if (!/^\d{1,3}$/.test(id) || Number(id) > 255) return 'id';
  if (members.some((member) => Number(member.id) === Number(id))) return 'idTaken';
  if (!hostPattern.test(host)) return 'host';
  const ports = [quorumPort, electionPort, clientPort];
  if (!ports.every(isPort)) return 'port';
  if (new Set(ports.map(Number)).size < ports.length) return 'samePorts';
  const own = [quorumPort, electionPort].map((port) => `${shownHost(host)}:${Number(port)}`);
  const isTaken = members.some(({ peers }) =>
    peers.split('|').some((peer) => {
      const [, at = '', quorum = '', election = ''] = /^(.*):(\d+):(\d+)$/.exec(peer) ?? [];
      return [quorum, election].some((port) => own.includes(`${at}:${port}`));
    }),
  );
  return isTaken ? 'addressTaken' : null;
}

function memberOf({ id, role, host, quorumPort, electionPort, clientPort }: NewMember) {
  const at = shownHost(host);
  const peers = `${at}:${Number(quorumPort)}:${Number(electionPort)}`;
  return { id: String(Number(id)), role, peers, client: `${at}:${Number(clientPort)}` };
}

/** Returns the request for the edits, or null if there are no edits or they are invalid. */
export function reconfigRequestOf(
  { version, members }: ReconfigResponse,
  edits: MembershipEdits,
): ReconfigRequest | null {
  const { newMember } = edits;
  if (newMember !== null && newMemberError(newMember, members) !== null) return null;
  const leaving = members.filter(({ id }) => edits.leaving.includes(id)).map(({ id }) => id);
  const changed = members.flatMap((member) => {
    const role = edits.roles[member.id] ?? member.role;
    if (role === member.role || leaving.includes(member.id) || member.client === null) return [];
    return [{ id: member.id, role, peers: member.peers, client: member.client }];
  });
  const joining = newMember === null ? changed : [...changed, memberOf(newMember)];
  return version === null || joining.length + leaving.length === 0 ? null : { joining, leaving, version };
}

export function commandOf({ joining, leaving, version }: ReconfigRequest): string {
  const lines = joining.map(({ id, role, peers, client }) => `${id}=${peers}:${role};${client}`);
  return [
    `reconfig -v ${version}`,
    ...(lines.length === 0 ? [] : [`-add ${lines.map((line) => `server.${line}`).join(',')}`]),
    ...(leaving.length === 0 ? [] : [`-remove ${leaving.join(',')}`]),
  ].join(' ');
}

export interface Votes {
  readonly voters: number;
  readonly quorum: number;
  readonly observers: number;
}

function votesOf(roles: readonly ConfigRole[]): Votes {
  const voters = roles.filter((role) => role === 'participant').length;
  return { voters, quorum: Math.floor(voters / 2) + 1, observers: roles.length - voters };
}

export interface ReconfigPlan {
  readonly before: Votes;
  readonly after: Votes;
  /** The voters of the new configuration that are up, down, or not visible to the console. */
  readonly up: readonly string[];
  readonly down: readonly string[];
  readonly unseen: readonly string[];
  /** Whether the voters that are up form a quorum of the new configuration. Null if that depends on the unseen ones. */
  readonly holds: boolean | null;
  /** ZooKeeper refuses fewer than two voters, unless the members were started with a setting that allows it. */
  readonly tooFew: boolean;
  /** An even number of voters tolerates no more failures than one voter fewer. */
  readonly evenVoters: boolean;
  /** The leader leaves or stops voting, so a new one must be elected. */
  readonly leaderGoes: boolean;
}

export function reconfigPlanOf({ members }: ReconfigResponse, request: ReconfigRequest): ReconfigPlan {
  const joining = new Map(request.joining.map((member) => [member.id, member.role]));
  const staying = members.filter(({ id }) => !request.leaving.includes(id) && !joining.has(id));
  const roles = new Map<string, ConfigRole>([
    ...staying.map(({ id, role }) => [id, role] as const),
    ...joining,
  ]);
  const after = votesOf([...roles.values()]);
  const stateOf = (id: string) => members.find((member) => member.id === id)?.state ?? null;
  const voters = [...roles].filter(([, role]) => role === 'participant').map(([id]) => id);
  // The leader does not count a member that runs, but has not joined it.
  const isUp = (id: string): boolean =>
    stateOf(id)?.up === true && !['looking', 'readOnly'].includes(stateOf(id)!.role);
  const up = voters.filter(isUp);
  const down = voters.filter((id) => stateOf(id) !== null && !isUp(id));
  const unseen = voters.filter((id) => stateOf(id) === null);
  const leader = members.find(({ state }) => state?.role === 'leader')?.id;
  return {
    before: votesOf(members.map(({ role }) => role)),
    after,
    up,
    down,
    unseen,
    holds: up.length >= after.quorum ? true : up.length + unseen.length >= after.quorum ? null : false,
    tooFew: after.voters < 2,
    evenVoters: after.voters > 0 && after.voters % 2 === 0,
    leaderGoes: leader !== undefined && roles.get(leader) !== 'participant',
  };
}
