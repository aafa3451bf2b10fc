import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { SampleActor, SampleClientsResponse } from '@/lib/api/sample';
import { samplePath, type SampleResponse } from '@/lib/api/znodes';
import { memberName } from '@/lib/base/connection-string';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { requireBundled } from '@/lib/services/core/access/bundled';
import { rememberApplication } from '@/lib/services/health/clients/remember';
import { loadSampleIfMissing, removeSample } from '@/lib/services/tree/edit/sample';
import { ClientsProcess } from './clients';

/**
 * The sample clients run in their own process and use the bundled ensemble like real programs. Their changes are not
 * the console's, so they are not in its history.
 */

const startWaitMs = 10_000;
const crashWaitMs = 2_000;

class SampleClients {
  private clients: ClientsProcess | null = null;
  /** Serializes starting and removing. */
  private readonly enqueue = oneAtATime();

  constructor(private readonly cluster: ClusterSettings) {}

  async end(): Promise<void> {
    await this.clients?.end();
  }

  status(): SampleClientsResponse {
    return { running: this.clients !== null, actors: [...(this.clients?.actors ?? [])] };
  }

  start(): Promise<SampleClientsResponse> {
    return this.enqueue(async () => {
      await loadSampleIfMissing(this.cluster);
      if (this.clients === null) {
        const clients = new ClientsProcess(
          this.cluster.members.map(memberName).join(',') + samplePath,
          (session, { name, path }) =>
            rememberApplication(this.cluster.id, session, {
              name: { en: name, zh: name },
              path,
              root: samplePath,
            }),
        );
        this.clients = clients;
        void clients.ended.then(() => {
          if (this.clients === clients) this.clients = null;
        });
      }
      const hasSessions = (actors: readonly SampleActor[]) =>
        actors.length > 0 && actors.every(({ session }) => session !== null) ? true : null;
      await this.clients.until(hasSessions, startWaitMs);
      return this.status();
    });
  }

  remove(): Promise<SampleResponse> {
    return this.enqueue(async () => {
      await this.clients?.end();
      return removeSample(this.cluster);
    });
  }

  async crash(name: string): Promise<SampleActor> {
    const { clients } = this;
    const isCrashed = (actors: readonly SampleActor[]) =>
      actors.find((actor) => actor.name === name && actor.doing === 'crashed') ?? null;
    clients?.send({ crash: name });
    const crashed = await clients?.until(isCrashed, crashWaitMs);
    if (crashed) return crashed;
    throw new ApiError('BAD_REQUEST', `No sample client named "${name.slice(0, 100)}" is running.`);
  }
}

const instances = perCluster(
  'living',
  (cluster: ClusterSettings) => new SampleClients(cluster),
  (sampleClients) => sampleClients.end(),
);

function sampleClientsOf(cluster: ClusterSettings): SampleClients {
  requireBundled(cluster);
  return instances(cluster);
}

/** Returns the clients' current activity, without querying a member. */
export function sampleClientsStatus(cluster: ClusterSettings): SampleClientsResponse {
  return sampleClientsOf(cluster).status();
}

/** Loads the sample tree if it is missing, and starts the clients. Resolves when they have their sessions. */
export function startSampleClients(cluster: ClusterSettings): Promise<SampleClientsResponse> {
  return sampleClientsOf(cluster).start();
}

/** Stops the clients and removes the whole sample tree, including leftovers of earlier runs. */
export function removeSampleClients(cluster: ClusterSettings): Promise<SampleResponse> {
  return sampleClientsOf(cluster).remove();
}

/**
 * Simulates a crash of one client, and returns it with its old session. That session expires about 5 s later and
 * releases what it held. The client restarts with a new session 10 s after the crash.
 */
export function stopActor(cluster: ClusterSettings, name: string): Promise<SampleActor> {
  return sampleClientsOf(cluster).crash(name);
}
