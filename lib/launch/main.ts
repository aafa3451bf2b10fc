import { readFileSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { runMain } from '@/lib/command/run';
import { ensembleMembers } from '@/lib/config/bundled';
import { installBundledSwitch } from '@/lib/config/bundled-switch';
import { type BuildCommit, type ConsoleHost, installHost } from '@/lib/config/host';
import { installReloader } from '@/lib/config/reloader';
import { dataDirOf, type Resolved } from '@/lib/config/resolve';
import type { ConsoleSettings } from '@/lib/config/settings';
import { StopHooks } from '@/lib/config/stop-hooks';
import { snapshotsFolder } from '@/lib/snapshot/opened-snapshot';
import { announce, consoleUrl, printLine } from './announce';
import { restoreEmptyFolder } from './archive/empty-folder';
import { openBrowser, wantsBrowser } from './browser';
import { BundledRunner, type RunnerOptions, startServers } from './bundled-runner';
import type { BundledServers } from './bundled-server';
import { isCommand } from './cli/command-names';
import { ConsoleServer } from './console-server';
import { AlreadyRunning, holdDataFolder, noteAddress, refuseInterruptedRestore } from './data-folder';
import { followWatcher, runAndRestart } from './dev-restart';
import { recordRelease } from './last-release';
import { type ConsoleLog, createLog } from './log';
import { refuseNewerData } from './newer-data';
import { OpenCommand } from './open/command';
import { type Installation, parseOptions, type StartOptions } from './options';
import { nextFreePort, requireFreePorts } from './ports';
import { protectDataFolder } from './private-data';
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

/** build.ts in a checkout, built.mjs in an installed package. */
export interface Builder extends Installation {
  readonly root: string;
  /** The folder that Next runs in. */
  readonly consoleRoot: string;
  commit(): BuildCommit | null;
  isConsoleBuilt(): boolean;
  buildConsole(stop?: AbortSignal): Promise<void>;
}

export const main = (argv: readonly string[], builder: Builder): Promise<never> =>
  runMain(() => launch(argv, builder), { isService: !isCommand(argv) });

async function launch(argv: readonly string[], builder: Builder): Promise<number | void> {
  const { version } = JSON.parse(readFileSync(path.join(builder.root, 'package.json'), 'utf8')) as {
    version: string;
  };
  const workingDir = builder.checkout ? calledFrom(process.env) : process.cwd();
  const defaultDataDir = builder.checkout
    ? undefined
    : () => userDataDir(process.platform, process.env, homedir);
  if (isCommand(argv)) {
    const { runCommand } = await import('./cli/commands');
    return runCommand(argv, { start: builder.start, workingDir, defaultDataDir });
  }
  const options = parseOptions(argv, version, builder);
  const opensBrowser = wantsBrowser(options.browser, process.env);
  if (options.dev && !(await followWatcher())) {
    const args = [...process.execArgv, path.join(builder.root, 'lib', 'launch', 'start.mjs'), ...argv];
    const { signal } = stopSignal(process.env);
    return runAndRestart({ root: builder.root, args, signal, printLine });
  }
  const open = options.open && new OpenCommand({ ...options, open: options.open }, workingDir);
  if (!open) {
    const inputs = withoutStack(() => configInputs(options, process.env, workingDir, defaultDataDir));
    refuseNewerData(dataDirOf(inputs), version, builder.start);
    await restoreEmptyFolder(inputs, createLog(process.env));
  } else if (options.data !== undefined)
    refuseNewerData(path.resolve(workingDir, options.data), version, builder.start);
  const config = open
    ? readConfig({ ...options, withServer: open.hasServers }, process.env, workingDir, undefined, open.adjust)
    : readConfig(options, process.env, workingDir, defaultDataDir);
  const bundled = open?.hasServers === false ? null : config.bundled;
  try {
    await run({ ...config, bundled, options, open, version, opensBrowser }, builder);
  } catch (error) {
    // A second double-click is how users return to the console.
    if (opensBrowser && error instanceof AlreadyRunning) await openBrowser(error.url);
    throw error;
  }
}

interface Start extends ReturnType<typeof readConfig> {
  readonly options: StartOptions;
  readonly open: OpenCommand | undefined;
  readonly version: string;
  readonly opensBrowser: boolean;
}

/** Resolves when the console has stopped. */
async function run(start: Start, builder: Builder): Promise<void> {
  const { reloader, options, open, version } = start;
  const { dataDir } = start.settings;
  const log = createLog(process.env);
  process.env.NEXT_TELEMETRY_DISABLED = '1';
  const stopping = stopSignal(process.env);
  const { signal } = stopping;
  // Writes fail once the terminal is closed. That must not break the shutdown.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const release = holdDataFolder(dataDir, (error) => {
    log.error(
      { event: 'dataFolderLost', err: error },
      'the console stops, because it cannot lock its data folder',
    );
    process.kill(process.pid, 'SIGTERM');
  });
  for (const warning of protectDataFolder(dataDir)) printLine(`Warning: ${warning}`);
  refuseInterruptedRestore(dataDir, builder.start);
  recordDatabases(dataDir, Date.now());
  tryWrite(() => rmSync(snapshotsFolder(dataDir), { recursive: true, force: true }));
  const common = { root: builder.root, dataDir, signal, printLine };
  const { settings, bundled, runner } = await arrangeStart(start, common);
  if (settings.archive) await (await import('./archive/incumbent')).checkIncumbent(settings, log, signal);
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
    if (start.bundled?.kind === 'single' && options.open?.sandbox !== true)
      refuseEnsembleData(dataDir, ensembleMembers(start.bundled));
    await requireFreePorts(settings, bundled, open ? `${builder.start} open PATH` : builder.start);
    noteAddress(dataDir, consoleUrl(settings));
    if (!open || options.data !== undefined) printLine(`Data:              ${dataDir}`);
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
        if (bundled === null) return undefined;
        progress.begin('members');
        const folder = open?.sandboxFolder ?? dataDir;
        return runner?.launch() ?? startServers({ ...common, plan: bundled, dataDir: folder });
      });
      recordRelease(dataDir, version);
      const serving = server.serve(builder.consoleRoot, starting);
      // Await `starting` first, so that the servers are stopped even if `serving` fails.
      serving.catch(() => undefined);
      servers = await starting;
      progress.begin('console');
      await serving;
      protectDataFolder(dataDir); // The start has added files and folders.
      hooks.run();
      isServing = true;
      reloader?.watch();
      progress.end('ready');
      announce(settings, servers?.summary ?? runner?.whyStopped(consoleUrl(settings)), () =>
        open?.serving(settings),
      );
      if (start.opensBrowser) void openBrowser(consoleUrl(settings));
    }
    await stopping.requested;
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    reloader?.stop();
    progress.end(signal.aborted ? 'stopped' : 'failed');
    if (isServing || servers !== undefined) printLine('Stopping …');
    await server.stop();
    await (runner === null ? servers?.stop() : runner.close());
    await open?.close();
    release();
  }
}

/** Moves around taken ports where that is allowed. `bundled` are the servers that start now. */
async function arrangeStart(
  { settings, bundled, movable, reloader, open }: Start,
  common: Omit<RunnerOptions, 'plan' | 'mayMove'>,
): Promise<Resolved & { readonly runner: BundledRunner | null }> {
  const port = movable.console ? await nextFreePort(settings.host, settings.port) : settings.port;
  if (port !== settings.port) printLine(`Port ${settings.port} is in use, so the console uses ${port}.`);
  // The servers of `open` end with it.
  const runner =
    bundled === null || open
      ? null
      : new BundledRunner({ ...common, plan: bundled, mayMove: movable.bundled });
  const starting = runner === null ? bundled : await runner.planStart();
  const adjust = (read: ConsoleSettings): ConsoleSettings => ({ ...(runner?.adjust(read) ?? read), port });
  if (reloader !== null) reloader.adjustRunning = adjust;
  if (runner !== null) installBundledSwitch(runner);
  return { settings: adjust(settings), bundled: starting, runner };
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
