import 'server-only';
import type { AuditLine } from '@/lib/access/accounts/audit';
import type { AuditQuery } from '@/lib/api/audit';
import { ApiError } from '@/lib/api/errors';
import { accounts } from '../access/accounts';
import { shownJobLine } from './job-lines';
import type { AuditVisibility } from './visibility';

/** Reads the lines of the audit log that match a query and that the caller may see. */

/** The number of lines scanned before yielding to the event loop. */
const windowLines = 1_000;

export interface AuditLinePage {
  /** Oldest first. */
  readonly lines: AuditLine[];
  /** The side on which further lines match. */
  readonly more: 'before' | 'after' | null;
}

function sequenceOf(id: string | undefined): number | null {
  if (id === undefined) return null;
  const seq = accounts().audit.find(id);
  if (seq === null)
    throw new ApiError(
      'BAD_REQUEST',
      `The audit log has no line ${id.slice(0, 100)}. It may have been pruned; use "from" instead.`,
    );
  return seq;
}

/** Returns the sequence numbers to scan as (exclusive start, inclusive end). */
function rangeOf({ after, before }: AuditQuery): readonly [number, number] {
  const [dropped, last] = accounts().audit.range();
  return [Math.max(sequenceOf(after) ?? 0, dropped), Math.min((sequenceOf(before) ?? last + 1) - 1, last)];
}

async function* linesOf(
  query: AuditQuery,
  visibility: AuditVisibility,
  [start, end]: readonly [number, number],
  isNewestFirst: boolean,
): AsyncGenerator<AuditLine> {
  const { audit } = accounts();
  for (let done = 0; done < end - start; done += windowLines) {
    const found = isNewestFirst
      ? audit.candidatesBetween(Math.max(end - done - windowLines, start), end - done, query).reverse()
      : audit.candidatesBetween(start + done, Math.min(start + done + windowLines, end), query);
    for (const candidate of found) {
      const { line } = candidate;
      const isJob = line.details?.['items'] !== undefined;
      const shown = isJob ? await shownJobLine(candidate, query, visibility) : visibility.sees(line) && line;
      if (shown) yield shown;
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
}

/** Yields the oldest line first. An unknown line id throws immediately, before a download begins. */
export const allAuditLines = (query: AuditQuery, visibility: AuditVisibility): AsyncGenerator<AuditLine> =>
  linesOf(query, visibility, rangeOf(query), false);

/** Returns the newest lines, or those that follow `after`. */
export async function auditLinePage(query: AuditQuery, visibility: AuditVisibility): Promise<AuditLinePage> {
  const side = query.after === undefined ? 'before' : 'after';
  const lines: AuditLine[] = [];
  let more: AuditLinePage['more'] = null;
  for await (const line of linesOf(query, visibility, rangeOf(query), side === 'before')) {
    if (lines.length === query.limit) {
      more = side;
      break;
    }
    lines.push(line);
  }
  return { lines: side === 'before' ? lines.reverse() : lines, more };
}

/** A saved page has no headers, so the line at its open end says that it is not everything. */
export function withIncompleteNote({ lines, more }: AuditLinePage): AuditLine[] {
  if (more === null) return lines;
  const at = more === 'before' ? 0 : -1;
  const line = lines.at(at)!;
  const missing = more === 'before' ? 'Older' : 'Newer';
  const incomplete = `${missing} entries are missing from this list. Pass ${more}=${line.id}, or limit=all.`;
  return lines.with(at, { ...line, details: { incomplete, ...line.details } });
}
