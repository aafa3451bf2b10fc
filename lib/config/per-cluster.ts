import { consoleHost, dropSingleton, processSingleton } from './host';
import type { ClusterSettings } from './settings';

/** One object per cluster and process, created on first use. */
export interface PerCluster<Cluster extends string | ClusterSettings, Value> {
  (cluster: Cluster): Value;
  /** Returns the cluster's object without creating it. */
  made(id: string): Value | undefined;
  /** Removes the object, so that the next call creates a new one. */
  forget(id: string): void;
}

/**
 * `name` must be unique in the process. `make` receives what the caller passes: the cluster's settings or its id. When
 * the console stops, `end` is called for each object. Pass `forget` for objects that must not outlive a database.
 */
export function perCluster<Cluster extends string | ClusterSettings, Value>(
  name: string,
  make: (cluster: Cluster) => Value,
  end?: ((one: Value) => void | Promise<void>) | 'forget',
): PerCluster<Cluster, Value> {
  const all = () =>
    processSingleton(name, () => {
      const made = new Map<string, Value>();
      if (end === 'forget') consoleHost().onStop.push(() => dropSingleton(name));
      else if (end !== undefined)
        consoleHost().onStop.push(async () => void (await Promise.all([...made.values()].map(end))));
      return made;
    });
  const of = (cluster: Cluster): Value => {
    const made = all();
    const id = typeof cluster === 'string' ? cluster : cluster.id;
    if (!made.has(id)) made.set(id, make(cluster));
    return made.get(id) as Value;
  };
  return Object.assign(of, {
    made: (id: string) => all().get(id),
    forget: (id: string) => void all().delete(id),
  });
}
