import type { Log } from './log';
import { listenForStop } from './stop-pipe';

/** Set by `zkServer start` for the server that it starts. */
const inBackground = 'ZOODECK_IN_BACKGROUND';
const forcedExitCode = 1;
/** npx forwards a Ctrl-C that the terminal has already delivered, so one key press can arrive twice. */
const sameSignalMs = 1_000;

export interface Stoppable {
  close(): Promise<void>;
}

/**
 * Shuts down gracefully on SIGTERM, SIGINT or SIGHUP. `started` registers the server to close. A signal before that
 * exits at once, because startup has nothing to finish.
 *
 * A second Ctrl-C exits at once. As with a JVM, other repeated signals do not: `systemctl stop` and `killall` signal
 * every process, and the launcher of a bundled server then sends its own. Closing the terminal (SIGHUP) does not stop a
 * server that `zkServer start` runs in the background, as with Apache's script, which uses nohup.
 */
export function stopOnSignals(log: Log, end: (error: unknown) => void): { started(server: Stoppable): void } {
  let server: Stoppable | null = null;
  let stoppingSince: number | null = null;
  const stop = (signal: string): void => {
    if (stoppingSince !== null) {
      if (signal === 'SIGINT' && Date.now() - stoppingSince > sameSignalMs) process.exit(forcedExitCode);
      return;
    }
    stoppingSince = Date.now();
    log.info(`Stopping on ${signal}.`);
    if (server === null) process.exit(0);
    server.close().then(() => process.exit(0), end);
  };
  // Windows has SIGBREAK for Ctrl-Break.
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGBREAK'] as const) process.on(signal, () => stop(signal));
  process.on('SIGHUP', () => {
    if (process.env[inBackground] === undefined) stop('SIGHUP');
    else log.info('SIGHUP does not stop a server in the background.');
  });
  if (process.platform === 'win32') listenForStop(log, () => stop('zkServer stop'));
  return {
    started(running) {
      server = running;
    },
  };
}
