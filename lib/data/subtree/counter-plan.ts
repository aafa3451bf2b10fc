import { sequenceNumberOf } from '@/lib/base/sequence-numbers';
import { parentPath } from '@/lib/protocol/path';

/**
 * Decides how far the sequence counters of restored parents must advance. A new parent counts from 0, and a failed create
 * does not move the counter, so a queue rejects every sequential create once the counter reaches a restored name. Pure.
 */

export interface CounterLimit {
  /** How many numbers one parent, and all parents of a plan, may advance. Each number costs a create and a delete. */
  readonly each: number;
  readonly total: number;
}

/** `needed` applies to counters that are behind a restored child. `optional` applies if numbers would only be reused. */
export const counterLimits: Readonly<Record<'needed' | 'optional', CounterLimit>> = {
  needed: { each: 1_000_000, total: 10_000_000 },
  optional: { each: 100_000, total: 1_000_000 },
};

/** Larger numbers in names are far more often Unix times than sequence numbers. */
const timestampMin = 1_000_000_000;

/** What a plan does below one parent. */
export interface ParentCounter {
  readonly path: string;
  /** The counter in the source, or null if it is not known. */
  source: number | null;
  isContainer: boolean;
  /** The children that the plan creates. Each of them advances the counter by one. */
  created: number;
  /** The children without a number that the source has, and the plan leaves out. */
  omitted: number;
  /** The children that the source has, as far as they are known. */
  sourceChildren: 'none' | 'registrations' | 'other';
  /** The lowest number in the name of a child of the source, whether or not it is restored. */
  lowestNumber: number;
  hasChildren: boolean;
  /** One more than the highest number in a child's name, below `timestampMin` and from there on. */
  afterNumbers: number;
  afterTimestamps: number;
}

/** Returns the lowest counter at which new sequential children sort after the restored ones. */
function neededOf({ source, afterNumbers, afterTimestamps }: ParentCounter): number {
  const areTimes = source !== null && source < afterTimestamps;
  return areTimes ? afterNumbers : Math.max(afterNumbers, afterTimestamps);
}

function wantedOf(parent: ParentCounter): number {
  const source = parent.source ?? 0;
  // If known children explain the whole counter, it gave no number to a child that is gone.
  return Math.max(neededOf(parent), source > parent.created + parent.omitted ? source : 0);
}

/** Which parents get their source's counter. A registry is a parent with only ephemeral children whose names are URLs, as in Dubbo. */
export type KeptCounters = 'all' | 'notRegistries' | 'numbered';

/** The default of a copy and a sync. An empty parent may be an id generator, while a registry's counter numbers nothing. */
export const copiedCounters: KeptCounters = 'notRegistries';

/** Returns the parent without its source's counter, if no child shows that it is used. Numbers that the counter has not reached are ids or times. */
export function withKeptCounter(parent: ParentCounter, kept: KeptCounters): ParentCounter {
  const { source, sourceChildren, lowestNumber } = parent;
  if (kept === 'all' || source === null || lowestNumber < source) return parent;
  // Unnumbered children then explain the whole counter.
  return kept === 'numbered' || sourceChildren === 'registrations' ? { ...parent, omitted: source } : parent;
}

/** Members delete an empty container as soon as its counter is above 0. */
const mayBeBehind = (parent: ParentCounter): boolean =>
  wantedOf(parent) > parent.created && (parent.hasChildren || !parent.isContainer);

export class ParentCounters {
  private readonly parents = new Map<string, ParentCounter>();

  noteSource(path: string, counter: number): void {
    if (counter > 0) this.at(path).source = counter;
  }

  noteContainer(path: string): void {
    this.at(path).isContainer = true;
  }

  /** Records a znode that exists after the plan. */
  noteChild(path: string, isCreated: boolean): void {
    // The names below /zookeeper/quota only mirror those of other znodes.
    if (path === '/' || path.startsWith('/zookeeper/quota/')) return;
    const parent = this.noteSourceChild(path);
    parent.hasChildren = true;
    if (isCreated) parent.created += 1;
    const next = (sequenceNumberOf(path) ?? -1) + 1;
    const field = next > timestampMin ? 'afterTimestamps' : 'afterNumbers';
    parent[field] = Math.max(parent[field], next);
  }

