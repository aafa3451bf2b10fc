import type { AuditLine } from '@/lib/access/accounts/audit';
import type { AuditLineView } from '@/lib/api/audit';
import { csvLine } from '@/lib/base/csv';

/** A line of the audit as others read it. The first eight fields are the same for ever, and in this order. */
export function viewOf({ at, details, id, ...line }: AuditLine): AuditLineView {
  const { who, from, act, cluster, path, reason, result } = line;
  return { at: new Date(at).toISOString(), who, from, act, cluster, path, reason, result, details, id };
}

export const jsonLine = (line: AuditLine): string => `${JSON.stringify(viewOf(line))}\n`;

export const csvHead = csvLine([
  ...['at', 'who', 'from', 'act', 'cluster', 'path', 'reason', 'result', 'details', 'id'],
]);

export function csvOf(line: AuditLine): string {
  const { details, ...view } = viewOf(line);
  const { at, who, from, act, cluster, path, reason, result, id } = view;
  const facts = details === null ? '' : JSON.stringify(details);
  return csvLine([
    at,
    ...[who, from, act, cluster, path, reason, result].map((cell) => cell ?? ''),
    facts,
    id,
  ]);
}
