import { randomUUID } from 'node:crypto';
import type { RuleScope } from '@/lib/access/roles';
import { isSameSetting } from '@/lib/config/same-setting';
import { doubtsMax, dropSettledDoubts, suspectUnreached, type Draft, type RecordPair } from './doubts';
import { areInDoubt, freeKey, hasAddressOf, type Ensemble, type Entry } from './ensemble';
import {
  areRelated,
  compareEvidence,
  haveOtherZxids,
  isProvenSame,
  overlaps,
  type Evidence,
  type Readings,
  type Timing,
  type EnsembleMatch,
} from './evidence';
import { differInRules } from './inherited-rules';

/**
 * Decides which stored ensemble each configured cluster is. A cluster that is not recognized gets an empty record, with
 * doubts about those that it may be. So nothing of theirs runs, is undone or is pruned until that is settled.
 * Old evidence raises no doubt about a cluster that was known before, so an outage or an upgrade changes no rules.
 */

export interface Answer {
  readonly id: string;
  readonly identity: string;
  readonly isSame: boolean;
}

export interface Findings extends Partial<Readings> {
  /** The `ip:port` of clusters whose members may never have answered, by id. */
  readonly endpoints?: ReadonlyMap<string, readonly string[]>;
  /** What the members of clusters that leave said just before. */
  readonly parting?: ReadonlyMap<string, Evidence>;
  readonly answer?: Answer;
}

export interface Situation extends Findings {
  readonly entries: readonly Entry[];
  /** The masks and approval rules. Null without a login, which has none. */
  readonly rules: readonly RuleScope[] | null;
  /** Whether a cluster may change to another record now, which it may not while its work runs. */
  readonly mayMerge: (id: string) => boolean;
}

/** The rows of a temporary record go to the ensemble that it turned out to be. */
export interface Merge {
  readonly from: Ensemble;
  readonly into: string;
}

export interface Assignment {
  readonly ensembles: readonly Ensemble[];
  readonly merges: readonly Merge[];
}

const distinctMax = 100;

const without = (list: readonly string[], item: string): string[] => list.filter((one) => one !== item);
const including = (list: readonly string[], item: string): string[] => [...without(list, item), item];
const isOnRoute = ({ route }: Ensemble, entry: Pick<Ensemble, 'route'>): boolean =>
  route === null || route === entry.route;
const hasAddresses = ({ members }: Ensemble): boolean => members.some((member) => /:\d+$/.test(member));

class Planner {
  private records: Draft[];
  /** By cluster id. */
  private readonly chosen = new Map<string, Draft>();
  private readonly created = new Set<Draft>();
  private readonly merges: Merge[] = [];
  private readonly sideBySide: RecordPair[] = [];
  /** The identities of the records that had been checked before. */
  private readonly established: ReadonlySet<string>;

  constructor(
    private readonly known: readonly Ensemble[],
    private readonly situation: Situation,
  ) {
    this.established = new Set(known.flatMap((one) => (one.isChecked ? one.identity : [])));
    this.records = known.map((one) => ({
      ...one,
      evidence: situation.parting?.get(one.key) ?? one.evidence,
    }));
  }

  plan(): Assignment {
    const { entries, evidence = new Map<string, Evidence>(), answer } = this.situation;
    const byKey = new Map(this.records.map((one) => [one.key, one]));
    const choose = (find: (entry: Entry) => Draft | undefined): void => {
      for (const entry of entries) {
        const found = this.chosen.has(entry.id) ? undefined : find(entry);
        if (found !== undefined) this.use(entry, found);
      }
    };
    choose((entry) => [byKey.get(entry.id)].find((one) => one !== undefined && hasAddressOf(one, entry)));
    choose((entry) => this.returning(entry, byKey.get(entry.id)));
    choose((entry) => this.corrected(entry, byKey.get(entry.id)));
    choose((entry) => this.create(entry, byKey.get(entry.id)));
    this.joinByAddress();
    for (const [id, found] of evidence) this.note(id, found);
    for (const id of evidence.keys()) this.weigh(id);
    this.weighUnreached();
    if (answer !== undefined) this.accept(answer);
    dropSettledDoubts(this.records, this.sideBySide, new Set(this.chosen.keys()));
    return { ensembles: this.finish(), merges: this.merges };
  }

  private isUsed(one: Draft): boolean {
    return this.chosen.get(one.id) === one;
  }

