import { Store } from '@/lib/base/store';

/** The watches that this tab has added or changed. Each stays here until the tab has checked it against the limits. */

export interface NewWatch {
  readonly cluster: string;
  readonly path: string;
}

const waiting = new Store<readonly NewWatch[]>([]);

export const newWatches = {
  waiting,
  add: (cluster: string, path: string): void => waiting.set([...waiting.get(), { cluster, path }]),
  remove: (done: readonly NewWatch[]): void =>
    waiting.set(waiting.get().filter((watch) => !done.includes(watch))),
};
