import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import type { LensRoot } from '@/lib/lenses/find-roots';
import { hasSecrets, isSystemAt, possibleRoots, type SystemRoot } from '@/lib/lenses/secrets';
import { clusterSession } from '../clusters/sessions';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { recordedHistoryOf } from '../journal/recorded-history';
import { belowChroot, fromChroot } from '../clusters/chroot';
import { awaitsItsRows, ensembleRegistry } from '../databases/ensembles';
import { journalDatabase } from '../databases/journal-database';
import { journalKey } from '../databases/journal-keys';
import { writeOrCatchUp } from '../disk/disk-state';
import type { Ensemble } from '../assignment/ensemble';

/**
 * Detects the credentials of systems such as Kafka on demand, without depending on a lens scan. A root is never
 * forgotten, because the history and backups still contain its credentials after its tree is deleted. Roots are
 * absolute here, because they can be above the chroot.
 */

/** Whether a file or a plan has this znode. */
export type HasZnode = (path: string) => Promise<boolean> | boolean;

type Entry = Pick<Ensemble, 'key' | 'journalKey' | 'chroot'>;

/** A root is stored relative to the chroot. One above it is stored as `^` and its absolute path. */
const storedPath = (entry: Pick<Entry, 'chroot'>, path: string): string =>
  belowChroot(entry, path) ?? `^${path}`;

const keyOf = (cluster: ClusterSettings, { system, path }: SystemRoot): string =>
  `${system} ${storedPath(cluster, path)}`;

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

function remember(cluster: ClusterSettings, roots: readonly SystemRoot[]): void {
  const known = knownRoots(cluster);
  const added = roots.filter((root) => hasSecrets(root.system) && !known.has(keyOf(cluster, root)));
  if (added.length === 0) return;
  for (const root of added) known.add(keyOf(cluster, root));
  try {
    const db = journalDatabase();
    const insert = db.prepare('INSERT OR IGNORE INTO secretRoots (cluster, system, path) VALUES (?, ?, ?)');
    const store = db.transaction(() => {
      for (const { system, path } of added) insert.run(cluster.id, system, storedPath(cluster, path));
    });
    writeOrCatchUp(`secretRoots ${cluster.id} ${keyOf(cluster, added[0]!)}`, store);
  } catch (error) {
    const fields = { event: 'secretRootsNotStored', cluster: cluster.id, err: error };
    consoleHost().log.warn(fields, 'the roots of systems with credentials could not be stored');
  }
}

/** `roots` are relative to the chroot. */
export function rememberSecretRoots(cluster: ClusterSettings, roots: readonly LensRoot[]): void {
  remember(
    cluster,
    roots.map(({ lens, path }) => ({ system: lens.system, path: fromChroot(cluster, path) })),
  );
}

/** Reads nothing, so it covers only the roots that were recognised before. While those are unknown, any may be one. */
export const isKnownSecret = (cluster: ClusterSettings, path: string): boolean =>
  possibleRoots(fromChroot(cluster, path)).some(
    (root) => awaitsItsRows(cluster.id) || knownRoots(cluster).has(keyOf(cluster, root)),
  );

/** Returns the cluster and the other present or former entries for its members. */
function entriesOf({ id, chroot }: ClusterSettings): Entry[] {
  const { ensembles } = ensembleRegistry();
  const family = ensembles.find(({ key }) => key === id)?.family;
  const others = ensembles.filter((one) => one.family === family && one.key !== id);
  return [{ key: id, chroot, journalKey: journalKey(journalDatabase(), id) }, ...others];
}

function isKnownToAnyEntry(cluster: ClusterSettings, { system, path }: SystemRoot): boolean {
  const stored = journalDatabase().prepare(
    'SELECT 1 FROM secretRoots WHERE cluster = ? AND system = ? AND path = ?',
  );
  return entriesOf(cluster).some(
    (entry) => stored.get(entry.key, system, storedPath(entry, path)) !== undefined,
  );
}

function wasDeleted(cluster: ClusterSettings, path: string): boolean {
  const deleted = journalDatabase().prepare(
    "SELECT 1 FROM changes WHERE cluster = ? AND path = ? AND kind = 'delete' AND outcome = 'done'",
  );
  return entriesOf(cluster).some((entry) => {
    const relative = belowChroot(entry, path);
    return relative !== null && deleted.get(entry.journalKey, relative) !== undefined;
  });
}

async function everExisted(cluster: ClusterSettings, path: string): Promise<boolean> {
  if ((await clusterSession(cluster).use().existsOnServer(path)) || wasDeleted(cluster, path)) return true;
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ path })) {
    if (batch.some(({ kind }) => kind !== 'gap')) return true;
    await slice.yieldIfDue();
  }
  return false;
}

/** For one request or walk: each possible root is checked once. */
export class SystemSecrets {
  private readonly checked = new Map<string, Promise<boolean>>();
  private readonly rootsInSource: SystemRoot[] = [];

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly sourceHas?: HasZnode,
  ) {}

  /** Rejects if the cluster must be asked and does not answer. */
  async has(path: string): Promise<boolean> {
    if (isKnownSecret(this.cluster, path)) return true;
    for (const root of possibleRoots(fromChroot(this.cluster, path))) {
      const key = keyOf(this.cluster, root);
      const check = this.checked.getOrInsertComputed(key, () => this.check(root));
      check.catch(() => this.checked.delete(key));
      if (await check) return true;
    }
    return false;
  }

  /** Call this when a plan begins to run. Its credentials may be written before the znodes that identify their system. */
  rememberRootsInSource(): void {
    remember(this.cluster, this.rootsInSource);
  }

  private async check(root: SystemRoot): Promise<boolean> {
    const { cluster, sourceHas } = this;
    const inSource = belowChroot(cluster, root.path);
    // Not stored, because a plan that never runs must not hide values permanently.
    if (
      sourceHas !== undefined &&
      inSource !== null &&
      (await isSystemAt({ ...root, path: inSource }, sourceHas))
    ) {
      this.rootsInSource.push(root);
      return true;
    }
    if (entriesOf(cluster).some(({ key }) => awaitsItsRows(key))) return true;
    const isSystem =
      isKnownToAnyEntry(cluster, root) || (await isSystemAt(root, (path) => everExisted(cluster, path)));
    if (isSystem) remember(cluster, [root]);
    return isSystem;
  }
}
