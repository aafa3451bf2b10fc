import { parsed, rawRoute } from '@/lib/services/http';
import { auditPage, auditQuery, moreHeader, type AuditQuery, type AuditPage } from '@/lib/api/audit';
import { csvMark } from '@/lib/base/csv';
import { withCopy } from '@/lib/services/core/journal/audit-copies';
import { csvHead, csvOf, jsonLine, viewOf } from '@/lib/services/core/audit/line-text';
import { allAuditLines, auditLinePage, withIncompleteNote } from '@/lib/services/core/audit/read';
import { auditVisibility } from '@/lib/services/core/audit/visibility';
import { completeResponse, replyHeaders } from '@/lib/services/core/http/compressed';
import { downloadOf } from '@/lib/services/core/http/download';

const partLength = 65_536;
const types = {
  json: 'application/json',
  jsonl: 'application/x-ndjson; charset=utf-8',
  csv: 'text/csv; charset=utf-8',
} as const;

const texts = {
  jsonl: { head: '', textOf: jsonLine },
  csv: { head: csvMark + csvHead, textOf: csvOf },
} as const;

function streamOf(query: AuditQuery, format: keyof typeof texts): Response {
  const lines = allAuditLines(query, auditVisibility());
  const { head, textOf } = texts[format];
  return downloadOf(
    async (emit) => {
      let part: string = head;
      for await (const line of lines) {
        part += textOf(line);
        if (part.length < partLength) continue;
        await emit(part);
        part = '';
      }
      await emit(part);
    },
    { name: `zoodeck-audit.${format}`, type: types[format] },
  );
}

/** Returns audit log entries. With `limit=all`, the CSV and JSON Lines formats are streamed as a download. */
export const GET = rawRoute(
  'people',
  async (request) => {
    const { searchParams } = new URL(request.url);
    const query = parsed(auditQuery, Object.fromEntries(searchParams), 'query');
    const { format } = query;
    if (query.limit === 'all' && format !== 'json') return streamOf(query, format);
    const hasLimit = searchParams.has('limit');
    if (format === 'csv' && !hasLimit) {
      const response = streamOf({ ...query, limit: 'all' }, format);
      // An attachment is audited, so a program that polls would fill the log with its own requests.
      response.headers.delete('content-disposition');
      return response;
    }
    const page = await auditLinePage(query, auditVisibility());
    const more = page.more !== null;
    const headers = replyHeaders(types[format]);
    if (more) headers.set(moreHeader, 'true');
    if (format === 'json') {
      const lines = page.lines.map((line) => withCopy(viewOf(line)));
      return completeResponse(request, JSON.stringify({ lines, more } satisfies AuditPage), headers);
    }
    // A program that reads JSON Lines page by page must get the same entry on any page.
    const lines = format === 'jsonl' && hasLimit ? page.lines : withIncompleteNote(page);
    const { head, textOf } = texts[format];
    return completeResponse(request, head + lines.map(textOf).join(''), headers);
  },
  { query: auditQuery, json: auditPage, type: 'application/x-ndjson', permission: 'audit' },
);
