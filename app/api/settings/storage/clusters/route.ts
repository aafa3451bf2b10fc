import { settingsRoute } from '@/lib/services/http';
import { clusterStorageResponse } from '@/lib/api/storage';
import { clusterStorage } from '@/lib/services/health/storage/storage-report';

export const GET = settingsRoute({ reply: clusterStorageResponse }, clusterStorage);
