import 'server-only';
import { singleton } from '@/lib/config/singleton';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * These tables are too large to rewrite when a cluster's id changes or is reused. So their column `cluster`
 * has a key that stays with the ensemble. It is the ensemble's first id, unless that was taken.
 */

export const sessionTables: readonly string[] = [
  'seenClients',
  'sessionClients',
  'ownSessions',
  'untoldWrites',
];
export const tablesWithJournalKeys: readonly string[] = ['changes', 'jobItems', ...sessionTables];

interface Keys {
  readonly byCluster: ReadonlyMap<string, string>;
  readonly clusters: ReadonlyMap<string, string>;
}

const keysOf = singleton('journalKeys', () => new WeakMap<Db, Keys>());

export function setJournalKeys(db: Db, ensembles: readonly { key: string; journalKey: string }[]): void {
  keysOf().set(db, {
    byCluster: new Map(ensembles.map((one) => [one.key, one.journalKey])),
    clusters: new Map(ensembles.map((one) => [one.journalKey, one.key])),
  });
}

export const journalKey = (db: Db, cluster: string): string =>
  keysOf().get(db)?.byCluster.get(cluster) ?? cluster;

export const clusterOfKey = (db: Db, key: string): string => keysOf().get(db)?.clusters.get(key) ?? key;

/** Replaces the key in a row of these tables with the cluster's id. */
export const withClusterId = <Row extends { readonly cluster: string }>(db: Db, row: Row): Row => ({
  ...row,
  cluster: clusterOfKey(db, row.cluster),
});
