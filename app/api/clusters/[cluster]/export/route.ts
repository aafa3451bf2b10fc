import { parsed, rawClusterRoute } from '@/lib/services/http';
import { backupExtension } from '@/lib/data/backup/format';
import { exportQuery } from '@/lib/api/transfer';
import type { ClusterSettings } from '@/lib/config/settings';
import { stillAsks } from '@/lib/services/core/access/asker';
import { downloadOf } from '@/lib/services/core/http/download';
import { concernsPaths } from '@/lib/services/core/audit/asked';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { writeExport } from '@/lib/services/bulk/transfer/export';
import { exportFor, findExport, type ExportRun } from '@/lib/services/bulk/transfer/exports';
import { seenRoots } from '@/lib/services/core/clusters/require-readable';
import { nearest, topmost } from '@/lib/data/subtree/roots';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

const files = {
  backup: { type: 'application/gzip', extension: backupExtension },
  jsonl: { type: 'application/x-ndjson; charset=utf-8', extension: '.jsonl' },
  csv: { type: 'text/csv; charset=utf-8', extension: '.csv' },
  zip: { type: 'application/zip', extension: '.zip' },
} as const;

/** Returns a registered export. Checks its root znodes again, because they may have been deleted since. */
async function announced(cluster: ClusterSettings, id: string): Promise<ExportRun> {
  const run = findExport(cluster, id);
  await seenRoots(cluster, run.seen.paths);
  return run;
}

const needs = {
  right: 'read',
  where: 'somewhere',
  query: exportQuery,
  type: 'application/octet-stream',
} as const;

/** Downloads subtrees as a file. */
export const GET = rawClusterRoute(needs, async (cluster, request) => {
  const { searchParams } = new URL(request.url);
  const asked = { ...Object.fromEntries(searchParams), path: searchParams.getAll('path') };
  const { format, id, path } = parsed(exportQuery, asked, 'query');
  const run =
    id !== undefined && path.length === 0
      ? await announced(cluster, id)
      : exportFor(cluster, await seenRoots(cluster, topmost(path)), id);
  const { roots } = run;
  concernsPaths(roots);
  const name =
    nearest(roots)
      .replace(/[^A-Za-z0-9._-]+/g, '-')
      .replace(/^[-.]+|-+$/g, '') || 'root';
  const { type, extension } = files[format];
  // A download can take many minutes. Like all running work, it stops when the login ends.
  const mayRead = stillAsks(request);
  return downloadOf(
    (emit, gone) =>
      asPurpose(cluster.id, 'job', () => writeExport(run, format, emit, () => gone() || !mayRead())),
    { name: `${cluster.id}-${name.slice(-80)}${extension}`, type },
  );
});
