import 'server-only';
import type { RecorderFailure } from '@/lib/api/recorder';
import { memberName, type Member } from '@/lib/base/connection-string';
import { isDialFault } from '@/lib/client/dial-fault';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { isKeeper } from '@/lib/services/core/clusters/member-versions';
import { type EnsembleServer, serverOfMember } from '@/lib/services/core/probes/membership/ensemble-config';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { ensembleConfig } from '@/lib/services/core/probes/membership/read-config';

/** The quorum addresses at which a cluster's leader accepts learners, from cached data, or why there are none. */

export type QuorumAddresses =
  | { readonly addresses: readonly Member[]; readonly fault: null }
  | {
      readonly addresses: readonly [];
      readonly fault: Extract<RecorderFailure, 'standalone' | 'keeper' | 'unnamed'>;
    };

const configWaitMs = 5_000;
const anyAddress = new Set(['0.0.0.0', '::', '0:0:0:0:0:0:0:0']);

const none = (fault: 'standalone' | 'keeper' | 'unnamed'): QuorumAddresses => ({ addresses: [], fault });

/** Returns null while no member answers. */
export async function findQuorumAddresses(cluster: ClusterSettings): Promise<QuorumAddresses | null> {
  const { members, history, id } = cluster;
  if (history.quorum.length > 0) return { addresses: history.quorum, fault: null };
  if (members.some((member) => isKeeper(id, memberName(member)))) return none('keeper');
  const { config, readable } = await ensembleConfig(cluster, configWaitMs).catch(() => ({
    config: null,
    readable: false,
  }));
  const prober = clusterProber(cluster);
  // 3.4 has no configuration znode, so only the roles show whether it is an ensemble.
  if (!readable && prober.list().some(({ reading }) => reading === null)) await prober.refresh(configWaitMs);
  const roles = prober.list().flatMap(({ reading }) => (reading?.up === true ? [reading.role] : []));
  if (roles.length > 0 && roles.every((role) => role === 'standalone')) return none('standalone');
  if (config === null) {
    // A recovery leaves the znode empty for a while, and a member that elects is no standalone server either.
    const isEnsemble = roles.includes('leader') || roles.includes('follower');
    if (isEnsemble) return none('unnamed');
    return roles.includes('standalone') || (readable && !roles.includes('looking'))
      ? none('standalone')
      : null;
  }
  const voters = config.servers.filter(({ role }) => role === 'participant');
  const addresses = voters.flatMap((server) => {
    // A server may be configured with a wildcard address, to which others cannot connect.
    const member = members.find((one) => serverOfMember(config, one) === server);
    return server.quorumAddresses.flatMap((address) => reachable(address, member));
  });
  return addresses.length === 0 ? none('unnamed') : { addresses, fault: null };
}

function reachable(
  address: EnsembleServer['quorumAddresses'][number],
  member: Member | undefined,
): readonly Member[] {
  if (!anyAddress.has(address.host)) return [address];
  return member === undefined ? [] : [{ host: member.host, port: address.port }];
}

const probeTimeoutMs = 3_000;

/** Whether any of these addresses speaks TLS, with a trusted certificate or not. */
export async function speakTls(cluster: ClusterSettings, addresses: readonly Member[]): Promise<boolean> {
  const answers = await Promise.all(
    addresses.map(async (address) => {
      try {
        const stream = await clusterDialer(cluster).connect(address, { tls: true, withinMs: probeTimeoutMs });
        stream.destroy();
        return true;
      } catch (error) {
        if (!isDialFault(error)) return false;
        return error.step === 'certificate' || (error.step === 'tls' && /ALERT/.test(error.code));
      }
    }),
  );
  return answers.includes(true);
}
