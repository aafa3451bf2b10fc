import { consoleHost, onStop } from './host';
import type { ClusterSettings } from './settings';
import { singleton } from './singleton';
import type { StopPhase } from './stop-hooks';

/** One object per cluster and process, created on first use. */
export interface PerCluster<Cluster extends string | ClusterSettings, Value> {
  (cluster: Cluster): Value;
  /** Returns the cluster's object without creating it. */
  made(id: string): Value | undefined;
  /** Removes the object, so that the next call creates a new one. */
  forget(id: string): void;
}

type End<Value> = (one: Value) => void | Promise<void>;

interface Table {
  readonly made: Map<string, unknown>;
  readonly end: End<never> | undefined;
}

const tables = singleton('perClusterTables', () => new Map<string, Table>());

/** The objects of clusters that were removed or got another address, by the names of their tables. */
const endedObjects = singleton('endedClusters', () => new WeakMap<ClusterSettings, Map<string, unknown>>());

/** Whether the cluster was removed or got another address since the caller looked it up. */
export const hasEnded = (cluster: ClusterSettings): boolean => endedObjects().has(cluster);

/** Ends all objects of a cluster, as when the console stops. Never rejects. */
export async function endCluster(cluster: ClusterSettings): Promise<void> {
  const own = [...tables()].filter(([, { made }]) => made.has(cluster.id));
  const objects = new Map(own.map(([name, { made }]) => [name, made.get(cluster.id)]));
  endedObjects().set(cluster, objects);
  const ends = own.map(async ([name, { end }]) => end?.(objects.get(name) as never));
  for (const result of await Promise.allSettled(ends)) {
    if (result.status === 'fulfilled') continue;
    const fields = { event: 'clusterEndFailed', cluster: cluster.id, err: result.reason };
    consoleHost().log.error(fields, 'the work of a removed cluster did not end cleanly');
  }
}

/** Drops the objects of an ended cluster, so that another cluster can have its id. */
export function forgetCluster(id: string): void {
  for (const { made } of tables().values()) made.delete(id);
}

/** One object that fails must not keep the others from ending, or end the wait for them. */
async function endAll<Value>(objects: readonly Value[], end: End<Value>): Promise<void> {
  for (const result of await Promise.allSettled(objects.map(async (one) => end(one))))
    if (result.status === 'rejected') throw result.reason;
}

/**
 * `name` is the name of a singleton. `make` receives what the caller passes: the cluster's settings or its id. `ending`
 * is called in `phase` of the console's shutdown, or when the cluster is removed or gets another address. Pass `forget`
 * for objects that must not outlive a database.
 */
export function perCluster<Cluster extends string | ClusterSettings, Value>(
  name: string,
  make: (cluster: Cluster) => Value,
  ending?: End<Value> | 'forget',
  phase: StopPhase = 'work',
): PerCluster<Cluster, Value> {
  const end = ending === 'forget' ? undefined : ending;
  const all = singleton(name, () => {
    const made = new Map<string, Value>();
    tables().set(name, { made, end });
    if (ending === 'forget') onStop('caches', all.drop);
    else if (end !== undefined) onStop(phase, () => endAll([...made.values()], end));
    return made;
  });
  const of = (cluster: Cluster): Value => {
    // Work that began before its cluster ended must never get the objects of the cluster that now has the id.
    const ended = typeof cluster === 'string' ? undefined : endedObjects().get(cluster);
    const made = (ended ?? all()) as Map<string, Value>;
    const key = ended !== undefined ? name : typeof cluster === 'string' ? cluster : cluster.id;
    if (!made.has(key)) {
      const one = make(cluster);
      made.set(key, one);
      if (ended !== undefined) Promise.resolve(end?.(one)).catch(() => undefined);
    }
    return made.get(key) as Value;
  };
  return Object.assign(of, {
    made: (id: string) => all().get(id),
    forget: (id: string) => void all().delete(id),
  });
}
