import { clusterGet } from '@/lib/services/http';
import { alertsResponse } from '@/lib/api/alerts';
import { alertsPage } from '@/lib/services/health/alerts/page';

export const GET = clusterGet({ permission: 'read', where: 'somewhere', reply: alertsResponse }, alertsPage);
