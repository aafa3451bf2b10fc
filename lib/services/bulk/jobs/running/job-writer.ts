import 'server-only';
import { setImmediate } from 'node:timers/promises';
import type { ClusterSettings } from '@/lib/config/settings';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { withoutSync } from '@/lib/services/core/databases/journal-database';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { meter } from '@/lib/services/core/meter/meter';
import type { AppliedItem, PendingItem } from '../items/apply';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { ItemSender } from './item-sender';
import type { JobItem } from '../items/item';
import { JobJournal } from './job-journal';
import type { JobRecord, JobStore } from '../store/job-store';
import { hasNewerValue, liveSourcesOf, mayHaveOtherAcl } from './live-sources';
import { StateReader, type WantedValue } from './state-reader';

/** A job's access to its clusters, and its record of each transaction: noted before it is sent, and settled before the next. */

export interface RunContext {
  /** It is replaced when the run adds items. */
  job: JobRecord;
  readonly store: JobStore;
  readonly clusterOf: (id: string) => ClusterSettings;
  readonly cancelled: () => boolean;
  /** The items whose values may leave their masks, because that was confirmed for this run. */
  readonly unmasking?: ReadonlySet<number>;
}

/** Both keep what they learn about a cluster during the run. */
export interface Link {
  readonly reader: StateReader;
  readonly sender: ItemSender;
}

export class JobWriter {
  readonly journal: JobJournal;
  private readonly links = new Map<string, Link>();
  /** The copies whose sources had a newer value when they were last read. */
  private readonly newer = new WeakSet<JobItem>();

  constructor(
    readonly context: RunContext,
    private readonly onSettled: (results: readonly AppliedItem[]) => void = () => undefined,
  ) {
    this.journal = new JobJournal(context.job);
  }

  linkTo(cluster: ClusterSettings): Link {
    return this.links.getOrInsertComputed(cluster.id, () => ({
      reader: new StateReader(cluster),
      sender: new ItemSender(cluster),
    }));
  }

  /** Reads the other halves of pairs. `writtenTo` is the cluster of the items, whose rate of writes covers its reads. */
  async readPaired(
    id: string,
    wanted: readonly WantedValue[],
    writtenTo: string,
    parts: 'values' | 'acls' | 'both' = 'values',
  ) {
    const { clusterOf, cancelled } = this.context;
    const cluster = clusterOf(id);
    const { reader } = this.linkTo(cluster);
    if (id !== writtenTo) await pacesOf(cluster).scans.wait(wanted.length, cancelled);
    return withReconnectRetry(cluster, cancelled, async (client) => {
      if (id !== writtenTo) await client.sync(wanted[0]!.path);
      const paths = wanted.map(({ path }) => path);
      return parts === 'values'
        ? reader.readValues(client, wanted)
        : reader.read(client, paths, parts === 'both');
    });
  }

  /** A job copies from one cluster. */
  async readSources(items: readonly JobItem[]): Promise<(ImageParts | null)[]> {
    const copies = items.filter(({ args }) => args.source !== undefined);
    if (copies.length === 0) return [];
    const wanted = copies.map(({ args }) => ({ path: args.source!.path, bytes: args.reads }));
    const { cluster, aversion } = copies[0]!.args.source!;
    // Plans of earlier releases lack the version of the ACL.
    const values = await this.readPaired(
      cluster,
      wanted,
      copies[0]!.cluster,
      aversion === undefined ? 'both' : 'values',
    );
    if (liveSourcesOf(this.context.job) !== undefined) {
      await this.addAcls(copies, values);
      for (const [at, item] of copies.entries()) if (hasNewerValue(item, values[at]!)) this.newer.add(item);
    }
    let next = 0;
    return items.map(({ args }) => (args.source === undefined ? null : values[next++]!));
  }

  /** Reads the ACLs that may differ from the plan. One counts only if the value was read under it. */
  private async addAcls(copies: readonly JobItem[], values: (ImageParts | null)[]): Promise<void> {
    const doubtful = copies.flatMap((item, at) =>
      mayHaveOtherAcl(item, values[at]!) ? { at, path: item.args.source!.path, bytes: undefined } : [],
    );
    if (doubtful.length === 0) return;
    const { cluster, args } = copies[0]!;

    const states = await this.readPaired(args.source!.cluster, doubtful, cluster, 'acls');
    for (const [index, { at }] of doubtful.entries()) {
      const read = values[at]!;
      const now = states[index] ?? null;
      const isSame = now?.stat?.czxid === read.stat!.czxid && now.stat.aversion === read.stat!.aversion;
      values[at] = now && { ...read, acl: isSame ? now.acl : null };
    }
  }

  /** Only this waits for the disk. If the power fails before the next one, the transaction is settled again. */
  begin(sending: readonly PendingItem[]): void {
    const { job, store } = this.context;
    const sent = {
      seqs: sending.map(({ item }) => item.seq),
      isOneTransaction: sending[0]!.item.op !== 'acl',
    };
    if (job.facts.undo.kept === 'nothing') return store.noteSent(job.id, sent);
    withoutSync(() => store.noteSent(job.id, sent));
    try {
      this.journal.begin(sending);
    } catch (error) {
      tryWrite(() => store.items.settle(job.id, []));
      throw error;
    }
  }

  /** Other requests need several turns of the event loop, so each turn has only one of the large writes. */
  async settle(results: readonly AppliedItem[]): Promise<void> {
    if (results.length === 0) return;
    const { job, store } = this.context;
    await setImmediate();
    withoutSync(() => this.journal.settle(results));
    await setImmediate();
    const settled = results.filter(({ how }) => how !== 'unsent');
    const outcomes = settled.map(({ item, fault, how }) => ({
      seq: item.seq,
      fault,
      isSkipped: how === 'skipped',
    }));
    withoutSync(() => {
      store.items.settle(job.id, outcomes);
      this.countSources(settled);
    });
    const failed = settled.filter(({ fault }) => fault !== null).length;
    meter().jobItems(results[0]!.item.cluster, settled.length - failed, failed);
    this.onSettled(settled);
  }

  private countSources(settled: readonly AppliedItem[]): void {
    const { context } = this;
    const counts = context.job.facts.liveSources;
    const changed = settled.filter(
      ({ item, fault, how }) => fault === null && how !== 'skipped' && this.newer.has(item),
    ).length;
    const gone = settled.filter(({ how }) => how === 'skipped').length;
    if (counts === undefined || changed + gone === 0) return;
    const liveSources = { changed: counts.changed + changed, gone: counts.gone + gone };
    context.job = { ...context.job, facts: { ...context.job.facts, liveSources } };
    context.store.noteLiveSources(context.job.id, liveSources);
  }
}
