import fs from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { userDataDir } from '@/lib/launch/user-data';
import { replaceFile } from '@/lib/store/files/durable-file';

/**
 * The zoo.cfg that zkServer uses if none is named or found. It is in the user's data folder, because an installed
 * package may be read-only, and an upgrade replaces it.
 */

export interface Invocation {
  readonly command: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The absolute folders in whose `conf` the script found no zoo.cfg. */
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

# Snapshots, transaction logs, and the server's log (zkServer.out).
dataDir=${dataDir.replaceAll('\\', '\\\\')}

# Clients need no password. Set up ACLs or a firewall before you change the address.
clientPort=2181
clientPortAddress=127.0.0.1

# These four-letter words change nothing, and list no znodes or session ids. Try: echo ruok | nc localhost 2181
4lw.commands.whitelist=conf,dirs,envi,isro,mntr,ruok,srvr,stat,wchs

# If enabled, the AdminServer answers at http://127.0.0.1:8080/commands.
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
  const folders = [...invocation.searched, folder].filter(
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
      `No zoo.cfg was found in ${places}.\n${reason}\nTo use your own file, run: zkServer ${command} /path/to/zoo.cfg`,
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
    throw missing('"zkServer start" writes one for a standalone server.');
  try {
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    replaceFile(file, configText(path.join(folder, 'data')), `${file}.${process.pid}.tmp`);
  } catch (error) {
    throw missing(`The default ${file} cannot be written (${(error as NodeJS.ErrnoException).code}).`);
  }
  return { file, isNew };
}
