import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { SettingState } from '@/lib/api/quotas';
import type { ConfigMember, ReconfigDone, ReconfigRequest, ReconfigResponse } from '@/lib/api/reconfig';
import { memberName } from '@/lib/base/connection-string';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { permissions, type Stat } from '@/lib/protocol/data';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { intendedOf } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { observedNodeOf } from '@/lib/services/core/journal/observe';
import { LostReplyError, withOutcome } from '@/lib/services/core/journal/outcome';
import { settingInForce } from './line-in-force';
import { memberView } from '@/lib/services/core/probes/readings/member-row';
import {
  parseEnsembleConfig,
  serverOfMember,
  serverPattern,
} from '@/lib/services/core/probes/membership/ensemble-config';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { identitiesOf } from '@/lib/services/core/acls/identities';

/**
 * Dynamic reconfiguration: members join, leave or change role while the ensemble serves. The console checks what it can
 * in advance. The leader decides, conditional on the version that the user saw.
 */

const configPath = '/zookeeper/config';
const reconfigEnabled = 'reconfigEnabled=true';
const superuser = 'DigestAuthenticationProvider.superDigest=super:…';

interface Config {
  readonly text: string;
  readonly stat: Stat;
}

async function readConfig(client: ZooKeeperClient): Promise<Config> {
  try {
    const { data, stat } = (await client.getConfig()).value;
    return { text: data?.toString('utf8') ?? '', stat };
  } catch (error) {
    if (!isKeeperError(error, 'NONODE')) throw error;
    throw new ApiError(
      'UNSUPPORTED',
      `These members have no ${configPath}. ZooKeeper 3.4 and ClickHouse Keeper take their members from their configuration files.`,
      { path: configPath },
    );
  }
}

/** Returns the configured servers, with the current state of those in the connection string. */
async function membersOf(cluster: ClusterSettings, text: string): Promise<ConfigMember[]> {
  const config = parseEnsembleConfig(text);
  if (config === null) return [];
  const now = clock.now();
  const rows = await clusterProber(cluster).listForViewer();
  const states = new Map<string, ConfigMember['state']>();
  rows.forEach((row, index) => {
    const member = cluster.members[index]!;
    const server = serverOfMember(config, member);
    if (server === null) return;
    const { role, up } = memberView(row, now, { serverId: server.id, lag: null });
    states.set(server.id, { member: memberName(member), role, up });
  });
  return text.split('\n').flatMap((line): ConfigMember[] => {
    const match = serverPattern.exec(line.trim());
    if (match === null) return [];
    const [, id = '', peers = '', role, client] = match;
    return [
      {
        id,
        peers,
        role: role === 'observer' ? 'observer' : 'participant',
        client: client ?? null,
        state: states.get(id) ?? null,
      },
    ];
  });
}

/** If reconfiguration is enabled, the leader gives the first configuration a version. Otherwise it stays 0. */
async function isEnabled(cluster: ClusterSettings, version: string): Promise<SettingState> {
  if (/^0*$/.test(version)) return 'off';
  return (await settingInForce(cluster, 'reconfigEnabled')) === 'off' ? 'off' : 'on';
}

/** Judges by the ACL, which members with `skipACL=yes` ignore. Returns null if a chroot hides the znode. */
async function isPermitted(cluster: ClusterSettings, client: ZooKeeperClient): Promise<boolean | null> {
  if (cluster.chroot !== '') return null;
  const [acl, identities] = await Promise.all([client.getACL(configPath), identitiesOf(cluster, client)]);
  return aclGrants(acl.value.acl, permissions.WRITE, identities);
}

export function readReconfig(cluster: ClusterSettings): Promise<ReconfigResponse> {
  const session = clusterSession(cluster);
  return withApiErrors(session, configPath, async () => {
    const client = session.use();
    const { text } = await readConfig(client);
    const config = parseEnsembleConfig(text);
    const none = { version: null, members: [], grouped: false, enabled: 'off' as const, permitted: null };
    const lines = { enableWith: reconfigEnabled, permitWith: superuser };
    if (config === null) return { ...none, ...lines };
    const [members, enabled, permitted] = await Promise.all([
      membersOf(cluster, text),
      isEnabled(cluster, config.version),
      isPermitted(cluster, client),
    ]);
    const grouped = config.groups.size > 0 || config.weights.size > 0;
    return { version: config.version, members, grouped, enabled, permitted, ...lines };
  });
}

type Joining = ReconfigRequest['joining'][number];

function lineOf({ id, peers, role, client }: Joining): string {
  return `server.${id}=${peers}:${role};${client}`;
}