  /** Records a znode of the source that is not restored. */
  noteOmitted(path: string, isEphemeral = false): void {
    if (path === '/') return;
    const parent = this.noteSourceChild(path, isEphemeral);
    if (sequenceNumberOf(path) === null) parent.omitted += 1;
  }

  /** Records a child that the source has, and returns its parent. Repeating this changes nothing. */
  noteSourceChild(path: string, isEphemeral = false): ParentCounter {
    const parent = this.at(parentPath(path));
    const isRegistration = isEphemeral && /%3A%2F%2F[^/]*$/i.test(path);
    parent.sourceChildren = isRegistration && parent.sourceChildren !== 'other' ? 'registrations' : 'other';
    parent.lowestNumber = Math.min(parent.lowestNumber, sequenceNumberOf(path) ?? Infinity);
    return parent;
  }

  get(path: string): Readonly<ParentCounter> | undefined {
    return this.parents.get(path);
  }

  isBehind(path: string): boolean {
    const parent = this.parents.get(path);
    return parent !== undefined && mayBeBehind(parent);
  }

  forget(path: string): void {
    this.parents.delete(path);
  }

  /** Returns the parents whose counters may be too low. Those with numbered children are first. */
  behind(): ParentCounter[] {
    const rank = (parent: ParentCounter): number => (neededOf(parent) > parent.created ? 0 : 1);
    return [...this.parents.values()].filter(mayBeBehind).sort((one, other) => rank(one) - rank(other));
  }

  private at(path: string): ParentCounter {
    let parent = this.parents.get(path);
    if (parent === undefined) {
      const numbers = { created: 0, omitted: 0, afterNumbers: 0, afterTimestamps: 0, lowestNumber: Infinity };
      parent = {
        path,
        source: null,
        isContainer: false,
        sourceChildren: 'none',
        hasChildren: false,
        ...numbers,
      };
      this.parents.set(path, parent);
    }
    return parent;
  }
}

export interface CounterStep {
  readonly path: string;
  /** The number of the next sequential child after the step. */
  readonly next: number;
  readonly distance: number;
  /** Without the step, sequential creates would fail or sort before restored children. */
  readonly isNeeded: boolean;
  /** The source's counter was behind the names too, so they are probably ids and not sequence numbers. */
  readonly wasBehind: boolean;
}

/** Returns the step that a counter needs regardless of its cost, or null. `existing` is the counter before the plan. */
export function wantedStep(parent: ParentCounter, existing: number): CounterStep | null {
  const next = wantedOf(parent);
  const reached = existing + parent.created;
  if (next <= reached) return null;
  const { path, source } = parent;
  const wasBehind = source !== null && (source <= reached || source <= parent.lowestNumber);
  return { path, next, distance: next - reached, isNeeded: neededOf(parent) > reached, wasBehind };
}

/** Spends the limits of one plan. */
export class CounterBudget {
  private readonly spent = { needed: 0, optional: 0 };

  constructor(private readonly limits = counterLimits) {}

  /** `step` goes as far as the limits allow. `missed` is the part that is too costly. */
  plan(parent: ParentCounter, existing: number): { step: CounterStep | null; missed: CounterStep | null } {
    const wanted = wantedStep(parent, existing);
    if (wanted === null || this.spend(wanted)) return { step: wanted, missed: null };
    // Passing the restored children is enough to keep a queue working.
    const shorter = wantedStep({ ...parent, source: null, afterTimestamps: 0 }, existing);
    if (shorter === null || !this.spend(shorter)) return { step: null, missed: wanted };
    return { step: shorter, missed: wantedStep(parent, existing + shorter.distance) };
  }

  private spend({ distance, isNeeded }: CounterStep): boolean {
    const kind = isNeeded ? 'needed' : 'optional';
    const { each, total } = this.limits[kind];
    if (distance > each || this.spent[kind] + distance > total) return false;
    this.spent[kind] += distance;
    return true;
  }
}

/** Returns the counter of a znode in a file, which has its `cversion` and lists its children. */
export const counterInFile = (cversion: number, children: number): number => (cversion + children + 1) >>> 1;
