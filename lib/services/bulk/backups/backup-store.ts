import 'server-only';
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import {
  backupPart,
  backupParts,
  dataLoss,
  type BackupPart,
  type BackupSettings,
  type DataLoss,
} from '@/lib/api/backups';
import { parseStored, parseStoredOrNull, usableRows } from '@/lib/base/stored-json';

import type { BackupRunHistory, StoredBackupRun } from './due';
import type { Db } from '@/lib/store/sqlite/driver';
import { storedStrings } from '@/lib/services/core/databases/stored-values';
import { singleton } from '@/lib/config/singleton';
import { writeOrCatchUp } from '@/lib/services/core/disk/disk-state';

/** Stores the schedules created in the console, and the results of all backups, including configured schedules. */

/** The number of runs stored per schedule. It exceeds the number of files that a schedule can keep. */
export const backupRunsKept = 1_500;

export interface StoredSchedule {
  readonly settings: BackupSettings;
  readonly changedAt: number;
}

const storedSettings = z.looseObject({
  name: z.string(),
  paths: storedStrings,
  exclude: storedStrings.optional(),
  when: z.string(),
  timeZone: z.string(),
  folder: z.string().optional(),
  destination: z.string().optional(),
  keep: z.int(),
});

export interface FileContent {
  readonly zxid: string | null;
  readonly nodes: number;
  readonly paths: readonly string[] | null;
  readonly missing: readonly BackupPart[];
}

const storedParts = z.array(backupPart);

interface ContentRow extends Pick<FileContent, 'zxid' | 'nodes'> {
  readonly file: string;
  readonly paths: string | null;
  readonly missing: string | null;
}

interface RunRow {
  readonly at: number;
  readonly ended: number;
  readonly file: string | null;
  readonly nodes: number;
  readonly unread: number;
  readonly bytes: number;
  readonly fault: string | null;
  readonly paths: string | null;
}

const pathsOf = (text: string | null): readonly string[] | null =>
  parseStoredOrNull(storedStrings, text, 'backup run');
const runOf = ({ ended, paths, ...run }: RunRow): StoredBackupRun => ({
  ...run,
  endedAt: ended,
  paths: pathsOf(paths),
});

/** The marks of new schedules while the disk is full. */
const unstoredMarks = singleton(
  'unstoredBackupMarks',
  () => new Map<string, { mark: string; since: number }>(),
);

export class BackupStore {
  constructor(private readonly db: Db) {}

  schedules(cluster: string, unusable: Error[] = []): StoredSchedule[] {
    const rows = this.db
      .prepare<{ settings: string; changed: number }>(
        'SELECT settings, changed FROM backupSchedules WHERE cluster = ? ORDER BY name',
      )
      .all(cluster);
    return usableRows(rows, unusable, ({ settings, changed }) => ({
      settings: parseStored(storedSettings, settings, 'backup schedule'),
      changedAt: changed,
    }));
  }

  clustersWithSchedules(): Set<string> {
    const rows = this.db.prepare('SELECT DISTINCT cluster FROM backupSchedules').all();
    return new Set((rows as { cluster: string }[]).map(({ cluster }) => cluster));
  }

  put(cluster: string, settings: BackupSettings, now: number): void {
    this.db
      .prepare(
        'INSERT OR REPLACE INTO backupSchedules (cluster, name, settings, changed) VALUES (?, ?, ?, ?)',
      )
      .run(cluster, settings.name, JSON.stringify(settings), now);
  }

  remove(cluster: string, name: string): void {
    this.db.prepare('DELETE FROM backupSchedules WHERE cluster = ? AND name = ?').run(cluster, name);
  }

