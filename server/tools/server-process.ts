import path from 'node:path';
import { findDataFolder } from '@/server/config/data-folder';
import { flagsIn, propertiesOf } from '@/server/config/jvm-flags';
import { readPassword } from '@/server/config/password-file';
import { otherCaseHint } from '@/server/config/typos';
import { windowsPathFaults } from '@/server/config/windows-paths';
import type { StoreConfig } from '@/server/config/ensemble-config';
import { parseProperties } from '@/lib/base/properties';
import { isRunning, readOrEmpty } from '@/server/runtime/proc-files';
import { readForeignFile, readZooCfg } from '@/lib/store/files/text-file';
import type { HostPort, QuorumServer } from '@/server/quorum/contract';
import { parseServer } from '@/server/quorum/server-line';

/** The settings that zkServer needs. They are parsed leniently, so a server with an invalid zoo.cfg can be stopped. */
export interface ServerFiles {
  readonly configFile: string;
  readonly dataDir: string;
  readonly dataLogDir: string;
  /** The plain port, or else the secure one. Null if neither is set. */
  readonly clientPort: number | null;
  /** clientPortAddress, or localhost if the server listens on all addresses. */
  readonly host: string;
  /** The server's key store, which also serves as the client certificate. Null without TLS. */
  readonly keyStore: StoreConfig | null;
  /** Whether the file describes a member of an ensemble. Null if its dynamic file cannot be read. */
  readonly isMember: boolean | null;
  /** The server line that `myid` selects, or null. */
  readonly own: QuorumServer | null;
  readonly pidFile: string;
  readonly outFile: string;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Throws if the file cannot be read, or sets no dataDir. */
export function locateServer(configFile: string, env: Environment): ServerFiles {
  let text: string;
  let settings: Map<string, string>;
  try {
    text = readZooCfg(configFile);
    // The server reports the other paths, which must not keep it from being stopped.
    const fault = windowsPathFaults(text).find((one) => one.includes(': dataDir='));
    if (fault !== undefined) throw new Error(fault);
    settings = parseProperties(text);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'it does not exist. Create it, or name another zoo.cfg.' : message;
    throw new Error(`${configFile} cannot be read: ${reason}`, { cause: error });
  }
  const dataDir = findDataFolder(text, 'dataDir')?.path;
  if (dataDir === undefined)
    throw new Error(`${configFile} does not set dataDir.${otherCaseHint(settings, 'dataDir')}`);
  const lines = serverLines(settings);
  const own = lines === null ? null : ownServer(lines, dataDir);
  const plain = own?.clientAddress ?? clientAddress(settings, 'clientPort');
  const secure = own?.secureClientAddress ?? clientAddress(settings, 'secureClientPort');
  const isSecure = plain === null && secure !== null;
  const { host, port } = plain ?? secure ?? { host: '', port: null };
  const isWildcard = host === '' || ['0.0.0.0', '::', '0:0:0:0:0:0:0:0'].includes(host);
  return {
    configFile,
    dataDir,
    dataLogDir: findDataFolder(text, 'dataLogDir')?.path ?? dataDir,
    clientPort: port,
    host: isWildcard ? 'localhost' : host,
    keyStore: isSecure ? keyStoreOf(settings, env) : null,
    isMember: lines === null ? null : isMember(settings, lines),
    own,
    pidFile: env.ZOOPIDFILE ?? path.join(dataDir, 'zookeeper_server.pid'),
    outFile: path.join(env.ZOO_LOG_DIR ?? dataDir, 'zkServer.out'),
  };
}

/** Prefers the client's flags, which Apache's script uses, then zoo.cfg, then the server's flags. */
function keyStoreOf(settings: ReadonlyMap<string, string>, env: Environment): StoreConfig {
  const flags = (variable: string) => {
    const properties = propertiesOf(flagsIn(env, variable, 'JVMFLAGS'));
    return (key: string) => properties.get(`zookeeper.${key}`);
  };
  const client = flags('CLIENT_JVMFLAGS');
  const server = flags('SERVER_JVMFLAGS');
  for (const get of [client, (key: string) => settings.get(key) ?? server(key)])
    for (const store of ['ssl.client.keyStore', 'ssl.keyStore']) {
      const of = (name: string): string => get(`${store}.${name}`)?.trim() ?? '';
      if (of('location') === '') continue;
      return {
        location: of('location'),
        password: passwordOf(of('passwordPath')) ?? of('password'),
        type: 'PEM',
      };
    }
  return { location: '', password: '', type: 'PEM' };
}

function passwordOf(file: string): string | null {
  try {
    return file === '' ? null : readPassword(file);
  } catch {
    return null;
  }
}

function clientAddress(settings: ReadonlyMap<string, string>, key: string): HostPort | null {
  const host = settings.get(`${key}Address`)?.trim() ?? '';
  const port = Number(settings.get(key)?.trim() ?? NaN);
  return port > 0 ? { host: host.replace(/^\[(.*)\]$/, '$1'), port } : null;
}

/** Returns the settings that have the server lines: those of zoo.cfg, or of its dynamic file. */
function serverLines(settings: ReadonlyMap<string, string>): ReadonlyMap<string, string> | null {
  const dynamicFile = settings.get('dynamicConfigFile')?.trim();
  try {
    return dynamicFile === undefined ? settings : parseProperties(readZooCfg(dynamicFile));
  } catch {
    return null;
  }
}

function isMember(settings: ReadonlyMap<string, string>, lines: ReadonlyMap<string, string>): boolean {
  const count = [...lines.keys()].filter((key) => key.startsWith('server.')).length;
  const is = (key: string, value: string): boolean => settings.get(key)?.trim().toLowerCase() === value;
  return count > 1 || (count === 1 && (is('standaloneEnabled', 'false') || is('safeResizeEnabled', 'true')));
}

/** Returns the server's own line, or null. */
function ownServer(lines: ReadonlyMap<string, string>, dataDir: string): QuorumServer | null {
  try {
    const serverId = Number(readForeignFile(path.join(dataDir, 'myid')).trim());
    const server = parseServer(serverId, lines.get(`server.${serverId}`) ?? '');
    return typeof server === 'string' ? null : server;
  } catch {
    return null;
  }
}

/** Returns null if the pid file is missing or invalid. */
export function pidIn({ pidFile }: ServerFiles): number | null {
  const pid = Number(readOrEmpty(pidFile).trim());
  return Number.isInteger(pid) && pid > 0 && pid < 2 ** 31 ? pid : null;
}

/** Returns the pid from the pid file, or null unless such a process runs. It may be any program: pids are reused. */
export function livePid(files: ServerFiles): number | null {
  const pid = pidIn(files);
  return pid !== null && isRunning(pid) ? pid : null;
}
