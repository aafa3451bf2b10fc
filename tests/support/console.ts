import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Ask } from './change-kinds';
import { startChild, type Child } from './child';
import { consoleEnv } from './console-env';
import { root } from './member';
import { ensemblePorts, freePorts } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/** The console as `npm start` runs it, with its own ports and data folder. */
export interface RunningConsole {
  /** `http://127.0.0.1:port`, without a slash at the end. */
  readonly url: string;
  readonly port: number;
  /** Client port of the (first) bundled server, when it has one. */
  readonly serverPort: number;
  /** The folder passed as `--data`. */
  readonly dataDir: string;
  /** The running process; another one after `killAndRestart`. */
  readonly child: Child;
  /** Sends SIGKILL, then starts the same console again on the data that it left. */
  killAndRestart(): Promise<void>;
  /** Advances the clock of its services, and waits for the background work that becomes due. A restart resets the clock. */
  advance(ms: number): Promise<void>;
  stop(): Promise<void>;
}

export interface ConsoleOptions {
  /** With the bundled ensemble, instead of one standalone server. */
  readonly ensemble?: boolean;
  /** `host:port,…`: one cluster through `--connect`. */
  readonly connect?: string;
  /** Alternatively, the text of a configuration file that lists clusters. */
  readonly config?: string;
  readonly env?: Record<string, string>;
  /** Another built checkout to run. */
  readonly checkout?: string;
  /** As `npm run dev`. It keeps real time, because its second process could not listen on the clock's port. */
  readonly isDev?: boolean;
  /** Fills the data folder before the first start. */
  readonly prepare?: (dataDir: string) => unknown;
}

/**
 * Starts the console, rebuilding stale parts first, and waits until it responds. Without options it has one bundled
 * server.
 */
export async function startConsole(options: ConsoleOptions = {}): Promise<RunningConsole> {
  const home = await tempDir('console');
  const [port, singlePort, clockPort] = (await freePorts(3)) as [number, number, number];
  const serverPort = options.ensemble ? await ensemblePorts() : singlePort;
  const dataDir = path.join(home, 'data');
  await options.prepare?.(dataDir);
  const args = [
    '--port',
    String(port),
    '--data',
    dataDir,
    '--server-port',
    String(serverPort),
    ...(options.ensemble ? [] : ['--single']),
  ];
  if (options.isDev) args.push('--dev');
  if (options.connect !== undefined) args.push('--connect', options.connect);
  if (options.config !== undefined) {
    const file = path.join(home, 'zoodeck.yaml');
    await writeFile(file, options.config);
    args.push('--config', file);
  }
  const url = `http://127.0.0.1:${port}`;
  const launch = async () => {
    const program = [
      ...(options.isDev ? [] : ['--import=./tests/support/test-clock-server.ts']),
      path.join(options.checkout ?? root, 'lib/launch/start.mjs'),
    ];
    const env = { ...consoleEnv, ...options.env };
    const started = startChild(process.execPath, [...program, ...args], {
      cwd: options.checkout ?? root,
      // Tests must not query the machine's name servers.
      env: { ...env, ZOODECK_REVERSE_DNS: '0', ZOODECK_TEST_CLOCK_PORT: String(clockPort) },
    });
    await answers(started);
    return started;
  };
  let child = await launch();
  const killAndRestart = async () => {
    await child.kill();
    child = await launch();
  };
  const advance = async (ms: number) =>
    void (await fetch(`http://127.0.0.1:${clockPort}/${ms}`, { method: 'POST' }));
  const stop = async () => {
    await child.stop(20_000);
    await removeDir(home);
  };
  return {
    url,
    port,
    serverPort,
    dataDir,
    killAndRestart,
    advance,
    stop,
    get child() {
      return child;
    },
  };
}

async function answers(child: Child): Promise<void> {
  try {
    await until(
      'the console answers',
      () => {
        if (!child.running()) return true;
        return child.output().includes('Press Ctrl-C to stop.') || undefined;
      },
      300_000,
    );
    if (!child.running()) throw new Error('it ended');
  } catch (error) {
    await child.kill();
    throw new Error(`the console did not start:\n${child.output()}`, { cause: error });
  }
}

/** Sends requests to the routes of one cluster, as a page of the console does. */
export function apiCallerOf({ url }: RunningConsole, cluster: string): Ask {
  return async (method, resource, body) => {
    const answer = await fetch(`${url}/api/clusters/${cluster}/${resource}`, {
      method,
      headers: { origin: url, 'content-type': 'application/json' },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
    return { status: answer.status, body: await answer.json() };
  };
}
