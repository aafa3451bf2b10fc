import type { AuditLine } from '@/lib/access/accounts/audit';
import type { AuditLineView } from '@/lib/api/audit';
import { csvLine } from '@/lib/base/csv';

/** The public form of an audit log line. The first eight fields and their order must never change. */
export function viewOf({ at, details, id, ...line }: AuditLine): AuditLineView {
  const { who, from, act, cluster, path, reason, result } = line;
  return { at: new Date(at).toISOString(), who, from, act, cluster, path, reason, result, details, id };
}

export const jsonLine = (line: AuditLine): string => `${JSON.stringify(viewOf(line))}\n`;

export const csvHead = csvLine([
  'at',
  'who',
  'from',
  'act',
  'cluster',
  'path',
  'reason',
  'result',
  'details',
  'id',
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
