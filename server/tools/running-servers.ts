import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  isSameFile,
  overlap,
  processTable,
  type ProcessEntry,
  type ProcessTable,
} from '@/server/runtime/processes';
import { terminalWord } from '@/server/runtime/terminal-line';
import { locateServer, runningPid, type Environment, type ServerFiles } from './server-process';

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

function recognize({ pid, words }: ProcessEntry, table: ProcessTable): ServerProcess[] {
  const at = words.findIndex((word) => apacheMain.test(word) || isOurMain(word));
  if (at < 1) return [];
  const [named, ...more] = words.slice(at + 1).filter((word) => !word.startsWith('-D'));
  const file = named === undefined || more.length > 0 ? null : table.fileOf(pid, named);
  const isBundled = words.slice(0, at).some((word) => word.endsWith('/launch/follow-parent.js'));
  const ours = isBundled ? 'bundled' : 'zoodeck';
  return [{ pid, kind: apacheMain.test(words[at]!) ? 'apache' : ours, configFile: file }];
}

export const runningServers = (table: ProcessTable = processTable()): ServerProcess[] =>
  table
    .list()
    .filter(({ pid }) => pid !== process.pid)
    .flatMap((entry) => recognize(entry, table));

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

/** Apache's server does not lock its folders, so only its process shows that it uses one of these. */
export function isUsedByApache(folders: readonly string[], env: Environment): boolean {
  return runningServers()
    .filter(({ kind }) => kind === 'apache')
    .flatMap((server) => filesOf(server, env) ?? [])
    .flatMap(({ dataDir, dataLogDir }) => [dataDir, dataLogDir])
    .some((used) => folders.some((folder) => isSameFile(folder, used)));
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

/** Suggests `zkServer stop` only if the pid file that it would read names this process. */
export function howToStop(server: ServerProcess, env: Environment): string {
  if (server.kind === 'bundled')
    return 'It belongs to the bundled ensemble. Stop that on its Overview page, or stop the console.';
  const files = filesOf(server, env);
  if (files !== null && runningPid(files) === server.pid)
    return `To stop it, run: ${zkServerLine(env, 'stop', files.configFile)}`;
  return `Stop it in the terminal or service that started it, or run: kill ${server.pid}`;
}
