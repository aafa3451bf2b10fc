import { setTimeout as sleep } from 'node:timers/promises';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { znode } from '../support/company-data';
import type { Application, Instance } from './applications';
import type { Clients } from './clients';
import { commit, creationOf, isServicePath } from './fill';
import { ephemeralsOf, type Model } from './model';
import { numberedAddress } from './names';

export interface DeployOptions {
  /** Starts each instance on a new address before an old one stops, as Kubernetes does. */
  readonly hasNewAddresses?: boolean;
  /** The time between stopping and starting an instance. */
  readonly pauseMs?: number;
}

/** Stops, starts and deploys applications. An instance unregisters itself, because its host's session stays. */
export class Deployments {
  /** The instances that differ from the model's. */
  private readonly deployed = new Map<string, Instance[]>();
  private readonly stoppedNames = new Set<string>();
  private starts = 0;

  constructor(
    private readonly model: Model,
    private readonly clients: Clients,
  ) {}

  get stopped(): string[] {
    return [...this.stoppedNames];
  }

  /** The running instances. */
  instancesOf(name: string): readonly Instance[] {
    return this.stoppedNames.has(name) ? [] : this.find(name).instances;
  }

  /** Replaces one instance after another, so the application always has a provider. */
  async deploy(name: string, { hasNewAddresses = false, pauseMs = 0 }: DeployOptions = {}): Promise<void> {
    const { application, instances } = this.find(name);
    if (this.stoppedNames.has(name)) throw new Error(`${name} is stopped. Start it first.`);
    for (const [index, old] of instances.entries()) {
      const next = hasNewAddresses ? this.newPod(old) : this.restarted(old);
      await (hasNewAddresses ? this.register(application, next) : this.unregister(application, old));
      await sleep(pauseMs);
      await (hasNewAddresses ? this.unregister(application, old) : this.register(application, next));
      instances[index] = next;
    }
  }

  /** Stops all instances, so that its interfaces lose their last provider. */
  async stop(name: string): Promise<void> {
    const { application, instances } = this.find(name);
    if (this.stoppedNames.has(name)) throw new Error(`${name} is already stopped.`);
    for (const at of instances) await this.unregister(application, at);
    this.stoppedNames.add(name);
  }

  async start(name: string): Promise<void> {
    const { application, instances } = this.find(name);
    if (!this.stoppedNames.has(name)) throw new Error(`${name} is already running.`);
    for (const [index, old] of instances.entries()) {
      instances[index] = this.restarted(old);
      await this.register(application, instances[index]);
    }
    this.stoppedNames.delete(name);
  }

  private find(name: string): { application: Application; instances: Instance[] } {
    const application = this.model.applications.find((one) => one.name === name);
    if (application === undefined) throw new RangeError(`The stage has no application ${name}.`);
    if (!this.deployed.has(name)) this.deployed.set(name, [...application.instances]);
    return { application, instances: this.deployed.get(name)! };
  }

  private restarted(old: Instance): Instance {
    this.starts += 1;
    return { ...old, pid: 60_000 + this.starts, startedAt: Date.now() };
  }

  private newPod({ port }: Instance): Instance {
    this.starts += 1;
    const host = this.model.hosts[this.starts % this.model.hosts.length]!;
    return { host, address: numberedAddress('10.244', this.starts), port, pid: 1, startedAt: Date.now() };
  }

  private async register(application: Application, at: Instance): Promise<void> {
    const client = this.clients.of(at.host);
    const ephemerals = ephemeralsOf(application, at);
    const service = ephemerals.map(({ path }) => parentPath(path)).find(isServicePath);
    const creations = ephemerals.map((one) => creationOf(one));
    // The members delete a service's container after its last instance.
    if (service !== undefined) {
      await client.sync(service);
      if ((await client.exists(service)).value === null) creations.unshift(creationOf(znode(service)));
    }
    await commit(client, creations);
  }

  private async unregister(application: Application, at: Instance): Promise<void> {
    const client = this.clients.of(at.host);
    const remove = (path: string) =>
      client.delete(path, -1).catch((error: unknown) => {
        // A user may have deleted it in the console.
        if (!isKeeperError(error, 'NONODE')) throw error;
      });
    await Promise.all(ephemeralsOf(application, at).map(({ path }) => remove(path)));
  }
}
