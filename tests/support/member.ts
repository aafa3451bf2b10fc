import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { startChild, type Child } from './child';
import { fourLetter } from './four-letter';
import { freePorts } from './ports';
import { releaseFolder, releases } from './releases.ts';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/**
 * One ZooKeeper server in its own process: Apache's, by default in Debian's release, or
 * ours through `server/bin/zkServer`. Both start from the same zoo.cfg lines, so a suite can run on either.
 */
export type MemberKind = 'apache' | 'zoodeck';
export const memberKinds: readonly MemberKind[] = ['apache', 'zoodeck'];
/**
 * A specific Apache release, regardless of `APACHE_RELEASE`: the newest of each release line (releases.ts), and
 * Debian's 3.8.0.
 */
export const apacheReleases = ['apache 3.9', 'apache 3.8', 'apache 3.8.0'] as const;
/**
 * Releases that Apache no longer maintains. They lack many features, so a test names them one by one. `apache 3.4` is
 * 3.4.10.
 */
type OldRelease = 'apache 3.7' | 'apache 3.6' | 'apache 3.5' | 'apache 3.4.14' | 'apache 3.4';
type Release = (typeof apacheReleases)[number] | OldRelease;
export type ServerKind = MemberKind | Release;

export interface MemberOptions {
  /** Additional zoo.cfg lines. A key set here replaces the default. */
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  /** An existing data folder to use (and keep) instead of a new one. */
  readonly dataDir?: string;
  readonly port?: number;
  /** JVM or Node flags, and `-Djute.maxbuffer=…` and the like for both. */
  readonly flags?: readonly string[];
  /** Enables the AdminServer on its own port. */
  readonly admin?: boolean;
  /** The heap of Apache's JVM in MiB (default 512). If set, the JVM also chooses its own garbage collector and compilers. */
  readonly heapMb?: number;
  /**
   * Keeps the release's own list of four-letter words and its limit of connections. Since 3.5, that allows only `srvr`.
   * The AdminServer stays off without `admin`, because its stock port is fixed.
   */
  readonly isStock?: boolean;
  /** Added to the environment of its process, for example that of a slow disk (slow-disk.ts). */
  readonly env?: Readonly<Record<string, string>>;
  /** How long it may take until it serves. */
  readonly readyMs?: number;
}

export interface Member {
  readonly kind: ServerKind;
  readonly port: number;
  /** `127.0.0.1:port`, for connection strings. */
  readonly address: string;
  readonly adminPort: number | null;
  readonly dataDir: string;
  readonly child: Child;
  /** Stops it cleanly and removes its temporary files. */
  stop(): Promise<void>;
  /** kill -9; the data stays. */
  kill(): Promise<void>;
  /** Starts it again on the same port and data after `kill` or `halt`. */
  restart(): Promise<void>;
  /** Stops it cleanly and keeps the data. */
  halt(): Promise<void>;
}

export const root = fileURLToPath(new URL('../..', import.meta.url)).replace(/\/$/, '');
const debian = (names: string): string[] => names.split(' ').map((name) => `/usr/share/java/${name}.jar`);
/**
 * Libraries that every release needs. Debian's own scripts use all of /usr/share/java, which is 500 archives for a JVM
 * to open.
 */
const libraries = debian('slf4j-api slf4j-nop servlet-api log4j-1.2');
/** The libraries in the manifest of Debian's zookeeper.jar, except netty. */
const named = debian(
  'commons-cli commons-io jackson-annotations jackson-core jackson-databind jetty9-http jetty9-io jetty9-security jetty9-server jetty9-servlet jetty9-util metrics-core snappy-java',
);

