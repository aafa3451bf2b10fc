import fs from 'node:fs';
import path from 'node:path';
import { findDataFolder } from '@/server/config/data-folder';
import { readPassword } from '@/server/config/password-file';
import type { StoreConfig } from '@/server/config/ensemble-config';
import { parseProperties } from '@/lib/base/properties';
import { isAsOldAs } from '@/server/runtime/process-age';
import { readTextFile } from '@/lib/store/files/text-file';
import type { HostPort } from '@/server/quorum/contract';
import { parseServer } from '@/server/quorum/server-line';

/** The settings that zkServer needs. They are parsed leniently, so a server with an invalid zoo.cfg can be stopped. */
export interface ServerFiles {
  readonly configFile: string;
  readonly dataDir: string;
  readonly clientPort: number;
  /** clientPortAddress, or localhost if the server listens on all addresses. */
  readonly host: string;
  /** The server's key store, which also serves as the client certificate. Null without TLS. */
  readonly keyStore: StoreConfig | null;
  readonly pidFile: string;
  readonly outFile: string;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Throws if the file cannot be read, or sets no dataDir. */
export function locateServer(configFile: string, env: Environment): ServerFiles {
  let text: string;
  let settings: Map<string, string>;
  try {
    text = readTextFile(configFile);
    settings = parseProperties(text);
  } catch (error) {
    throw new Error(`${configFile} cannot be read: ${(error as Error).message}`, { cause: error });
  }
  const dataDir = findDataFolder(text, 'dataDir')?.path;
  if (dataDir === undefined) throw new Error(`${configFile} does not set dataDir.`);
  const plain = ownClientAddress(settings, dataDir) ?? clientAddress(settings, 'clientPort');
  const isSecure = Number.isNaN(plain.port) && settings.has('secureClientPort');
  const { host, port } = isSecure ? clientAddress(settings, 'secureClientPort') : plain;
  const isWildcard = host === '' || host === '0.0.0.0' || host === '::';
  return {
    configFile,
    dataDir,
    clientPort: port,
    host: isWildcard ? 'localhost' : host,
    keyStore: isSecure ? keyStoreOf(settings) : null,
    pidFile: env.ZOOPIDFILE ?? path.join(dataDir, 'zookeeper_server.pid'),
    outFile: path.join(env.ZOO_LOG_DIR ?? dataDir, 'zkServer.out'),
  };
}

function keyStoreOf(settings: ReadonlyMap<string, string>): StoreConfig {
  const store = settings.has('ssl.client.keyStore.location') ? 'ssl.client.keyStore' : 'ssl.keyStore';
  const of = (name: string): string => settings.get(`${store}.${name}`)?.trim() ?? '';
  return {
    location: of('location'),
    password: passwordOf(of('passwordPath')) ?? of('password'),
    type: 'PEM',
  };
}

function passwordOf(file: string): string | null {
  try {
    return file === '' ? null : readPassword(file);
  } catch {
    return null;
  }
}

function clientAddress(settings: ReadonlyMap<string, string>, key: string): HostPort {
  const host = settings.get(`${key}Address`)?.trim() ?? '';
  return {
    host: host.replace(/^\[(.*)\]$/, '$1'),
    port: Number(settings.get(key)?.trim() ?? NaN),
  };
}

/** Returns the client address from the server's own line in zoo.cfg or the dynamic file, or null. */
function ownClientAddress(settings: ReadonlyMap<string, string>, dataDir: string): HostPort | null {
  const dynamicFile = settings.get('dynamicConfigFile')?.trim();
  try {
    const lines = dynamicFile === undefined ? settings : parseProperties(readTextFile(dynamicFile));
    const serverId = Number(readTextFile(path.join(dataDir, 'myid')).trim());
    const server = parseServer(serverId, lines.get(`server.${serverId}`) ?? '');
    return typeof server === 'string' ? null : server.clientAddress;
  } catch {
    return null;
  }
}

/** Returns the pid from the pid file, or null unless that process is a running Zoodeck server (pids are reused). */
export function runningPid(files: ServerFiles): number | null {
  let pid: number;
  try {
    pid = Number(fs.readFileSync(files.pidFile, 'utf8').trim());
  } catch {
    return null;
  }
  return Number.isInteger(pid) && pid > 0 && isRunning(pid) && isServer(pid, files.pidFile) ? pid : null;
}

export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return !isZombie(pid);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function isZombie(pid: number): boolean {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2).startsWith('Z');
  } catch {
    return false;
  }
}

function isServer(pid: number, pidFile: string): boolean {
  try {
    return fs
      .readFileSync(`/proc/${pid}/cmdline`, 'utf8')
      .split('\0')
      .some((word) => word.endsWith('/server/main.js'));
  } catch {
    // No /proc on this system.
    return isAsOldAs(pid, pidFile);
  }
}
