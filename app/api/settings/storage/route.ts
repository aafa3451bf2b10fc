import { settingsRoute } from '@/lib/services/http';
import { storageResponse } from '@/lib/api/storage';
import { storageReport } from '@/lib/services/health/storage/storage-report';

export const GET = settingsRoute({ reply: storageResponse }, storageReport);