const archivesOf: Readonly<Record<Release, () => readonly string[]>> = {
  'apache 3.9': () => [`${releaseFolder('zookeeper-3.9')}/*`, `${releaseFolder('netty')}/*`, ...named],
  'apache 3.8': () => [`${releaseFolder('zookeeper-3.8')}/*`, `${releaseFolder('netty')}/*`, ...named],
  'apache 3.7': () => [`${releaseFolder('zookeeper-3.7')}/*`, `${releaseFolder('netty')}/*`, ...named],
  'apache 3.6': () => [`${releaseFolder('zookeeper-3.6')}/*`, `${releaseFolder('netty')}/*`, ...named],
  'apache 3.5': () => [`${releaseFolder('zookeeper-3.5')}/*`, `${releaseFolder('netty')}/*`, ...named],
  'apache 3.4.14': () => [`${releaseFolder('zookeeper-3.4.14')}/*`],
  'apache 3.4': () => [`${releaseFolder('zookeeper-3.4')}/*`],
  'apache 3.8.0': () => debian('zookeeper netty-codec netty-resolver'),
};

/** The release that `apache` refers to. */
const usual = () => (process.env.APACHE_RELEASE ?? 'apache 3.8.0') as Release;

/** The version of that release, such as 3.9.7. */
export function apacheVersion(): string {
  const line = usual().slice('apache '.length);
  return (releases as Record<string, string>)[`ZooKeeper ${line}`] ?? line;
}

/** In the calling file, `apache` is the newest release instead of Debian's. */
export function useNewestApache(): void {
  process.env.APACHE_RELEASE ??= 'apache 3.9';
}

/** The class path of Apache's server, shell and tools. */
function classPathOf(release: Release | 'apache' = 'apache'): string {
  return [...archivesOf[release === 'apache' ? usual() : release](), ...libraries].join(':');
}

/** The class path of Curator, with Apache's newest client. */
export function curatorClassPath(): string {
  const folders = (['curator', 'zookeeper-3.9', 'netty'] as const).map((name) => `${releaseFolder(name)}/*`);
  return [...folders, ...debian('commons-io slf4j-api slf4j-nop')].join(':');
}

/**
 * For JVMs that live for seconds. The second compiler and a multi-threaded collector never pay off, and classes need no
 * verification.
 */
export const shortLived = [
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:CompileThresholdScaling=4',
  '-XX:-UsePerfData',
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:-BytecodeVerificationRemote',
];

/** The file where a long run caches the loaded classes of a release (class-archives-main.ts). */
export function classArchiveOf(release: Release | 'apache'): string | null {
  const folder = process.env.TEST_RUN_FOLDER;
  const name = (release === 'apache' ? usual() : release).replace(' ', '-');
  return folder === undefined ? null : path.join(folder, `${name}.jsa`);
}

/** The flags of a short-lived JVM with the class path of this release. */
function shortLivedWith(release: Release | 'apache' = 'apache'): string[] {
  const archive = classArchiveOf(release);
  return archive !== null && existsSync(archive)
    ? [...shortLived, `-XX:SharedArchiveFile=${archive}`]
    : shortLived;
}

interface ApacheOptions extends Pick<MemberOptions, 'flags' | 'heapMb'> {
  readonly release?: Release | 'apache';
  /** Prints the server's log. It then starts more slowly, because the cached classes do not fit its class path. */
  readonly printsLog?: boolean;
}

/** The command that starts Apache's server with a configuration file. */
export function apacheCommand(configFile: string, options: ApacheOptions = {}): [string, ...string[]] {
  const { heapMb, flags = [] } = options;
  const machine =
    heapMb === undefined ? ['-Xmx512m', ...shortLivedWith(options.release)] : [`-Xmx${heapMb}m`];
  const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
  const logger = options.printsLog === true ? 'slf4j-simple' : 'slf4j-nop';
  const classPath = classPathOf(options.release).replace('slf4j-nop', logger);
  return ['java', ...machine, ...flags, '-cp', classPath, main, configFile];
}

