import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Shown, ShownChange, ShownGap } from './rows';
import type { TrueChange } from './writes';

/**
 * Compares what a watch shows with the truth, path by path. A row with a new value identifies its change. Between two
 * such rows, the rows and their merged counts must add up to the true changes.
 */

export interface Subject {
  readonly filter: WatchFilter;
  /** Whether the watch was active for this change. It may also show the others. */
  readonly isDue: (change: TrueChange) => boolean;
  /** Whether nothing failed at the time. A gap then only covers the znodes that came and went within it. */
  readonly isCalm: (change: TrueChange) => boolean;
  /** A one-time watch fires once for any number of changes, so a merged deletion can only give a lower bound. */
  readonly isOneTime: boolean;
  /** Only a recursive watch reports each step of a transaction. The others show its result for each znode. */
  readonly countsSteps: boolean;
}

export interface Verdict {
  readonly faults: string[];
  /** The changes that have their own row. */
  readonly own: Set<TrueChange>;
}

const rowText = ({ kind, old, value, merged }: ShownChange): string =>
  `${kind} ${old ?? '-'}→${value ?? '-'}${merged > 0 ? ` +${merged}` : ''}`;
const changeText = ({ kind, index, ackMs }: TrueChange): string => `${kind} v${index} at ${ackMs}`;

const isDuring = ({ sentMs, ackMs }: TrueChange, { from, to }: ShownGap): boolean =>
  ackMs >= (from ?? 0) && sentMs <= to;

class PathCheck {
  /** The position of the change that the last row with a new value has shown. */
  private at = -1;
  /** The deletions since that row. */
  private deletions: ShownChange[] = [];

  constructor(
    private readonly subject: Subject,
    private readonly truth: readonly TrueChange[],
    private readonly rows: readonly ShownChange[],
    private readonly gaps: readonly ShownGap[],
    private readonly verdict: Verdict,
  ) {}

  run(): void {
    for (const row of this.rows) {
      if (!watchCovers(this.subject.filter, row)) this.fault('invented', `${rowText(row)} is not watched`);
      else if (row.kind === 'delete') this.deletions.push(row);
      else this.checkWrite(row);
    }
    this.checkUpTo(this.truth.length - 1, null);
    this.checkLastState();
  }

  private fault(kind: string, text: string): void {
    const from = Math.max(0, this.at - 1);
    const near = this.truth.slice(from, from + 12).map(changeText);
    const row = this.rows.findIndex(({ value }) => value === this.truth[this.at]?.value);
    const shown = this.rows.slice(Math.max(0, row), row + 7).map(rowText);
    const gaps = this.gaps
      .slice(-4)
      .map(({ path: at, from: since, to, missed }) => `${at} ${since}..${to} +${missed}`);
    const { path } = (this.truth[0] ?? this.rows[0])!;
    this.verdict.faults.push(
      `${kind}: ${path}: ${text}. True: ${near.join(', ')}. Shown: ${shown.join(', ')}. Gaps: ${gaps.join(', ')}`,
    );
  }

  private positionOf(value: string | undefined): number {
    return this.truth.findIndex((change) => change.value === value);
  }

  /** Whether its own transaction has undone it, so that no client could ever read it. */
  private isStep(change: TrueChange): boolean {
    const { kind, life, index, zxid } = change;
    const together = this.truth.filter((one) => one.zxid === zxid && one.life === life);
    if (this.subject.countsSteps) return false;
    return kind === 'delete' ? together[0]!.kind === 'create' : together.at(-1)!.index > index;
  }

  private isRequired(change: TrueChange): boolean {
    return watchCovers(this.subject.filter, change) && this.subject.isDue(change) && !this.isStep(change);
  }

  private isShown(value: string | null): boolean {
    return this.rows.some((row) => row.value === value || row.old === value);
  }

  private isInGap(change: TrueChange): boolean {
    const life = this.truth.filter((one) => one.life === change.life);
    const isUnseen = life.at(-1)!.kind === 'delete' && !life.some(({ value }) => this.isShown(value));
    return this.gaps.some(
      (gap) =>
        isDuring(change, gap) &&
        (gap.missed > 0 ? isUnseen && gap.path !== change.path : isUnseen || !this.subject.isCalm(change)),
    );
  }

  /** Whether the console may lack the state before this change. */
  private isUnknown(change: TrueChange): boolean {
    const isUncompared = (gap: ShownGap): boolean =>
      !gap.compared && gap.missed === 0 && isDuring(change, gap);
    return !this.subject.isDue(change) || this.gaps.some(isUncompared);
  }

