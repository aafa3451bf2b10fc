import 'server-only';
import { singleton } from '@/lib/config/singleton';

/** Counts the requests that may have changed something, so that a shared response is never older than a user's action. */

const counts = singleton('actionCounts', () => ({ all: 0, last: new Map<string, number>() }));

export function noteAction(cluster: string): void {
  const known = counts();
  known.all += 1;
  known.last.set(cluster, known.all);
}

/** Returns a number that grows with each action on the cluster, or on any cluster. */
export const actionCount = (cluster?: string): number =>
  cluster === undefined ? counts().all : (counts().last.get(cluster) ?? 0);
