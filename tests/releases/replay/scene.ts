import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { startConsole, type ConsoleOptions, type RunningConsole } from '../../support/console';
import { consoleEnv } from '../../support/console-env';
import { startMember, type Member } from '../../support/member';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';
import { Transcript, type Answers, type Fields } from './answers';
import { Api, jsonLines } from './http';
import { versionOf } from './stored';
import { Application } from './zookeeper';

export interface Script {
  /** Set if it needs a feature that this release lacks. It runs, and the next release records its first answers. */
  readonly newerThan?: string;
  run(scene: Scene): Promise<void>;
}

interface ToolOptions extends Fields {
  /** Keeps the standard output too, if programs read it. */
  readonly output?: 'lines' | 'json' | 'jsonLines';
  readonly input?: string;
}

const outputReaders = {
  lines: (text: string): unknown => text.split('\n'),
  json: (text: string): unknown => JSON.parse(text),
  jsonLines,
};

/** An entry of `clusters`. A stock server has no HTTP ports here, and the default ones belong to other programs. */
export const clusterAt = (connect: string, settings: object = {}): object => ({
  id: 'main',
  connect,
  adminServer: false,
  metricsProvider: false,
  ...settings,
});

/** The servers, consoles and files of one script. No two scripts share any. */
export class Scene extends Transcript {
  readonly #cleanups: (() => unknown)[] = [];

  constructor(
    private readonly checkout: string,
    /** The working folder of the tools. */
    readonly folder: string,
  ) {
    super();
    this.label(folder, 'folder');
  }

  get version(): string {
    return versionOf(this.checkout);
  }

  atEnd(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup);
  }

  async end(): Promise<void> {
    for (const cleanup of this.#cleanups.reverse()) await cleanup();
  }

  async write(name: string, text: string): Promise<string> {
    const file = path.join(this.folder, name);
    await writeFile(file, text, { mode: 0o600 });
    return file;
  }

  /** Starts Apache's server with its stock settings, and connects an application. */
  async apache(settings: Record<string, string> = {}): Promise<{ server: Member; app: Application }> {
    const server = await startMember('apache', { isStock: true, config: { forceSync: 'no', ...settings } });
    this.atEnd(() => server.stop());
    this.label(server.address, 'server');
    const app = await Application.connect(server.address);
    this.atEnd(() => app.close());
    return { server, app };
  }

  async console(
    config: object,
    prepare?: ConsoleOptions['prepare'],
    env?: ConsoleOptions['env'],
  ): Promise<RunningConsole & { api: Api }> {
    const running = await startConsole({
      checkout: this.checkout,
      config: JSON.stringify(config),
      prepare,
      env,
    });
    this.atEnd(() => running.stop());
    this.label(running.url, 'console');
    this.label(running.dataDir, 'data folder');
    return { ...running, api: new Api(running.url, this) };
  }

  /** The usual start: one server, and a console without a login that is connected to it. */
  async standard() {
    const { server, app } = await this.apache();
    const running = await this.console({ clusters: [clusterAt(server.address)] });
    await connected(running.api);
    return { ...running, server, app };
  }

  /** Runs a program of server/bin, and keeps its exit code unless `step` is null. Returns its standard output. */
  async tool(step: string | null, command: readonly string[], options: ToolOptions = {}): Promise<string> {
    const [name = '', ...args] = command;
    const env: Record<string, string | undefined> = {
      ...consoleEnv,
      ZOO_LOG_DIR: this.folder,
      ZOODECK_REVERSE_DNS: '0',
      TZ: 'UTC',
    };
    const settings = { cwd: this.folder, env: { ...process.env, ...env }, timeout: 300_000 };
    const { exit, stdout } = await new Promise<{ exit: number | string; stdout: string }>((resolve) => {
      const child = execFile(path.join(this.checkout, 'server/bin', name), args, settings, (_, text) =>
        resolve({ exit: child.killed ? 'did not end' : (child.exitCode ?? child.signalCode!), stdout: text }),
      );
      // A tool may end without reading its input.
      child.stdin!.on('error', () => {}).end(options.input);
    });
    const output = options.output && stdout !== '' ? outputReaders[options.output](stdout) : stdout;
    if (step !== null)
      this.keep(step, { command: command.join(' '), exit, ...(options.output && { output }) }, options);
    return stdout;
  }
}

export const connected = (api: Api): Promise<unknown> =>
  until('the console is connected', () => api.must('GET node?path=/'));

/** If the script throws, `answers` has its steps until then. They usually show the cause. */
export async function play(script: Script, checkout: string): Promise<{ answers: Answers; error?: unknown }> {
  const scene = new Scene(checkout, await tempDir('replay'));
  scene.atEnd(() => removeDir(scene.folder));
  try {
    await script.run(scene);
    return { answers: scene.answers };
  } catch (error) {
    return { answers: scene.answers, error };
  } finally {
    await scene.end();
  }
}
