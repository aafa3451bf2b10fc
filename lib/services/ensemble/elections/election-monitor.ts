import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { writeLater } from '@/lib/services/core/databases/write-batch';
import { sendFourLetterWord, WordError } from '@/lib/services/core/four-letter/send';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { overload } from '@/lib/services/core/meter/overload';
import { probeTimeoutMs } from '@/lib/services/core/probes/sources/probe-member';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { ensembleConfig, lastEnsembleConfig } from '@/lib/services/core/probes/membership/read-config';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import {
  advanceElections,
  electionRecord,
  type Elections,
  nearMs,
  noElections,
  withChanges,
} from './election-record';

/** Keeps a cluster's recent elections across restarts of the console. It sends no request while the ensemble is stable. */

const storeEveryMs = 60_000;
/** The leader is asked twice: a member that lost its quorum closes connections only once, but a stopped one fails again. */
const askAgainMs = 150;
const answerBytesMax = 16_384;

class ElectionMonitor {
  private record = noElections;
  private updatedAt = -Infinity;
  private storedAt = 0;
  private isConnected: boolean;
  private readonly db = metricsDatabase();

  /** Includes the members, because the id may be reused for another ensemble, whose higher epoch would count as elections. */
  private readonly key: string;

  constructor(private readonly cluster: ClusterSettings) {
    this.key = `${cluster.id} ${cluster.members.map(memberName).sort().join()}`;
    this.safely(() => {
      const row = this.db
        .prepare<{ record: string }>('SELECT record FROM electionRecords WHERE cluster = ?')
        .get(this.key);
      if (row !== undefined) this.record = parseStored(electionRecord, row.record, 'record of elections');
    });
    readingListeners(cluster.id).subscribe((at) => this.update(at));
    const session = clusterSession(cluster);
    this.isConnected = session.view().state === 'connected';
    session.onChange(({ state }) => {
      if (this.isConnected && state === 'disconnected') void this.checkLeader();
      this.isConnected = state === 'connected';
    });
  }

  recent(now: number): readonly Elections[] {
    // The listener is not called for readings from before it was added.
    if (this.updatedAt === -Infinity) this.update(now);
    return this.record.recent;
  }

  private update(now: number): void {
    const { cluster, record: before } = this;
    const rows = clusterProber(cluster).list();
    if (rows.some(({ reading }) => reading === null)) return;
    const gapMaxMs = Math.max(nearMs, 3 * consoleHost().settings.sampleEveryMs);
    const isWatching =
      now - this.updatedAt <= gapMaxMs &&
      overload() === null &&
      clusterSession(cluster).view().state !== 'idle';
    const configVersion = lastEnsembleConfig(cluster)?.version ?? null;
    this.record = advanceElections(before, { now, rows, configVersion, isWatching });
    this.updatedAt = now;
    const newest = this.record.recent.at(-1);
    // A reconfig may explain this election, so refresh the configuration. Otherwise only an open page does that.
    if (newest !== undefined && newest.cause !== 'explained' && now - newest.at <= nearMs)
      void ensembleConfig(cluster, 0);
    if (this.record.zxid === null) return;
    const summaryOf = ({ recent, counters }: typeof before): string =>
      JSON.stringify([recent, Object.values(counters).map(({ elections }) => elections)]);
    const isEvent = before.zxid === null || summaryOf(before) !== summaryOf(this.record);
    if (!isEvent && Math.abs(now - this.storedAt) < storeEveryMs) return;
    this.storedAt = now;
    if (isEvent && this.record.recent.length > 0) this.write();
    else writeLater(this.db, `elections ${cluster.id}`, () => this.write());
  }

  /**
   * Checks whether the leader's process has stopped, as soon as the console's session is disconnected. Without the
   * counters of `mntr`, a quick restart would later look like any other election.
   */
  private async checkLeader(): Promise<void> {
    const { leader, counters } = this.record;
    const member = this.cluster.members.find((one) => memberName(one) === leader);
    if (member === undefined || counters[leader!] !== undefined) return;
    const at = clock.now();
    if (!(await this.isGone(member))) return;
    await new Promise((resolve) => setTimeout(resolve, askAgainMs).unref());
    if (await this.isGone(member)) this.record = withChanges(this.record, [at]);
  }

  private isGone(member: Member): Promise<boolean> {
    const limits = {
      dialer: clusterDialer(this.cluster),
      timeoutMs: probeTimeoutMs,
      bytesMax: answerBytesMax,
    };
    return asPurpose(this.cluster.id, 'probe', () => sendFourLetterWord(member, 'srvr', limits)).then(
      () => false,
      (error: unknown) => error instanceof WordError && error.kind !== 'timeout',
    );
  }

  private write(): void {
    // Another ensemble may have the id by now.
    if (hasEnded(this.cluster)) return;
    const sql = 'INSERT OR REPLACE INTO electionRecords VALUES (?, ?)';
    this.safely(() => this.db.prepare(sql).run(this.key, JSON.stringify(this.record)));
  }

  /** After a database error, such as a full disk, the record remains in memory. */
  private safely(work: () => unknown): void {
    try {
      work();
    } catch (err) {
      const fields = { event: 'electionRecordFailed', cluster: this.cluster.id, err };
      consoleHost().log.warn(fields, 'the recent elections could not be stored or read');
    }
  }
}

export const electionMonitor = perCluster(
  'electionMonitors',
  (cluster: ClusterSettings) => new ElectionMonitor(cluster),
  'forget',
);

export const startElectionMonitors = (): void => forEachCluster(electionMonitor);
