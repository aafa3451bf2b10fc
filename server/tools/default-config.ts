import fs from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { userDataDir } from '@/lib/launch/user-data';
import { replaceFile } from '@/lib/store/files/durable-file';
import { portableFolder } from '@/server/runtime/portable-folder';
import { zkServerLine } from './running-servers';

/**
 * The zoo.cfg that zkServer uses if none is named or found. It is in the user's data folder, because an installed
 * package may be read-only, and an upgrade replaces it.
 */

export interface Invocation {
  readonly command: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The absolute folders in whose `conf` the search found no zoo.cfg. */
  readonly searched: readonly string[];
  readonly scriptPid: string;
  readonly hasTerminal: boolean;
}

const configNames = ['zoo.cfg', 'conf/zoo.cfg', 'conf/java.env', 'conf/zookeeper-env.sh'];
const dataNames = ['version-2', 'myid'];

const configText = (dataDir: string): string => `\
# A standalone ZooKeeper server that only this machine can reach. zkServer wrote this file at its first start, and
# never overwrites it. After a change, run: zkServer restart

# The unit of time, in milliseconds. Session timeouts are between 2 and 20 ticks.
tickTime=2000

# For an ensemble, in ticks: the time in which a member must join the leader, and in which it must answer.
initLimit=10
syncLimit=5

# Snapshots, transaction logs, and the server's log (zkServer.out).
dataDir=${dataDir.replaceAll(path.sep, '/').replaceAll('\\', '\\\\')}

# Clients need no password. Before you change or remove the address, set up ACLs or a firewall, and shorten the list
# of four-letter words below.
clientPort=2181
clientPortAddress=127.0.0.1

# All four-letter words are allowed.${process.platform === 'win32' ? '' : ' Try: echo ruok | nc localhost 2181'}
# Some list znodes and session ids, or reset statistics. If other machines can connect, replace * with:
# conf,dirs,envi,isro,mntr,ruok,srvr,stat,wchs
4lw.commands.whitelist=*

# If enabled, the AdminServer answers at http://127.0.0.1:8080/commands. Each server on a machine needs its own
# admin.serverPort.
admin.enableServer=false
admin.serverAddress=127.0.0.1
`;

/** A broken link counts, and so does a file in an unreadable folder. */
function mayExist(file: string): boolean {
  try {
    fs.lstatSync(file);
    return true;
  } catch (error) {
    return !['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

const findIn = (folders: readonly string[], names: readonly string[]): string | undefined =>
  folders.flatMap((folder) => names.map((name) => path.join(folder, name))).find(mayExist);

/** Desktops start their terminals as units, so a shell can inherit these variables. */
function isSystemdService({ env, scriptPid, hasTerminal }: Invocation): boolean {
  if (env.SYSTEMD_EXEC_PID === scriptPid) return true;
  return !hasTerminal && Boolean(env.INVOCATION_ID || env.JOURNAL_STREAM || env.NOTIFY_SOCKET);
}

/** Why the missing zoo.cfg looks like an accident, in which an empty server would mislead its clients. */
function signOfAccident(invocation: Invocation, folder: string): string | null {
  const { env } = invocation;
  if (env.KUBERNETES_SERVICE_HOST) return 'this is a Kubernetes pod';
  if (isSystemdService(invocation)) return 'this is a systemd service';
  if (env.ZOO_DATADIR_AUTOCREATE_DISABLE) return 'ZOO_DATADIR_AUTOCREATE_DISABLE is set';
  const hasDefault = fs.existsSync(path.join(folder, 'zoo.cfg'));
  const own = hasDefault ? [folder, fs.realpathSync(folder)] : [];
  // Apache's download has `conf` at its top, so users create it there in ours.
  const portable = portableFolder();
  const folders = [...invocation.searched, ...(portable ? [portable] : []), folder].filter(
    (one) => !own.includes(one) && !own.includes(path.dirname(one)),
  );
  const config = findIn(folders, configNames);
  if (config !== undefined) return `${config} may belong to another configuration`;
  const named = [env.ZOO_DATA_DIR, env.ZOO_DATA_LOG_DIR].flatMap((one) => one || []);
  const data = findIn([...folders.flatMap((one) => [one, path.join(one, 'data')]), ...named], dataNames);
  return data === undefined ? null : `${path.dirname(data)} may hold a server's data`;
}

function defaultFolder({ env }: Invocation): string | null {
  try {
    const folder = `${userDataDir(process.platform, env, homedir)}-server`;
    return path.isAbsolute(folder) ? folder : null;
  } catch {
    return null;
  }
}

/** Returns the default zoo.cfg, which the first start writes. Throws an error for the user if it must not be used. */
export function defaultConfig(invocation: Invocation): { readonly file: string; readonly isNew: boolean } {
  const { command, searched } = invocation;
  const places = [...new Set(searched)].map((one) => path.join(one, 'conf')).join(' or ');
  const missing = (reason: string): Error =>
    new Error(
      `No zoo.cfg was found in ${places}.\n${reason}\nTo use your own file, run: zkServer ${command || 'start'} /path/to/zoo.cfg`,
    );
  const folder = defaultFolder(invocation);
  if (folder === null) throw missing('This user has no home folder for a default one.');
  const file = path.join(folder, 'zoo.cfg');
  const isNew = !fs.existsSync(file);
  const sign = signOfAccident(invocation, folder);
  if (sign !== null)
    throw missing(`The default ${file} is not ${isNew ? 'written' : 'used'}, because ${sign}.`);
  if (!isNew) return { file, isNew };
  if (command !== 'start' && command !== 'start-foreground')
    throw missing(`"zkServer start" writes one for a standalone server: ${file}`);
  try {
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    replaceFile(file, configText(path.join(folder, 'data')), `${file}.${process.pid}.tmp`);
  } catch (error) {
    throw missing(`The default ${file} cannot be written (${(error as NodeJS.ErrnoException).code}).`);
  }
  return { file, isNew };
}

/**
 * Looks for a named file that does not exist. Returns a copy beside the default zoo.cfg if `named` is its bare name.
 * For a file of that name in another usual folder, it throws an error that suggests it. Otherwise it returns null.
 */
export function findNamedConfig(named: string, invocation: Invocation): string | null {
  const { command, env, searched } = invocation;
  const name = path.basename(named);
  const folder = defaultFolder(invocation);
  const folders = [
    ...searched.map((one) => path.join(one, 'conf')),
    ...searched,
    ...(folder ? [folder] : []),
  ];
  const file = folders
    .map((one) => path.join(one, name))
    .find((one) => fs.existsSync(one) && fs.statSync(one).isFile());
  if (file === undefined) return null;
  // Most installations have a zoo.cfg, so that name probably means another one.
  const isCopy = path.dirname(file) === folder && named === name && name !== 'zoo.cfg';
  if (isCopy && signOfAccident(invocation, folder) === null) return file;
  throw new Error(
    `${path.resolve(named)} cannot be read: it does not exist.\nIf you mean ${file}, run: ${zkServerLine(env, command, file)}`,
  );
}
