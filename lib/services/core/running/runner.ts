import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton, type Singleton } from '@/lib/config/singleton';
import type { Run } from './run';

/**
 * Tracks the active and recently finished runs of one kind. They are held only in memory, because they are cheap to
 * repeat. Jobs that change znodes are stored on disk instead (`lib/services/bulk/jobs`).
 */
export class Runner<One extends Run> {
  private readonly all: Singleton<Map<string, One>>;

  constructor(
    /** The name of the singleton that holds the runs. */
    name: string,
    /** The oldest finished run is evicted first. */
    private readonly retainedMax: number,
    /** The error message for an unknown id. */
    private readonly unknown: string,
  ) {
    this.all = singleton(name, () => {
      const all = new Map<string, One>();
      onStop('work', () => {
        this.all.drop();
        // Not `stop()`, because a download gets a grace period to finish (lib/launch/console-server.ts).
        for (const run of all.values()) {
          run.isStopRequested = true;
          run.dropped();
        }
      });
      return all;
    });
  }

  /** Returns the active runs on one cluster, or on all. Each kind enforces its own limit. */
  running(cluster?: ClusterSettings): One[] {
    return [...this.all().values()].filter(
      (run) => run.isRunning && (cluster === undefined || run.cluster.id === cluster.id),
    );
  }

  /** Returns all runs, oldest first, including those of other users. */
  retained(): One[] {
    return [...this.all().values()];
  }

  keep(run: One): One {
    const all = this.all();
    for (const [id, { isRunning }] of all) {
      if (all.size < this.retainedMax) break;
      if (!isRunning) this.drop(id);
    }
    all.set(run.id, run);
    return run;
  }

  drop(id: string): void {
    const run = this.all().get(id);
    this.all().delete(id);
    run?.dropped();
  }

  start(run: One, work: () => Promise<void>): One {
    this.keep(run);
    // The run stores its own error.
    run.execute(work).catch(() => undefined);
    return run;
  }

  /** Returns the run only if the caller may see it. */
  get(cluster: ClusterSettings, id: string): One | undefined {
    const run = this.all().get(id);
    return run?.cluster.id === cluster.id && !hasEnded(run.cluster) && run.isVisibleToCaller
      ? run
      : undefined;
  }

  find(cluster: ClusterSettings, id: string): One {
    const run = this.get(cluster, id);
    if (run !== undefined) return run;
    throw new ApiError('UNKNOWN_JOB', this.unknown, { id });
  }

  stop(cluster: ClusterSettings, id: string): One {
    const run = this.find(cluster, id);
    run.stop();
    return run;
  }
}