  private use({ id, members, route }: Entry, record: Draft): void {
    this.rename(record, id);
    Object.assign(record, { members, route });
    if (!record.names.includes(id)) record.names = [...record.names, id];
    this.chosen.set(id, record);
  }

  /** Two clusters must not list each other's backups, because their masks may differ. */
  private rename(record: Draft, id: string): void {
    if (record.id === id) return;
    if (this.records.some((one) => one !== record && one.folder === record.folder))
      record.folder = this.folderFor(id);
    record.id = id;
  }

  /** An ensemble that replaces another under its id gets its folder, so that it can be restored from those backups. */
  private folderFor(id: string): string {
    const isTaken = (folder: string): boolean => this.records.some((one) => one.folder === folder);
    const previous = this.records.find((one) => one.id === id);
    return previous?.folder ?? (isTaken(id) ? freeKey(id, isTaken, '_') : id);
  }

  /** A port-forward can lead to another ensemble each time. */
  private isRefuted(one: Ensemble, { id }: Entry): boolean {
    const now = this.situation.evidence?.get(id);
    return (
      now !== undefined &&
      one.evidence !== null &&
      compareEvidence(one.evidence, now, 'later') === 'different'
    );
  }

  /** Finds the unused record with this address. */
  private returning(entry: Entry, previous: Draft | undefined): Draft | undefined {
    const candidates = this.records.filter(
      (one) =>
        !this.isUsed(one) && hasAddressOf(one, entry) && isOnRoute(one, entry) && !this.isRefuted(one, entry),
    );
    const found = candidates.find(({ id }) => id === entry.id) ?? candidates[0];
    if (found === undefined || previous === undefined || this.isUsed(previous)) return found;
    // The address in between was a mistake.
    if (previous.evidence === null && previous.doubts.includes(found.identity)) this.absorb(previous, found);
    return found;
  }

  /** No member has ever answered at the previous address, so the stored rows cannot be about another ensemble. */
  private corrected(entry: Entry, previous: Draft | undefined): Draft | undefined {
    if (previous === undefined || entry.isLocal || !this.isReplaceable(previous, entry)) return undefined;
    if (previous.evidence !== null || previous.isChecked) return undefined;
    // What was known or answered about the old address does not hold for the new one.
    return Object.assign(previous, { family: randomUUID(), distinct: [] });
  }

  private isReplaceable(previous: Draft, entry: Entry): boolean {
    return hasAddresses(previous) && previous.chroot === entry.chroot && !this.isUsed(previous);
  }

  private create(entry: Entry, previous: Draft | undefined): Draft {
    const { id, members, chroot, route, isLocal } = entry;
    const keys = new Set([...this.known, ...this.created].map(({ journalKey }) => journalKey));
    const identity = randomUUID();
    const mayBePrevious = previous !== undefined && !isLocal && this.isReplaceable(previous, entry);
    const record: Draft = {
      identity,
      key: id,
      id,
      members,
      chroot,
      route,
      family: identity,
      names: [],
      evidence: null,
      journalKey: keys.has(id) ? freeKey(id, (key) => keys.has(key)) : id,
      folder: this.folderFor(id),
      isChecked: isLocal,
      doubts: mayBePrevious ? [previous.identity, ...previous.doubts].slice(0, doubtsMax) : [],
      lookalikes: [],
      distinct: [],
    };
    for (const one of this.records) {
      const isThere = isOnRoute(one, entry) && one.members.some((member) => members.includes(member));
      if (isThere && !this.isUsed(one) && !this.isRefuted(one, entry)) this.join(record, one);
    }
    this.records.push(record);
    this.created.add(record);
    return record;
  }

  private joinByAddress(): void {
    const first = new Map<string, Draft>();
    for (const record of this.chosen.values())
      for (const address of record.members.map((member) => `${record.route} ${member}`)) {
        if (first.has(address)) this.join(record, first.get(address)!);
        else first.set(address, record);
      }
  }

  private join(one: Draft, { family }: Draft): void {
    const left = one.family;
    if (left === family) return;
    for (const record of [one, ...this.records]) if (record.family === left) record.family = family;
  }

  /** Another ensemble behind an unchanged address keeps the rows (see `lineage.ts`), but not the ties to other entries. */
  private note(id: string, now: Evidence): void {
    const record = this.chosen.get(id);
    if (record === undefined) return;
    const { evidence, family } = record;
    record.evidence = now;
    if (evidence === null || compareEvidence(evidence, now, 'unknown') !== 'different') return;
    const own = randomUUID();
    for (const one of this.records)
      if (one.family === family && (one === record || !this.isUsed(one))) one.family = own;
    this.joinByAddress();
  }

