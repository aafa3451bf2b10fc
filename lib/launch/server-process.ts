import { type ChildProcess, spawn } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { failureInjectionVariable, type InjectedFailureMessage } from '@/lib/api/injected-failures';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { withPrivateFiles } from './private-data';

/**
 * Supervises one server process, whose output goes to a file. A crash is reported with the last log line, and the
 * server is restarted with backoff. After a clean stop from outside (`zkServer stop`) it is not restarted, so that
 * another server can take over the member. It has its own process group, so Ctrl-C reaches only the launcher, which
 * closes the console's session before it stops the servers.
 */

const readyEveryMs = 100;
const stopTimeoutMs = 15_000;
const restartDelayMinMs = 1_000;
const restartDelayMaxMs = 30_000;
/** After this uptime, the restart backoff is reset. */
const steadyMs = 60_000;
const logTailBytes = 4_000;
/** The pid file that zkServer looks for in the data folder. */
export const pidName = 'zookeeper_server.pid';
/** Exit codes of a clean stop: 0, or 128 plus SIGINT or SIGTERM, as a JVM reports it. */
const cleanCodes = [0, 128 + 2, 128 + 15];

export interface ServerProcessOptions {
  /** Starts a sentence: `The bundled server`, `Member zk2`. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly folder: string;
  /** Created if missing. It holds the pid file, as with zkServer. */
  readonly dataDir: string;
  readonly logFile: string;
  readonly command: readonly [program: string, ...args: string[]];
  readonly printLine: (line: string) => void;
  /** Defaults to `process.platform`. */
  readonly platform?: string;
}

/** The server's mode once it serves, or how it exited before that. */
export type FirstStart = { readonly mode: string } | { readonly ended: string };

/** Returns the command for the bundled server, which exits together with the launcher. */
export function serverCommand(root: string, configFile: string): [string, ...string[]] {
  const followParent = pathToFileURL(path.join(root, 'dist', 'launch', 'follow-parent.js')).href;
  const main = path.join(root, 'dist', 'server', 'main.js');
  // The young generation has the same size as in server/tools/launch/node-command.ts.
  const flags = ['--max-semi-space-size=32', '--import', followParent, '--enable-source-maps'];
  return [process.execPath, ...flags, main, configFile];
}

export class ServerProcess {
  private child: ChildProcess;
  private startedAt = Date.now();
  private restartDelayMs = 0;
  private restartTimer: NodeJS.Timeout | null = null;
  private stopping = false;
  private isSupervised = false;
  /** The downtime that `stopFor` requested, or null if it did not stop the process. */
  private pauseMs: number | null = null;

  constructor(private readonly options: ServerProcessOptions) {
    this.child = this.launch();
  }

  /** The server inherits the umask, so its snapshots and logs are private too. */
  private launch(): ChildProcess {
    return withPrivateFiles(() => this.spawn());
  }

  private spawn(): ChildProcess {
    const { command, folder, dataDir, logFile } = this.options;
    const [program, ...args] = command;
    const log = openSync(logFile, 'a');
    const child = spawn(program, args, {
      cwd: folder,
      env: { ...process.env, [failureInjectionVariable]: '1' },
      stdio: ['ignore', log, log, 'ipc'],
      detached: true,
      windowsHide: true,
    });
    closeSync(log);
    child.on('error', () => undefined);
    const pidFile = path.join(dataDir, pidName);
    mkdirSync(dataDir, { recursive: true });
    if (child.pid !== undefined) tryWrite(() => writeFileSync(pidFile, `${child.pid}\n`));
    child.once('exit', () => {
      rmSync(pidFile, { force: true });
      if (this.isSupervised && !this.stopping) this.onExit();
    });
    return child;
  }

  private onExit(): void {
    if (this.pauseMs !== null) return this.restartIn(this.pauseMs);
    const { exitCode, signalCode } = this.child;
    const isClean = exitCode === null ? signalCode === 'SIGTERM' : cleanCodes.includes(exitCode);
    if (!isClean) return this.restartLater();
    const { name, printLine } = this.options;
    printLine(`${name} was stopped externally, and stays stopped until the next start.`);
  }

