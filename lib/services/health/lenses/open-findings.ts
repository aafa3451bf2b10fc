import { uncheckedMs } from './unchecked-time';
import { localize } from '@/lib/i18n/localize';
import type { Finding, LocalizedText } from '@/lib/lenses/lens';
import type { ReadReport } from '@/lib/lenses/read-report';
import { whySkippedIn } from '@/lib/lenses/skipped-checks';
import { affects, type Unread } from '@/lib/lenses/unread';
import { unreadClause } from '@/lib/lenses/unread-notes';

/**
 * Follows the findings of one root from reading to reading. A finding ends only if a reading shows that: each of its
 * sources that was read while it was open is still read, and its check was not skipped. Otherwise it stays open as
 * unchecked, for a day. Pure.
 */

/** A requested scan can follow a round at once, and must not confirm a transient finding. */
const briefMs = 3_000;

export interface SeenFinding extends Omit<Finding, 'since'> {
  /** When it began, according to the znodes, or else when it appeared between two rounds. */
  readonly since: number | null;
  /** When the console first found it. */
  readonly seen: number;
  readonly unchecked: { readonly since: number; readonly why: LocalizedText } | null;
}

interface Open {
  /** As the last reading that had it showed it. */
  finding: Finding;
  readonly seen: number;
  /** It was not there at the first reading. */
  readonly isNew: boolean;
  /** The start of the finding of the same subject that it replaced. */
  readonly inherited: number | null;
  isConfirmed: boolean;
  /** Its sources that became unread, and the finding as it was before. */
  doubt: { readonly finding: Finding; readonly unread: readonly Unread[] } | null;
  uncheckedSince: number | null;
}

/** Returns the unread znodes that still hide a part of what `earlier` hid. */
function stillUnread(earlier: readonly Unread[], now: ReadonlyMap<string, Unread>): Unread[] {
  const same = earlier.flatMap(({ path }) => now.get(path) ?? []);
  if (same.length > 0 || earlier.length === 0) return same;
  const isAffected = affects(earlier.map(({ path }) => path));
  return [...now.values()].filter(({ path }) => isAffected(path));
}

export class OpenFindings {
  private readonly open = new Map<string, Open>();
  /** At the last reading. Null before the first one. */
  private unread: ReadonlyMap<string, Unread> | null = null;

  constructor(private readonly root: string) {}

  /** Leaves out a transient finding that has only just appeared. */
  read({ facts, findings, skipped, unread, serving }: ReadReport, now: number): SeenFinding[] {
    if (facts.length === 0) {
      const notes = findings.map((note) => ({ ...note, seen: now, unchecked: null }));
      return [...this.fail(unreadClause(this.root, unread), now), ...notes];
    }
    const before = this.unread;
    this.unread = new Map(unread.map((one) => [one.path, one]));
    const added = unread.filter(({ path }) => before?.has(path) !== true);
    for (const open of this.open.values()) this.updateDoubt(open, added, this.unread);
    const current = new Map(findings.map(({ kind, is }) => [kind, is.en]));
    this.handOver(findings, current);
    const found = findings.flatMap((finding) => this.confirm(finding, now, before !== null) ?? []);
    const whySkipped = whySkippedIn(skipped);
    const unchecked = [...this.open].flatMap(([kind, open]) => {
      const { isDown, subject } = open.finding;
      if (isDown === true && subject?.isApplication === true && serving?.has(subject.name) === true)
        open.doubt = null;
      const { doubt } = open;
      const why = doubt && unreadClause(this.root, doubt.unread);
      if (!current.has(kind))
        return (
          this.keep(open, doubt?.finding ?? open.finding, why ?? whySkipped(subject?.name, kind), now) ?? []
        );
      // The finding may now name other znodes than those that became unread.
      if (doubt !== null && doubt.finding.is.en !== current.get(kind))
        return this.unchecked(open, doubt.finding, why, now) ?? [];
      open.uncheckedSince = null;
      return [];
    });
    return [...found, ...unchecked];
  }

  /** The root could not be read at all. */
  fail(why: LocalizedText, now: number): SeenFinding[] {
    return [...this.open.values()].flatMap((open) => this.keep(open, open.finding, why, now) ?? []);
  }

  private updateDoubt(open: Open, added: readonly Unread[], all: ReadonlyMap<string, Unread>): void {
    const kept = stillUnread(open.doubt?.unread ?? [], all);
    const finding = kept.length > 0 ? open.doubt!.finding : open.finding;
    const isAffected = affects(open.finding.from);
    const unread = [...new Set([...kept, ...added.filter(({ path }) => isAffected(path))])];
    open.doubt = unread.length === 0 ? null : { finding, unread };
  }

  /** A subject whose finding changes its kind still has the same problem, without a pause and with the same start. */
  private handOver(findings: readonly Finding[], current: ReadonlyMap<string, string>): void {
    const ending = new Map<string, Open>();
    for (const [kind, open] of this.open) {
      const { subject, tone } = open.finding;
      if (subject === undefined || tone === 'note' || current.has(kind)) continue;
      if (open.isConfirmed && !ending.has(subject.name)) ending.set(subject.name, open);
    }
    for (const finding of findings) {
      const earlier = finding.subject && ending.get(finding.subject.name);
      if (earlier === undefined || finding.tone === 'note' || this.open.has(finding.kind)) continue;
      const inherited = this.seenOf(earlier, earlier.finding).since;
      this.open.set(finding.kind, { ...earlier, finding, inherited, doubt: null, uncheckedSince: null });
    }
  }

  private confirm(finding: Finding, now: number, isNew: boolean): SeenFinding | null {
    const open = this.open.getOrInsert(finding.kind, {
      finding,
      seen: now,
      isNew,
      inherited: null,
      isConfirmed: false,
      doubt: null,
      uncheckedSince: null,
    });
    open.finding = finding;
    open.isConfirmed ||= finding.isBrief !== true || now < open.seen || now - open.seen >= briefMs;
    return open.isConfirmed ? this.seenOf(open, finding) : null;
  }

  /** Keeps a finding that this reading did not show, if there is a reason why it could not. */
  private keep(open: Open, finding: Finding, why: LocalizedText | null, now: number): SeenFinding | null {
    const kept = this.unchecked(open, finding, why, now);
    if (kept === null) this.open.delete(finding.kind);
    return kept;
  }

  private unchecked(
    open: Open,
    finding: Finding,
    why: LocalizedText | null,
    now: number,
  ): SeenFinding | null {
    const since = Math.min(now, open.uncheckedSince ?? now);
    const isOver = now - since >= uncheckedMs;
    open.uncheckedSince = isOver ? null : since;
    if (isOver) open.doubt = null;
    if (why === null || !open.isConfirmed || finding.tone === 'note' || isOver) return null;
    // The earlier advice may be outdated, and its command could do harm.
    const next = localize('lenses.uncheckedNext');
    return { ...this.seenOf(open, finding), next, command: null, unchecked: { since, why } };
  }

  private seenOf({ seen, isNew, inherited }: Open, finding: Finding): SeenFinding {
    const own = finding.since ?? (isNew ? seen : null);
    return {
      ...finding,
      since: inherited === null ? own : Math.min(inherited, own ?? inherited),
      seen,
      unchecked: null,
    };
  }
}
