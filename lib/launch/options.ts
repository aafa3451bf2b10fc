import { Command } from 'commander';
import { refuseDash } from '@/lib/command/file-names';
import { withSharedOutput } from '@/lib/command/arguments';
import type { CommandLine } from '@/lib/config/resolve';

/** The arguments of `open`, as they were typed. */
export interface OpenOptions {
  readonly path: string;
  readonly at: string | undefined;
  readonly logDir: string | undefined;
  readonly sandbox: boolean;
}

export interface StartOptions extends CommandLine {
  readonly config: string | undefined;
  readonly dev: boolean;
  readonly browser?: boolean | undefined;
  readonly open?: OpenOptions;
}

export interface Installation {
  /** False in an installed package. */
  readonly checkout: boolean;
  /** The command prefix that users type, such as `zoodeck`. */
  readonly start: string;
}

const environment = (start: string) => `
Each option has an environment variable: ZOODECK_PORT, ZOODECK_HOST, ZOODECK_DATA, ZOODECK_CONNECT, ZOODECK_CONFIG,
ZOODECK_CLUSTER_SETTINGS, ZOODECK_SERVER_PORT, ZOODECK_PEER_PORT, ZOODECK_SINGLE, ZOODECK_BROWSER, ZOODECK_REHEARSAL and ZOODECK_TAKEOVER (1 or 0), ZOODECK_BASE_PATH. Also ZOODECK_ALLOWED_HOSTS (host names the console answers to, with commas),
ZOODECK_REQUIRE_LOGIN (false allows an address beyond loopback without a login),
ZOODECK_TRUSTED_PROXIES (addresses whose X-Forwarded-Prefix, -Host and -For are trusted),
ZOODECK_SAMPLE_SECONDS (how often metrics are sampled), ZOODECK_REVERSE_DNS, ZOODECK_LATENCY_PROBE and
ZOODECK_WRITE_PROBE (1 or 0), ZOODECK_HEARTBEAT_URL, ZOODECK_ARCHIVE_FOLDER, ZOODECK_ARCHIVE_KEY, and ZOODECK_LOG_LEVEL (warn, info, debug).

The command open shows a snapshot, a data folder or a backup as a cluster (${start} open --help).
Commands for a console with a login, also while it runs: user, token, access, audit (${start} user --help).
The commands backup and restore save and restore the console's own data (${start} backup --help).
The command archive-key creates the key for scheduled archives of that data.
The command takeover makes a replaced console the current one again.
The command kerberos tests a Kerberos login (${start} kerberos --help).
The command mcp connects an assistant to a running console (${start} mcp --help).

Examples:
  ${start.replace(/ --$/, '')}
  ${start} --single
  ${start} --connect zk1:2181,zk2:2181,zk3:2181/app
  ${start} --config zoodeck.yaml --port 8000`;

const openExamples = (start: string) => `
Examples:
  ${start} open snapshot.100000007
  ${start} open /var/lib/zookeeper --log-dir /var/lib/zookeeper-log --at 2026-01-31T14:02:00Z
  ${start} open backup.jsonl.gz --config zoodeck.yaml
  ${start} open /var/lib/zookeeper --sandbox`;

const openCommand = (): Command =>
  new Command('zoodeck open')
    .description(
      'Shows a snapshot, a data folder or a backup as the read-only cluster "snapshot". The source never changes.',
    )
    .argument('<path>', "a snapshot, a member's data folder or zoo.cfg, or a backup")
    .option('--at <zxid or time>', 'stop after this transaction, such as 0x100000007 or 2026-01-31T14:02:00Z')
    .option('--log-dir <folder>', 'the folder of the transaction logs (dataLogDir), if it is separate')
    .option('--sandbox', 'serve a writable copy from the bundled servers, for clients to connect to');

/** Parses the command line. `--help`, `--version` and usage errors print a message, and throw an `Exit`. */
export function parseOptions(
  argv: readonly string[],
  version: string,
  { start, checkout }: Installation,
): StartOptions {
  const isOpen = argv[0] === 'open';
  const usualData = checkout ? './data' : "among the user's data, such as ~/.local/share/zoodeck";
  const defaultData = isOpen ? 'a temporary folder' : usualData;
  const command = isOpen
    ? openCommand()
    : new Command('zoodeck').description(
        'A web console for ZooKeeper ensembles, with a ZooKeeper ensemble beside it.',
      );
  command
    .version(version)
    .option('--port <number>', 'port of the console (default 3000)')
    .option('--host <address>', 'address the console listens on (default 127.0.0.1); others need a login')
    .option('--base-path <path>', 'sub-path browsers see behind a proxy, such as /zk')
    .option('--data <folder>', `where data is kept between runs (default ${defaultData})`)
    .option('--connect <members>', 'look at this ensemble: host:port,host:port/chroot')
    .option(
      '--cluster-settings <yaml>',
      'for --connect and the bundled ensemble, such as "history: {days: 7}"',
    )
    .option('--config <file>', 'YAML or JSON file naming clusters, with TLS and credentials')
    .option('--single', 'start one standalone server instead of the bundled ensemble')
    .option('--server-port <number>', 'client port of the first bundled server (default 2181)')
    .option('--peer-port <number>', 'first port the bundled servers speak to each other on (default 2188)')
    .option('--with-server', 'start the bundled servers although other clusters are named')
    .option('--browser', 'open the console in a browser (the default of a portable build)')
    .option('--no-browser', 'open no browser')
    .addHelpText('after', (isOpen ? openExamples : environment)(start))
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, '')) })
    .showHelpAfterError(`See \`${start} ${isOpen ? 'open ' : ''}--help\`.`)
    .allowExcessArguments(false);
  if (!isOpen) command.option('--rehearsal', 'start read-only, without schedules, alerts or a takeover');
  if (!isOpen) command.option('--takeover', 'after a restore, replace the current console even if it runs');
  if (checkout) command.option('--dev', 'run the console in development mode');
  withSharedOutput(command, 1).parse(argv.slice(isOpen ? 1 : 0), { from: 'user' });
  const options = command.opts<Record<string, string & true>>();
  refuseDash('--config', options.config, 'a file that the console can read again');
  refuseDash('open', command.args[0], 'a file or a folder that the console can read again');
  return {
    port: options.port,
    host: options.host,
    data: options.data,
    basePath: options.basePath,
    connect: options.connect,
    clusterSettings: options.clusterSettings,
    serverPort: options.serverPort,
    peerPort: options.peerPort,
    single: options.single === true,
    withServer: options.withServer === true,
    rehearsal: options.rehearsal,
    takeover: options.takeover,
    config: options.config,
    dev: options.dev === true,
    browser: options.browser,
    ...(isOpen && {
      open: {
        path: command.args[0]!,
        at: options.at,
        logDir: options.logDir,
        sandbox: options.sandbox === true,
      },
    }),
  };
}