  /** Resolves when the server first serves, or exits before that. */
  async firstStart(): Promise<FirstStart> {
    while (!hasEnded(this.child)) {
      const mode = await servingMode(this.options.host, this.options.port);
      if (mode !== null) return { mode };
      await new Promise((resolve) => setTimeout(resolve, readyEveryMs));
    }
    const { how, lastLogLine } = this.exitInfo();
    return { ended: `(${how}): ${lastLogLine}` };
  }

  /** Enables automatic restarts, even if the process has already exited. */
  supervise(): void {
    this.isSupervised = true;
    if (hasEnded(this.child)) this.restartLater();
  }

  private exitInfo(): { how: string; lastLogLine: string } {
    const { exitCode, signalCode } = this.child;
    const how = exitCode === null ? `signal ${signalCode ?? 'unknown'}` : `code ${exitCode}`;
    return { how, lastLogLine: lastLogLine(this.options.logFile) };
  }

  private restartLater(): void {
    const steady = Date.now() - this.startedAt >= steadyMs;
    this.restartDelayMs = steady
      ? restartDelayMinMs
      : Math.min(restartDelayMaxMs, Math.max(restartDelayMinMs, this.restartDelayMs * 2));
    const { name, printLine } = this.options;
    const { how, lastLogLine } = this.exitInfo();
    printLine(
      `${name} stopped (${how}) and is started again in ${this.restartDelayMs / 1000} s: ${lastLogLine}`,
    );
    this.restartIn(this.restartDelayMs);
  }

  private restartIn(ms: number): void {
    this.restartTimer = setTimeout(() => this.restart(), ms).unref();
  }

  private restart(): void {
    if (this.restartTimer !== null) clearTimeout(this.restartTimer);
    this.restartTimer = this.pauseMs = null;
    this.child = this.launch();
    this.startedAt = Date.now();
  }

  /** Kills the process and restarts it after `ms`. Returns false if it is not running under this launcher. */
  stopFor(ms: number): boolean {
    if (!this.isSupervised || this.stopping || hasEnded(this.child) || this.pauseMs !== null) return false;
    this.pauseMs = ms;
    const what = ms === 0 ? 'restarted by the console' : `stopped for ${ms / 1000} s by a guided scene`;
    this.options.printLine(`${this.options.name} is ${what}.`);
    return this.child.kill('SIGKILL');
  }

  /** Ends the downtime of `stopFor` early. */
  resume(): void {
    if (this.pauseMs === null || this.stopping) return;
    // The exit event may not have arrived yet.
    if (this.restartTimer === null) this.pauseMs = 0;
    else this.restart();
  }

  /** Returns false if the process is not running or not connected. */
  send(message: InjectedFailureMessage): boolean {
    return !hasEnded(this.child) && this.child.connected && this.child.send(message, () => undefined);
  }

  /** Stops the process gracefully, kills it after a timeout, and resolves when it has exited. */
  async stop(): Promise<void> {
    this.stopping = true;
    if (this.restartTimer !== null) clearTimeout(this.restartTimer);
    const { child } = this;
    if (hasEnded(child)) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    // On Windows, SIGTERM kills immediately. Closing the channel lets the server stop itself (follow-parent.ts).
    if ((this.options.platform ?? process.platform) !== 'win32') child.kill('SIGTERM');
    else if (child.connected) child.disconnect();
    const timer = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs);
    await ended;
    clearTimeout(timer);
  }
}

function lastLogLine(logFile: string): string {
  if (!existsSync(logFile)) return '';
  const bytes = readFileSync(logFile).subarray(-Math.min(logTailBytes, statSync(logFile).size));
  return bytes.toString('utf8').trimEnd().split('\n').at(-1) ?? '';
}

function hasEnded(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null || child.pid === undefined;
}

/** Returns the server's mode, or null until it serves. Every server allows `srvr`. */
function servingMode(host: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    let answer = '';
    const socket = connect({ host, port }, () => socket.write('srvr'));
    socket.setTimeout(2_000, () => socket.destroy());
    socket.on('data', (bytes) => (answer += bytes.toString('latin1')));
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(/^Mode: (\S+)/m.exec(answer)?.[1] ?? null));
  });
}
