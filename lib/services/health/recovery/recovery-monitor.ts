import 'server-only';
import { z } from 'zod';
import type { StartAdvice } from '@/lib/api/recovery';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { writeLater } from '@/lib/services/core/databases/write-batch';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { lastEnsembleConfig, reportedConfigs } from '@/lib/services/core/probes/membership/read-config';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import { reportedFolders } from '@/lib/services/ensemble/members/settings-monitor';
import { advanceContinuity, noContinuity, type Continuity } from './continuity';
import { ensembleLayout, layoutAfter, noLayout, type EnsembleLayout } from './layout';
import { advanceRecord, isServing, noRecord, outageRecord, type OutageRecord } from './record';
import { startAdviceOf } from './start-advice';

/** Keeps what a recovery needs across restarts of the console. It uses the regular probes, and queries no member. */

const storedState = z.object({ layout: ensembleLayout, record: outageRecord });

/** How often a large fleet stores zxids that only grow. Stops and outages are stored immediately. */
const largeFleetEveryMs = 600_000;

class RecoveryMonitor {
  layout: EnsembleLayout = noLayout;
  record: OutageRecord = noRecord;
  continuity: Continuity = noContinuity;
  private sources: readonly unknown[] = [];
  private stored = { at: 0, zxids: '' };
  private readonly db = metricsDatabase();

  constructor(private readonly cluster: ClusterSettings) {
    this.safely(() => {
      const row = this.db
        .prepare<{ state: string }>('SELECT state FROM recoveryStates WHERE cluster = ?')
        .get(cluster.id);
      if (row !== undefined) Object.assign(this, parseStored(storedState, row.state, 'state of the members'));
    });
    readingListeners(cluster.id).subscribe((at) => this.update(at));
  }

  /** Takes in the latest readings. */
  update(now: number): void {
    const rows = clusterProber(this.cluster).list();
    // The zxid of a shared address says nothing about the data of any one member.
    const read = rows.flatMap(({ name, reading, sharedAt }) =>
      reading === null ? [] : [{ name, reading: sharedAt === null ? reading : { ...reading, zxid: null } }],
    );
    if (read.length < rows.length) return;
    this.continuity = advanceContinuity(this.continuity, read);
    const before = this.record;
    this.record = advanceRecord(before, read);
    const isEvent = (['stops', 'open', 'last'] as const).some((part) => this.record[part] !== before[part]);
    const isNewLayout = this.updateLayout();
    const zxids = read.map(({ reading }) => reading.zxid).join();
    const isDue = !isLargeFleet() || Math.abs(now - this.stored.at) >= largeFleetEveryMs;
    if (!isEvent && !isNewLayout && !(isDue && zxids !== this.stored.zxids)) return;
    this.stored = { at: now, zxids };
    if (isEvent) this.write();
    else writeLater(this.db, `recovery ${this.cluster.id}`, () => this.write());
  }

  /** Returns the advice for the listed members that do not serve, and for the `unlisted` servers. */
  startAdvice(now: number, unlisted: readonly string[] = []): Record<string, StartAdvice> {
    const members = [
      ...availabilityNow(this.cluster).members.map(({ name, presence, row: { reading } }) => ({
        name,
        isServing: presence === 'serving' || (reading !== null && isServing(reading)),
      })),
      ...unlisted.map((name) => ({ name, isServing: false })),
    ];
    // Listeners are called with a delay, and never for readings from before they were added.
    if (this.continuity.round === 0 || members.some((one) => !one.isServing)) this.update(now);
    return startAdviceOf(this, members, now);
  }

  /** Returns whether the layout has changed. */
  private updateLayout(): boolean {
    const { cluster, layout } = this;
    const rows = clusterProber(cluster).list();
    const configs = rows.map(({ name }) => reportedConfigs(cluster).get(name));
    const folders = rows.map(({ name }) => reportedFolders(cluster).get(name));
    const products = rows.map(({ reading }) => reading?.productName ?? null);
    const config = lastEnsembleConfig(cluster) ?? configs.find((one) => one?.membership)?.membership ?? null;
    const sources = [config, ...configs, ...folders, ...products];
    if (sources.every((one, index) => one === this.sources[index])) return false;
    this.sources = sources;
    const reports = cluster.members.map((member, index) => ({
      member,
      productName: products[index]!,
      serverId: configs[index]?.serverId ?? null,
      folders: folders[index],
    }));
    this.layout = layoutAfter(layout, reports, config);
    return JSON.stringify(this.layout) !== JSON.stringify(layout);
  }

  private write(): void {
    // Another ensemble may have the id by now.
    if (hasEnded(this.cluster)) return;
    const state = JSON.stringify({ layout: this.layout, record: this.record });
    this.safely(() =>
      this.db.prepare('INSERT OR REPLACE INTO recoveryStates VALUES (?, ?)').run(this.cluster.id, state),
    );
  }

  /** After a database error, such as a full disk, the state remains in memory. */
  private safely(work: () => unknown): void {
    try {
      work();
    } catch (err) {
      const fields = { event: 'recoveryStateFailed', cluster: this.cluster.id, err };
      consoleHost().log.warn(fields, 'the last state of the members could not be stored or read');
    }
  }
}

export const recoveryMonitor = perCluster(
  'recoveryMonitors',
  (cluster: ClusterSettings) => new RecoveryMonitor(cluster),
  'forget',
);

export const startRecoveryMonitors = (): void => forEachCluster(recoveryMonitor);
