import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { consoleHost, dropSingleton, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Run } from './run';

/**
 * Work of one kind: what runs now, and the last runs that ended. It is in memory only, because it is cheap to start again.
 * Jobs that change znodes are kept on disk instead (`../jobs`).
 */
export class Runner<One extends Run> {
  constructor(
    /** Unique in the process. */
    private readonly name: string,
    /** So many runs are kept. The oldest that ended goes first. */
    private readonly keptMax: number,
    /** The message for an id that is not kept any more. */
    private readonly unknown: string,
  ) {}

  private all(): Map<string, One> {
    return processSingleton(this.name, () => {
      const all = new Map<string, One>();
      consoleHost().onStop.push(() => {
        dropSingleton(this.name);
        // Not `stop()`: a download gets a moment to end (lib/launch/console-server.ts).
        for (const run of all.values()) {
          run.stopAsked = true;
          run.dropped();
        }
      });
      return all;
    });
  }

  /** What runs now on one cluster, or on all. Each kind has its own limit. */
  running(cluster?: ClusterSettings): One[] {
    return [...this.all().values()].filter(
      (run) => run.isRunning && (cluster === undefined || run.cluster.id === cluster.id),
    );
  }

  keep(run: One): One {
    const all = this.all();
    for (const [id, { isRunning }] of all) {
      if (all.size < this.keptMax) break;
      if (!isRunning) this.drop(id);
    }
    all.set(run.id, run);
    return run;
  }

  /** Forgets a run that has ended. */
  drop(id: string): void {
    const run = this.all().get(id);
    this.all().delete(id);
    run?.dropped();
  }

  /** Starts the work and does not wait for it. */
  start(run: One, work: () => Promise<void>): One {
    this.keep(run);
    // The run itself has what ended it.
    run.follow(work).catch(() => undefined);
    return run;
  }

  /** Only those of whoever asks. */
  known(cluster: ClusterSettings, id: string): One | undefined {
    const run = this.all().get(id);
    return run?.cluster.id === cluster.id && run.isOfAsker ? run : undefined;
  }

  find(cluster: ClusterSettings, id: string): One {
    const run = this.known(cluster, id);
    if (run !== undefined) return run;
    throw new ApiError('UNKNOWN_JOB', this.unknown, { id });
  }

  stop(cluster: ClusterSettings, id: string): One {
    const run = this.find(cluster, id);
    run.stop();
    return run;
  }
}
