import { route } from '@/lib/services/http';
import { clustersResponse } from '@/lib/api/clusters';
import { listClusters } from '@/lib/services/health/overview/clusters';

export const dynamic = 'force-dynamic';

export const GET = route({ door: 'people', reply: clustersResponse }, () => listClusters());
