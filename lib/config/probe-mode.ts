import type { ProbeMode } from '@/lib/api/latency';
import type { ClusterSettings } from './settings';
import { isActive } from './standby';

/** What the latency probe of a cluster times. A read-only cluster is never written to, whatever `writeProbe` says. */
export function probeModeOf({ latencyProbe, writeProbe, readOnly, snapshot }: ClusterSettings): ProbeMode {
  if (!latencyProbe || snapshot !== undefined) return 'off';
  return writeProbe && !readOnly && isActive() ? 'writes' : 'reads';
}
