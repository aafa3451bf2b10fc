import type { BundledStatus } from '@/lib/api/start';
import { type Member, memberName } from '@/lib/base/connection-string';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { bundledAddresses, type BundledPlan, ensembleMembers, localPortsOf } from '@/lib/config/bundled';
import { installBundledControl } from '@/lib/config/bundled-control';
import type { BundledSwitch } from '@/lib/config/bundled-switch';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { setBundledCluster } from '@/lib/config/live-settings';
import { bundledClusterId } from '@/lib/config/resolve';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { startBundledEnsemble } from './bundled-ensemble';
import { choosePorts, lastServerPort, planAt, type PortFailure, usesPort } from './bundled-ports';
import { type BundledServers, startBundledServer } from './bundled-server';
import { type BundledState, readBundledState, writeBundledState } from './bundled-state';
import { takenPortOf } from './ports';

/**
 * Runs the bundled servers, from the start or on request. Their cluster is in the settings only while they run, so the
 * console never takes another server on their ports for them, and a stop raises no alert.
 */

export interface RunnerOptions {
  readonly plan: BundledPlan;
  /** Nobody relies on the plan's ports (movable-ports.ts). */
  readonly mayMove: boolean;
  readonly root: string;
  readonly dataDir: string;
  readonly signal: AbortSignal;
  readonly printLine: (line: string) => void;
}

export async function startServers({
  plan,
  ...common
}: Omit<RunnerOptions, 'mayMove'>): Promise<BundledServers> {
  const servers = await (plan.kind === 'single'
    ? startBundledServer({ ...common, port: plan.serverPort })
    : startBundledEnsemble({ ...common, members: ensembleMembers(plan) }));
  installBundledControl(servers.control);
  return servers;
}

function describeFailure(failure: PortFailure): string {
  return failure.reason === 'portTaken'
    ? `Port ${failure.port} is taken by another program, and the bundled servers cannot use other ports.`
    : `${failure.folder} is in use by the server with the process id ${failure.pid}. Stop that server first.`;
}

export class BundledRunner implements BundledSwitch {
  isListed = false;
  private stored: BundledState;
  private plan: BundledPlan;
  private state: BundledStatus['state'] = 'stopped';
  private servers: BundledServers | null = null;
  /** Their cluster as the configuration describes it. */
  private configured: ClusterSettings | undefined;
  /** The port that kept them from starting with the console. */
  private takenPort: number | null = null;
  /** Null if they have never run. */
  private lastPort: number | null;
  private readonly enqueue = oneAtATime();

  constructor(private readonly options: RunnerOptions) {
    this.stored = readBundledState(options.dataDir, options.printLine);
    const { serverPort } = this.stored;
    this.plan = options.mayMove && serverPort !== null ? planAt(serverPort) : options.plan;
    this.lastPort = lastServerPort(this.plan, options.dataDir);
  }

  /** Returns the servers that start with the console, or null. `launch` starts them. */
  async planStart(): Promise<BundledPlan | null> {
    if (this.stored.isStopped) return null;
    this.takenPort = this.options.mayMove ? await takenPortOf(this.plan) : null;
    this.isListed = this.takenPort === null;
    return this.isListed ? this.plan : null;
  }

  async launch(plan = this.plan): Promise<BundledServers> {
    this.state = 'starting';
    this.servers = await startServers({ ...this.options, plan });
    this.plan = plan;
    this.lastPort = plan.serverPort;
    if (this.isListed) this.state = 'running';
    return this.servers;
  }

  /** A line for the terminal, if they did not start with the console. */
  whyStopped(consoleUrl: string): string {
    const why = this.takenPort === null ? 'stopped' : `not started, because port ${this.takenPort} is in use`;
    return `Bundled servers:   ${why} (start them at ${consoleUrl}/settings/add-cluster)`;
  }

  /** Applied at the start, and at each reload. */
  readonly adjust = (settings: ConsoleSettings): ConsoleSettings => {
    this.configured = settings.clusters.find(({ source }) => source === 'bundled');
    const others = settings.clusters.filter((one) => one !== this.configured);
    return { ...settings, clusters: this.isListed ? [this.cluster(), ...others] : others };
  };

  private cluster(): ClusterSettings {
    return { ...this.configured!, members: bundledAddresses(this.plan) };
  }

  status(): BundledStatus {
    const { plan, state, options } = this;
    const connect = bundledAddresses(plan).map(memberName).join(',');
    const hasData = this.lastPort !== null;
    return { kind: plan.kind, state, cluster: bundledClusterId, connect, mayMove: options.mayMove, hasData };
  }

  isConnection(cluster: ClusterSettings): boolean {
    const { plan, lastPort, stored } = this;
    const own = bundledAddresses(plan);
    const ports = localPortsOf(cluster);
    const hasAddresses =
      cluster.members.length === own.length && own.every(({ port }) => ports.includes(port));
    return hasAddresses && lastPort === plan.serverPort && !stored.yieldedTo.includes(cluster.id);
  }

  start(onMove: (members: readonly Member[]) => void): ReturnType<BundledSwitch['start']> {
    return this.enqueue(async () => {
      if (this.servers !== null) return null;
      const { dataDir, mayMove, printLine } = this.options;
      const reserved = listedClusters(consoleHost().settings).flatMap(localPortsOf);
      const { yieldedTo, serverPort } = this.stored;
      const before = this.plan;
      const hasYielded = yieldedTo.length > 0;
      const plan = await choosePorts({ plan: before, dataDir, mayMove, hasYielded, reserved });
      if ('reason' in plan) return { failure: plan, message: describeFailure(plan) };
      try {
        const { summary } = await this.launch(plan);
        if (plan.serverPort !== before.serverPort) onMove(bundledAddresses(plan));
        this.store({
          isStopped: false,
          yieldedTo: [],
          serverPort: mayMove ? plan.serverPort : serverPort,
        });
        this.isListed = true;
        await setBundledCluster(this.cluster());
        this.state = 'running';
        printLine(summary);
        return null;
      } catch (error) {
        await this.end();
        return { failure: { reason: 'failed' }, message: (error as Error).message };
      }
    });
  }

  stop(): Promise<void> {
    return this.enqueue(async () => {
      this.store({ ...this.stored, isStopped: true });
      if (this.servers === null) return;
      await this.end();
      this.options.printLine('The bundled servers were stopped in the console, and stay stopped.');
    });
  }

  /** The cluster ends first, so that the console closes its sessions. */
  private async end(): Promise<void> {
    this.state = 'stopping';
    this.isListed = false;
    installBundledControl(null);
    try {
      await setBundledCluster(null);
    } finally {
      await this.servers?.stop();
      this.servers = null;
      this.state = 'stopped';
    }
  }

  yieldPortsTo(cluster: ClusterSettings): void {
    if (this.state !== 'stopped' || !usesPort(this.plan, localPortsOf(cluster))) return;
    const yieldedTo = [...new Set([...this.stored.yieldedTo, cluster.id])];
    this.stored = { ...this.stored, isStopped: true, yieldedTo };
    tryWrite(() => this.store(this.stored));
  }

  /** Stops them with the console. They start with it again. */
  close(): Promise<void> {
    return this.enqueue(async () => this.servers?.stop());
  }

  private store(state: BundledState): void {
    writeBundledState(this.options.dataDir, state);
    this.stored = state;
  }
}
