import 'server-only';
import type { ChildProcess } from 'node:child_process';
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { dayMs, hourMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isSegmentName, isSetAsideName } from '@/lib/data/history/segments';
import { recorderFolder, watchesFolder } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { databaseNames, readKnownDatabases, recordDatabases } from '@/lib/store/files/known-databases';
import type { IntegrityResult } from '@/lib/store/sqlite/integrity';
import { IntegrityPlan, type SeenFile } from './integrity-plan';

/**
 * Finds damage in the console's databases and in the files of running recorders. This process only reads their
 * metadata, because closing a second descriptor of a database would release SQLite's locks on it.
 */

const everyMs = 15_000;
/** All checks together, with the starts of their process, take this share of the time. */
const timeShare = 1 / 100;
/** Nothing repairs a file that a recorder has set aside, so its problem ends by itself. */
const setAsideShownMs = dayMs;
/** An empty database has replaced the missing one, so this problem also ends by itself. */
const missingShownMs = dayMs;

export interface DamagedDatabase {
  readonly name: string;
  readonly how: 'damaged' | 'removed' | 'missing';
  readonly since: number;
}

export interface DamagedHistory {
  /** Relative to the data folder. */
  readonly file: string;
  readonly isSetAside: boolean;
  readonly since: number;
}

type Seen = SeenFile & { readonly inode: bigint; readonly changedAt: number };

const unlessMissing = (error: NodeJS.ErrnoException): null => {
  if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null;
  throw error;
};

async function see(file: string): Promise<Seen | null> {
  const stats = await stat(file, { bigint: true }).catch(unlessMissing);
  if (stats === null || !stats.isFile()) return null;
  const { ino, size, mtimeNs, ctimeMs } = stats;
  return {
    file,
    bytes: Number(size),
    version: [ino, size, mtimeNs].join(),
    inode: ino,
    changedAt: Number(ctimeMs),
  };
}

async function historyFiles(parent: string): Promise<Seen[]> {
  const folder = path.join(parent, 'changes');
  const names = (await readdir(folder).catch(unlessMissing)) ?? [];
  const seen = names
    .filter((name) => isSegmentName(name) || isSetAsideName(name))
    .map((name) => see(path.join(folder, name)));
  return (await Promise.all(seen)).filter((one) => one !== null);
}

class DatabaseChecks {
  private readonly plan = new IntegrityPlan();
  private readonly inodes = new Map<string, bigint>();
  private readonly removedSince = new Map<string, number>();
  private readonly histories = new Map<string, readonly Seen[]>();
  private readonly folder = path.join(consoleHost().settings.dataDir, 'console');
  private readonly missingAt = readKnownDatabases(path.dirname(this.folder)).missingAt;
  private child: ChildProcess | null = null;
  private isStopped = false;
  private hasLooked = false;
  private restUntil = 0;
  private turn = 0;

  /** Looks at the files of one recorder in each round, so that the cost does not grow with the fleet. */
  async round(): Promise<void> {
    const databases = await this.seeDatabases();
    try {
      await this.seeNextHistory();
    } finally {
      const segments = [...this.histories.values()].flat().filter(({ file }) => !isSetAsideName(file));
      await this.check(this.plan.next([...databases, ...segments], clock.now()));
    }
  }

  /** An open database that is removed or replaced still accepts writes, and loses them at the next start. */
  async seeDatabases(): Promise<Seen[]> {
    const found: Seen[] = [];
    for (const name of databaseNames) {
      const seen = await see(path.join(this.folder, name));
      if (seen !== null && !this.inodes.has(name)) this.inodes.set(name, seen.inode);
      if (seen?.inode !== this.inodes.get(name))
        this.removedSince.set(name, this.removedSince.get(name) ?? clock.now());
      else this.removedSince.delete(name);
      if (seen !== null && !this.removedSince.has(name)) found.push(seen);
    }
    this.hasLooked = true;
    // A database that is gone while in use is left for the next start to find.
    if (this.removedSince.size === 0 && !this.isStopped)
      recordDatabases(path.dirname(this.folder), clock.now());
    return found;
  }

