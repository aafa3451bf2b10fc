import { MixedEnsemble } from '../support/ensemble-members';
import { startForwarder } from '../support/relay';
import { Clients } from './clients';
import { Deployments } from './deployments';
import { fill } from './fill';
import { runLockJob } from './lock-job';
import { modelOf, type Model } from './model';
import { Partitions } from './partitions';
import { jobWorkers } from './sizes';

export interface StageOptions {
  /** Multiplies the clients and the znodes. Defaults to 1. */
  readonly scale?: number;
  readonly seed?: number;
  /** Allows all four-letter words. Stock members allow only `srvr`. */
  readonly allowsAllWords?: boolean;
}

/**
 * A company's ensemble at production's size, with its clients. `startStageConsole` adds a console.
 *
 * Dubbo has 5,000 interfaces of 300 applications, with 30,000 URLs. A third of the applications use 2.7, and another
 * third register only by application. Spring Cloud has 800 services, Kafka has 3,000 topics with 20,000 partitions, and
 * a job takes a lock every few seconds. The stage starts healthy, and the same seed writes the same znodes. Several
 * instances share each session, and the clients set no watches on the registry.
 */
export interface ProductionStage {
  readonly model: Model;
  readonly ensemble: MixedEnsemble;
  /** The connection string with each member's own address. */
  readonly members: string;
  /** One address for all members. */
  readonly balancer: string;
  readonly clients: Clients;
  readonly applications: Deployments;
  readonly partitions: Partitions;
  stop(): Promise<void>;
}

export async function startProductionStage(options: StageOptions = {}): Promise<ProductionStage> {
  const model = modelOf(options.scale, options.seed);
  const ensemble = await MixedEnsemble.start({
    kinds: ['apache', 'apache', 'apache'],
    isStock: true,
    // The tests' usual heap is too small for more than the full size.
    heapMb: (options.scale ?? 1) > 1 ? Math.ceil(512 * options.scale!) : undefined,
    // The timing of Apache's zoo_sample.cfg.
    tickMs: 2_000,
    config: {
      initLimit: 10,
      syncLimit: 5,
      ...(options.allowsAllWords === true && { '4lw.commands.whitelist': '*' }),
    },
    hostOf: (id) => `127.0.1.${id}`,
  });
  const addresses = ensemble.members.map(({ host, port }) => ({ host, port }));
  const balancer = await startForwarder(addresses);
  const clients = new Clients(addresses, model.clients);
  const job = new AbortController();
  const stop = async (): Promise<void> => {
    job.abort();
    await Promise.all([clients.close(), balancer.stop()]);
    await ensemble.stop();
  };
  try {
    await fill(clients, model);
  } catch (error) {
    await stop();
    throw error;
  }
  for (const name of jobWorkers) void runLockJob(clients.of(name), name, job.signal);
  return {
    model,
    ensemble,
    members: ensemble.members.map(({ address }) => address).join(','),
    balancer: `127.0.0.1:${balancer.port}`,
    clients,
    applications: new Deployments(model, clients),
    partitions: new Partitions(model, clients),
    stop,
  };
}
