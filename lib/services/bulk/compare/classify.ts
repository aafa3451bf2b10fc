import 'server-only';
import type { ComparisonCounts, ComparisonRules, ComparisonView, UnmatchedRule } from '@/lib/api/comparisons';
import { PairScope, type SideName, type SideReach } from '@/lib/data/compare/pair-scope';
import { equal, verdictOf, withRelation, type Verdict } from '@/lib/data/compare/pair-verdict';
import { RuleUsage, type ReadExtent, type RuleProbe } from '@/lib/data/compare/rule-usage';
import { compareRules, type CompareRules, type RuleOptions } from '@/lib/data/compare/rules';
import type { Pair } from '@/lib/data/compare/store/sorted-side';
import type { ValueRelation } from '@/lib/data/compare/value-relation';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isPlainlyUndecoded } from '@/lib/data/values/undecoded';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import type { FoundList, Positions } from './found-list';
import type { ComparisonStore } from './pairs';

/** Values for the parser are collected up to these limits. The rows behind them wait too, so that all stay in order. */
const waitingRowsMax = 2_000;
const waitingBytesMax = 2 * 1_048_576;

export interface ClassifyOptions {
  readonly rules: ComparisonRules & RuleOptions;
  readonly cancelled: () => boolean;
  readonly sides: Readonly<Record<SideName, SideReach>>;
  readonly extent: ReadExtent;
  /** Whether a mask covers a path on either side, even if that side has no such znode. */
  readonly isMasked: (path: string) => boolean;
}

/** How far a comparison has come. */
export class Tally {
  readonly counts: Required<ComparisonCounts> = {
    left: 0,
    right: 0,
    different: 0,
    unread: 0,
    equal: 0,
    masked: 0,
    acls: 0,
    layout: 0,
    hiddenAcls: 0,
    undecoded: 0,
  };
  /** The parts of these counts that only masked values decide. */
  readonly ofMasked = { different: 0, equal: 0, layout: 0 };
  /** The znodes of both sides that were looked at. */
  compared = 0;
  unmatchedRules: UnmatchedRule[] = [];
  firstUndecoded: ComparisonView['firstUndecoded'];

  /** Counts a pair with a value that is compared, and would be synced, only as bytes. */
  noteUndecoded(pair: Pair, { is, in: parts, values }: Verdict, rules: CompareRules): void {
    if (is !== 'left' && values === undefined && !parts.includes('value')) return;
    // The count would say something about a masked value.
    if (pair.left?.isMasked || pair.right?.isMasked) return;
    const encodings = rules.encodingsAt(pair.path);
    const side = (['left', 'right'] as const).find((name) => {
      const node = pair[name];
      return node !== null && node.dataLength > 0 && isPlainlyUndecoded(node.data!, encodings[name]);
    });
    if (side === undefined) return;
    this.counts.undecoded += 1;
    this.firstUndecoded ??= { side, path: pair.path };
  }

  /** The counts that a user without `reveal` would get. */
  get withoutMasked(): ComparisonCounts {
    const { counts, ofMasked } = this;
    const withheld = ofMasked.different + ofMasked.equal;
    return {
      ...counts,
      different: counts.different - ofMasked.different,
      equal: counts.equal - ofMasked.equal,
      layout: counts.layout - ofMasked.layout,
      unread: counts.unread + withheld,
      masked: counts.masked + withheld,
    };
  }
}

interface WaitingRow {
  readonly path: string;
  readonly verdict: Verdict;
  readonly positions: Positions;
  readonly hasMaskedValue: boolean;
}

/** Counts verdicts and lists the differences, after a parser has compared the values that need one. */
class Verdicts {
  private waiting: WaitingRow[] = [];
  private probes: RuleProbe[] = [];
  private bytes = 0;

  constructor(
    private readonly found: FoundList,
    private readonly tally: Tally,
    private readonly usage: RuleUsage,
    private readonly options: ClassifyOptions,
  ) {}

  get isFull(): boolean {
    return this.waiting.length + this.probes.length >= waitingRowsMax || this.bytes >= waitingBytesMax;
  }

