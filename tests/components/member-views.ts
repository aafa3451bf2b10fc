import type { MemberRole, MemberView, OverviewResponse } from '@/lib/api/overview';
import type { RestartProgress } from '@/lib/api/restarts';

/** Members and quorums as the overview reports them. */

export function member(name: string, role: MemberRole, more: Partial<MemberView> = {}): MemberView {
  return {
    name,
    serverId: null,
    lag: null,
    role,
    up: role !== 'down',
    since: 0,
    probedAt: 0,
    source: 'mntr',
    version: '3.8.0',
    product: 'apache',
    productName: 'Apache ZooKeeper',
    zxid: '0x1',
    latencyMs: null,
    connections: null,
    outstanding: null,
    znodes: null,
    watches: null,
    ephemerals: null,
    dataBytes: null,
    packetsReceived: null,
    packetsSent: null,
    uptimeMs: null,
    openFiles: null,
    openFilesMax: null,
    probeMs: 1,
    fault: null,
    lastSeen: { role: null, zxid: null },
    blindSpots: [],
    ...more,
  };
}

export type Quorum = OverviewResponse['quorum'];
export const unknown: Quorum = {
  mode: 'unknown',
  voters: null,
  votersUp: null,
  canLose: null,
  holds: null,
  observers: null,
  observersUp: null,
  grouped: false,
  unlisted: [],
  configVersion: null,
};
export const ensemble = (voters: number, votersUp: number, more: Partial<Quorum> = {}): Quorum => ({
  ...unknown,
  mode: 'ensemble',
  voters,
  votersUp,
  canLose: Math.max(0, votersUp - (Math.floor(voters / 2) + 1)),
  holds: votersUp * 2 > voters,
  writes: votersUp * 2 > voters ? 'yes' : 'no',
  ...more,
});

export const restartOf = (name: string, more: Partial<RestartProgress> = {}): RestartProgress => ({
  by: 'sam',
  startedAt: 0,
  done: [],
  steps: 3,
  member: name,
  role: 'follower',
  isStepOpen: true,
  ...more,
});