  private async seeNextHistory(): Promise<void> {
    const recorded = consoleHost().settings.clusters.filter(
      ({ id }) => clusterRecorder.made(id)?.isWriting === true,
    );
    for (const id of this.histories.keys())
      if (!recorded.some((one) => one.id === id)) this.histories.delete(id);
    const cluster = recorded[this.turn++ % recorded.length];
    if (cluster === undefined || this.isStopped) return;
    const files = (
      await Promise.all([recorderFolder(cluster), watchesFolder(cluster)].map(historyFiles))
    ).flat();
    if (!hasEnded(cluster)) this.histories.set(cluster.id, files);
  }

  private async check(files: readonly SeenFile[]): Promise<void> {
    const restMs = this.restUntil - clock.now();
    // A longer rest means that the clock was set back.
    if (files.length === 0 || this.isStopped || (restMs > 0 && restMs < hourMs)) return;
    const began = performance.now();
    const results = await this.runProcess(files.map(({ file }) => file));
    this.restUntil = clock.now() + Math.min(hourMs, (performance.now() - began) / timeShare);
    results.forEach((result, index) => {
      if (result.integrity === 'damaged' && this.plan.damagedSince(result.file) === null)
        consoleHost().log.error({ event: 'databaseDamaged', file: result.file }, 'a database is damaged');
      this.plan.note(files[index]!, result, clock.now());
    });
  }

  private runProcess(files: readonly string[]): Promise<IntegrityResult[]> {
    return new Promise((resolve, reject) => {
      const child = (this.child = consoleHost().startProgram('integrity/main', files));
      let results: IntegrityResult[] | null = null;
      child.stderr?.resume();
      child.once('message', (message: IntegrityResult[]) => (results = message));
      child.on('error', reject);
      child.once('close', (code, signal) => {
        this.child = null;
        if (results !== null) resolve(results);
        else reject(new Error(`The integrity check exited with ${signal ?? code}.`));
      });
    });
  }

  get databases(): DamagedDatabase[] {
    return databaseNames.flatMap((name): DamagedDatabase[] => {
      const removed = this.removedSince.get(name);
      const since = removed ?? this.plan.damagedSince(path.join(this.folder, name));
      if (since !== null) return [{ name, how: removed === undefined ? 'damaged' : 'removed', since }];
      const missingAt = this.missingAt[name];
      if (missingAt === undefined || Math.abs(clock.now() - missingAt) > missingShownMs) return [];
      return [{ name, how: 'missing', since: missingAt }];
    });
  }

  isChecked(name: string): boolean {
    const isAbsent = this.hasLooked && !this.inodes.has(name);
    return isAbsent || this.plan.hasResult(path.join(this.folder, name));
  }

  isHistoryChecked(id: string): boolean {
    const files = this.histories.get(id);
    return files?.every(({ file }) => isSetAsideName(file) || this.plan.hasResult(file)) === true;
  }

  historyOf(id: string, now: number): DamagedHistory[] {
    return (this.histories.get(id) ?? []).flatMap(({ file, changedAt }) => {
      const isSetAside = isSetAsideName(file);
      const since = isSetAside ? changedAt : this.plan.damagedSince(file);
      if (since === null || (isSetAside && Math.abs(now - since) > setAsideShownMs)) return [];
      return { file: path.relative(path.dirname(this.folder), file), isSetAside, since };
    });
  }

  async stop(): Promise<void> {
    const { child } = this;
    this.isStopped = true;
    if (child?.kill('SIGKILL') === true) await new Promise((resolve) => child.once('close', resolve));
  }
}

const checks = singleton<DatabaseChecks>('databaseChecks', () => {
  const made = new DatabaseChecks();
  onStop('work', () => made.stop());
  onStop('caches', checks.drop);
  return made;
});

export function startCheckingDatabases(): void {
  const own = checks();
  // The first round reports the error.
  own.seeDatabases().catch(() => undefined);
  onStop('work', every('databaseChecks', everyMs, () => own.round(), { hangsAfterMs: hourMs }).stop);
}

export const damagedDatabases = (): DamagedDatabase[] => checks().databases;

/** Whether a check has read this database since the console started, or it does not exist. */
export const isDatabaseChecked = (name: string): boolean => checks().isChecked(name);

export const isHistoryChecked = ({ id }: ClusterSettings): boolean => checks().isHistoryChecked(id);

export const damagedHistory = ({ id }: ClusterSettings, now: number): DamagedHistory[] =>
  checks().historyOf(id, now);
