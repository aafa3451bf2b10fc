import { isMainThread } from 'node:worker_threads';
import { failureInjectionVariable } from '@/lib/api/injected-failures';
import { ConfigError } from '@/server/config/errors';
import { loadConfig } from '@/server/config/load';
import type { ServerConfig } from '@/server/config/server-config';
import { crcThread, runCrcThread } from '@/server/storage/crc-thread';
import { StorageError } from '@/server/storage/errors';
import { fatalPhrase } from './node/fatal-phrase';
import { ServerFailure, startServer } from './node/node';
import { tuneHeapGrowth } from './runtime/heap-growth';
import type { Log } from './runtime/log';
import { openProcessLog, type ProcessLog } from './runtime/process-log';
import { stopOnSignals } from './runtime/stop-signals';
import { FailureInjector } from './node/failure-injector';
import { refuseStartInUse } from './tools/folder-refusal';
import { portFailureLines } from './tools/port-failure';

/**
 * The server process: `main.js [-Dname=value …] zoo.cfg`. It exits with 0 after SIGTERM or SIGINT. The other exit codes
 * are Apache's: 1 for a disk or port failure, 2 for an invalid configuration, 3 for an unusable data folder, and 10 for
 * a snapshot that cannot be written.
 */
const exitUnexpected = 1;
const exitConfiguration = 2;
const exitDataFolder = 3;

async function main(output: ProcessLog): Promise<void> {
  const { log } = output;
  const { config, warnings } = loadConfig(process.argv.slice(2), process.env);
  if (config.file !== null) log.info(`Reading configuration from: ${config.file}`);
  for (const warning of warnings) log.warn(warning);
  const signals = stopOnSignals(log, (error) => exitWith(output, error));
  refuseStartInUse([config.dataDir, config.dataLogDir], (sentence) => log.warn(sentence));
  const faults = failureInjector(log);
  tuneHeapGrowth();
  const crcHelper = crcThread(new URL(import.meta.url));
  signals.started(
    await startServer(config, {
      log,
      faults,
      crcHelper,
      onFailure: (failure) => exitWith(output, failure, config),
    }),
  );
  if (config.ensemble === null)
    log.info('Either no config or no quorum defined in config, running in standalone mode');
}

/** Only for a member that `npm start` started. */
function failureInjector(log: Log): FailureInjector | undefined {
  if (process.env[failureInjectionVariable] === undefined) return undefined;
  const faults = new FailureInjector(log);
  faults.listenTo(process);
  return faults;
}

/** Whether a name lookup failed, including when no name server is reachable. */
const isHostUnknown = (systemCode: string | undefined): boolean =>
  systemCode === 'ENOTFOUND' || systemCode === 'EAI_AGAIN';

/** Prints one sentence for an error that an operator can fix, and a stack trace for a bug. */
function exitWith(output: ProcessLog, error: unknown, config: ServerConfig | null = null): never {
  const known =
    error instanceof ConfigError || error instanceof StorageError || error instanceof ServerFailure;
  const systemCode = (error as NodeJS.ErrnoException).code;
  const text =
    known || systemCode !== undefined ? (error as Error).message : ((error as Error).stack ?? String(error));
  const lines = [
    `${fatalPhrase(error)} ${explain(text, systemCode)}`,
    ...portFailureLines(error, config, process.env),
  ];
  output.exit(exitCodeOf(error, systemCode), lines.join('\n'));
}

function exitCodeOf(error: unknown, systemCode: string | undefined): number {
  if (error instanceof ServerFailure) return error.exitCode;
  if (error instanceof ConfigError || isHostUnknown(systemCode)) return exitConfiguration;
  return error instanceof StorageError ? exitDataFolder : exitUnexpected;
}

function explain(text: string, systemCode: string | undefined): string {
  if (systemCode === 'EADDRINUSE') return `The client port is taken by another program (${text}).`;
  if (systemCode === 'EACCES') return `The client port may not be opened by this user (${text}).`;
  if (systemCode === 'EADDRNOTAVAIL') return `clientPortAddress is not an address of this machine (${text}).`;
  if (isHostUnknown(systemCode)) return `clientPortAddress names a host that is not found (${text}).`;
  return text;
}

if (isMainThread) {
  const output = openProcessLog(fatalPhrase);
  main(output).catch((error: unknown) => exitWith(output, error));
} else void runCrcThread();
