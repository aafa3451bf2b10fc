import { parsed, rawRoute } from '@/lib/services/http';
import { auditPage, auditQuery, type AuditLineView, type AuditPage } from '@/lib/api/audit';
import { csvMark } from '@/lib/base/csv';
import { withCopy } from '@/lib/services/core/journal/audit-copies';
import { csvHead, csvOf, jsonLine, viewOf } from '@/lib/services/core/audit/line-text';
import { auditLines, auditVisibility } from '@/lib/services/core/audit/read';
import { completeResponse, replyHeaders } from '@/lib/services/core/http/compressed';
import { downloadOf } from '@/lib/services/core/http/download';

const partLength = 65_536;
const types = {
  json: 'application/json',
  jsonl: 'application/x-ndjson; charset=utf-8',
  csv: 'text/csv; charset=utf-8',
} as const;

/** Returns audit log entries. With `limit=all`, the CSV and JSON Lines formats are streamed as a download. */
export const GET = rawRoute(
  'people',
  async (request) => {
    const query = parsed(auditQuery, Object.fromEntries(new URL(request.url).searchParams), 'query');
    const lines = auditLines(query, auditVisibility());
    const textOf = query.format === 'csv' ? csvOf : jsonLine;
    const head = query.format === 'csv' ? csvMark + csvHead : '';
    const type = types[query.format];
    if (query.limit === 'all' && query.format !== 'json')
      return downloadOf(
        async (emit) => {
          let part = head;
          for await (const line of lines) {
            part += textOf(line);
            if (part.length < partLength) continue;
            await emit(part);
            part = '';
          }
          await emit(part);
        },
        { name: `zoodeck-audit.${query.format}`, type },
      );
    if (query.format === 'json') {
      const page: AuditLineView[] = [];
      for await (const line of lines) page.push(withCopy(viewOf(line)));
      return completeResponse(request, JSON.stringify({ lines: page } satisfies AuditPage));
    }
    let text = head;
    for await (const line of lines) text += textOf(line);
    return completeResponse(request, text, replyHeaders(type));
  },
  { query: auditQuery, json: auditPage, type: 'application/x-ndjson', permission: 'audit' },
);
