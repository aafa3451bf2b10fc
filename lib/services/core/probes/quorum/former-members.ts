import { memberName } from '@/lib/base/connection-string';
import { isReconfigured, lacksServer, serverOfMember } from '../membership/ensemble-config';
import { type ObservedMember, servingRole } from './observations';
import type { Voters } from './voters';

/** Finds the addresses of the connection string that are not members of the ensemble. Pure. */

export interface FormerMembers {
  readonly names: readonly string[];
  /** The corrected connection string: the remaining addresses, plus those of missing servers if the console can use them. */
  readonly corrected: readonly string[];
}

export const noFormerMembers: FormerMembers = { names: [], corrected: [] };

/**
 * Without reconfig, a voter has left when it has stopped, and no member that serves still lists it. The console must
 * have seen it serve, so this misses one that stopped before the console started.
 */
function hasLeft(one: ObservedMember, { members }: Voters): boolean {
  const serving = members.filter((other) => servingRole(other) !== null);
  const wasVoter = one.served !== null && one.served.role !== 'observer';
  return (
    wasVoter &&
    one.quietSince !== null &&
    serving.length > 0 &&
    serving.every(({ list }) => list?.config && one.id !== null && lacksServer(list.config, one.id))
  );
}

export function formerMembersOf(voters: Voters): FormerMembers {
  const { members, config, leaders } = voters;
  // Nothing can be concluded if the addresses belong to different ensembles, or if one of them is a load balancer.
  if (config === null || leaders.length > 1 || members.some(({ row }) => row.sharedAt !== null))
    return noFormerMembers;
  const current = members.filter(({ id }) => id !== null && !lacksServer(config, id));
  const unmatched = config.servers.filter(({ id }) => !current.some((one) => one.id === id));
  // If the known members are reached at their configured client addresses, assume the same for the unmatched servers.
  const areAddressesKnown =
    unmatched.every(({ client }) => client !== null) &&
    current.every(({ id, member }) => serverOfMember(config, member)?.id === id);
  const isFormer = (one: ObservedMember): boolean => {
    if (!isReconfigured(config)) return hasLeft(one, voters);
    if (servingRole(one) === 'standalone' || one.contact.kind === 'unread') return false;
    if (one.id !== null) return lacksServer(config, one.id);
    return servingRole(one) === null && (unmatched.length === 0 || areAddressesKnown);
  };
  const former = current.length === 0 ? [] : members.filter(isFormer);
  if (former.length === 0) return noFormerMembers;
  return {
    names: former.map(({ name }) => name),
    corrected: [
      ...members.filter((one) => !former.includes(one)).map(({ name }) => name),
      ...(areAddressesKnown ? unmatched.map(({ client }) => memberName(client!)) : []),
    ],
  };
}