  private checkWrite(row: ShownChange): void {
    const at = this.positionOf(row.value);
    const change = this.truth[at];
    if (change === undefined) return this.fault('invented', rowText(row));
    if (at <= this.at) return this.fault('duplicated', `${rowText(row)} is repeated or out of order`);
    const creation = this.truth.findIndex(({ index }) => index === change.life);
    const source = row.kind === 'create' ? this.truth[creation]! : change;
    if (source.kind !== row.kind || (row.kind === 'create' && creation <= this.at))
      this.fault('invented', `${rowText(row)} has the wrong kind`);
    if (row.zxid !== formatZxid(source.zxid)) this.fault('wrong zxid', `${rowText(row)} has ${row.zxid}`);
    if (row.kind === 'set') {
      const old = this.positionOf(row.old);
      const skipped = this.truth.slice(old + 1, at).filter((one) => !this.isStep(one));
      const isRight = old < at && old >= Math.max(creation, this.at) && skipped.length <= row.merged;
      const mayLack = this.truth.slice(this.at + 1, at + 1).some((one) => this.isUnknown(one));
      if (row.old === undefined ? !mayLack : !isRight) this.fault('wrong old value', rowText(row));
    }
    this.verdict.own.add(source);
    this.checkUpTo(at, row);
    this.at = at;
    this.deletions = [];
  }

  /** Checks the rows since the last known position. */
  private checkUpTo(end: number, last: ShownChange | null): void {
    const changes = this.truth.slice(this.at + 1, end + 1);
    const rows = [...this.deletions, ...(last === null ? [] : [last])];
    let left = changes;
    for (const row of this.deletions) left = this.checkDeletion(row, left);
    const counted = rows.reduce((sum, { merged }) => sum + 1 + merged, 0);
    if (counted > changes.length) this.fault('invented', `${counted} changes instead of ${changes.length}`);
    const needed = changes.filter((change) => this.isRequired(change) && !this.isInGap(change));
    const isLowerBound = this.subject.isOneTime && this.deletions.some(({ merged }) => merged > 0);
    if (counted < needed.length && !isLowerBound)
      this.fault('missing', `${counted} changes instead of ${needed.length}`);
  }

  /** Returns the changes after the earliest deletion that the row can mean. */
  private checkDeletion(row: ShownChange, changes: readonly TrueChange[]): TrueChange[] {
    const old = this.truth[this.positionOf(row.old)];
    const at = changes.findIndex(({ kind, life }) => kind === 'delete' && life === (old?.life ?? life));
    if (at < 0) {
      this.fault('invented', rowText(row));
      return [];
    }
    this.verdict.own.add(changes[at]!);
    if (row.old === undefined) {
      if (row.merged === 0 && !changes.some((one) => this.isUnknown(one)))
        this.fault('wrong old value', rowText(row));
    } else {
      const skipped = this.truth.filter(
        ({ index }) => index > (old?.index ?? -1) && index < changes[at]!.index,
      );
      const isMarked =
        row.merged > 0 ||
        skipped.every((one) => this.isInGap(one) || this.isStep(one) || !this.subject.isDue(one));
      if (!isMarked || this.positionOf(row.old) < Math.max(0, this.at))
        this.fault('wrong old value', rowText(row));
    }
    return changes.slice(at + 1);
  }

  /** Merged rows and compared gaps still lead to the present state. */
  private checkLastState(): void {
    const last = this.truth.findLast((change) => watchCovers(this.subject.filter, change));
    if (last === undefined || this.isUnknown(last)) return;
    const row = this.rows.at(-1);
    if (last.kind !== 'delete') {
      if (row?.kind === 'delete' || this.at < this.truth.indexOf(last))
        this.fault('missing', `the net change ${changeText(last)}`);
      return;
    }
    const existed = this.truth.findLast((change) => this.isUnknown(change));
    const isListed =
      row === undefined
        ? existed !== undefined && existed.kind !== 'delete' && !this.isInGap(existed)
        : row.kind !== 'delete';
    if (isListed) this.fault('missing', `the net change ${changeText(last)}`);
  }
}

export function check(subject: Subject, truth: readonly TrueChange[], shown: Shown): Verdict {
  const verdict: Verdict = { faults: [], own: new Set() };
  for (const path of new Set([...truth, ...shown.changes].map((change) => change.path))) {
    const isOwn = (change: { readonly path: string }): boolean => change.path === path;
    const gaps = shown.gaps.filter((gap) => isWithin(path, gap.path));
    new PathCheck(subject, truth.filter(isOwn), shown.changes.filter(isOwn), gaps, verdict).run();
  }
  for (const parent of new Set(shown.gaps.map(({ path }) => path))) {
    const counted = shown.gaps.reduce((sum, { path, missed }) => sum + (path === parent ? missed : 0), 0);
    const { length } = truth.filter(
      (change) => change.kind !== 'set' && parentPath(change.path) === parent && !verdict.own.has(change),
    );
    if (counted > length) verdict.faults.push(`invented: ${parent}: ${counted} missed children of ${length}`);
  }
  return verdict;
}
