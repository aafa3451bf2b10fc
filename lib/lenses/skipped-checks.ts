import type { LocalizedText, SkippedCheck } from './lens';

/** A problem must not end because things got worse, so a report names the checks that a graver state rules out. */

/** Stands for all subjects of a type, if the znodes no longer show their names. */
export const everySubject = (type: string): string => `${type} *`;

/** Says why a report cannot show that a finding is over. A stored alert has no `kind`, so its subject decides. */
export type WhySkipped = (subject: string | undefined, kind?: string) => LocalizedText | null;

export function whySkippedIn(skipped: readonly SkippedCheck[] = []): WhySkipped {
  let bySubject: ReadonlyMap<string | undefined, readonly SkippedCheck[]> | undefined;
  return (name, kind) => {
    const checks = (bySubject ??= Map.groupBy(skipped, ({ subject }) => subject));
    const names = name === undefined ? [name] : [name, everySubject(name.split(' ')[0]!)];
    const own = names.flatMap((one) => checks.get(one) ?? []);
    return own.find(({ kinds }) => kind === undefined || (kinds?.includes(kind) ?? true))?.why ?? null;
  };
}
