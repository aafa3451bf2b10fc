import type { DriftRow } from '@/lib/api/members';
import type { ProblemOf } from '@/lib/api/problems';
import type { ProblemDetector } from '../../facts/facts';

/** Finds settings that must be equal on all members but are not. Pure. */

/** The first setting that differs is reported with its values. */
const shared = ['tickTime', 'initLimit', 'syncLimit', 'jute.maxbuffer', 'sslQuorum'];
/** A settings change restarts the members one by one, so members that started within this time are ignored. */
const settledMs = 120_000;
const missing = '';

/** Returns null for settings that may differ. A server's host names may differ, but its role may not. */
function valuesOf({ group, name, values }: DriftRow): readonly (string | null)[] | null {
  if (group !== 'servers') return shared.includes(name) ? values : null;
  if (!name.startsWith('server.')) return name === 'version' ? null : values;
  return values.map((value) => {
    if (value === null || value === missing) return value;
    return value.includes(':observer') ? 'observer' : 'participant';
  });
}

/** Returns the value that a majority of the reporting members has, or null. */
function common(values: readonly (string | null)[]): string | null {
  const reported = values.filter((value) => value !== null);
  return (
    reported.find((value) => reported.filter((one) => one === value).length * 2 > reported.length) ?? null
  );
}

interface Difference {
  readonly name: string;
  readonly own: string;
  readonly others: string;
}

export const differentSettings: ProblemDetector<'settingsDiffer'> = ({ settings, rows, now }) => {
  const { members, since } = settings;
  const isSettled = members.map((name) => {
    const startedAt = rows.find((row) => row.name === name)?.starts.at(-1) ?? 0;
    return now - startedAt >= settledMs;
  });
  const outliers = new Map<string | null, Difference[]>();
  const byPriority = (left: DriftRow, right: DriftRow) =>
    shared.indexOf(left.name) - shared.indexOf(right.name);
  for (const row of [...settings.rows].sort(byPriority)) {
    const values = valuesOf(row);
    if (values === null || new Set(values.filter((value, at) => value !== null && isSettled[at])).size < 2)
      continue;
    const others = common(values);
    const found = members.flatMap((member, at) => {
      const own = values[at] ?? null;
      return own === null || own === others ? [] : [{ member, own }];
    });
    // Without a majority, no single member is the outlier.
    const reported = found.map(({ member, own }) => `${member} ${own}`).join(', ');
    for (const { member, own } of others === null ? [{ member: null, own: reported }] : found)
      outliers.getOrInsert(member, []).push({ name: row.name, own, others: others ?? '' });
  }
  return [...outliers].map(([member, differences]): ProblemOf<'settingsDiffer'> => {
    const [first, ...rest] = differences;
    const { name, own, others } = first!;
    const what = member === null ? 'all' : !/^(server|group|weight)\./.test(name) ? 'value' : 'line';
    const words = { what, setting: name, own, others, rest: rest.map((one) => one.name).join(', ') };
    return {
      kind: 'settingsDiffer',
      tone: 'warn',
      member,
      since,
      value: differences.length,
      against: null,
      isCertain: true,
      words: { ...words, more: rest.length > 0 ? 'yes' : 'no' },
    };
  });
};
