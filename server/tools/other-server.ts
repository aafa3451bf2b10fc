import { lookup } from 'node:dns/promises';
import { isSameFile } from '@/server/runtime/processes';
import { describeServer, filesOf, howToStop, listeningAt, runningServers } from './running-servers';
import type { Environment, ServerFiles } from './server-process';

/** Copies of a zoo.cfg easily share a port or a pid file. This notices when either leads to another file's server. */

/**
 * Returns why the server that answered is not that of `files`, or null. `mode` is null if it reported none. Without evidence the answer counts,
 * because the server may belong to another user, container or machine.
 */
export async function otherServerAnswered(
  files: ServerFiles,
  port: number,
  mode: string | null,
  env: Environment,
): Promise<string | null> {
  const addresses = (await lookup(files.host, { all: true }).catch(() => [])).map(({ address }) => address);
  const servers = runningServers();
  const holders = listeningAt(servers, addresses, port);
  // A file that was edited after the start still belongs to its server.
  const hasThisFile = (holders.length > 0 ? holders : servers).some(
    ({ configFile }) => configFile !== null && isSameFile(configFile, files.configFile),
  );
  if (hasThisFile) return null;
  const opening = `Error contacting service. Another server answers at ${files.host}:${port}`;
  const [holder] = holders;
  const held = holder === undefined ? null : filesOf(holder, env);
  // A copy of the file, as in the folder of a newer release, describes the same server.
  const hasOtherData =
    held !== null && held.dataDir !== files.dataDir && !isSameFile(held.dataDir, files.dataDir);
  const isMember = mode !== 'standalone';
  const isOtherKind = mode !== null && files.isMember === !isMember;
  if (!hasOtherData && !isOtherKind) return null;
  if (holder !== undefined) return `${opening}: ${describeServer(holder)}.\n${howToStop(holder, env)}`;
  const kinds = ['a standalone server', 'a member of an ensemble'];
  const [answered, described] = isMember ? kinds.toReversed() : kinds;
  return `${opening}: it is ${answered}, but this file describes ${described}.\nStop that server, or restart it if you changed its file.`;
}

/** Returns a note if the process shares the dataDir or the pid file of `files`, but was started with another file, or else null. */
export function sharedPidFile(files: ServerFiles, pid: number, env: Environment): string | null {
  const server = runningServers().find((one) => one.pid === pid);
  const other = server === undefined ? null : filesOf(server, env);
  if (other === null || isSameFile(other.configFile, files.configFile)) return null;
  const fact = `Process ${pid} was started with another file, ${other.configFile}.`;
  if (isSameFile(other.dataDir, files.dataDir))
    return `${fact} Both files have dataDir=${files.dataDir}, but each server needs its own.`;
  if (env.ZOOPIDFILE === undefined) return null;
  return `${fact} Both use ZOOPIDFILE=${files.pidFile}. Unset it, or give each server its own.`;
}