  addRun(cluster: string, name: string, run: StoredBackupRun): void {
    const { at, endedAt, file, nodes, unread, bytes, fault, paths, zxid = null, missing } = run;
    this.db
      .prepare(
        `INSERT INTO backupRuns (cluster, name, at, ended, file, nodes, unread, bytes, fault, paths, zxid, missing)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(
        cluster,
        name,
        at,
        endedAt,
        file,
        nodes,
        unread,
        bytes,
        fault,
        paths && JSON.stringify(paths),
        zxid,
        missing === undefined ? null : JSON.stringify(missing),
      );
    this.db
      .prepare(
        `DELETE FROM backupRuns WHERE cluster = ? AND name = ? AND id <= (
           SELECT id FROM backupRuns WHERE cluster = ? AND name = ? ORDER BY id DESC LIMIT 1 OFFSET ?)`,
      )
      .run(cluster, name, cluster, name, backupRunsKept);
  }

  history(cluster: string, name: string): BackupRunHistory {
    const newest = (which: string): RunRow | undefined =>
      this.db
        .prepare<RunRow>(
          `SELECT at, ended, file, nodes, unread, bytes, fault, paths FROM backupRuns WHERE cluster = ? AND name = ? ${which} ORDER BY id DESC LIMIT 1`,
        )
        .get(cluster, name);
    const last = newest('');
    const good = newest('AND fault IS NULL');
    const complete =
      good === undefined || good.unread === 0 ? good : newest('AND fault IS NULL AND unread = 0');
    const { failures } = this.db
      .prepare<{ failures: number }>(
        `SELECT count(*) AS failures FROM backupRuns WHERE cluster = ? AND name = ? AND id > coalesce(
           (SELECT max(id) FROM backupRuns WHERE cluster = ? AND name = ? AND fault IS NULL), 0)`,
      )
      .get(cluster, name, cluster, name)!;
    return {
      last: last === undefined ? null : runOf(last),
      lastGood: good === undefined ? null : runOf(good),
      lastComplete: complete === undefined ? null : runOf(complete),
      failures,
    };
  }

  /** In the order in which the files were written. */
  contents(cluster: string, name: string): ReadonlyMap<string, FileContent> {
    const rows = this.db
      .prepare<ContentRow>(
        'SELECT file, nodes, paths, zxid, missing FROM backupRuns WHERE cluster = ? AND name = ? AND file IS NOT NULL ORDER BY id',
      )
      .all(cluster, name);
    return new Map(
      rows.map(({ file, nodes, paths, zxid, missing }) => [
        file,
        {
          nodes,
          zxid,
          paths: pathsOf(paths),
          missing: parseStoredOrNull(storedParts, missing, 'backup run') ?? backupParts,
        },
      ]),
    );
  }

  /** Returns what was lost after each file that has been compared with the next one. */
  losses(mark: string): ReadonlyMap<string, DataLoss | null> {
    const rows = this.db.prepare('SELECT file, loss FROM backupLosses WHERE mark = ?').all(mark);
    return new Map(
      (rows as { file: string; loss: string | null }[]).map(({ file, loss }) => [
        file,
        parseStoredOrNull(dataLoss, loss, 'backup comparison'),
      ]),
    );
  }

  putLoss(mark: string, file: string, loss: DataLoss | null): void {
    this.db
      .prepare('INSERT OR REPLACE INTO backupLosses (mark, file, loss) VALUES (?, ?, ?)')
      .run(mark, file, loss && JSON.stringify(loss));
  }

  removeLoss(mark: string, file: string): void {
    this.db.prepare('DELETE FROM backupLosses WHERE mark = ? AND file = ?').run(mark, file);
  }

  /** Returns the mark that identifies a schedule's files, and when it was first seen. Both outlive the schedule. */
  markOf(cluster: string, name: string, now: number): { readonly mark: string; readonly since: number } {
    const find = this.db.prepare<{ mark: string; since: number }>(
      'SELECT mark, since FROM backupMarks WHERE cluster = ? AND name = ?',
    );
    const found = find.get(cluster, name);
    if (found !== undefined) return found;
    const key = `backupMark ${cluster} ${name}`;
    const made = unstoredMarks().get(key) ?? { mark: randomBytes(4).toString('hex'), since: now };
    unstoredMarks().set(key, made);
    writeOrCatchUp(key, () => {
      this.db
        .prepare('INSERT INTO backupMarks (cluster, name, mark, since) VALUES (?, ?, ?, ?)')
        .run(cluster, name, made.mark, made.since);
      unstoredMarks().delete(key);
    });
    return made;
  }
}
