import 'server-only';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange, reapplySettings } from '@/lib/config/live-settings';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ConsoleSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { Db } from '@/lib/store/sqlite/driver';
import { listedClusters } from '@/lib/config/listed-clusters';
import { catchUpLater } from '../disk/disk-state';
import { assign, type Assignment, type Findings, type Merge } from '../assignment/assignment';
import { entryOf, hasAddressOf, type Ensemble } from '../assignment/ensemble';
import { protectionsOf } from '../assignment/inherited-rules';
import { every } from '../periodic/every';
import {
  isJournal,
  readEnsembles,
  tablesWithIds,
  withLineage,
  writeAssignment,
  writeStates,
} from './ensemble-rows';
import { setJournalKeys } from './journal-keys';
import { recoverEnsembles } from './metrics-file';
import { WithheldRows } from './withheld-rows';

/**
 * Stored rows belong to an ensemble, but callers know only its cluster id, which can change or be reused: `--connect`
 * calls every cluster "main". This keeps the rows of both databases under the ids of the current configuration.
 */

const retryMs = 30_000;

class Registry {
  ensembles: readonly Ensemble[] = [];
  /** For the next change of the settings. */
  findings: Findings = {};
  /** At the start, the first assignment waits for what the members say, so that no rows move there and back. */
  isWaiting = false;
  private journal: Db | null = null;
  private metrics: Db | null = null;
  /** The records at the start, by which the rows of an earlier release are found. */
  private asRead: readonly Ensemble[] = [];
  /** Null if the databases are up to date, and otherwise the merges that they have missed, as on a full disk. */
  private unwritten: readonly Merge[] | null = null;
  private readonly withheld = new Map<Db, WithheldRows>();
  /** The clusters whose rows have arrived, until they have started again. */
  private readonly restarting = new Set<string>();
  private isStopped = false;
  private readonly retries = every(
    'ensembleStoring',
    () => (this.unwritten === null ? null : retryMs),
    () => this.write(),
  );

  constructor() {
    onStop('work', this.retries.stop);
    onStop('work', () => void (this.isStopped = true));
    onSettingsChange(({ added }) => {
      const ids = new Set(added.map(({ id }) => id));
      this.isWaiting = false;
      this.reassign((id) => ids.has(id));
      const configured = new Set(consoleHost().settings.clusters.map(({ id }) => id));
      for (const key of this.restarting)
        if (ids.has(key) || !configured.has(key)) this.restarting.delete(key);
    }, 'first');
  }

  open(db: Db): void {
    if (isJournal(db)) {
      const stored = readEnsembles(db);
      this.ensembles = this.asRead = stored.length > 0 ? stored : recoverEnsembles();
      this.journal = db;
    } else this.metrics = db;
    this.withheld.set(db, new WithheldRows(db, tablesWithIds(db)));
    this.unwritten ??= [];
    if (!this.isWaiting) this.reassign(() => false);
  }

  plan(settings: ConsoleSettings, findings: Findings, mayMerge: (id: string) => boolean): Assignment {
    const entries = listedClusters(settings).map(entryOf);
    const byId = new Map(entries.map((entry) => [entry.id, entry]));
    const known = this.ensembles.map((one) => {
      const stays = byId.has(one.key) && hasAddressOf(one, byId.get(one.key)!);
      if (stays || one.key.includes('#')) return one;
      // Members that gave no session may still have answered four-letter words.
      const hasAnswered = one.isChecked || this.hasSamples(one.key);
      return withLineage(this.journal!, hasAnswered === one.isChecked ? one : { ...one, isChecked: true });
    });
    const rules = settings.access.login === null ? null : protectionsOf(settings.access);
    return assign(known, { ...findings, entries, rules, mayMerge });
  }

  private hasSamples(key: string): boolean {
    return this.metrics?.prepare('SELECT 1 FROM sources WHERE cluster = ?').get(key) !== undefined;
  }

  private reassign(mayMerge: (id: string) => boolean): void {
    const { findings } = this;
    this.findings = {};
    if (this.journal !== null) this.adopt(this.plan(consoleHost().settings, findings, mayMerge));
  }

