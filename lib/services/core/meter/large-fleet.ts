import 'server-only';
import { consoleHost } from '@/lib/config/host';

const largeFromClusters = 100;

/** In a large fleet, background work other than probing runs less often for clusters without trouble. */
export const isLargeFleet = (): boolean => consoleHost().settings.clusters.length >= largeFromClusters;
