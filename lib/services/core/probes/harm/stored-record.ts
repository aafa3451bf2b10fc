import 'server-only';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '../../databases/database';
import { flushWrites, writeLater } from '../../databases/write-batch';
import { probeResultsOf } from '../../latency/own-probes';
import { HarmRecord, storedHarm, type StoredHarm } from './record';

/** Keeps each cluster's record of harm across restarts of the console. After a crash, the lost time is unknown. */

const storeEveryMs = { quiet: 300_000, harmed: 30_000 };

class StoredRecord {
  readonly record: HarmRecord;
  private readonly db = metricsDatabase();
  private storedAt = clock.now();
  private storedEpisodes: HarmRecord['episodes'];
  /** A row that cannot be read may be a later release's, and is not overwritten. */
  private isWritable = true;

  constructor(private readonly cluster: ClusterSettings) {
    this.record = new HarmRecord((member) => probeResultsOf(cluster, member), this.read(), this.storedAt);
    this.storedEpisodes = this.record.episodes;
  }

  private read(): StoredHarm | undefined {
    const { id } = this.cluster;
    try {
      const row = this.db.prepare('SELECT record FROM harmRecords WHERE cluster = ?').get(id);
      return row === undefined
        ? undefined
        : parseStored(storedHarm, (row as { record: string }).record, 'record of harm');
    } catch (err) {
      this.isWritable = false;
      consoleHost().log.warn(
        { event: 'harmNotRead', cluster: id, err },
        'the earlier availability could not be read',
      );
      return undefined;
    }
  }

  storeIfDue(now: number): void {
    const pace = this.record.episodes === this.storedEpisodes ? 'quiet' : 'harmed';
    if (Math.abs(now - this.storedAt) >= storeEveryMs[pace]) this.store(now);
  }

  private store(now: number): void {
    const { db, cluster, record } = this;
    this.storedAt = now;
    this.storedEpisodes = record.episodes;
    if (!this.isWritable) return;
    writeLater(db, `harm ${cluster.id}`, () =>
      db.prepare('INSERT OR REPLACE INTO harmRecords VALUES (?, ?)').run(cluster.id, JSON.stringify(record)),
    );
  }

  /** Stores the record before the cluster's id can get another meaning. */
  end(): void {
    if (this.record.isConcluded) this.store(clock.now());
    flushWrites(this.db);
    this.isWritable = false;
  }
}

export const storedRecordOf = perCluster(
  'harmRecords',
  (cluster: ClusterSettings) => new StoredRecord(cluster),
  (stored) => stored.end(),
);

export const harmRecordOf = (cluster: ClusterSettings): HarmRecord => storedRecordOf(cluster).record;
