/** The watches that this tab has added or given another mode, until it has reported what they leave out. */

export interface NewWatch {
  readonly cluster: string;
  readonly path: string;
}

let waiting: readonly NewWatch[] = [];
const listeners = new Set<() => void>();

function replace(next: readonly NewWatch[]): void {
  waiting = next;
  for (const listener of listeners) listener();
}

export const newWatches = {
  get: (): readonly NewWatch[] => waiting,
  add: (cluster: string, path: string): void => replace([...waiting, { cluster, path }]),
  remove: (done: readonly NewWatch[]): void => replace(waiting.filter((watch) => !done.includes(watch))),
  subscribe: (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  },
};