  get needsParser(): boolean {
    return this.bytes > 0;
  }

  probe(pair: Pair): void {
    if (this.usage.isSettled) return;
    for (const probe of this.usage.see(pair)) {
      this.probes.push(probe);
      this.bytes += probe.data.length;
    }
  }

  add({ path, left, right }: Pair, verdict: Verdict): void {
    const hasMaskedValue = left?.isMasked === true || right?.isMasked === true;
    if (verdict === equal && !hasMaskedValue) {
      this.tally.counts.equal += 1;
      return;
    }
    const positions = [left?.position ?? null, right?.position ?? null] as const;
    this.waiting.push({ path, verdict, positions, hasMaskedValue });
    if (verdict.values !== undefined) this.bytes += verdict.values.left.length + verdict.values.right.length;
  }

  async flush(): Promise<void> {
    const { waiting, probes, usage } = this;
    const { rules, cancelled } = this.options;
    this.waiting = [];
    this.probes = [];
    this.bytes = 0;
    const relations = new Map<Verdict, ValueRelation>();
    const undecided = waiting.filter(({ verdict }) => verdict.values !== undefined);
    const parsed = parseEach('valueRelation', rules, undecided, ({ verdict }) => verdict.values!);
    for await (const [{ verdict }, outcome] of parsed) {
      if (cancelled()) return;
      // Values that exceed a limit of the parser differ, because their bytes do.
      relations.set(verdict, outcome !== null && 'value' in outcome ? outcome.value : 'different');
    }
    for (const row of waiting) this.count(row, relations.get(row.verdict) ?? 'same');
    await this.found.flush();
    for await (const [probe, outcome] of parseEach('matchingRules', rules, probes, (one) => one)) {
      usage.noteMatched(outcome !== null && 'value' in outcome ? outcome.value : probe.rules);
      if (cancelled() || usage.isSettled) return;
    }
  }

  private count({ path, verdict, positions, hasMaskedValue }: WaitingRow, relation: ValueRelation): void {
    const { counts, ofMasked } = this.tally;
    const {
      is,
      in: parts,
      why,
      isBelowIgnored,
    } = withRelation(verdict, relation, this.options.rules.includeLayout);
    counts[is] += 1;
    if (why === 'masked') counts.masked += 1;
    if (relation === 'layout') counts.layout += 1;
    if (relation === 'layout' && hasMaskedValue) ofMasked.layout += 1;
    const isOnlyByValue = is === 'different' && parts.every((part) => part === 'value' || part === 'layout');
    if (hasMaskedValue && (is === 'equal' || isOnlyByValue)) ofMasked[is] += 1;
    if (is === 'equal') return;
    const isMasked = hasMaskedValue || this.options.isMasked(path) || undefined;
    this.found.add({ path, is, in: parts, why, isBelowIgnored, isMasked }, positions);
  }
}

/** Replaces the differences in the store, and updates `tally` meanwhile. */
export async function classifyPairs(
  store: ComparisonStore,
  tally: Tally,
  options: ClassifyOptions,
): Promise<void> {
  const { rules, cancelled, sides, extent } = options;
  const compiled = compareRules(rules.ignore, rules.substitute, rules);
  const scope = new PairScope(sides, compiled, rules.all);
  const usage = new RuleUsage(compiled, extent);
  store.clearFound();
  const verdicts = new Verdicts(store.found, tally, usage, options);
  const slice = new TimeSlice();
  for (const batch of store.pairs()) {
    for (const pair of batch) {
      tally.compared += pair.left !== null && pair.right !== null ? 2 : 1;
      verdicts.probe(pair);
      const counted = scope.next(pair);
      if (counted === null) continue;
      const verdict = verdictOf(counted, compiled, rules.includeAcls, tally.counts);
      tally.noteUndecoded(pair, verdict, compiled);
      verdicts.add(pair, verdict);
    }
    if (verdicts.isFull || !verdicts.needsParser) await verdicts.flush();
    await slice.yieldIfDue();
    if (cancelled()) return;
  }
  await verdicts.flush();
  tally.unmatchedRules = usage.unmatched;
}
