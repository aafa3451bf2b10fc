import type { AgreementView } from '@/lib/api/members';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { type DigestLog, newestCommonZxid } from '../members/digests';
import { checksOf, differingFromLeader, differingInPairs, isEqual, type Pair } from './blame';
import { Check } from './check';
import { figureNames, type FigureSample, hasDigests, toleranceOf } from './figures';

/** Compares the data of a cluster's members. Only values of the same zxid are ever compared. Pure. */

/** The last readings of the members that serve. */
export type ServingMembers = ReadonlyMap<string, ProbeReading>;

/** Whether a member applied a new transaction without a digest mismatch, and its count of mismatches afterwards. */
export interface DigestTest {
  readonly hasPassed: boolean;
  readonly count: number;
}

/** A new leader reports the start of its epoch, while its followers still report the last transaction. */
export const isUnusedEpoch = ({ role, zxid }: ProbeReading): boolean =>
  role === 'leader' && zxid !== null && zxidCounter(BigInt(zxid)) === 0n;

const followsUnusedEpoch = (member: ProbeReading, leader: ProbeReading): boolean =>
  isUnusedEpoch(leader) && epochOf(BigInt(member.zxid!)) < epochOf(BigInt(leader.zxid!));

const newPair = (left: string, right: string): Pair => ({
  left,
  right,
  znodes: new Check(),
  ephemerals: new Check(),
  dataBytes: new Check(),
  digest: new Check(),
});

export class DataComparison {
  private readonly pairs: readonly Pair[];
  private readonly counted: ReadonlyMap<string, Check>;
  /** Each member's count of digest mismatches when it last passed a test. */
  private readonly harmless = new Map<string, number>();
  private serving: ServingMembers = new Map();
  private servers = 0;
  /** The members that reported a digest in the last round. */
  private reporting = new Set<string>();

  constructor(names: readonly string[]) {
    this.pairs = names.flatMap((left, index) => names.slice(index + 1).map((right) => newPair(left, right)));
    this.counted = new Map(names.map((name) => [name, new Check()]));
  }

  private get current(): Pair[] {
    return this.pairs.filter(({ left, right }) => this.serving.has(left) && this.serving.has(right));
  }

  private get leader(): string | undefined {
    return [...this.serving].find(([, { role }]) => role === 'leader')?.[0];
  }

  private toleranceFor({ left, right }: Pair, figure: (typeof figureNames)[number]): number | null {
    return toleranceOf(figure, this.serving.get(left)!, this.serving.get(right)!, this.servers);
  }

  /** A member that has restarted may have other data than before. A known difference lasts until it is disproved. */
  forgetEqual(member: string): void {
    this.harmless.delete(member);
    for (const pair of this.pairs)
      if (pair.left === member || pair.right === member)
        for (const check of checksOf(pair)) check.equalAt = null;
  }

  /** Takes the regular probes, which can show that members agree, but can only raise a suspicion that they do not. */
  addProbes(serving: ServingMembers, servers: number, now: number): void {
    this.serving = serving;
    this.servers = servers;
    for (const check of [...this.pairs.flatMap(checksOf), ...this.counted.values()]) check.expire(now);
    for (const pair of this.current) {
      const left = serving.get(pair.left)!;
      const right = serving.get(pair.right)!;
      if (left.zxid !== right.zxid && !followsUnusedEpoch(left, right) && !followsUnusedEpoch(right, left))
        continue;
      for (const figure of figureNames) {
        const check = pair[figure];
        const tolerance = this.toleranceFor(pair, figure);
        if (tolerance === null || left[figure] === null || right[figure] === null) continue;
        if (Math.abs(left[figure] - right[figure]) > tolerance) check.isSuspected = true;
        else if (check.difference === null) check.noteEqual(Math.min(left.at, right.at), false);
      }
    }
  }

  /** Takes the samples of one round. */
  addSamples(samples: ReadonlyMap<string, readonly FigureSample[]>, at: number): void {
    for (const pair of this.current) {
      const matches = (samples.get(pair.left) ?? []).flatMap((left) =>
        (samples.get(pair.right) ?? [])
          .filter(({ zxid }) => zxid === left.zxid)
          .map((right) => ({ left, right })),
      );
      const didDiffer = pair.znodes.difference !== null;
      for (const figure of figureNames) {
        const tolerance = this.toleranceFor(pair, figure);
        pair[figure].isSuspected = false;
        for (const match of matches) {
          const left = match.left[figure];
          const right = match.right[figure];
          if (tolerance === null || left === null || right === null) continue;
          const isSettled = match.left.isSettled && match.right.isSettled;
          if (Math.abs(left - right) <= tolerance) pair[figure].noteEqual(at, isSettled);
          else pair[figure].noteMismatch({ at, zxid: match.left.zxid, left, right, isSettled });
        }
      }
      // After a repair, the figures that busy members rarely yield must prove a difference again.
      if (didDiffer && pair.znodes.difference === null)
        for (const figure of figureNames) pair[figure].withdraw();
    }
  }

