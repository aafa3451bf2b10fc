import type { RuleScope } from '@/lib/access/roles';
import type { Ensemble } from './ensemble';
import { wouldInherit } from './inherited-rules';

/** A doubt is stored between two records, but it is about their ensembles. So it begins and ends for whole families. */

export type Draft = { -readonly [Field in keyof Ensemble]: Ensemble[Field] };
export type RecordPair = readonly [Ensemble, Ensemble];

export const doubtsMax = 20;

export const familiesOf = (...pair: RecordPair): string =>
  pair
    .map(({ family }) => family)
    .sort()
    .join();

/** Returns a test for whether any entries of two families have served side by side, or a person has said that they differ. */
export function distinctionTest(
  records: readonly Ensemble[],
  further: readonly RecordPair[] = [],
): (...pair: RecordPair) => boolean {
  const byIdentity = new Map(records.map((one) => [one.identity, one]));
  const pairs = new Set(further.map((pair) => familiesOf(...pair)));
  for (const one of records)
    for (const other of one.distinct.flatMap((identity) => byIdentity.get(identity) ?? []))
      pairs.add(familiesOf(one, other));
  return (one, other) => one.family !== other.family && pairs.has(familiesOf(one, other));
}

/** `sideBySide` have just served as different ensembles. `ids` are those of the configured clusters. */
export function dropSettledDoubts(
  records: readonly Draft[],
  sideBySide: readonly RecordPair[],
  ids: ReadonlySet<string>,
): void {
  const byIdentity = new Map(records.map((one) => [one.identity, one]));
  const areDistinct = distinctionTest(records, sideBySide);
  for (const record of records) {
    const open = (list: readonly string[], stays: (other: Ensemble) => boolean): string[] =>
      list.filter((identity) => byIdentity.has(identity) && stays(byIdentity.get(identity)!));
    // A copy that replaces the original under its id may still get the stored data.
    record.doubts = open(record.doubts, (other) => other.id === record.id || !areDistinct(record, other));
    record.lookalikes = open(
      record.lookalikes,
      (other) => (other.evidence !== null || ids.has(other.id)) && !areDistinct(record, other),
    );
  }
}

/** Notes that the record may be any of the `unreached` entries. The limit on doubts never drops a protection. */
export function suspectUnreached(
  record: Draft,
  unreached: readonly Ensemble[],
  rules: readonly RuleScope[],
): void {
  for (const other of unreached) {
    if (record.lookalikes.includes(other.identity)) continue;
    if (record.lookalikes.length < doubtsMax || wouldInherit(rules, record, other))
      record.lookalikes = [...record.lookalikes, other.identity];
  }
}
