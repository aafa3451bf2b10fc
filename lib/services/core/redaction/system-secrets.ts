import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import type { LensRoot } from '@/lib/lenses/find-roots';
import { isSystemAt, possibleRoots } from '@/lib/lenses/secrets';
import { clusterSession } from '../clusters/sessions';
import { shownStat } from '../clusters/shown-stat';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { recordedHistoryOf } from '../journal/recorded-history';
import { fromChroot } from '../clusters/chroot';
import { journalDatabase } from '../databases/journal-database';
import { journalKey } from '../databases/journal-keys';
import { writeOrCatchUp } from '../disk/disk-state';

/**
 * Detects the credentials of systems such as Kafka on demand, without depending on a lens scan. A root is never
 * forgotten, because the history and backups still contain its credentials after its tree is deleted.
 */

/** Whether a file or a plan has this znode. */
export type HasZnode = (path: string) => Promise<boolean> | boolean;

const keyOf = ({ lens, path }: LensRoot): string => `${lens.system} ${path}`;

const knownRoots = perCluster(
  'secretRoots',
  ({ id }: ClusterSettings) => {
    const rows = journalDatabase().prepare('SELECT system, path FROM secretRoots WHERE cluster = ?').all(id);
    return new Set(
      (rows as { system: string; path: string }[]).map(({ system, path }) => `${system} ${path}`),
    );
  },
  'forget',
);

export function rememberSecretRoots(cluster: ClusterSettings, roots: readonly LensRoot[]): void {
  const known = knownRoots(cluster);
  const added = roots.filter((root) => root.lens.secrets !== undefined && !known.has(keyOf(root)));
  if (added.length === 0) return;
  for (const root of added) known.add(keyOf(root));
  try {
    const db = journalDatabase();
    const insert = db.prepare('INSERT OR IGNORE INTO secretRoots (cluster, system, path) VALUES (?, ?, ?)');
    const store = db.transaction(() => {
      for (const { lens, path } of added) insert.run(cluster.id, lens.system, path);
    });
    writeOrCatchUp(`secretRoots ${cluster.id} ${keyOf(added[0]!)}`, store);
  } catch (error) {
    const fields = { event: 'secretRootsNotStored', cluster: cluster.id, err: error };
    consoleHost().log.warn(fields, 'the roots of systems with credentials could not be stored');
  }
}

/** Reads nothing, so it covers only the roots that were recognised before. */
export const isKnownSecret = (cluster: ClusterSettings, path: string): boolean =>
  possibleRoots(path).some((root) => knownRoots(cluster).has(keyOf(root)));

async function everExisted(cluster: ClusterSettings, path: string): Promise<boolean> {
  if ((await shownStat(clusterSession(cluster).use(), path)) !== null) return true;
  const deleted = journalDatabase().prepare(
    "SELECT 1 FROM changes WHERE cluster = ? AND path = ? AND kind = 'delete' AND outcome = 'done'",
  );
  if (deleted.get(journalKey(journalDatabase(), cluster.id), path) !== undefined) return true;
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ path: fromChroot(cluster, path) })) {
    if (batch.some(({ kind }) => kind !== 'gap')) return true;
    await slice.yieldIfDue();
  }
  return false;
}

/** For one request or walk: each possible root is checked once. */
export class SystemSecrets {
  private readonly checked = new Map<string, Promise<boolean>>();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly sourceHas?: HasZnode,
  ) {}

  /** Rejects if the cluster must be asked and does not answer. */
  async has(path: string): Promise<boolean> {
    if (isKnownSecret(this.cluster, path)) return true;
    for (const root of possibleRoots(path)) {
      const key = keyOf(root);
      const check = this.checked.get(key) ?? this.check(root);
      this.checked.set(key, check);
      check.catch(() => this.checked.delete(key));
      if (await check) return true;
    }
    return false;
  }

  private async check(root: LensRoot): Promise<boolean> {
    // Not stored, because a plan that never runs must not hide values permanently.
    if (this.sourceHas !== undefined && (await isSystemAt(root, this.sourceHas))) return true;
    const isSystem = await isSystemAt(root, (path) => everExisted(this.cluster, path));
    if (isSystem) rememberSecretRoots(this.cluster, [root]);
    return isSystem;
  }
}
