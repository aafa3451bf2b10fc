import { spawn, type ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import type { Environment } from '../server-process';

/** Runs another program in the place of this process, like `exec` in a shell. */

type Execve = (file: string, args: readonly string[], env: Environment) => never;

const forwardedSignals = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2'] as const;
/** Windows delivers these to every process of the terminal, and a forwarded one would kill the child immediately. */
const terminalSignals = ['SIGHUP', 'SIGINT', 'SIGBREAK'] as const;

/** SIGKILL cannot be forwarded. So a shell waits on a pipe from this process, and kills the child if the pipe closes. */
function killWithThisProcess(child: ChildProcess): void {
  const watchdog = spawn('/bin/sh', ['-c', 'read -r line; kill -9 "$0"', String(child.pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  child.once('exit', () => watchdog.kill('SIGKILL'));
}

function exitLike(code: number | null, signal: NodeJS.Signals | null): void {
  if (signal === null) process.exit(code);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
  process.exit(128 + constants.signals[signal]);
}

/** Node can replace its process since 22.15, except on Windows. Otherwise it stays as the parent, and ends as the child does. */
export function handOver(file: string, args: readonly string[], env: Environment): void {
  const isWindows = process.platform === 'win32';
  if (!isWindows) (process as { execve?: Execve }).execve?.(file, [file, ...args], env);
  // The listeners come first, so that no signal ends this process instead of the child.
  if (isWindows) for (const signal of terminalSignals) process.on(signal, () => undefined);
  else for (const signal of forwardedSignals) process.on(signal, () => child.kill(signal));
  const child = spawn(file, args, { stdio: 'inherit', env: env as NodeJS.ProcessEnv });
  // Windows itself ends the children of a Node process with it.
  if (!isWindows && child.pid !== undefined) killWithThisProcess(child);
  child.once('exit', exitLike);
  child.once('error', (error) => {
    process.stderr.write(`${file} cannot be started: ${error.message}\n`);
    process.exit(1);
  });
}
