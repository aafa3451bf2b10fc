import { clusterRoute, rawClusterRoute } from '@/lib/services/http';
import { z } from 'zod';
import { backupsResponse } from '@/lib/api/backups';
import { downloadQuery } from '@/lib/api/download';
import { uploadView } from '@/lib/api/transfer';
import { allowedFile, downloadFile, openFile, removeFile } from '@/lib/services/bulk/backups/files';
import { findBackupSet } from '@/lib/services/bulk/backups/schedules';
import { backupsOf } from '@/lib/services/bulk/backups/views';
import { isDownloadCheck } from '@/lib/services/core/http/download';
import { uploadBackup } from '@/lib/services/bulk/transfer/uploads';

export const GET = rawClusterRoute(
  { params: ['id', 'name'], permission: 'backups', where: 'somewhere', query: downloadQuery },
  async (cluster, request, params) => {
    const set = findBackupSet(cluster, params.id);
    if (!isDownloadCheck(request)) return downloadFile(set, params.name);
    await allowedFile(set, params.name);
    return new Response(null, { status: 204 });
  },
);

/** Makes the file available for import, like an upload. It is copied, because its schedule may delete the original. */
export const POST = clusterRoute(
  {
    params: ['id', 'name'],
    permission: 'backups',
    where: 'somewhere',
    act: 'prepare',
    body: z.strictObject({}),
    reply: uploadView,
  },
  async (cluster, { params }) => {
    const set = findBackupSet(cluster, params.id);
    const { file, stream } = await openFile(set, params.name);
    return uploadBackup(cluster, stream, file.at);
  },
);

export const DELETE = clusterRoute(
  {
    params: ['id', 'name'],
    permission: 'backups',
    where: 'somewhere',
    act: 'arrange',
    reply: backupsResponse,
  },
  async (cluster, { params }) => {
    await removeFile(findBackupSet(cluster, params.id), params.name);
    return backupsOf(cluster);
  },
);
