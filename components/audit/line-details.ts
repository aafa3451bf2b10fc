import type { AuditLineView } from '@/lib/api/audit';

/** Returns a detail only if it has the expected type, because a later version may have written the entry. */
export function textDetailOf(line: AuditLineView, name: string): string | null {
  const value = line.details?.[name];
  return typeof value === 'string' && value !== '' ? value : null;
}

export function numberOf(line: AuditLineView, name: string): number | null {
  const value = line.details?.[name];
  return typeof value === 'number' ? value : null;
}

/** Returns the first of the znodes that a job wrote and that match the filters. */
export function znodesOf(line: AuditLineView): string[] {
  const value = line.details?.['znodes'];
  return Array.isArray(value) ? value.filter((path) => typeof path === 'string') : [];
}

/** A job has one entry when it starts and one when it ends. This drops the first if it adds nothing to the second. */
export function withoutFinishedStarts(lines: readonly AuditLineView[]): AuditLineView[] {
  const keyOf = (line: AuditLineView): string | null => {
    const change = numberOf(line, 'change') ?? textDetailOf(line, 'job');
    return change === null ? null : `${change} ${line.act} ${line.who} ${line.cluster}`;
  };
  const finished = new Set(lines.filter(({ result }) => result !== 'started').map(keyOf));
  return lines.filter(
    (line) =>
      line.result !== 'started' ||
      znodesOf(line).length > 0 ||
      keyOf(line) === null ||
      !finished.has(keyOf(line)),
  );
}

const withDifference: ReadonlySet<string> = new Set([
  'create',
  'set',
  'acl',
  'delete',
  'quota',
  'reconfig',
  'change',
]);

/** Returns the id of the entry's change, if it can have an old and a new state. */
export const differingChangeOf = (line: AuditLineView): number | null =>
  line.cluster !== null && line.result === 'done' && withDifference.has(line.act)
    ? numberOf(line, 'change')
    : null;
