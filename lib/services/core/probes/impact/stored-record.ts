import 'server-only';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '../../databases/database';
import { flushWrites, writeLater } from '../../databases/write-batch';
import { probeResultsOf } from '../../latency/own-probes';
import { ImpactRecord, storedImpact, type StoredImpact } from './record';

/**
 * Keeps each cluster's impact record across restarts of the console. After a crash, the lost time is unknown. A crash
 * loses up to five minutes. The record exists because the latest readings cannot show trouble that comes and goes.
 */

const storeEveryMs = { quiet: 300_000, eventful: 30_000 };

class StoredRecord {
  readonly record: ImpactRecord;
  private readonly db = metricsDatabase();
  private storedAt = clock.now();
  private storedEpisodes: ImpactRecord['episodes'];
  /** A row that cannot be read may be a later release's, and is not overwritten. */
  private isWritable = true;

  constructor(private readonly cluster: ClusterSettings) {
    this.record = new ImpactRecord((member) => probeResultsOf(cluster, member), this.read(), this.storedAt);
    this.storedEpisodes = this.record.episodes;
  }

  private read(): StoredImpact | undefined {
    const { id } = this.cluster;
    try {
      const row = this.db.prepare('SELECT record FROM harmRecords WHERE cluster = ?').get(id);
      return row === undefined
        ? undefined
        : parseStored(storedImpact, (row as { record: string }).record, 'record of harm');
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
    const pace = this.record.episodes === this.storedEpisodes ? 'quiet' : 'eventful';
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

  /** Stores the record now, because the cluster's id may next be given to another ensemble. */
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

export const impactRecordOf = (cluster: ClusterSettings): ImpactRecord => storedRecordOf(cluster).record;
