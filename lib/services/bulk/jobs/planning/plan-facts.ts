import { certaintyOf, type Doubt } from '@/lib/api/certainty';
import type { IrreversibleReason, PlanSkipReason } from '@/lib/api/job-reasons';
import { jobListedMax } from '@/lib/api/jobs';
import type { Encoding } from '@/lib/base/encodings';
import type { Lack } from '@/lib/data/values/encode-text';
import { isWithin } from '@/lib/protocol/path';
import { limitsName, quotaRoot } from '@/lib/protocol/quota';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { Findings } from '../checks/item-checks';
import { valueBytesOf, type NewItem } from '../items/item';
import type { JobFacts } from '../store/job-store';

/** Collects what a plan says about itself: its counts, and the beginnings of its lists. Pure. */

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** A job that leaves out only such znodes has done all that was asked of it. */
const intendedSkips: ReadonlySet<PlanSkipReason> = new Set([
  'ephemeral',
  'system',
  'junk',
  'link',
  'differs',
  'notCompared',
  'changedAfterMove',
]);

const list = <Entry>(entries: Entry[], entry: Entry): void =>
  void (entries.length < jobListedMax && entries.push(entry));

export class PlanFacts {
  readonly facts: Mutable<JobFacts> = {
    roots: 1,
    copy: null,
    read: 0,
    expected: null,
    ops: { create: 0, set: 0, acl: 0, delete: 0 },
    unchanged: 0,
    bytes: 0,
    ephemeralCount: 0,
    lacksAcls: false,
    ephemerals: [],
    leftCount: 0,
    left: [],
    omittedCount: 0,
    madePersistent: 0,
    counterCount: 0,
    counters: [],
    busyCount: 0,
    busy: [],
    refusedCount: 0,
    refused: [],
    quotas: [],
    lostCount: 0,
    lost: [],
    undo: { bytes: 0, isTooLarge: false, kept: 'all' },
    lockout: [],
    sample: [],
    needsApproval: false,
    approval: null,
  };

  noteEphemeral(path: string, owner: bigint): void {
    this.facts.ephemeralCount += 1;
    list(this.facts.ephemerals, { path, owner: formatSessionId(owner) });
  }

  skip(path: string, why: PlanSkipReason, lack?: Lack): void {
    const { facts } = this;
    facts.leftCount += 1;
    list(facts.left, { path, why, ...(lack && { lack }) });
    // A cleanup by age is meant to keep every child that may be in use.
    if (!intendedSkips.has(why) && facts.cleanup === undefined) facts.omittedCount = facts.omittedCount! + 1;
  }

  /** Records why the history that the plan is based on may be incomplete. */
  addDoubts(reasons: Iterable<Doubt>): void {
    this.facts.certainty = certaintyOf([...(this.facts.certainty?.reasons ?? []), ...reasons]);
  }

  /** Records a znode that an application writes constantly. */
  busy(path: string): void {
    this.facts.busyCount += 1;
    list(this.facts.busy, path);
  }

  noteKeptAcl(path: string): void {
    const total = (this.facts.keptAcls ??= { count: 0, listed: [] });
    total.count += 1;
    list(total.listed, path);
  }

  noteRecentWrite(path: string, minutes: number): void {
    const total = (this.facts.recentlyWritten ??= { count: 0, minutes, listed: [] });
    total.count += 1;
    list(total.listed, path);
  }

  noteDenied(path: string): void {
    this.facts.refusedCount += 1;
    list(this.facts.refused, path);
  }

  protected noteLosses(paths: readonly string[], why: IrreversibleReason, count = paths.length): void {
    this.facts.lostCount += count;
    for (const path of paths) list(this.facts.lost, { path, why });
  }

  noteEncoding(fact: 'encodings' | 'encodingsLeft', path: string, encoding: Encoding): void {
    const total = (this.facts[fact] ??= { count: 0, listed: [] });
    total.count += 1;
    list(total.listed, { path, encoding });
  }

  noteQuotaLeft(path: string): void {
    list((this.facts.quotasLeft ??= []), path);
  }

  protected noteItem(item: NewItem, { isDenied, lockout, loss, exceeds }: Findings, seq: number): void {
    const { facts } = this;
    const { op, path } = item;
    facts.ops[op] += 1;
    if (isDenied) this.noteDenied(path);
    if (loss !== null) this.noteLosses([path], loss);
    if (lockout.length > 0) facts.lockout = [...new Set([...facts.lockout, ...lockout])].sort();
    if (exceeds !== null) {
      const total = (facts.oversized ??= { count: 0, limit: exceeds, listed: [] });
      total.count += 1;
      list(total.listed, { path, bytes: valueBytesOf(item) });
    }
    if (isWithin(path, quotaRoot)) {
      const total = (facts.quotaChanges ??= { quotas: 0, znodes: 0 });
      total.znodes += 1;
      if (path.endsWith(limitsName)) total.quotas += 1;
    }
    this.noteRules(item, seq);
  }

  private noteRules({ path, args: { substitutions, misread } }: NewItem, seq: number): void {
    if (misread !== undefined) {
      const total = (this.facts[misread.dotenv === undefined ? 'misread' : 'unknownFormats'] ??= {
        count: 0,
        listed: [],
      });
      total.count += 1;
      list(total.listed, { path, seq });
    }
    if (substitutions !== undefined && substitutions.length > 0) {
      const total = (this.facts.substitutions ??= { count: 0, znodes: 0, listed: [] });
      total.count += substitutions.length;
      total.znodes += 1;
      list(total.listed, { path, count: substitutions.length });
    }
  }
}
