import { parsed, rawClusterRoute } from '@/lib/services/http';
import { backupExtension } from '@/lib/data/backup/format';
import { exportQuery } from '@/lib/api/transfer';
import type { ClusterSettings } from '@/lib/config/settings';
import { callerValidator } from '@/lib/services/core/access/caller';
import { requirePermission } from '@/lib/services/core/access/decide';
import { startedDownloadOf } from '@/lib/services/core/http/download';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { writeExport } from '@/lib/services/bulk/transfer/export';
import { exportFor, findExport, type ExportRun } from '@/lib/services/bulk/transfer/exports';
import { visibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';

const files = {
  backup: { type: 'application/gzip', extension: backupExtension },
  jsonl: { type: 'application/x-ndjson; charset=utf-8', extension: '.jsonl' },
  csv: { type: 'text/csv; charset=utf-8', extension: '.csv' },
  zip: { type: 'application/zip', extension: '.zip' },
  properties: { type: 'text/plain; charset=utf-8', extension: '.properties' },
  yaml: { type: 'application/yaml; charset=utf-8', extension: '.yaml' },
  json: { type: 'application/json; charset=utf-8', extension: '.json' },
} as const;

/** Returns a registered export. Checks its root znodes again, because they may have been deleted since. */
async function registeredExport(cluster: ClusterSettings, id: string): Promise<ExportRun> {
  const run = findExport(cluster, id);
  await visibleSubtrees(cluster, run.seen.paths);
  return run;
}

const options = {
  permission: 'read',
  where: 'somewhere',
  query: exportQuery,
  type: 'application/octet-stream',
} as const;

export const GET = rawClusterRoute(options, async (cluster, request) => {
  const { searchParams } = new URL(request.url);
  const rawQuery = { ...Object.fromEntries(searchParams), path: searchParams.getAll('path') };
  const { format, id, path, reveal } = parsed(exportQuery, rawQuery, 'query');
  const reveals = reveal === '1';
  if (reveals) requirePermission(cluster, 'reveal', 'somewhere');
  const run =
    id !== undefined && path.length === 0
      ? await registeredExport(cluster, id)
      : await exportFor(cluster, await visibleSubtrees(cluster, topmost(path)), id);
  const { roots } = run;
  setAuditPaths(roots);
  const name =
    commonAncestorOf(roots)
      .replace(/[^A-Za-z0-9._-]+/g, '-')
      .replace(/^[-.]+|-+$/g, '') || 'root';
  const { type, extension } = files[format];
  // A download can take many minutes. Like all running work, it stops when the login ends.
  const mayRead = callerValidator(request);
  // Until the first part, only the request reports that the client has left.
  const isUnwanted = (): boolean => request.signal.aborted || !mayRead();
  return startedDownloadOf(
    (emit, isClosed) =>
      asPurpose(cluster.id, 'job', () =>
        writeExport(run, format, emit, () => isClosed() || isUnwanted(), reveals),
      ),
    { name: `${cluster.id}-${name.slice(-80)}${extension}`, type },
  );
});
