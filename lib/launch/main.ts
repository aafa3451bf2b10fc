import { readFileSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { type BundledPlan, ensembleMembers } from '@/lib/config/bundled';
import { installBundledControl } from '@/lib/config/bundled-control';
import { type BuildCommit, type ConsoleHost, installHost } from '@/lib/config/host';
import { installReloader } from '@/lib/config/reloader';
import type { ConsoleSettings } from '@/lib/config/settings';
import { StopHooks } from '@/lib/config/stop-hooks';
import { snapshotsFolder } from '@/lib/snapshot/opened-snapshot';
import { announce, consoleUrl, printLine } from './announce';
import { restoreEmptyFolder } from './archive/empty-folder';
import { startBundledEnsemble } from './bundled-ensemble';
import { type BundledServers, startBundledServer } from './bundled-server';
import { isCommand, runCommand } from './cli/commands';
import { ConsoleServer } from './console-server';
import { holdDataFolder, refuseInterruptedRestore } from './data-folder';
import { followWatcher, runAndRestart } from './dev-restart';
import { type ConsoleLog, createLog } from './log';
import { OpenCommand } from './open/command';
import { type Installation, parseOptions, type StartOptions } from './options';
import { requireFreePorts } from './ports';
import { startProgram } from './program';
import { configInputs, readConfig, withoutStack } from './read-config';
import { StartHooks } from './start-hooks';
import { StartProgress } from './start-progress';
import { stopSignal } from './stop-signal';
import { refuseEnsembleData } from './upgrade-data';
import { userDataDir } from './user-data';
import { recordDatabases } from '@/lib/store/files/known-databases';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/**
 * The launcher behind `npm start`. It checks the options, the configuration, the data folder and the ports first, so
 * that every error is reported before a build. While a stale console is built, its port shows the progress. Then it
 * starts the bundled servers if needed, and serves the console until a signal arrives.
 */

/** build.mjs in a checkout, built.mjs in an installed package. */
export interface Builder extends Installation {
  readonly root: string;
  /** The folder that Next runs in. */
  readonly consoleRoot: string;
  commit(): BuildCommit | null;
  isConsoleBuilt(): boolean;
  buildConsole(stop?: AbortSignal): Promise<void>;
}

export async function main(argv: readonly string[], builder: Builder): Promise<void> {
  const { version } = JSON.parse(readFileSync(path.join(builder.root, 'package.json'), 'utf8')) as {
    version: string;
  };
  const workingDir = builder.checkout ? calledFrom(process.env) : process.cwd();
  const defaultDataDir = builder.checkout
    ? undefined
    : () => userDataDir(process.platform, process.env, homedir);
  if (isCommand(argv)) return runCommand(argv, { start: builder.start, workingDir, defaultDataDir });
  const options = parseOptions(argv, version, builder);
  if (options.dev && !(await followWatcher())) {
    const args = [...process.execArgv, path.join(builder.root, 'lib', 'launch', 'start.mjs'), ...argv];
    const { signal } = stopSignal(process.env);
    process.exit(await runAndRestart({ root: builder.root, args, signal, printLine }));
  }
  const open = options.open && new OpenCommand({ ...options, open: options.open }, workingDir);
  if (!open) {
    const inputs = withoutStack(() => configInputs(options, process.env, workingDir, defaultDataDir));
    await restoreEmptyFolder(inputs, createLog(process.env));
  }
  const config = open
    ? readConfig({ ...options, withServer: open.hasServers }, process.env, workingDir, undefined, open.adjust)
    : readConfig(options, process.env, workingDir, defaultDataDir);
  const bundled = open?.hasServers === false ? null : config.bundled;
  await run({ ...config, bundled, options, open, version }, builder);
  // Next's timers would keep the process alive for a while.
  process.exit(0);
}

interface Start extends ReturnType<typeof readConfig> {
  readonly options: StartOptions;
  readonly open: OpenCommand | undefined;
  readonly version: string;
}

/** Resolves when the console has stopped. */
async function run(
  { settings, bundled, reloader, options, open, version }: Start,
  builder: Builder,
): Promise<void> {
  const log = createLog(process.env);
  process.env.NEXT_TELEMETRY_DISABLED = '1';
  const stopping = stopSignal(process.env);
  const { signal } = stopping;
  // Writes fail once the terminal is closed. That must not break the shutdown.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const release = holdDataFolder(settings.dataDir, (error) => {
    log.error(
      { event: 'dataFolderLost', err: error },
      'the console stops, because it cannot lock its data folder',
    );
    process.kill(process.pid, 'SIGTERM');
  });
  refuseInterruptedRestore(settings.dataDir, builder.start);
  recordDatabases(settings.dataDir, Date.now());
  tryWrite(() => rmSync(snapshotsFolder(settings.dataDir), { recursive: true, force: true }));
  const hooks = new StartHooks();
  const server = new ConsoleServer(hostOf(version, builder, settings, log, hooks), options.dev);
  if (reloader !== null) installReloader(reloader);
  const needsBuild = !options.dev && !builder.isConsoleBuilt();
  const steps = [
    open && 'snapshot',
    (needsBuild || !open) && 'build',
    bundled && 'members',
    'console',
  ] as const;
  const progress = new StartProgress(steps.filter((step) => typeof step === 'string'));
  let servers: BundledServers | undefined;
  let isServing = false;
  try {
    if (bundled?.kind === 'single' && options.open?.sandbox !== true)
      refuseEnsembleData(settings.dataDir, ensembleMembers(bundled));
    await requireFreePorts(settings, bundled, open ? `${builder.start} open PATH` : builder.start);
    if (!open || options.data !== undefined) printLine(`Data:              ${settings.dataDir}`);
    const loading = open?.load(settings, bundled, signal) ?? Promise.resolve();
    loading.catch(() => undefined);
    if (needsBuild || open) await server.showProgress(progress);
    if (needsBuild) {
      // An error in the source must not wait for the build.
      await loading;
      progress.begin('build');
      printLine(`Progress:          ${consoleUrl(settings)}  (opens the console when it is ready)`);
      await builder.buildConsole(signal);
    }
    if (!signal.aborted) {
      const starting = loading.then(() => {
        if (bundled !== null) progress.begin('members');
        return startServers(bundled, builder.root, open?.sandboxFolder ?? settings.dataDir, signal);
      });
      const serving = server.serve(builder.consoleRoot, starting);
      // Await `starting` first, so that the servers are stopped even if `serving` fails.
      serving.catch(() => undefined);
      servers = await starting;
      if (servers !== undefined) installBundledControl(servers.control);
      progress.begin('console');
      await serving;
      hooks.run();
      isServing = true;
      reloader?.watch();
      progress.end('ready');
      announce(settings, servers, () => open?.serving(settings));
    }
    await stopping.requested;
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    reloader?.stop();
    progress.end(signal.aborted ? 'stopped' : 'failed');
    if (isServing || servers !== undefined) printLine('Stopping …');
    await server.stop();
    await servers?.stop();
    await open?.close();
    release();
  }
}

async function startServers(
  plan: BundledPlan | null,
  root: string,
  dataDir: string,
  signal: AbortSignal,
): Promise<BundledServers | undefined> {
  if (plan === null) return undefined;
  const common = { root, dataDir, signal, printLine };
  if (plan.kind === 'single') return startBundledServer({ ...common, port: plan.serverPort });
  return startBundledEnsemble({ ...common, members: ensembleMembers(plan) });
}

/** npm changes the working directory to the checkout, but the user's paths are relative to where npm was called. */
function calledFrom(env: NodeJS.ProcessEnv): string {
  const calledByNpm = env.npm_lifecycle_event === 'start' || env.npm_lifecycle_event === 'dev';
  return (calledByNpm ? env.INIT_CWD : undefined) ?? process.cwd();
}

function hostOf(
  version: string,
  builder: Builder,
  settings: ConsoleSettings,
  log: ConsoleLog,
  hooks: StartHooks,
): ConsoleHost {
  const { root } = builder;
  const host: ConsoleHost = {
    version,
    commit: builder.commit(),
    root,
    settings,
    log,
    startProgram: (...args) => startProgram(root, ...args),
    onStart: hooks.add,
    stopHooks: new StopHooks(log),
  };
  installHost(host);
  return host;
}
