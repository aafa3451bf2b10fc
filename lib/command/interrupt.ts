import { constants } from 'node:os';

/**
 * Cleans up after a command that is interrupted. Signals are caught only from the first registration on, because a
 * caught signal has to wait for the end of a long computation.
 */

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGBREAK'] as const;
const cleanUps = new Set<() => void>();
let isListening = false;

function cleanUpAll(): void {
  for (const cleanUp of [...cleanUps].reverse()) {
    cleanUps.delete(cleanUp);
    try {
      cleanUp();
    } catch {
      // The others must still run.
    }
  }
}

/** Node resets the SIGHUP handling of nohup, but shells record the command that they start in the variable `_`. */
export const isNohup = (command: string | null | undefined): boolean => /(^|\/)nohup$/.test(command ?? '');

/** The signals that end this command. */
export const stopSignals = (): (typeof signals)[number][] =>
  signals.filter((signal) => signal !== 'SIGHUP' || !isNohup(process.env._));

/** Ends the process by the signal itself. Only then does a shell also stop its script after Ctrl-C. */
export function endBySignal(signal: (typeof signals)[number]): void {
  cleanUpAll();
  if (process.platform === 'win32') process.exit(128 + constants.signals[signal]);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
  // A container's first process cannot kill itself.
  process.exit(128 + constants.signals[signal]);
}

/** From now on, a signal ends the command only when it waits for something, and so never between blocking steps. */
export function catchSignals(): void {
  if (isListening) return;
  isListening = true;
  process.on('exit', cleanUpAll);
  // Another listener means that the program stops in its own way, as the console does.
  for (const signal of stopSignals())
    process.on(signal, () => process.listenerCount(signal) === 1 && endBySignal(signal));
}

/** A signal waits for `cleanUp`, until the result is disposed of. A second signal does not wait. */
export function beforeSignal(cleanUp: () => Promise<void>): Disposable {
  catchSignals();
  const stop = (): void => {
    for (const signal of stopSignals()) process.off(signal, listener);
  };
  function listener(signal: (typeof signals)[number]): void {
    stop();
    const end = (): void => endBySignal(signal);
    cleanUp().then(end, end);
  }
  for (const signal of stopSignals()) process.on(signal, listener);
  return { [Symbol.dispose]: stop };
}

/** Calls `cleanUp` if a signal or a crash ends the process before the result is disposed of. */
export function onInterrupt(cleanUp: () => void): Disposable {
  catchSignals();
  const own = (): void => cleanUp();
  cleanUps.add(own);
  return { [Symbol.dispose]: () => void cleanUps.delete(own) };
}
