import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { changedSources, sourceVersions } from './dev-sources';

/**
 * `npm run dev` runs the launcher as a child, and restarts it when a source changes that hot reload would miss. The
 * child rebuilds the bundles itself, so a syntax error ends only the child.
 */

const childVariable = 'ZOODECK_DEV_CHILD';
const pollEveryMs = 500;
/** Far longer than a graceful stop. Edited code may never stop. */
const killAfterMs = 30_000;
/** The files that this process runs, and therefore cannot reload. */
const watcherFile = /^lib\/launch\/(dev-restart|dev-sources|stop-signal|npm-process)\.ts$/;

export interface DevOptions {
  readonly root: string;
  /** Node's arguments for the child. */
  readonly args: readonly string[];
  readonly signal: AbortSignal;
  readonly printLine: (line: string) => void;
}

interface Child {
  /** Null while it runs. */
  exitCode(): number | null;
  stop(): Promise<void>;
}

function startChild(args: readonly string[]): Child {
  const child = spawn(process.execPath, args, {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    env: { ...process.env, [childVariable]: '1' },
  });
  const exited = once(child, 'exit');
  return {
    exitCode: () => (child.signalCode === null ? child.exitCode : 1),
    async stop() {
      // Windows has no signal for a graceful stop, so the child follows its channel.
      if (child.connected) child.disconnect();
      const timer = setTimeout(() => child.kill('SIGKILL'), killAfterMs);
      await exited;
      clearTimeout(timer);
    },
  };
}

function announceRestart(changed: readonly string[], { printLine }: DevOptions): void {
  const others = changed.length > 1 ? ` and ${changed.length - 1} more` : '';
  printLine(`Restarting, because hot reload cannot apply the change of ${changed[0]}${others}.`);
  if (changed.some((file) => watcherFile.test(file)))
    printLine('The watcher itself has changed. Run `npm run dev` again to apply that.');
}

/** Resolves with the exit code when `signal` aborts, when the child stops cleanly, or when its first start fails. */
export async function runAndRestart(options: DevOptions): Promise<number> {
  const { root, args, signal, printLine } = options;
  let versions = sourceVersions(root);
  let child = startChild(args);
  let state: 'first' | 'restarted' | 'failed' = 'first';
  for (;;) {
    await delay(pollEveryMs, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) break;
    const changed = changedSources(versions, sourceVersions(root));
    const exitCode = child.exitCode();
    if (changed.length > 0) {
      announceRestart(changed, options);
      await child.stop();
      if (signal.aborted) break;
      // The new child also loads whatever changed while the old one stopped.
      versions = sourceVersions(root);
      child = startChild(args);
      state = 'restarted';
    } else if (exitCode !== null && state !== 'failed') {
      // Without an edit, the cause is something like a port in use, which no edit fixes.
      if (exitCode === 0 || state === 'first') return exitCode;
      printLine('The console has stopped. It starts again when you change a source file.');
      state = 'failed';
    }
  }
  await child.stop();
  return 0;
}

/** Returns false unless the watcher started this process. If it did, the process stops when its channel closes. */
export async function followWatcher(): Promise<boolean> {
  if (process.env[childVariable] === undefined) return false;
  delete process.env[childVariable];
  // The channel may have closed while the bundles were built.
  if (!process.connected) process.exit(0);
  await import('./follow-parent');
  return true;
}
