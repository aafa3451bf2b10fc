import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { bundledHost, type BundledMember } from '@/lib/config/bundled';
import { type BundledServers, unusableFolderError, withStartupTimeout, singleFolder } from './bundled-server';
import { refuseServersIn } from './servers-in-use';
import { StartupError } from './startup-error';
import { memberControl } from './member-control';
import { serverCommand, ServerProcess } from './server-process';
import { migrateStandaloneData } from './upgrade-data';
import { memberZooCfg } from './zoo-cfg';
import { updateFile } from '@/lib/store/files/durable-file';

/**
 * Supervises the ensemble of `npm start`: three voters and an observer, each in its own process, with data, myid,
 * zoo.cfg and server.log in `<data>/zk1` … `zk4`. They start together, because none serves without a majority. Startup
 * ends when every member serves or has failed, provided that a majority serves. Failed members are retried.
 */

export interface EnsembleOptions {
  readonly root: string;
  readonly dataDir: string;
  readonly members: readonly BundledMember[];
  readonly printLine: (line: string) => void;
  readonly signal: AbortSignal;
  /** Returns the server command for a configuration file. The default is the bundled server. */
  readonly command?: (configFile: string) => [string, ...string[]];
}

interface Started {
  readonly member: BundledMember;
  readonly process: ServerProcess;
}

/** Starts all members and waits until the ensemble serves. Throws a `StartupError` if it does not. */
export async function startBundledEnsemble(options: EnsembleOptions): Promise<BundledServers> {
  const folders = options.members.map((member) => memberFolder(options.dataDir, member));
  await refuseServersIn([path.join(singleFolder(options.dataDir), 'data'), ...folders]);
  await migrateStandaloneData(options.dataDir, options.members, options.printLine);
  for (const member of options.members) prepare(options, member);
  const names = options.members.map(({ name, role }) => (role === 'observer' ? `${name} (observer)` : name));
  options.printLine(`Starting the ensemble: ${names.join(', ')} …`);
  const started = options.members.map((member) => ({ member, process: launch(options, member) }));
  const stop = async () => {
    await Promise.all(started.map((one) => one.process.stop()));
  };
  try {
    await untilServing(started, options);
  } catch (error) {
    await stop();
    throw error;
  }
  for (const { process } of started) process.supervise();
  const addresses = options.members.map(({ clientPort }) => `${bundledHost}:${clientPort}`);
  const summary = `ZooKeeper servers: ${addresses.join(',')}  (data in ${options.dataDir})`;
  const control = memberControl(new Map(started.map(({ member, process }) => [member.clientPort, process])));
  return { summary, control, stop };
}

export function memberFolder(dataDir: string, member: BundledMember): string {
  return path.join(dataDir, member.name);
}

function prepare({ dataDir, members }: EnsembleOptions, member: BundledMember): void {
  const folder = memberFolder(dataDir, member);
  const configFile = path.join(folder, 'zoo.cfg');
  const myid = path.join(folder, 'myid');
  let text: string;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (!existsSync(myid)) writeFileSync(myid, `${member.serverId}\n`);
    text = memberZooCfg(existingConfig(configFile, dataDir), folder, member, members);
    updateFile(configFile, text);
  } catch (cause) {
    throw unusableFolderError(`The folder of ${member.name}`, folder, cause);
  }
  const ownPort = new RegExp(`^\\s*clientPort\\s*=\\s*${member.clientPort}\\s*$`, 'm');
  if (ownPort.test(text) || /^\s*dynamicConfigFile\s*=/m.test(text)) return;
  throw new StartupError(
    `${configFile} was not written by Zoodeck and has no line clientPort=${member.clientPort}, ` +
      'where the console looks for it. Add that line, or move the file away.',
  );
}

/** Returns the existing zoo.cfg. A new member inherits the operator's settings from the standalone server. */
function existingConfig(configFile: string, dataDir: string): string | null {
  if (existsSync(configFile)) return readFileSync(configFile, 'utf8');
  const single = path.join(singleFolder(dataDir), 'zoo.cfg');
  return existsSync(single) ? readFileSync(single, 'utf8') : null;
}

function launch(options: EnsembleOptions, member: BundledMember): ServerProcess {
  const folder = memberFolder(options.dataDir, member);
  const configFile = path.join(folder, 'zoo.cfg');
  return new ServerProcess({
    name: `Member ${member.name}`,
    host: bundledHost,
    port: member.clientPort,
    folder,
    dataDir: folder,
    logFile: path.join(folder, 'server.log'),
    command: options.command?.(configFile) ?? serverCommand(options.root, configFile),
    printLine: options.printLine,
  });
}

/** Resolves when every member serves or has failed. Rejects as soon as a majority is impossible. */
async function untilServing(
  started: readonly Started[],
  { printLine, signal }: EnsembleOptions,
): Promise<void> {
  const voters = started.filter(({ member }) => member.role === 'participant').length;
  const spare = voters - (Math.floor(voters / 2) + 1);
  let votersEnded = 0;
  const { promise: noQuorum, reject: fail } = Promise.withResolvers<never>();
  const each = started.map(async ({ member, process }) => {
    const first = await process.firstStart();
    if ('mode' in first) {
      printLine(`  ${member.name} serves on ${bundledHost}:${member.clientPort} as ${first.mode}`);
      return;
    }
    if (member.role === 'participant') votersEnded += 1;
    if (votersEnded > spare) {
      fail(new StartupError(`Member ${member.name} stopped while starting ${first.ended}`));
    }
  });
  // A failed member is reported when it is restarted.
  const all = await withStartupTimeout(Promise.race([Promise.all(each), noQuorum]), signal);
  if (all === null)
    throw new StartupError('The ensemble did not start in time. See the server.log of each member.');
}