  /** Takes the digest logs and the tests of one round. */
  addDigests(logs: ReadonlyMap<string, DigestLog>, tests: ReadonlyMap<string, DigestTest>, at: number): void {
    const { leader } = this;
    // If the leader counts mismatches too, the digests that it sent were wrong, and no tree is.
    const results = new Map(tests.get(leader ?? '')?.hasPassed === false ? [] : tests);
    // The leader always passes, which means something only if another member does.
    if (![...results].some(([name, { hasPassed }]) => name !== leader && hasPassed))
      results.delete(leader ?? '');
    for (const [name, { hasPassed, count }] of results) {
      const check = this.counted.get(name)!;
      if (hasPassed) check.noteEqual(at, true);
      else check.noteMismatch({ at, zxid: null, left: count, right: 0, isSettled: true });
      if (hasPassed) this.harmless.set(name, count);
    }
    this.reporting = new Set([...logs].flatMap(([name, log]) => (log.size > 0 ? [name] : [])));
    for (const { left, right, digest } of this.current) {
      const own = logs.get(left);
      const other = logs.get(right);
      if (own === undefined || other === undefined) continue;
      const zxid = newestCommonZxid(own, other);
      const passed = [left, right].map((name) => results.get(name)?.hasPassed);
      // A member that logs no digests may compare none either, and then passes every test.
      const areComparing = own.size > 0 && other.size > 0;
      if (!areComparing) digest.equalAt = null;
      // A logged digest can be old, or from a transaction that was applied twice (ZOOKEEPER-4394).
      const areEqualNow =
        areComparing && this.reporting.has(leader ?? '') && passed.every((hasPassed) => hasPassed === true);
      const isConclusive = passed.includes(false) && passed.includes(true);
      if (areEqualNow || (zxid !== null && own.get(zxid) === other.get(zxid))) digest.noteEqual(at, true);
      else if (zxid === null) digest.withdraw();
      else digest.noteMismatch({ at, zxid, left: 1, right: 0, isSettled: true }, isConclusive);
    }
  }

  /** Whether the members' counts of digest mismatches need a test. A count alone may date from their start. */
  get needsDigestTest(): boolean {
    return [...this.serving].some(
      ([name, { role, digestMismatches }]) =>
        this.counted.get(name)!.isDoubted ||
        (role !== 'leader' && (digestMismatches ?? 0) > (this.harmless.get(name) ?? 0)),
    );
  }

  /** Whether the figures need a round of samples, given that results from `since` on are recent enough. */
  needsSamples(since: number): boolean {
    const isRecent = ({ equalAt }: Check): boolean => equalAt !== null && equalAt >= since;
    return this.current.some(
      (pair) =>
        checksOf(pair).some((check) => check.isOpen || check.difference !== null) ||
        !(isRecent(pair.digest) || isRecent(pair.znodes)),
    );
  }

  /** Whether some result suggests a difference that is not yet proven. */
  get isSuspicious(): boolean {
    const counts = [...this.serving.keys()].map((name) => this.counted.get(name)!);
    const isUntested = this.needsDigestTest && counts.every(({ difference }) => difference === null);
    return isUntested || [...this.current.flatMap(checksOf), ...counts].some(({ isOpen }) => isOpen);
  }

  view(): AgreementView {
    const { leader, current } = this;
    const inPairs = differingInPairs(this.pairs, leader);
    // The counts of mismatches cannot show whether two members that differ from the leader agree with each other.
    const found = inPairs.length > 0 ? inPairs : differingFromLeader(this.counted, leader);
    const differences = found.filter(
      ({ member }, index) => found.findIndex((one) => one.member === member) === index,
    );
    const cover = (pairs: readonly Pair[]): boolean =>
      this.serving.keys().every((name) => pairs.some(({ left, right }) => left === name || right === name));
    const equal = current.filter(isEqual);
    if (differences.length > 0) return { result: 'different', differences };
    if (this.serving.size < 2) return { result: 'alone', differences };
    if (!cover(equal) || current.some((pair) => checksOf(pair).some(({ isDoubted }) => isDoubted)))
      return { result: 'pending', differences };
    const byDigest = equal.filter(({ digest }) => digest.equalAt !== null);
    if (cover(byDigest)) return { result: 'sameDigests', differences };
    const capable = [...this.serving].flatMap(([name, reading]) => (hasDigests(reading) ? [name] : []));
    // A restarted member may report no digest for up to 128 transactions. The result is pending meanwhile.
    const withoutDigest = capable.filter((name) => !this.reporting.has(name));
    // Counts are enough only where the releases or the settings allow nothing better.
    return withoutDigest.length > 0 && withoutDigest.length < capable.length
      ? { result: 'pending', differences, withoutDigest }
      : { result: 'sameCounts', differences };
  }
}
