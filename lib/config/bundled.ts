import type { Member } from '@/lib/base/connection-string';
import { isWildcardHost } from '@/lib/base/listen-host';
import { isLoopback } from '@/lib/base/loopback';
import type { ClusterSettings } from './settings';

/**
 * The servers that `npm start` launches: one standalone server, or three voters and an observer, so that users can
 * watch a failover. All ports derive from two numbers, so a second instance needs only two options.
 */

export const bundledHost = '127.0.0.1';
const voters = 3;
const observers = 1;
const size = voters + observers;
/** The distance from the first client port to the first quorum port. */
export const peerPortOffset = 7;
const electionPortOffset = 1000;
const portMax = 65_535;

export interface BundledPlan {
  readonly kind: 'ensemble' | 'single';
  /** The client port of the first server. The others use the next ports. */
  readonly serverPort: number;
  /** The first quorum port. Election ports are 1000 higher. */
  readonly peerPort: number;
}

export interface BundledMember {
  /** For example `zk1`. It is also the member's folder in the data folder. */
  readonly name: string;
  /** Its id in `server.N` and `myid`. */
  readonly serverId: number;
  readonly role: 'participant' | 'observer';
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
}

/** Returns the members in id order. The observer is last. */
export function ensembleMembers({ serverPort, peerPort }: BundledPlan): BundledMember[] {
  return Array.from({ length: size }, (_, index) => ({
    name: `zk${index + 1}`,
    serverId: index + 1,
    role: index < voters ? 'participant' : 'observer',
    clientPort: serverPort + index,
    quorumPort: peerPort + index,
    electionPort: peerPort + electionPortOffset + index,
  }));
}

export function bundledAddresses(plan: BundledPlan): Member[] {
  const ports =
    plan.kind === 'single' ? [plan.serverPort] : ensembleMembers(plan).map(({ clientPort }) => clientPort);
  return ports.map((port) => ({ host: bundledHost, port }));
}

/** Returns the ports of the cluster's members on this machine. Behind a tunnel, loopback is another machine. */
export function localPortsOf({ members, ssh, socks5 }: ClusterSettings): number[] {
  if (ssh !== null || socks5 !== null) return [];
  return members.flatMap(({ host, port }) => (isLoopback(host) || isWildcardHost(host) ? [port] : []));
}

/** Returns an error message if the ports overlap or are out of range. */
export function bundledPortsError(plan: BundledPlan): string | null {
  if (plan.kind === 'single') return null;
  const { serverPort, peerPort } = plan;
  const last = Math.max(serverPort, peerPort + electionPortOffset) + size - 1;
  if (last > portMax)
    return `the ensemble's ports end at ${last}, but the highest port is ${portMax}; choose lower ones`;
  const overlaps = [peerPort, peerPort + electionPortOffset].some(
    (first) => Math.abs(first - serverPort) < size,
  );
  if (!overlaps) return null;
  return `the client ports ${serverPort}–${serverPort + size - 1} overlap the quorum or election ports (--peer-port ${peerPort})`;
}
