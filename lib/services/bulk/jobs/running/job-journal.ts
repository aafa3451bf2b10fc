import 'server-only';
import { keptJobBytesMax, type NodeImage } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import { clock } from '@/lib/config/clock';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { writeAuditLine } from '@/lib/services/core/audit/note';
import { journal, journalFirst, journalOutcome, journalSafely } from '@/lib/services/core/journal/journal';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import type { AppliedEntries, NewChange, Settled } from '@/lib/services/core/journal/entry-writer';
import type { AppliedItem, PendingItem } from '../items/apply';
import type { JobItem } from '../items/item';
import type { JobRecord } from '../store/job-store';

/**
 * The journal entries for the znodes of one job. Each entry is opened with the znode's current state before its
 * transaction is sent, so the previous state is kept even if the reply is lost or the console stops.
 */

type ItemKey = Pick<JobItem, 'cluster' | 'op' | 'path'>;

const keyOf = ({ cluster, op, path }: ItemKey) => `${cluster}\n${op}\n${path}`;

type Kept = JobView['undo']['kept'];

const withoutValue = (image: NodeImage | null): NodeImage | null =>
  image === null || image.data === null ? image : { ...image, data: null, dataOmitted: 'tooLarge' };

export class JobJournal {
  /** The ids of the entries whose outcome is unknown, by item. */
  private readonly open = new Map<string, number>();

  get keepsImages(): boolean {
    return this.kept === 'all' || this.kept === 'versions';
  }

  async reserve(): Promise<void> {
    const { id, facts } = this.job;
    const { bytes } = facts.undo;
    // Plans of earlier releases also count values that are not stored.
    if (bytes <= keptJobBytesMax) await journal().reserve(id, bytes);
  }

  private readonly kept: Kept;

  constructor(private readonly job: JobRecord) {
    this.kept = job.facts.undo.kept;
    const unsettled = journalSafely((journal) => journal.openItems(job.id)) ?? [];
    for (const { id, cluster, kind, path } of unsettled)
      this.open.set(keyOf({ cluster, op: kind as JobItem['op'], path }), id);
  }

  /** Opens the entries of a transaction. They replace those of an earlier attempt that did not apply these items. */
  begin(sending: readonly PendingItem[]): void {
    if (this.kept === 'nothing') return;
    const keys = sending.map(({ item }) => keyOf(item));
    const stale = keys.map((key) => this.open.get(key)).filter((id) => id !== undefined);
    for (const key of keys) this.open.delete(key);
    const entries = sending.map(({ item, before }) => this.entryOf(item, { before }));
    const ids = journalFirst((journal) => {
      journal.drop(stale);
      return journal.addAll(entries);
    });
    ids.forEach((id, index) => this.open.set(keys[index]!, id));
  }

  /** The audit log has its own list, because it outlives the journal's entries, and a very large job has none. */
  private auditWrites(results: readonly AppliedItem[]): void {
    const written = results.filter(({ how, wasSent }) => how === 'sent' || wasSent === true);
    for (const [cluster, some] of Map.groupBy(written, ({ item }) => item.cluster)) {
      const paths = some.map(({ item }) => item.path);
      writeAuditLine({ job: this.job.id, cluster, paths, root: commonAncestorOf(paths) });
    }
  }

  settle(results: readonly AppliedItem[]): void {
    this.auditWrites(results);
    if (this.kept === 'nothing') return;
    const settled: Settled[] = [];
    const applied = new Map<JournaledWrite, AppliedEntries['entries'][number][]>();
    const dropped: number[] = [];
    const added: NewChange[] = [];
    for (const result of results) {
      const { item, how, fault, place } = result;
      const key = keyOf(item);
      const id = this.open.get(key);
      this.open.delete(key);
      if (id === undefined) {
        if (fault !== null || how === 'sent')
          added.push(this.entryOf(item, { ...result, ...this.settlementOf(result) }));
      } else if (how === 'gone' || how === 'unsent') dropped.push(id);
      else if (place !== undefined && fault === null) {
        applied.getOrInsert(place, []).push({ id, after: this.imageOf(result.after) });
      } else settled.push({ id, ...this.settlementOf(result) });
    }
    journalOutcome((journal) => {
      journal.settleApplied([...applied].map(([sent, entries]) => ({ sent, entries })));
      journal.settleAll(settled);
      journal.drop(dropped);
      if (added.length > 0) journal.addAll(added);
    });
  }

  private settlementOf({ how, fault, after, place }: AppliedItem): Omit<Settled, 'id'> {
    if (fault === null) return { outcome: 'done', after: this.imageOf(after), sent: place };
    if (how === 'sent')
      return { outcome: 'done', ...fault, dropsBefore: true, after: this.imageOf(after), sent: place };
    return { outcome: how === 'unknown' ? 'unknown' : 'failed', ...fault };
  }

  private imageOf(image: NodeImage | null): NodeImage | null {
    if (!this.keepsImages) return null;
    return this.kept === 'all' ? image : withoutValue(image);
  }

  private entryOf(
    item: JobItem,
    more: Pick<NewChange, 'before'> & Partial<Pick<NewChange, 'after' | 'outcome' | 'code' | 'message'>>,
  ): NewChange {
    const { before, after = null, outcome, code, message } = more;
    return {
      cluster: item.cluster,
      at: clock.now(),
      path: item.path,
      kind: item.op,
      job: this.job.id,
      undoes: item.args.undoes,
      actor: this.job.actor ?? { address: null, name: null, reason: null },
      before: this.imageOf(before),
      after: this.imageOf(after),
      outcome,
      code,
      message,
    };
  }
}
