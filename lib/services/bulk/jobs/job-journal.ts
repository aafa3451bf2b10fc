import 'server-only';
import { keptJobBytesMax, type NodeImage } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import { clock } from '@/lib/config/clock';
import { aclOf } from '@/lib/protocol/acl';
import { journal, journalFirst, journalOutcome, journalSafely } from '@/lib/services/core/journal/journal';
import { intendedOf } from '@/lib/services/core/journal/image';
import {
  imageFingerprint,
  outcomeOf,
  type Outcome,
  type SentChange,
} from '@/lib/services/core/journal/outcome-of';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import type { AppliedEntries, NewChange, Settled } from '@/lib/services/core/journal/entry-writer';
import type { AppliedItem, PendingItem } from './apply';
import type { JobItem } from './job-items';
import type { JobRecord } from './job-store';

/**
 * The journal entries for the znodes of one job. Each entry is opened with the znode's current state before its chunk
 * is sent, and settled by the reply. If the reply is lost or the console stops, the next read of the znode settles it,
 * so the previous state is always kept.
 */

type ItemKey = Pick<JobItem, 'cluster' | 'op' | 'path'>;

const keyOf = ({ cluster, op, path }: ItemKey) => `${cluster}\n${op}\n${path}`;

type Kept = JobView['undo']['kept'];

const withoutValue = (image: NodeImage | null): NodeImage | null =>
  image === null || image.data === null ? image : { ...image, data: null, dataOmitted: 'tooLarge' };

/** An unsettled entry, with the marks that identify the znode's previous state. */
interface OpenEntry {
  readonly id: number;
  readonly before: SentChange['before'];
}

const outcomes = { notApplied: 'failed', unclear: 'unknown' } as const;

function lostOutcome({ item, before: now }: AppliedItem, { before }: OpenEntry): Outcome {
  const { op, path, args, data } = item;
  // The value of a copy is only read when it runs.
  if (now === null || (args.source !== undefined && op !== 'delete'))
    return { found: 'unclear', why: 'hidden', node: null };
  const intended = intendedOf(data ?? null, args.acl === undefined ? null : aclOf(args.acl));
  return outcomeOf({ kind: op, path, before, intended }, { nodes: [{ path, image: now }], births: null });
}

export class JobJournal {
  /** Entries whose outcome is unknown, by item. */
  private readonly open = new Map<string, OpenEntry>();
  /** Items whose entry the last `begin` opened. */
  private sent = new Set<string>();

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
    for (const { id, cluster, kind, path, before } of unsettled)
      this.open.set(keyOf({ cluster, op: kind as JobItem['op'], path }), { id, before });
  }

  wasSent(item: JobItem): boolean {
    return this.open.has(keyOf(item));
  }

  /** Opens the entries of a chunk. They replace those of an earlier attempt that did not apply these items. */
  begin(sending: readonly PendingItem[]): void {
    if (this.kept === 'nothing') return;
    const keys = sending.map(({ item }) => keyOf(item));
    const stale = keys.map((key) => this.open.get(key)?.id).filter((id) => id !== undefined);
    for (const key of keys) this.open.delete(key);
    this.sent = new Set(keys);
    const entries = sending.map(({ item, before }) => this.entryOf(item, { before }));
    const ids = journalFirst((journal) => {
      journal.drop(stale);
      return journal.addAll(entries);
    });
    ids.forEach((id, index) =>
      this.open.set(keys[index]!, { id, before: imageFingerprint(sending[index]!.before) }),
    );
  }

  settle(results: readonly AppliedItem[]): void {
    if (this.kept === 'nothing') return;
    const settled: Settled[] = [];
    const applied = new Map<JournaledWrite, AppliedEntries['entries'][number][]>();
    const dropped: number[] = [];
    const added: NewChange[] = [];
    for (const result of results) {
      const key = keyOf(result.item);
      const open = this.open.get(key);
      this.open.delete(key);
      if (open !== undefined && result.how === 'gone') dropped.push(open.id);
      else if (open !== undefined && result.place !== undefined && result.fault === null) {
        if (!applied.has(result.place)) applied.set(result.place, []);
        applied.get(result.place)!.push({ id: open.id, after: this.imageOf(result.after) });
      } else if (open !== undefined)
        settled.push({ id: open.id, ...this.settlementOf(result, this.sent.has(key) ? null : open) });
      else if (result.fault !== null || result.how === 'sent')
        added.push(this.entryOf(result.item, { ...result, ...this.settlementOf(result, null) }));
    }
    this.sent.clear();
    journalOutcome((journal) => {
      journal.settleApplied([...applied].map(([sent, entries]) => ({ sent, entries })));
      journal.settleAll(settled);
      journal.drop(dropped);
      if (added.length > 0) journal.addAll(added);
    });
  }

  /** `lost` is the entry of an attempt whose reply was lost. A failed retry does not prove that this attempt failed. */
  private settlementOf(result: AppliedItem, lost: OpenEntry | null): Omit<Settled, 'id'> {
    const { item, fault, after, place } = result;
    if (fault === null) return { outcome: 'done', after: this.imageOf(after), sent: place };
    const { code, message } = fault;
    if (result.how === 'sent')
      return { outcome: 'done', code, message, dropsBefore: true, after: this.imageOf(after), sent: place };
    const now = lost === null ? null : lostOutcome(result, lost);
    if (now === null) return { outcome: 'failed', code, message };
    if (now.found !== 'applied') return { outcome: outcomes[now.found], code, message };
    return { outcome: 'done', after: item.op === 'delete' ? null : this.imageOf(now.node?.image ?? null) };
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
