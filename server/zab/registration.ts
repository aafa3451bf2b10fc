import { formatZxid, zxidEpoch } from '@/lib/protocol/zxid';
import type { ServerId } from '@/server/quorum/contract';
import {
  describePacket,
  packetTypes,
  protocolVersion,
  readLearnerInfo,
  type LearnerInfo,
  type QuorumPacket,
} from './quorum-packet';

/** The next epoch must fit into an int, as the epoch files require. */
const acceptedEpochMax = 2n ** 31n - 2n;

export interface Registration extends LearnerInfo {
  readonly isObserver: boolean;
}

export interface RegistrationRules {
  readonly serverId: ServerId;
  /** The version of the newest known config, or null if reconfig is disabled. */
  readonly configVersion: bigint | null;
}

/** The reason for a learner that is ahead of this server begins with these words. */
export const laterConfig = 'it knows config version';

/** Returns the reason if the learner must be rejected. */
export function readRegistration(packet: QuorumPacket, rules: RegistrationRules): Registration | string {
  const { FOLLOWERINFO, OBSERVERINFO } = packetTypes;
  if (packet.type !== FOLLOWERINFO && packet.type !== OBSERVERINFO)
    return `it began with ${describePacket(packet)}, not with FOLLOWERINFO or OBSERVERINFO`;
  const info = readLearnerInfo(packet.data);
  if (info === null) return `its learner info has ${packet.data?.length} bytes, not 8, 12 or 20`;
  if (rules.configVersion !== null && info.configVersion > rules.configVersion)
    return `${laterConfig} ${formatZxid(info.configVersion)}, later than this server's`;
  if (info.serverId === rules.serverId) return 'it claims the id of this server';
  if (info.protocolVersion < protocolVersion)
    return `its protocol version ${info.protocolVersion} is older than ZooKeeper 3.4`;
  const acceptedEpoch = zxidEpoch(packet.zxid);
  if (acceptedEpoch < -1n || acceptedEpoch > acceptedEpochMax)
    return `it reports the accepted epoch ${acceptedEpoch}, but the valid range is -1 (none) to ${acceptedEpochMax}`;
  return { ...info, isObserver: packet.type === OBSERVERINFO };
}
