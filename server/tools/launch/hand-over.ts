import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Environment } from '../server-process';

/** Runs another program in the place of this process, like `exec` in a shell. */

/** Windows delivers these to every process of the terminal, so only the child needs to handle them. */
const terminalSignals = ['SIGHUP', 'SIGINT', 'SIGBREAK'] as const;

/** On Windows, Node cannot replace its process. It stays as the parent, and Windows ends the child with it. */
export async function handOver(file: string, args: readonly string[], env: Environment): Promise<number> {
  if (process.platform !== 'win32') process.execve?.(file, [file, ...args], env as NodeJS.ProcessEnv);
  for (const signal of terminalSignals) process.on(signal, () => undefined);
  const child = spawn(file, args, { stdio: 'inherit', env: env as NodeJS.ProcessEnv });
  const [code] = (await once(child, 'exit')) as [number | null];
  return code ?? 1;
}