/** Whether the configuration matches the request, even if the leader rewrote the addresses. */
function matchesRequest(text: string, before: string, { joining, leaving }: ReconfigRequest): boolean {
  const servers = new Map(parseEnsembleConfig(text)?.servers.map((server) => [server.id, server]));
  const lineIn = (config: string, id: string) =>
    config.split('\n').find((line) => line.startsWith(`server.${id}=`));
  return (
    leaving.every((id) => !servers.has(id)) &&
    joining.every((member) => {
      const line = lineIn(text, member.id);
      const isNew = line !== lineIn(before, member.id) || line === lineOf(member);
      return isNew && servers.get(member.id)?.role === member.role;
    })
  );
}

const refusals: Partial<Record<ErrorName, string>> = {
  NEWCONFIGNOQUORUM:
    'The new configuration has no quorum that is in sync with the leader. Start the joining members and let them sync first.',
  RECONFIGINPROGRESS: 'Another change of members is under way.',
  BADARGUMENTS:
    'The leader does not accept these members: an address may be another member’s, or too few would vote.',
  MARSHALLINGERROR: 'The leader cannot parse this configuration.',
};

/** Maps reconfiguration errors to specific messages, and returns other errors unchanged. */
function mapError(error: unknown): unknown {
  if (!isKeeperError(error)) return error;
  const refusal = refusals[error.code];
  if (refusal !== undefined) return new ApiError('RECONFIG_REFUSED', refusal, { keeperCode: error.code });
  if (error.code === 'BADVERSION') {
    return new ApiError('VERSION_CONFLICT', 'The members were changed since they were read.', {
      path: configPath,
    });
  }
  if (error.code === 'RECONFIGDISABLED') {
    const message = `Members of this ensemble cannot be changed; ${reconfigEnabled} in every member's zoo.cfg allows it.`;
    return new ApiError('UNSUPPORTED', message, { enableWith: reconfigEnabled });
  }
  return error;
}

function validateRequest({ joining, leaving }: ReconfigRequest): void {
  const ids = [...joining.map(({ id }) => id), ...leaving];
  if (ids.length === 0)
    throw new ApiError('BAD_REQUEST', 'The request does not add, change or remove any member.');
  const twice = ids.find((id, index) => ids.indexOf(id) !== index);
  if (twice !== undefined) throw new ApiError('BAD_REQUEST', `Server ${twice} is named twice.`);
  const wrong = ids.find((id) => Number(id) > 255);
  if (wrong !== undefined) throw new ApiError('BAD_REQUEST', `Server ids are 0 to 255, not ${wrong}.`);
}

/** Sends the change to the leader, and returns the committed configuration. */
export function writeReconfig(cluster: ClusterSettings, request: ReconfigRequest): Promise<ReconfigDone> {
  validateRequest(request);
  const session = clusterSession(cluster);
  return withApiErrors(session, configPath, async () => {
    const before = await readConfig(session.use());
    const change = {
      ...(request.joining.length === 0 ? {} : { joining: request.joining.map(lineOf).join(',') }),
      ...(request.leaving.length === 0 ? {} : { leaving: request.leaving.join(',') }),
      version: BigInt.asIntN(64, BigInt(`0x${request.version}`)),
    };
    const found = ({ text, stat }: Config) =>
      observedNodeOf(configPath, { stat, data: Buffer.from(text), acl: null });
    const { image } = found(before);
    const sent = {
      kind: 'reconfig',
      path: configPath,
      before: image,
      intended: intendedOf(null, null),
    } as const;
    let text: string;
    try {
      const { value } = await withJournalEntry(
        cluster,
        { kind: 'reconfig', path: configPath, before: image },
        () =>
          withOutcome(session, sent, (client) => client.reconfig(change), {
            async observe(client) {
              const now = await readConfig(client);
              const node = { ...found(now), isAsRequested: matchesRequest(now.text, before.text, request) };
              return { nodes: [node], births: null };
            },
          }),
        ({ value: { data, stat } }) => ({ after: found({ text: data?.toString('utf8') ?? '', stat }).image }),
      );
      text = value.data?.toString('utf8') ?? '';
    } catch (error) {
      // A member that leaves, or loses its leader, may be gone before it answers.
      if (!(error instanceof LostReplyError) || error.check.found !== 'applied') throw mapError(error);
      text = (await readConfig(session.use())).text;
    }
    const version = parseEnsembleConfig(text)?.version ?? '0';
    return { version, members: await membersOf(cluster, text) };
  });
}
