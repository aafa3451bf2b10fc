import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { bundledHost } from '@/lib/config/bundled';
import type { BundledControl } from '@/lib/config/bundled-control';
import { refuseServersIn } from './servers-in-use';
import { StartupError } from './startup-error';
import { memberControl } from './member-control';
import { serverCommand, ServerProcess } from './server-process';
import { zooCfg } from './zoo-cfg';
import { updateFile } from '@/lib/store/files/durable-file';

/** `npm start -- --single`: one standalone server. Its data, zoo.cfg and server.log are under `<data>/server`. */

const readyTimeoutMs = 300_000;

export interface BundledServers {
  /** A line for the operator with the servers' addresses. */
  readonly summary: string;
  /** For guided scenes. */
  readonly control: BundledControl;
  /** Resolves when every process has exited. */
  stop(): Promise<void>;
}

export interface BundledOptions {
  readonly root: string;
  readonly dataDir: string;
  readonly port: number;
  readonly printLine: (line: string) => void;
  readonly signal: AbortSignal;
}

export function singleFolder(dataDir: string): string {
  return path.join(dataDir, 'server');
}

/** Starts the server and waits until it serves. If it does not, throws a `StartupError` with its last output. */
export async function startBundledServer(options: BundledOptions): Promise<BundledServers> {
  const folder = singleFolder(options.dataDir);
  const configFile = path.join(folder, 'zoo.cfg');
  const address = { host: bundledHost, port: options.port, dataDir: path.join(folder, 'data') };
  await refuseServersIn([address.dataDir]);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const before = existsSync(configFile) ? readFileSync(configFile, 'utf8') : null;
    updateFile(configFile, zooCfg(before, address));
  } catch (cause) {
    throw unusableFolderError("The bundled server's folder", folder, cause);
  }
  const logFile = path.join(folder, 'server.log');
  const server = new ServerProcess({
    name: 'The bundled server',
    ...address,
    folder,
    logFile,
    printLine: options.printLine,
    command: serverCommand(options.root, configFile),
  });
  try {
    const first = await withStartupTimeout(server.firstStart(), options.signal);
    if (first === null) {
      throw new StartupError(
        `The bundled server did not answer within ${readyTimeoutMs / 1000} s; see ${logFile}.`,
      );
    }
    if ('ended' in first) throw new StartupError(`The bundled server stopped while starting ${first.ended}`);
  } catch (error) {
    await server.stop();
    throw error;
  }
  server.supervise();
  const summary = `ZooKeeper server:  ${bundledHost}:${options.port}  (data in ${options.dataDir})`;
  const control = memberControl(new Map([[options.port, server]]));
  return { summary, control, stop: () => server.stop() };
}

export function unusableFolderError(what: string, folder: string, cause: unknown): StartupError {
  const { code, message } = cause as NodeJS.ErrnoException;
  return new StartupError(`${what} ${folder} cannot be used (${code ?? message}).`, { cause });
}

/** Returns the result of `work`, or null after the startup timeout. Rejects if the start is cancelled. */
export async function withStartupTimeout<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  const { promise: timeout, resolve, reject } = Promise.withResolvers<null>();
  const timer = setTimeout(() => resolve(null), readyTimeoutMs);
  const onAbort = (): void => reject(new StartupError('Stopped while starting.'));
  if (signal.aborted) onAbort();
  signal.addEventListener('abort', onAbort);
  try {
    return await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', onAbort);
  }
}