/** The command that runs one of Apache's tools by its class. */
export function apacheToolCommand(main: string, args: readonly string[]): [string, string[]] {
  return ['java', ['-Xmx128m', ...shortLivedWith(), '-cp', classPathOf(), main, ...args]];
}

/** The command that runs one command of Apache's client shell. */
export function apacheCliCommand(address: string, words: readonly string[]): [string, ...string[]] {
  const main = 'org.apache.zookeeper.ZooKeeperMain';
  return ['java', '-Xmx128m', ...shortLivedWith(), '-cp', classPathOf(), main, '-server', address, ...words];
}

function launch(kind: ServerKind, configFile: string, options: MemberOptions): Child {
  if (kind === 'zoodeck') {
    const flags = options.flags ?? [];
    const isProperty = (flag: string): boolean => flag.startsWith('-D');
    const env = {
      ...options.env,
      NODE_OPTIONS: flags.filter((flag) => !isProperty(flag)).join(' '),
      SERVER_JVMFLAGS: flags.filter(isProperty).join(' '),
    };
    return startChild(path.join(root, 'server/bin/zkServer'), ['start-foreground', configFile], { env });
  }
  const [program, ...args] = apacheCommand(configFile, { ...options, release: kind });
  return startChild(program, args, { env: options.env });
}

/** Waits until the member answers `srvr` with a mode. If the member exits instead, fails with its output. */
async function untilServing(child: Child, port: number, timeoutMs: number): Promise<void> {
  await until(
    `the server on port ${port} serves`,
    async () => {
      if (!child.running()) return 'ended';
      return (await fourLetter(port, 'srvr', 2_000)).includes('Mode: ') ? 'serving' : undefined;
    },
    timeoutMs,
  )
    .then((state) => {
      if (state === 'ended') throw new Error('it ended');
    })
    .catch(async (error: unknown) => {
      await child.kill();
      throw new Error(`the server on port ${port} did not start:\n${child.output()}`, { cause: error });
    });
}

/** The zoo.cfg lines that members have unless they are stock. */
export const unrestricted = { maxClientCnxns: 0, '4lw.commands.whitelist': '*' };

/** zoo.cfg text: defaults first, then the options' own lines in their order. */
export function zooCfg(lines: Readonly<Record<string, string | number | boolean>>): string {
  return Object.entries(lines)
    .map(([key, value]) => `${key}=${value}\n`)
    .join('');
}

/** Starts a standalone member on a free port and waits until it serves. */
export async function startMember(kind: ServerKind, options: MemberOptions = {}): Promise<Member> {
  const home = await tempDir(kind);
  const dataDir = options.dataDir ?? path.join(home, 'data');
  await mkdir(dataDir, { recursive: true });
  const [clientPort, adminPort] = await freePorts(2);
  const port = options.port ?? clientPort!;
  const configFile = path.join(home, 'zoo.cfg');
  const config = {
    tickTime: 2000,
    dataDir,
    clientPort: port,
    clientPortAddress: '127.0.0.1',
    ...(options.isStock ? {} : unrestricted),
    'admin.enableServer': options.admin ?? false,
    ...(options.admin ? { 'admin.serverAddress': '127.0.0.1', 'admin.serverPort': adminPort! } : {}),
    ...options.config,
  };
  const readyMs = options.readyMs ?? 60_000;
  const start = async () => {
    // Written again on each start, because Apache rewrites the file in some modes.
    await writeFile(configFile, zooCfg(config));
    const child = launch(kind, configFile, options);
    await untilServing(child, port, readyMs);
    return child;
  };
  let child = await start();
  return {
    kind,
    port,
    address: `127.0.0.1:${port}`,
    adminPort: options.admin ? adminPort! : null,
    dataDir,
    get child() {
      return child;
    },
    async stop() {
      await child.stop();
      await removeDir(home);
    },
    async kill() {
      await child.kill();
    },
    async halt() {
      await child.stop();
    },
    async restart() {
      child = await start();
    },
  };
}
