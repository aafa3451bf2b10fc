import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { tempDir } from '../support/temp';
import { serveActions, type Action } from './control';
import { startProductionStage, type ProductionStage, type StageOptions } from './stage';
import { startStageConsole, type StageConsole, type StageConsoleOptions } from './stage-console';
import { stateOf } from './state';

/** Runs a stage and its console in the foreground, until a signal or the action `quit`. */

export interface HostOptions extends StageOptions, StageConsoleOptions {
  readonly port: number;
  readonly usesBalancer: boolean;
}

/** On exit, child.ts kills the members and the console. All their folders are in this one, also during the start. */
async function cleanUpOnExit(): Promise<void> {
  const home = await tempDir('stage');
  process.env.TMPDIR = home;
  process.on('exit', () => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));
  for (const signal of ['SIGINT', 'SIGHUP']) process.on(signal, () => process.exit(0));
}

class Host {
  private shown: StageConsole | null = null;

  constructor(
    private readonly stage: ProductionStage,
    private options: HostOptions,
  ) {}

  get consolePort(): number | undefined {
    return this.shown?.running.port;
  }

  private get connect(): string {
    return this.options.usesBalancer ? this.stage.balancer : this.stage.members;
  }

  /** Starts a console with a new data folder. */
  async replaceConsole(checkout = this.options.checkout): Promise<void> {
    await this.shown?.running.stop();
    this.shown = null;
    this.options = { ...this.options, checkout };
    this.shown = await startStageConsole(this.connect, this.options);
  }

  state(): Promise<string> {
    if (this.shown === null) throw new Error('The console did not start. Run restart-console.');
    return stateOf(this.stage, {
      url: `http://127.0.0.1:${this.options.port}`,
      connect: this.connect,
      dataDir: this.shown.running.dataDir,
      pid: this.shown.running.child.pid,
      isUnrestricted: this.options.isUnrestricted === true,
    });
  }

  async run(action: Action): Promise<string> {
    const { applications, partitions } = this.stage;
    switch (action.kind) {
      case 'state':
        return this.state();
      case 'quit':
        return process.exit(0);
      case 'deploy':
        await applications.deploy(action.application, action);
        return this.instancesOf(action.application);
      case 'stop':
      case 'start':
        await applications[action.kind](action.application);
        return this.instancesOf(action.application);
      case 'lose-leader':
        await partitions.loseLeader(action.partition ?? partitions.last);
        return `Partitions without a leader: ${partitions.withoutLeader.join(', ')}`;
      case 'regain-leader':
        await partitions.regainLeader(action.partition ?? partitions.last);
        return `Partitions without a leader: ${partitions.withoutLeader.join(', ') || 'none'}`;
      case 'restart-console':
        if (this.shown === null || action.isFresh || action.checkout !== undefined)
          await this.replaceConsole(action.checkout);
        else await this.shown.running.killAndRestart();
        return this.state();
    }
  }

  private instancesOf(name: string): string {
    const addresses = this.stage.applications
      .instancesOf(name)
      .map(({ address, port }) => `${address}:${port}`);
    return `Instances of ${name}: ${addresses.join(', ') || 'none'}`;
  }
}

/** Each new console has another port, so the chosen port forwards to the current one. */
async function forward(port: number, target: () => number | undefined): Promise<void> {
  const server = createServer({ noDelay: true }, (browser) => {
    const targetPort = target();
    if (targetPort === undefined) return void browser.destroy();
    const toConsole = connect({ host: '127.0.0.1', port: targetPort, noDelay: true });
    pipeline(browser, toConsole, browser, () => undefined);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
}

export async function hostStage(options: HostOptions): Promise<void> {
  let host: Host | undefined = undefined;
  await forward(options.port, () => host?.consolePort);
  await cleanUpOnExit();
  console.log('Starting the members and writing the znodes …');
  const began = performance.now();
  const started = new Host(await startProductionStage(options), options);
  host = started;
  console.log(`That took ${((performance.now() - began) / 1_000).toFixed(0)} s. Starting the console …`);
  await started.replaceConsole();
  await serveActions(options.port, (action) => started.run(action));
  console.log(
    `\n${await started.state()}\n\nnpm run stage -- --help lists the actions. Press Ctrl-C to stop.`,
  );
}