  private weigh(id: string): void {
    const record = this.chosen.get(id);
    if (record === undefined) return;
    const isNew = !record.isChecked;
    record.isChecked = true;
    const verdicts = Map.groupBy(this.records, (other) => this.compare(record, other, isNew));
    const same = verdicts.get('same') ?? [];
    for (const other of same) this.join(record, other);
    for (const other of verdicts.get('different') ?? []) this.distinguish(record, other);
    const isKnown = this.isOfKnownEnsemble(record);
    for (const other of verdicts.get('unsure') ?? [])
      if (!isKnown || this.timingOf(other) !== 'unknown') this.suspect(record, other, isNew);
    const mayBe = (other: Draft) => isNew || record.doubts.includes(other.identity);
    const homes = same.filter((other) => mayBe(other) && this.canTakeOver(record, other));
    const home = homes.find((other) => other.id === id) ?? homes[0];
    for (const other of same) if (other !== home) this.settle(record, other);
    if (home === undefined) return;
    if (this.created.has(record) || this.situation.mayMerge(id)) this.takeOver(record, home);
    else record.doubts = including(record.doubts, home.identity);
  }

  /** Whether its ensemble has been compared with all others before, through this entry or another one. */
  private isOfKnownEnsemble({ family }: Draft): boolean {
    return this.records.some(
      (one) => one.family === family && one.evidence !== null && this.established.has(one.identity),
    );
  }

  private timingOf(other: Draft): Timing {
    if (!this.isUsed(other)) return 'later';
    return this.situation.evidence?.has(other.id) === true ? 'concurrent' : 'unknown';
  }

  /** Returns null if there is nothing to learn. */
  private compare(record: Draft, other: Draft, isNew: boolean): EnsembleMatch | null {
    const now = record.evidence!;
    const before = other.evidence;
    const timing = this.timingOf(other);
    if (other === record || before === null) return null;
    if (isProvenSame(before, now)) return 'same';
    if (record.distinct.includes(other.identity) || other.distinct.includes(record.identity)) return null;
    // The bundled servers share their usual ports with every other ZooKeeper on this machine.
    const isPortShared = timing === 'later' && !(hasAddresses(record) && hasAddresses(other));
    const verdict = compareEvidence(isPortShared ? { ...before, endpoints: [] } : before, now, timing);
    if (verdict === 'unsure' && timing === 'concurrent')
      return haveOtherZxids(this.situation, record.id, other.id) ? 'different' : verdict;
    // A copy can have the original's member names and epoch, so old evidence of those changes no rules.
    const isWeak = verdict === 'same' && timing === 'unknown' && !overlaps(before.endpoints, now.endpoints);
    return isWeak && !isNew && differInRules(this.situation.rules ?? [], record, other) ? null : verdict;
  }

  private distinguish(record: Draft, other: Draft): void {
    this.settle(record, other);
    if (this.timingOf(other) !== 'concurrent') return;
    if (areRelated(other.evidence!, record.evidence!)) this.separate(record, other);
    else this.sideBySide.push([record, other]);
  }

  private suspect(record: Draft, other: Draft, isNew: boolean): void {
    const isOpen = record.doubts.includes(other.identity) || other.doubts.includes(record.identity);
    if (isOpen || (other.family === record.family && !(isNew && this.canTakeOver(record, other)))) return;
    const isRelated = areRelated(other.evidence!, record.evidence!);
    const isSuspect = isNew
      ? isRelated || differInRules(this.situation.rules ?? [], record, other)
      : isRelated && this.isUsed(other);
    if (isSuspect) record.doubts = [...record.doubts, other.identity].slice(0, doubtsMax);
    else if (isNew) record.lookalikes = [...record.lookalikes, other.identity].slice(0, doubtsMax);
  }

  /** An entry that has never reached its members may be any new ensemble, or a known one at one of its addresses. */
  private weighUnreached(): void {
    const { entries, rules, endpoints } = this.situation;
    if (rules === null) return;
    const reached = [...this.chosen.values()].filter(({ evidence }) => evidence !== null);
    const families = new Set(reached.map(({ family }) => family));
    const unreached = entries
      .flatMap(({ id, isLocal }) => (isLocal ? [] : this.chosen.get(id)!))
      .filter(({ family }) => !families.has(family));
    for (const record of reached) {
      const isNew = !this.established.has(record.identity) && !this.isOfKnownEnsemble(record);
      const isThere = ({ id }: Draft): boolean =>
        overlaps(endpoints?.get(id) ?? [], record.evidence!.endpoints);
      suspectUnreached(record, isNew ? unreached : unreached.filter(isThere), rules);
    }
  }

