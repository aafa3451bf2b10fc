import { spawn, type ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';

/** A process that a test started, with its output. It is only ever stopped by its own pid. */
export interface Child {
  readonly pid: number;
  /** Resolves with the exit code, or with the signal that terminated it. */
  readonly exited: Promise<number | string>;
  running(): boolean;
  /** Its output so far: stdout and stderr, interleaved as received. */
  output(): string;
  /** Sends SIGTERM, then SIGKILL after `graceMs`. Resolves when the process has exited. */
  stop(graceMs?: number): Promise<number | string>;
  /** Sends SIGKILL, so the process cannot clean up. */
  kill(): Promise<number | string>;
}

export interface ChildOptions {
  readonly cwd?: string;
  /** Added to this process's environment. */
  readonly env?: Record<string, string | undefined>;
  /** Its standard input; by default it has none. */
  readonly input?: Readable;
  /** Runs it as another user. Requires root. */
  readonly user?: { readonly uid: number; readonly gid: number };
}

/** The maximum output kept per child. Older output is dropped. */
const outputCharsMax = 400_000;
const alive = new Set<ChildProcess>();

// An interrupted test run must not leave servers behind. vitest also stops its workers with a signal.
process.on('exit', () => {
  for (const child of alive) child.kill('SIGKILL');
});
process.once('SIGTERM', () => process.exit(143));

export function startChild(command: string, args: readonly string[], options: ChildOptions = {}): Child {
  const child = spawn(command, args, {
    cwd: options.cwd,
    env: { ...process.env, ...options.env },
    ...options.user,
    stdio: [options.input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
  });
  // If the child has already exited, the test fails on its missing output instead.
  options.input?.pipe(child.stdin!.on('error', () => {}));
  alive.add(child);
  let printed = '';
  const keep = (chunk: string) => {
    printed = (printed + chunk).slice(-outputCharsMax);
  };
  // A chunk can end inside a character.
  child.stdout!.setEncoding('utf8').on('data', keep);
  child.stderr!.setEncoding('utf8').on('data', keep);
  const exited = new Promise<number | string>((resolve) => {
    child.once('error', (error) => {
      printed += `\n${error.message}\n`;
      alive.delete(child);
      resolve(error.message);
    });
    child.once('close', (code, signal) => {
      alive.delete(child);
      resolve(code ?? signal ?? 'unknown');
    });
  });
  const end = async (signal: NodeJS.Signals, graceMs: number) => {
    if (alive.has(child)) child.kill(signal);
    const timer = setTimeout(() => child.kill('SIGKILL'), graceMs);
    const code = await exited;
    clearTimeout(timer);
    return code;
  };
  return {
    pid: child.pid ?? -1,
    exited,
    running: () => alive.has(child),
    output: () => printed,
    stop: (graceMs = 10_000) => end('SIGTERM', graceMs),
    kill: () => end('SIGKILL', 10_000),
  };
}

/** Runs a command to completion. Rejects with its output if it fails or takes longer than `timeoutMs`. */
export async function runToEnd(
  command: string,
  args: readonly string[],
  options: ChildOptions & { timeoutMs?: number } = {},
): Promise<string> {
  const child = startChild(command, args, options);
  const timeoutMs = options.timeoutMs ?? 300_000;
  let late = false;
  const timer = setTimeout(() => {
    late = true;
    void child.kill();
  }, timeoutMs);
  const code = await child.exited;
  clearTimeout(timer);
  if (late) throw new Error(`${command} took longer than ${timeoutMs} ms:\n${child.output()}`);
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${code}:\n${child.output()}`);
  return child.output();
}
