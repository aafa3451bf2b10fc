import { printLine } from './announce';
import { isUnderNohup, npmWatch } from './npm-process';

/** npm forwards a Ctrl-C that the terminal has already delivered, so one press can arrive twice. */
const sameSignalMs = 1_000;
const pollEveryMs = 300;

/**
 * Requests a graceful stop on a signal, or when the parent npm exits. A second Ctrl-C exits immediately. Other repeated
 * signals do not, because service managers signal every process, sometimes twice.
 */
export function stopSignal(env: NodeJS.ProcessEnv): { signal: AbortSignal; requested: Promise<void> } {
  const controller = new AbortController();
  const { signal } = controller;
  const requested = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
  let firstAt = 0;
  const stop = (): void => {
    if (signal.aborted) return;
    firstAt = Date.now();
    controller.abort();
  };
  const unfollow = followNpm(env, stop);
  const isNohup = isUnderNohup(env);
  // Windows has SIGBREAK for Ctrl-Break, and SIGHUP for a closed window.
  for (const name of ['SIGTERM', 'SIGBREAK'] as const) process.on(name, stop);
  process.on('SIGINT', () => {
    if (signal.aborted && Date.now() - firstAt > sameSignalMs) process.exit(1);
    stop();
  });
  process.on('SIGHUP', () => {
    if (!isNohup) return stop();
    // The same signal terminates npm.
    unfollow();
    printLine('The terminal was closed. Zoodeck continues under nohup.');
  });
  return { signal, requested };
}

/** Calls `stop` when npm exits. Returns a function that stops watching. */
function followNpm(env: NodeJS.ProcessEnv, stop: () => void): () => void {
  const hasEnded = npmWatch(env);
  if (hasEnded === null) return () => undefined;
  let before = false;
  const timer = setInterval(() => {
    const now = hasEnded();
    // Wait for a second check, so that a signal sent to both npm and this process is handled first.
    if (now && before) stop();
    before = now;
  }, pollEveryMs).unref();
  return () => clearInterval(timer);
}