  private canTakeOver(record: Draft, other: Draft): boolean {
    return !this.isUsed(other) && other.chroot === record.chroot;
  }

  private settle(one: Draft, other: Draft): void {
    for (const list of ['doubts', 'lookalikes'] as const) {
      if (one[list].length > 0) one[list] = without(one[list], other.identity);
      if (other[list].length > 0) other[list] = without(other[list], one.identity);
    }
  }

  private separate(one: Draft, other: Draft): void {
    this.settle(one, other);
    one.distinct = including(one.distinct, other.identity).slice(-distinctMax);
  }

  private takeOver(record: Draft, home: Draft): void {
    const { id, members, route, evidence, isChecked } = record;
    this.absorb(record, home);
    this.rename(home, id);
    Object.assign(home, { members, route, evidence: evidence ?? home.evidence, isChecked });
    this.chosen.set(id, home);
  }

  private absorb(record: Draft, home: Draft): void {
    this.join(record, home);
    home.names = [...new Set([...home.names, ...record.names])];
    // The stored rows have been found, so the other unused records count only for their rules.
    const isOfEntry = (identity: string) => this.chosen.values().some((one) => one.identity === identity);
    const union = (...lists: string[][]) =>
      without([...new Set(lists.flat())], home.identity).slice(0, doubtsMax);
    home.doubts = union(
      home.doubts,
      record.doubts.filter((one) => !home.isChecked || isOfEntry(one)),
    );
    home.lookalikes = union(home.lookalikes, record.lookalikes, record.doubts).filter(
      (one) => ![...home.doubts, ...home.distinct, ...record.distinct].includes(one),
    );
    this.records = this.records.filter((one) => one !== record);
    for (const one of this.records)
      for (const list of ['doubts', 'lookalikes'] as const)
        if (one[list].includes(record.identity))
          one[list] = without(including(one[list], home.identity), one.identity);
    if (!this.created.has(record)) this.merges.push({ from: record, into: home.identity });
  }

  private accept({ id, identity, isSame }: Answer): void {
    const record = this.chosen.get(id);
    const other = this.records.find((one) => one.identity === identity);
    if (record === undefined || other === undefined) return;
    // The answer is about the ensembles, so it holds for all their entries.
    const kinOf = ({ family }: Draft): Draft[] =>
      record.family === other.family ? [] : this.records.filter((one) => one.family === family);
    for (const own of kinOf(record))
      for (const theirs of kinOf(other).filter((one) => areInDoubt(own, one))) {
        if (!isSame) this.separate(own, theirs);
        else if (own === record) this.settle(own, theirs);
      }
    if (!isSame) return this.separate(record, other);
    this.settle(record, other);
    if (this.canTakeOver(record, other)) this.takeOver(record, other);
    else this.join(record, other);
  }

  /** Returns the objects of `known` for the records that have not changed. */
  private finish(): Ensemble[] {
    const { rules } = this.situation;
    const named = new Set(rules?.flatMap(({ clusters }) => clusters ?? []));
    const keys = new Set([...this.known.map(({ key }) => key), ...this.chosen.keys()]);
    const before = new Map(this.known.map((one) => [one.identity, one]));
    return this.records.map((record) => {
      if (this.isUsed(record)) record.key = record.id;
      else if (this.chosen.has(record.key))
        keys.add((record.key = freeKey(record.id, (key) => keys.has(key))));
      const former = record.names.filter((name) => name === record.key || named.has(name));
      // Without a login the rules are unknown, and they may return with the next start.
      record.names = rules === null ? record.names : former;
      const old = before.get(record.identity);
      return old !== undefined && isUnchanged(old, record) ? old : record;
    });
  }
}

function isUnchanged(one: Ensemble, other: Ensemble): boolean {
  const fields = Object.keys(one) as (keyof Ensemble)[];
  return fields.every(
    (field) =>
      one[field] === other[field] || (field !== 'evidence' && isSameSetting(one[field], other[field])),
  );
}

export const assign = (known: readonly Ensemble[], situation: Situation): Assignment =>
  new Planner(known, situation).plan();
