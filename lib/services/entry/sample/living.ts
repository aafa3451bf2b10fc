import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { LivingActor, LivingResponse } from '@/lib/api/living';
import { samplePath, type SampleResponse } from '@/lib/api/znodes';
import { memberName } from '@/lib/base/connection-string';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { requireBundled } from '@/lib/services/core/access/bundled';
import { loadSampleIfMissing, removeSample } from '@/lib/services/tree/edit/sample';
import { ClientsProcess } from './clients';

/**
 * The living sample: clients in a process of their own that use the bundled ensemble as programs do. What they change is not
 * the console's change, and is not in its history.
 */

const startWaitMs = 10_000;
const crashWaitMs = 2_000;

class Living {
  private clients: ClientsProcess | null = null;
  /** Starting and removing take turns. */
  private turn: Promise<unknown> = Promise.resolve();

  constructor(private readonly cluster: ClusterSettings) {}

  async end(): Promise<void> {
    await this.clients?.end();
  }

  status(): LivingResponse {
    return { running: this.clients !== null, actors: [...(this.clients?.actors ?? [])] };
  }

  start(): Promise<LivingResponse> {
    return this.inTurn(async () => {
      await loadSampleIfMissing(this.cluster);
      if (this.clients === null) {
        const clients = new ClientsProcess(this.cluster.members.map(memberName).join(',') + samplePath);
        this.clients = clients;
        void clients.ended.then(() => {
          if (this.clients === clients) this.clients = null;
        });
      }
      const hasSessions = (actors: readonly LivingActor[]) =>
        actors.length > 0 && actors.every(({ session }) => session !== null) ? true : null;
      await this.clients.until(hasSessions, startWaitMs);
      return this.status();
    });
  }

  remove(): Promise<SampleResponse> {
    return this.inTurn(async () => {
      await this.clients?.end();
      return removeSample(this.cluster);
    });
  }

  async crash(name: string): Promise<LivingActor> {
    const { clients } = this;
    const isCrashed = (actors: readonly LivingActor[]) =>
      actors.find((actor) => actor.name === name && actor.doing === 'crashed') ?? null;
    clients?.send({ crash: name });
    const crashed = await clients?.until(isCrashed, crashWaitMs);
    if (crashed) return crashed;
    throw new ApiError('BAD_REQUEST', `No client of the sample named "${name.slice(0, 100)}" is running.`);
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.turn.then(work);
    this.turn = done.catch(() => undefined);
    return done;
  }
}

const made = perCluster(
  'living',
  (cluster: ClusterSettings) => new Living(cluster),
  (living) => living.end(),
);

function livingOf(cluster: ClusterSettings): Living {
  requireBundled(cluster);
  return made(cluster);
}

/** What the clients do now. Asks no member. */
export function livingStatus(cluster: ClusterSettings): LivingResponse {
  return livingOf(cluster).status();
}

/** Starts the clients, and loads the sample tree where it is missing. Resolves when they have their sessions. */
export function startLiving(cluster: ClusterSettings): Promise<LivingResponse> {
  return livingOf(cluster).start();
}

/** Ends the clients and removes the sample tree with everything in it, also what clients left behind in an earlier run. */
export function removeLiving(cluster: ClusterSettings): Promise<SampleResponse> {
  return livingOf(cluster).remove();
}

/**
 * Ends one client as by a crash: its session expires about 5 s later, and with it what it held. It starts again 10 s after the
 * crash, with another session. Gives the client with the session that expires.
 */
export function stopActor(cluster: ClusterSettings, name: string): Promise<LivingActor> {
  return livingOf(cluster).crash(name);
}
