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

/** A spreadsheet cuts a cell at 32,767 characters. */
const cellLengthMax = 30_000;

/** Splits the znodes of a large job into parts that fit into a cell. */
function partsOf(znodes: readonly string[]): string[][] {
  const parts: string[][] = [];
  let length = Infinity;
  for (const path of znodes) {
    const added = JSON.stringify(path).length + 1;
    if (length + added > cellLengthMax) {
      parts.push([]);
      length = 0;
    }
    parts.at(-1)!.push(path);
    length += added;
  }
  return parts;
}

/** The line of a large job takes several rows, which differ only in `details.znodes`. */
export function csvOf(line: AuditLine): string {
  const { at, who, from, act, cluster, path, reason, result, details, id } = viewOf(line);
  const cells = [who, from, act, cluster, path, reason, result].map((cell) => cell ?? '');
  const rowOf = (facts: object | null): string =>
    csvLine([at, ...cells, facts === null ? '' : JSON.stringify(facts), id]);
  const znodes = details?.['znodes'];
  if (!Array.isArray(znodes)) return rowOf(details);
  return partsOf(znodes)
    .map((part) => rowOf({ ...details, znodes: part }))
    .join('');
}
