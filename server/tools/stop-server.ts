import { setTimeout as delay } from 'node:timers/promises';
import { hasProc, isRunning } from '@/server/runtime/proc-files';
import { isSameFile, processTable } from '@/server/runtime/processes';
import { requestStop } from '@/server/runtime/stop-pipe';
import { lockHolder } from '@/server/storage/lock';
import { doubtText, inUseText } from './folder-refusal';
import { folderUse, usersOf, type FolderUse, type FolderUser } from './folder-use';
import { sharedPidFile } from './other-server';
import { describeServer, howToKill, runningServers, type ServerProcess } from './running-servers';
import { livePid, pidIn, type ServerFiles } from './server-process';
import { removePidFile, serverInPidFile } from './start-files';

/** `zkServer stop` ends the servers that use the dataDir. A pid file alone proves nothing, because pids are reused. */

export interface StopResult {
  /** `unknown`: no server was found, but one may run. */
  readonly state: 'stopped' | 'running' | 'unknown';
  /** The end of Apache's line "Stopping zookeeper ... ". */
  readonly summary: string;
  readonly notes: readonly string[];
}

const waitMsMax = 60_000;
const pollMs = 50;
const failed = 'FAILED TO STOP';

const isOurs = (server: ServerProcess | null): server is ServerProcess =>
  server !== null && server.kind !== 'apache';

const hasThisFile = ({ configFile }: ServerProcess, files: ServerFiles): boolean =>
  configFile !== null && isSameFile(configFile, files.configFile);

/** Returns the reason if the process may not be signaled. */
async function askToStop(server: ServerProcess): Promise<string | null> {
  // On Windows a signal kills at once. That is left for a server that has no pipe yet.
  if (process.platform === 'win32' && (await requestStop(server.pid))) return null;
  try {
    process.kill(server.pid, 'SIGTERM');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH')
      return `This user may not stop ${describeServer(server)}. Run the command as the user who started it.`;
  }
  return null;
}

/** Without /proc, a zombie looks like a running process, but its lock is gone. */
function stillRuns(pid: number, users: readonly FolderUser[]): boolean {
  const locked = users.find((user) => user.pid === pid && user.sign === 'lock');
  if (!isRunning(pid)) return false;
  return (
    hasProc() || process.platform === 'win32' || !locked || lockHolder(locked.folder)?.state === 'running'
  );
}

function nothingToStop(files: ServerFiles, use: FolderUse): StopResult {
  const pid = livePid(files);
  if (use.state === 'unknown') {
    const { about } = use.doubt;
    if (about !== 'system' || (pid !== null && processTable().list() === null))
      return { state: 'unknown', summary: failed, notes: [doubtText(use.doubt)] };
  }
  const moved = runningServers().find((server) => hasThisFile(server, files));
  if (moved !== undefined) {
    const note = `${describeServer(moved)}, does not use ${files.dataDir}. The file has changed since then, or its dataDir is relative. ${howToKill(moved.pid)}`;
    return { state: 'running', summary: failed, notes: [note] };
  }
  const other = serverInPidFile(files);
  if (other === null && (pid === null || hasProc())) removePidFile(files);
  const note = other === null ? null : sharedPidFile(files, other.pid, process.env);
  const summary = `no zookeeper to stop (could not find a running process in file ${files.pidFile})`;
  return { state: 'stopped', summary, notes: note === null ? [] : [note] };
}

export async function stopServer(files: ServerFiles): Promise<StopResult> {
  // Another server may share the dataLogDir by mistake, and is not this file's server.
  const use = folderUse([files.dataDir]);
  const users = usersOf(use);
  const servers = users.map(({ server }) => server).filter(isOurs);
  // ZOOPIDFILE also leads to a server whose dataDir was edited after its start.
  const listed = users.length === 0 ? serverInPidFile(files) : null;
  if (isOurs(listed) && hasThisFile(listed, files)) servers.push(listed);
  if (users.length === 0 && servers.length === 0) return nothingToStop(files, use);
  const notes = servers.flatMap(({ pid }) => sharedPidFile(files, pid, process.env) ?? []);
  const obstacles = users.filter(({ server }) => !isOurs(server)).map(inUseText);
  const stopMs = Date.now() + waitMsMax;
  for (const server of servers) {
    const { pid } = server;
    const refusal = await askToStop(server);
    if (refusal !== null) {
      obstacles.push(refusal);
      continue;
    }
    while (stillRuns(pid, users) && Date.now() < stopMs) await delay(pollMs);
    if (stillRuns(pid, users))
      return { state: 'running', summary: `process ${pid} still runs after ${waitMsMax / 1000} s`, notes };
    if (pidIn(files) === pid) removePidFile(files);
  }
  return obstacles.length > 0
    ? { state: 'running', summary: failed, notes: [...notes, ...obstacles] }
    : { state: 'stopped', summary: 'STOPPED', notes };
}
