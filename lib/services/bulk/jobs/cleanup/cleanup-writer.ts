import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { roundTrip } from '@/lib/client/presence';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ErrorName } from '@/lib/protocol/errors';
import { failureOf } from '@/lib/protocol/multi';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { alwaysAcceptedBytes, requestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { journalSafely } from '@/lib/services/core/journal/journal';
import { meter } from '@/lib/services/core/meter/meter';
import type { AppliedItem } from '../items/apply';
import { imageWithKind } from '../items/images';
import { outlineOf, type JobItem } from '../items/item';
import { JobJournal } from '../running/job-journal';
import { deleteCost } from '../running/job-run';
import type { RunContext } from '../running/job-writer';
import { ParentKeeper } from '../running/parent-keeper';
import { StateReader } from '../running/state-reader';
import { requireStillPermitted } from '../running/still-permitted';
import type { CleanupStore } from '../store/cleanup-store';
import { mayBePlanned, type ReadItem } from './planned-children';

/** Reads and deletes the znodes of a cleanup at the cluster's pace, and journals each transaction before it is sent. */

/** The limits of one batch of reads, and of a transaction with several children. */
const batchZnodesMax = 200;
export const batchValueBytes = 4_000_000;
/** Room for the headers that members add to a request. */
const headerBytes = 1_024;
/** This many lost transactions in a row interrupt the job. */
const lossesMax = 8;

/** The delete that made a transaction fail. */
export interface FailedDelete {
  readonly item: JobItem;
  readonly code: ErrorName;
}

/** The connection was lost during a transaction. The job finds out what happened, and checks the rest again. */
export class LostTransaction extends Error {}

const resultOf = (item: JobItem, how: AppliedItem['how']): AppliedItem => ({
  item,
  how,
  fault: null,
  before: null,
  after: null,
});

export class CleanupWriter {
  readonly journal: JobJournal;
  readonly reader: StateReader;
  private readonly keeper: ParentKeeper;
  private losses = 0;
  private requestBytesMax = jutemaxbufferDefault;

  constructor(
    readonly context: RunContext,
    readonly store: CleanupStore,
  ) {
    this.journal = new JobJournal(context.job);
    this.reader = new StateReader(this.cluster);
    this.keeper = new ParentKeeper(context);
  }

  get cluster(): ClusterSettings {
    return this.context.clusterOf(this.context.job.cluster);
  }

  /** Returns how many bytes of deletes fit into one transaction. */
  async transactionBytes(): Promise<number> {
    const limit = Math.min(this.requestBytesMax, (await requestLimit(this.cluster)).bytes);
    return Math.max(limit - headerBytes, limit / 2);
  }

  /** Returns how many deletes fit into one transaction at the current pace. */
  async transactionZnodes(): Promise<number> {
    return Math.min(batchZnodesMax, await loadMonitorOf(this.cluster).transactionSize(this.left));
  }

  /** Each batch of reads begins with a sync, so it has more znodes than a scan's batch. */
  async batchZnodes(): Promise<number> {
    return Math.min(batchZnodesMax, 4 * (await loadMonitorOf(this.cluster).batchSize(this.left)));
  }

  private get left(): number {
    const { job, store } = this.context;
    const { items, done, faults } = store.counts(job.id);
    return items - done - faults - this.store.progress.skipped.znodes;
  }

  /** Runs requests on a member that has the leader's state, and retries them after a lost connection. */
  readonly synced = <T>(work: (client: ZooKeeperClient) => Promise<T>): Promise<T> => {
    const { cluster, context } = this;
    requireAllowed(cluster, 'prepare');
    // A stop must wait for the connection if there is a child to restore.
    const givesUp = (): boolean => context.cancelled() && this.store.progress.partial === null;
    return withReconnectRetry(cluster, givesUp, async (client) => {
      await client.sync(context.job.path);
      // A new session may connect to a replaced cluster, so wait for a reply before checking that.
      await roundTrip(client);
      await lineageOf(cluster.id).requireSameSince(context.job.at, 'The plan');
      return work(client);
    });
  };

  /** `stats` and `values` only check znodes. `deletes` also waits for the rate of writes, so that `send` can follow at once. */
  async *batches(
    seqs: readonly number[],
    purpose: 'stats' | 'values' | 'deletes',
  ): AsyncGenerator<ReadItem[]> {
    const { cluster } = this;
    const hasValues = purpose === 'values' || (purpose === 'deletes' && this.journal.keepsImages);
    for (let from = 0; from < seqs.length;) {
      const next = this.store.items(seqs.slice(from, from + (await this.batchZnodes())));
      const sizes = next.map(({ args }) => ({ bytes: hasValues ? (args.reads ?? 0) : 0 }));
      const items = next.slice(0, countWithin(sizes, batchValueBytes));
      from += items.length;
      if (purpose === 'deletes') await pacesOf(cluster).writes.wait(items.length * deleteCost);
      else await pacesOf(cluster).scans.wait(items.length * (hasValues ? 2 : 1));
      const states = await this.synced(async (client) => {
        if (purpose === 'deletes') await this.keeper.keep(client, this.reader, items);
        return this.reader.readToDelete(client, items, hasValues ? 'images' : 'stats');
      });
      yield items.map((item, at) => ({ item, now: states[at]! }));
    }
  }

  async read(...request: Parameters<CleanupWriter['batches']>): Promise<ReadItem[]> {
    const reads: ReadItem[] = [];
    for await (const batch of this.batches(...request)) reads.push(...batch);
    return reads;
  }

  /** Deletes the znodes in one transaction. Those that no longer exist count as done. */
  async send(reads: readonly ReadItem[]): Promise<FailedDelete | null> {
    const { cluster, context, journal, store } = this;
    const sending = reads.flatMap(({ item, now }) =>
      now === null ? [] : { item, before: imageWithKind(item, now) },
    );
    const items = sending.map(({ item }) => item);
    requireStillPermitted(context, items.map(outlineOf));
    if (items.length > 0) {
      const client = clusterSession(cluster).use();
      store.update({ sending: items.map(({ seq }) => seq) });
      journal.begin(sending);
      const { value, zxid } = await loadMonitorOf(cluster)
        .timeWrite(items.length, () =>
          client.tryMulti(
            items.map(({ path, args }) => ({ op: 'delete', path, version: args.version ?? 0 })),
          ),
        )
        .catch((error: unknown) => this.lose(error));
      this.losses = 0;
      const failed = failureOf(value);
      if (failed !== null) {
        this.forget(items);
        return { item: items[failed.index]!, code: failed.name };
      }
      const place = { session: client.status.sessionId, zxid };
      journal.settle(sending.map(({ item, before }) => ({ ...resultOf(item, 'sent'), before, place })));
    }
    this.settleDone(reads.map(({ item }) => item));
    return null;
  }

  private lose(error: unknown): never {
    if (!isConnectionFault(error) || (this.losses += 1) >= lossesMax) throw error;
    // Members close the connection if their jute.maxbuffer is lower than the console assumes.
    if (this.losses >= 2) this.requestBytesMax = alwaysAcceptedBytes;
    throw new LostTransaction();
  }

  /** Settles a transaction whose reply was lost, in this run or an earlier one. It was applied if none of its znodes is left. */
  async settleLost(): Promise<void> {
    const { sending } = this.store.progress;
    const reads = await this.read(sending.length > 0 ? sending : this.sentByEarlierRelease(), 'stats');
    const items = reads.map(({ item }) => item);
    if (items.length === 0) return;
    if (reads.some(mayBePlanned)) return this.forget(items);
    this.losses = 0;
    this.journal.settle(items.map((item) => ({ ...resultOf(item, 'stood'), wasSent: true })));
    this.settleDone(items);
  }

  /** Earlier releases noted a transaction only in the journal. */
  private sentByEarlierRelease(): number[] {
    const open = journalSafely((journal) => journal.openItems(this.context.job.id)) ?? [];
    const paths = new Set(open.filter(({ kind }) => kind === 'delete').map(({ path }) => path));
    return this.store.pendingAfter(-1).flatMap(({ seq, path }) => (paths.has(path) ? seq : []));
  }

  /** Removes the journal entries of a transaction that changed nothing. */
  private forget(items: readonly JobItem[]): void {
    this.journal.settle(items.map((item) => resultOf(item, 'gone')));
    this.store.update({ sending: [] });
  }

  private settleDone(items: readonly JobItem[]): void {
    this.store.update({ sending: [] }, [{ seqs: items.map(({ seq }) => seq), state: 'done' }]);
    meter().jobItems(this.context.job.cluster, items.length, 0);
  }
}
