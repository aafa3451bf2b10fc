import type { Problem } from '@/lib/api/problems';
import type { Facts } from './facts/facts';

/**
 * Diagnoses a cluster once per reading. A diagnosis is looked up by the facts that its viewer may see, so viewers share
 * one only if their facts are equal, and a changed fact takes effect at once.
 */

/** Some problems begin when time passes, even if no reading arrives. */
const keptMs = 15_000;
const diagnosesMax = 16;

/** `quotasAt` is the current time until the quotas have been read. */
const keyPart = (name: string, value: unknown): unknown =>
  name === 'quotasAt' ? undefined : typeof value === 'bigint' ? String(value) : value;

export class DiagnosisCache<Derived extends Partial<Facts>> {
  private last: {
    readonly sources: readonly unknown[];
    readonly at: number;
    readonly facts: Derived;
  } | null = null;
  private readonly diagnoses = new Map<string, readonly Problem[]>();
  private readonly findingIds = new WeakMap<object, number>();
  private lastId = 0;

  /** Returns the facts that were derived from these `sources`, which are compared by identity. */
  derived(sources: readonly unknown[], now: number, derive: () => Derived): Derived {
    const { last } = this;
    const isCurrent =
      last !== null &&
      Math.abs(now - last.at) < keptMs &&
      last.sources.length === sources.length &&
      last.sources.every((source, index) => source === sources[index]);
    if (isCurrent) return last.facts;
    this.diagnoses.clear();
    this.last = { sources, at: now, facts: derive() };
    return this.last.facts;
  }

  /** `facts` are the last derived facts and all others, as one viewer may see them. */
  diagnosis(facts: Facts, diagnose: (facts: Facts) => readonly Problem[]): readonly Problem[] {
    const shared: Partial<Facts> = this.last?.facts ?? {};
    const own = (Object.keys(facts) as (keyof Facts)[]).map((name) =>
      name === 'now' || facts[name] === shared[name]
        ? 0
        : name === 'systems'
          ? facts.systems.map((one) => this.idOf(one))
          : facts[name],
    );
    const key = JSON.stringify(own, keyPart);
    const known = this.diagnoses.get(key);
    if (known !== undefined) return known;
    if (this.diagnoses.size >= diagnosesMax) this.diagnoses.clear();
    const found = diagnose(facts);
    this.diagnoses.set(key, found);
    return found;
  }

  /** The findings of systems can fill megabytes, and stay the same objects until the next round. */
  private idOf(finding: object): number {
    return this.findingIds.getOrInsertComputed(finding, () => (this.lastId += 1));
  }
}
