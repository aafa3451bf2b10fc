import path from 'node:path';
import type { EnsembleConfig, ServerConfig } from '@/server/config/server-config';
import type { QuorumServer } from '@/server/quorum/contract';
import { isSameFile } from '@/server/runtime/processes';
import {
  describeServer,
  filesOf,
  howToStop,
  listeningAt,
  runningServers,
  type ServerProcess,
} from './running-servers';
import type { Environment } from './server-process';

/** Explains why a port could not be bound, and what to change. */

type ListenError = NodeJS.ErrnoException & { address?: string; port?: number; hostname?: string };

/** A member, with the files that decide its quorum and election ports. */
interface Member {
  readonly own: QuorumServer;
  readonly dataDir: string;
  readonly myid: string;
  /** Such as "the line server.1 in /etc/zoo.cfg". */
  readonly line: string;
}

function memberOf({ file, dataDir }: ServerConfig, ensemble: EnsembleConfig): Member {
  const { serverId, initial, dynamicConfigFile } = ensemble;
  const line = `the line server.${serverId} in ${path.resolve(dynamicConfigFile ?? file ?? '')}`;
  return { own: initial.servers.get(serverId)!, dataDir, myid: path.join(dataDir, 'myid'), line };
}

function systemErrorIn(error: unknown): ListenError | null {
  if (!(error instanceof Error)) return null;
  return 'syscall' in error ? (error as ListenError) : systemErrorIn(error.cause);
}

const hasPeerPort = ({ addresses }: QuorumServer, port: number | undefined): boolean =>
  addresses.some(({ quorumPort, electionPort }) => port === quorumPort || port === electionPort);

/** `config` is given if a started server failed, as it does over its quorum and election ports. Returns no lines for other errors. */
export function portFailureLines(error: unknown, config: ServerConfig | null, env: Environment): string[] {
  const { code, address, port, hostname, syscall } = systemErrorIn(error) ?? {};
  const member = config?.ensemble ? memberOf(config, config.ensemble) : null;
  if (syscall === 'getaddrinfo' && member?.own.addresses.some(({ host }) => host === hostname))
    return [`The host ${hostname} is not found. Correct ${member.line}, or add the name to /etc/hosts.`];
  if (address === undefined || port === undefined) return [];
  const isPeerPort = member !== null && hasPeerPort(member.own, port);
  if (code === 'EADDRNOTAVAIL' && isPeerPort)
    return [
      `${address} is not an address of this machine. Change ${member.line}, or correct ${member.myid} if that line is another member's.`,
      'If the address is forwarded to this machine, like the public IP of a cloud server, set quorumListenOnAllIPs=true instead.',
    ];
  if (code !== 'EADDRINUSE') return [];
  const [holder] = listeningAt(runningServers(), [address], port);
  if (holder === undefined)
    return isPeerPort ? [`Port ${port} is already in use. ${whatToCheck(member)}`] : [];
  const fact = `Port ${port} is held by ${describeServer(holder)}.`;
  if (isPeerPort && holder.kind !== 'bundled') return [fact, whyShared(member, holder, port, env)];
  return [`${fact} Each server on a machine needs its own ports.`, howToStop(holder, env)];
}

const whatToCheck = ({ myid, line }: Member): string =>
  `Check the number in ${myid}, or change the port in ${line} and in the other members' files.`;

/** The holder is probably a healthy member of the same ensemble, so stopping it would not help. */
function whyShared(member: Member, holder: ServerProcess, port: number, env: Environment): string {
  const held = filesOf(holder, env);
  // The holder's files may have changed since its start, and a relative dataDir may be resolved wrongly here.
  if (!held?.own || !hasPeerPort(held.own, port) || isSameFile(held.dataDir, member.dataDir))
    return whatToCheck(member);
  const { serverId } = member.own;
  if (held.own.serverId === serverId)
    return `Both servers have myid ${serverId}, in ${member.myid} and ${path.join(held.dataDir, 'myid')}. Give each member the number of its own server.N line. If they belong to different ensembles, change the ports in ${member.line}.`;
  return `Its line server.${held.own.serverId} and ${member.line} both use that port. On one machine, each line needs its own ports, such as 2888:3888, 2889:3889 and 2890:3890. Change the lines in every member's file, and restart the members.`;
}
