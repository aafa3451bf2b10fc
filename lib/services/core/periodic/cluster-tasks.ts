import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { Task, type TaskOptions } from './tasks';

/** The tasks of a loop that works for several clusters, so that one cluster's failure neither stops nor blames the others. */
export class ClusterTasks {
  private readonly tasks = new Map<string, Task>();

  constructor(
    private readonly name: string,
    private readonly options: TaskOptions = {},
  ) {}

  of({ id }: ClusterSettings): Task {
    return this.tasks.getOrInsertComputed(id, () => new Task(this.name, { ...this.options, cluster: id }));
  }

  /** Stops the tasks of all other clusters. */
  keep(clusters: readonly ClusterSettings[]): void {
    const kept = new Set(clusters.map(({ id }) => id));
    for (const [id, task] of this.tasks) {
      if (kept.has(id)) continue;
      task.stop();
      this.tasks.delete(id);
    }
  }
}