  /** The assignment is in force even if it cannot be stored. */
  adopt({ ensembles, merges }: Assignment): void {
    const old = new Map(this.ensembles.map((one) => [one.identity, one]));
    const changed = ensembles.filter((one) => old.get(one.identity) !== one);
    const isInPlace = ({ identity, key, members }: Ensemble): boolean =>
      old.get(identity)?.key === key && String(old.get(identity)?.members) === String(members);
    this.ensembles = ensembles;
    setJournalKeys(this.journal!, ensembles);
    for (const { identity, key } of changed) {
      const from = old.get(identity)?.key ?? key;
      if (from !== key)
        consoleHost().log.warn(
          { event: 'ensembleMoved', from, to: key },
          'stored data has another cluster id',
        );
    }
    if (
      this.unwritten === null &&
      merges.length === 0 &&
      changed.every(isInPlace) &&
      this.tryStates(changed, old)
    )
      return;
    this.unwritten = [...(this.unwritten ?? []), ...merges];
    this.tryWriting();
  }

  private tryStates(changed: readonly Ensemble[], old: ReadonlyMap<string, Ensemble>): boolean {
    // Each session brings new evidence, which is not worth a write to the copy.
    const copied = changed.filter(
      (one) => !isSameSetting({ ...old.get(one.identity), evidence: null }, { ...one, evidence: null }),
    );
    try {
      if (changed.length > 0) writeStates(this.journal!, changed);
      if (copied.length > 0 && this.metrics !== null) writeStates(this.metrics, copied);
      return true;
    } catch {
      return false;
    }
  }

  /** The retry reports the error. */
  private tryWriting(): void {
    try {
      this.write();
    } catch {
      // After a full disk, the rows must move before the first change is accepted.
      catchUpLater('ensembles', () => this.write());
      if (this.retries.isIdle) this.retries.runIn(0);
    }
  }

  private write(): void {
    if (this.unwritten === null) return;
    try {
      if (this.journal !== null) this.writeTo(this.journal);
    } finally {
      if (this.metrics !== null) this.writeTo(this.metrics);
    }
    this.unwritten = null;
  }

  private writeTo(db: Db): void {
    const rows = this.withheld.get(db)!;
    const assignment = { ensembles: this.ensembles, merges: this.unwritten ?? [] };
    const before = rows.keys;
    let misplaced = before;
    rows.keys = new Set();
    try {
      writeAssignment(db, assignment, this.asRead, (keys) => (misplaced = new Set(keys)));
    } catch (error) {
      Object.assign(rows, { keys: misplaced, cause: error });
      throw error;
    } finally {
      this.restart([...before].filter((key) => !rows.keys.has(key)));
    }
  }

  /** What these clusters have in memory was built without their rows. */
  private restart(keys: readonly string[]): void {
    if (keys.length === 0 || this.isStopped) return;
    for (const key of keys) this.restarting.add(key);
    reapplySettings(() => [...this.restarting]).catch((err: unknown) =>
      consoleHost().log.error({ event: 'clustersNotResumed', err }, 'paused clusters did not start again'),
    );
  }

  isPaused(key: string): boolean {
    const rows = this.journal === null ? undefined : this.withheld.get(this.journal);
    return rows?.keys.has(key) === true || this.restarting.has(key);
  }

  get withholdsRows(): boolean {
    return this.withheld.values().some(({ keys }) => keys.size > 0);
  }

  forget(key: string): void {
    for (const db of [this.metrics, this.journal])
      db?.prepare('DELETE FROM ensembles WHERE key = ?').run(key);
    this.ensembles = this.ensembles.filter((one) => one.key !== key);
    setJournalKeys(this.journal!, this.ensembles);
  }
}

/** It is empty until the journal's database has been opened. */
export const ensembleRegistry = singleton<Registry>('ensembles', () => {
  onStop('caches', ensembleRegistry.drop);
  return new Registry();
});

/** Assigns the rows now, and after each change of the settings. Open the journal's database first. */
export const keepClusterRowsAssigned = (db: Db): void => ensembleRegistry().open(db);

/** Whether the cluster's stored rows are not under its id yet. It starts again when they are. */
export const awaitsItsRows = (cluster: string): boolean => ensembleRegistry().isPaused(cluster);

/** Returns the name of the cluster's folder in buckets. */
export const bucketFolderName = (cluster: string): string =>
  ensembleRegistry().ensembles.find(({ key }) => key === cluster)?.folder ?? cluster;

/** Returns the stored ensembles that no cluster uses, and that no cluster may turn out to be. */
export function unusedEnsembles(): Ensemble[] {
  const ids = new Set(listedClusters(consoleHost().settings).map(({ id }) => id));
  const { ensembles } = ensembleRegistry();
  const doubted = new Set(ensembles.flatMap(({ key, doubts }) => (ids.has(key) ? doubts : [])));
  return ensembles.filter(({ key, identity }) => !ids.has(key) && !doubted.has(identity));
}

/** Call this after deleting the rows of an unused ensemble. */
export const forgetEnsemble = (key: string): void => ensembleRegistry().forget(key);
