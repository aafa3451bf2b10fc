import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { isJava, type ProcessEntry, type ProcessTable } from '@/server/runtime/process-table';
import { isSameFile, overlap, processTable } from '@/server/runtime/processes';
import { terminalWord } from '@/server/runtime/terminal-line';
import { livePid, locateServer, type Environment, type ServerFiles } from './server-process';

/** Recognizes the ZooKeeper servers that run on this machine, so that a message can name one and say how to stop it. */

export interface ServerProcess {
  readonly pid: number;
  /** `bundled`: the console started it. */
  readonly kind: 'zoodeck' | 'bundled' | 'apache';
  /** The file that it was started with. Null if it has none, or if that is unknown. */
  readonly configFile: string | null;
}

const apacheMain = /^org\.apache\.zookeeper\.server\.(quorum\.QuorumPeerMain|ZooKeeperServerMain)$/;

/** Many Node programs have a server/main.js. */
const isOurMain = (word: string): boolean =>
  /^\/.*\/server\/main\.js$/.test(word) && fs.existsSync(path.join(path.dirname(word), 'zk-server.js'));

const isNode = ({ words: [program = ''] }: ProcessEntry): boolean => /(^|\/)node[^/]*$/.test(program);

/** Returns what follows the main class or script, except properties. Null for other programs, such as `sudo` or `grep`. */
export function serverArguments(entry: ProcessEntry): string[] | null {
  const { words } = entry;
  const at = words.findIndex((word) =>
    isJava(entry) ? apacheMain.test(word) : isNode(entry) && isOurMain(word),
  );
  return at < 1 ? null : words.slice(at + 1).filter((word) => !word.startsWith('-D'));
}

export function recognize(entry: ProcessEntry, table: ProcessTable): ServerProcess | null {
  const { pid, words } = entry;
  const given = serverArguments(entry);
  if (given === null || pid === process.pid) return null;
  const configFile = given.length === 1 ? table.fileOf(pid, given[0]!) : null;
  const ours = words.some((word) => word.endsWith('/launch/follow-parent.js')) ? 'bundled' : 'zoodeck';
  return { pid, kind: isJava(entry) ? 'apache' : ours, configFile };
}

export const runningServers = (table: ProcessTable = processTable()): ServerProcess[] =>
  (table.list() ?? []).flatMap((entry) => recognize(entry, table) ?? []);

/** Returns those of `servers` that have a listening socket on the port, at one of the IP addresses. */
export function listeningAt(
  servers: readonly ServerProcess[],
  addresses: readonly string[],
  port: number,
  table: ProcessTable = processTable(),
): ServerProcess[] {
  if (servers.length === 0) return [];
  const pids = servers.map(({ pid }) => pid);
  const sockets = table
    .listeners(pids, port)
    .filter((socket) => addresses.some((address) => overlap(socket.address, address)));
  return servers.filter(({ pid }) => sockets.some((socket) => socket.pid === pid));
}

/** Returns the settings in the server's file, or null if it has none that can be read. */
export function filesOf({ configFile }: ServerProcess, env: Environment): ServerFiles | null {
  try {
    return configFile === null ? null : locateServer(configFile, env);
  } catch {
    return null;
  }
}

export function describeServer({ pid, kind, configFile }: ServerProcess): string {
  const name = kind === 'apache' ? 'Apache ZooKeeper' : "Zoodeck's server";
  return `${name} (process ${pid})${configFile === null ? '' : `, started with ${configFile}`}`;
}

/** Returns this installation's script, or its bare name if the PATH leads to it. */
function zkServerCommand(env: Environment): string {
  // cmd.exe and PowerShell have no common way to run a path with spaces.
  if (process.platform === 'win32') return 'zkServer';
  // This file is two folders deep, both as a source and in a bundle.
  const root = fileURLToPath(new URL('../..', import.meta.url));
  const script = path.join(root, 'server/bin/zkServer');
  const first = (env.PATH ?? '')
    .split(path.delimiter)
    .map((folder) => path.join(folder, 'zkServer'))
    .find((file) => fs.existsSync(file));
  const own = [script, path.join(root, 'lib/launch/bin/zk-server.mjs')];
  return first !== undefined && own.some((file) => isSameFile(first, file)) ? 'zkServer' : script;
}

export const zkServerLine = (env: Environment, ...words: string[]): string =>
  [zkServerCommand(env), ...words].map((word) => terminalWord(word)).join(' ');

export const howToKill = (pid: number): string =>
  process.platform === 'win32'
    ? `Stop it in the window or service that started it, or run: taskkill /F /PID ${pid}`
    : `Stop it in the terminal or service that started it, or run: kill ${pid}`;

/** Suggests `zkServer stop` only if the pid file names this process. Otherwise a service may start it again. */
export function howToStop(server: ServerProcess, env: Environment): string {
  if (server.kind === 'bundled')
    return 'It belongs to the bundled ensemble. Stop that on its Overview page, or stop the console.';
  const files = filesOf(server, env);
  if (server.kind === 'zoodeck' && files !== null && livePid(files) === server.pid)
    return `To stop it, run: ${zkServerLine(env, 'stop', files.configFile)}`;
  if (server.kind === 'zoodeck' && process.platform === 'win32')
    return 'To stop it, run zkServer stop with its zoo.cfg, or press Ctrl-C in its window.';
  return howToKill(server.pid);
}
