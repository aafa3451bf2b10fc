import { spawn } from 'node:child_process';
import type { Environment } from '../server-process';

/** Runs another program in the place of this process, like `exec` in a shell. */

/** Windows delivers these to every process of the terminal, so only the child needs to handle them. */
const terminalSignals = ['SIGHUP', 'SIGINT', 'SIGBREAK'] as const;

/** On Windows, Node cannot replace its process. It stays as the parent, and Windows ends the child with it. */
export function handOver(file: string, args: readonly string[], env: Environment): void {
  if (process.platform !== 'win32') process.execve?.(file, [file, ...args], env as NodeJS.ProcessEnv);
  for (const signal of terminalSignals) process.on(signal, () => undefined);
  const child = spawn(file, args, { stdio: 'inherit', env: env as NodeJS.ProcessEnv });
  child.once('exit', (code) => process.exit(code ?? 1));
  child.once('error', (error) => {
    process.stderr.write(`${file} cannot be started: ${error.message}\n`);
    process.exit(1);
  });
}
