import { cpSync } from 'node:fs';
import path from 'node:path';
import { vi } from 'vitest';
import * as jobRoute from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobsRoute from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { confirmOf } from '@/lib/api/job-risk';
import { permissions, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { ContainerSweeper } from '@/server/node/container-sweeper';
import { connectTo } from '../../../../../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type HostOptions,
  type ServicesHost,
  type BodyOf,
} from '../../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../../support/in-process';
import type { Relay } from '../../../../../support/relay';
import { removeDir, tempDir } from '../../../../../support/temp';
import { until } from '../../../../../support/wait';
import { LoggedTree, type LoggedChange } from './logged-tree';
import { startWriteTap, type WriteListener } from './write-tap';

/** Two members with a second client each, and a console in this process that can crash. */

export const consoleLogin = { scheme: 'digest', id: digestId('deck', 'one') };
export const ownAcl = (perms: number = permissions.ALL): Acl[] => [{ ...consoleLogin, perms }];

export interface Side {
  readonly id: string;
  readonly server: InProcessServer;
  readonly tap: Relay;
  /** A superuser. */
  readonly client: ZooKeeperClient;
  readonly tree: LoggedTree;
}

export interface WorldOptions {
  readonly console?: HostOptions;
  /** The properties of the second member. */
  readonly far?: Readonly<Record<string, string>>;
}

export class World {
  main!: Side;
  far!: Side;
  readonly changes: LoggedChange[] = [];
  onWrite: WriteListener | null = null;
  /** Called with the trees as they are just after the transaction. */
  onTransaction: (changes: readonly LoggedChange[]) => void = () => undefined;
  private home!: string;
  private host!: ServicesHost;
  private isSweeping = false;
  private restarting: Promise<void> | null = null;
  private crashes = 0;

  private constructor(private readonly options: WorldOptions) {}

  static async start(options: WorldOptions = {}): Promise<World> {
    const world = new World(options);
    // The members' own sweepers run, but only when the test says so.
    const prototype = ContainerSweeper.prototype as unknown as { scan(this: ContainerSweeper): void };
    const { scan } = prototype;
    vi.spyOn(prototype, 'scan').mockImplementation(function (this: ContainerSweeper) {
      if (world.isSweeping) scan.call(this);
    });
    world.home = await tempDir('jobs-model');
    world.main = await world.startSide('main', {});
    world.far = await world.startSide('far', options.far ?? {});
    world.startConsole();
    return world;
  }

  get sides(): readonly Side[] {
    return [this.main, this.far];
  }

  private async startSide(id: string, properties: Readonly<Record<string, string>>): Promise<Side> {
    const folder = path.join(this.home, id);
    const settings = { forceSync: 'no', enforceQuota: 'true' };
    const server = await startInProcess(folder, settings, {
      'znode.container.checkIntervalMs': '2',
      'znode.container.maxPerMinute': '1000000',
      'zookeeper.DigestAuthenticationProvider.superDigest': digestId('super', 'secret'),
      ...properties,
    });
    const tap = await startWriteTap(server.port, async (write) => {
      if (this.restarting !== null) return write.cut();
      this.catchUp();
      await this.onWrite?.(write);
    });
    const client = connectTo(server.port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from('super:secret') }],
    });
    await client.exists('/');
    return { id, server, tap, client, tree: new LoggedTree(id, folder, client.status.sessionId!) };
  }

  private startConsole(dataDir?: string): void {
    const options = { digest: 'deck:one', ...this.options.console };
    this.host = startServices(
      this.sides.map(({ id, tap }) => cluster(id, [tap.port], options)),
      dataDir,
    );
  }

  catchUp(): void {
    for (const { tree } of this.sides)
      tree.catchUp((changes) => {
        this.changes.push(...changes);
        this.onTransaction(changes);
      });
  }

  /** Lets the members delete their empty containers. */
  async sweep(): Promise<void> {
    const hasEmpty = ({ tree }: Side): boolean =>
      [...tree.znodes].some(
        ([at, { isContainer, counter }]) => isContainer && counter > 0 && tree.childrenOf(at).length === 0,
      );
    this.isSweeping = true;
    await until(
      'no container is empty',
      () => (this.catchUp(), this.sides.some(hasEmpty) ? undefined : true),
      20_000,
      2,
    );
    this.isSweeping = false;
  }

  /** Like `kill -9`: the next console starts from the files as they are now. `prepare` may change them. */
  crash(prepare?: (dataDir: string) => void): void {
    const copy = path.join(this.home, `console-${(this.crashes += 1)}`);
    cpSync(this.host.dataDir, copy, { recursive: true });
    prepare?.(copy);
    this.restarting = this.host.stop().then(() => {
      this.startConsole(copy);
      this.restarting = null;
    });
  }

  async call(method: 'GET' | 'POST' | 'DELETE', { id, cluster: at }: JobView, body?: object) {
    await this.restarting;
    return callRoute(jobRoute[method], method, at, { params: { id }, body });
  }

  /** Waits until the job neither plans nor runs. */
  async ended(job: JobView): Promise<JobView> {
    const isBusy = ({ state }: JobView): boolean => state === 'planning' || state === 'running';
    const view = await until(
      'the job ends',
      async () => {
        const { status, body } = await this.call('GET', job);
        return status !== 200 || this.restarting !== null || isBusy(body) || body.unanswered > 0
          ? undefined
          : (body as JobView);
      },
      60_000,
      5,
    );
    this.catchUp();
    return view;
  }

  /** Throws if the request is refused. */
  async plan(body: BodyOf<typeof jobsRoute.POST>, at = 'main'): Promise<JobView> {
    await this.restarting;
    const reply = await callRoute(jobsRoute.POST, 'POST', at, { body });
    if (reply.status !== 200) throw new Error(`${reply.body.error!.code}: ${reply.body.error!.message}`);
    return this.ended(reply.body);
  }

  /** Runs or resumes a job, and confirms what its plan asks for. */
  async run(job: JobView): Promise<JobView> {
    const reply = await this.call('POST', job, {
      confirm: confirmOf(job),
      allowLockout: job.lockout.length > 0,
    });
    if (reply.status !== 200) throw new Error(`${reply.body.error!.code}: ${reply.body.error!.message}`);
    return this.ended(job);
  }

  planUndo({ id, cluster: at }: JobView): Promise<JobView> {
    return this.plan({ kind: 'restore', job: id }, at);
  }

  async stop(): Promise<void> {
    await this.restarting;
    this.onWrite = null;
    await this.host.stop();
    for (const { client, tap, server } of this.sides) {
      await client.close();
      await tap.stop();
      await server.close();
    }
    vi.restoreAllMocks();
    await removeDir(this.home);
  }
}
