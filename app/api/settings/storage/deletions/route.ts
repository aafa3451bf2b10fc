import { settingsRoute } from '@/lib/services/http';
import { clusterStorageResponse, storageDeletion } from '@/lib/api/storage';
import { deleteStoredData } from '@/lib/services/health/storage/storage-report';

export const POST = settingsRoute(
  { act: 'deleteStoredData', body: storageDeletion, reply: clusterStorageResponse },
  ({ body }) => deleteStoredData(body),
);
