import { CircleCheck, CircleDashed, CircleHelp, CircleX, RotateCw, TriangleAlert } from 'lucide-react';
import type { ClusterView } from '@/lib/api/clusters';
import { cx } from './cx';

/** Worst first. */
export const clusterStates = ['danger', 'warn', 'unknown', 'partly', 'restarting', 'healthy'] as const;
export type ClusterState = (typeof clusterStates)[number];

/** A cluster is healthy only if recent readings show it. `isOutdated` means that the console no longer answers. */
export function clusterStateOf(
  { health, restart, snapshot }: Pick<ClusterView, 'health' | 'restart' | 'snapshot'>,
  isOutdated = false,
): ClusterState {
  if (snapshot?.mode === 'readOnly' && snapshot.isDamaged) return 'warn';
  if (health === null) return 'unknown';
  if (health.problem !== null) return health.problem.tone === 'danger' ? 'danger' : 'warn';
  if (isOutdated || health.isStale) return 'unknown';
  if (restart !== null) return 'restarting';
  if (health.down.length > 0 || health.looking) return 'warn';
  if (health.redundancy === 'noSpare' || health.redundancy === 'degraded') return 'warn';
  if (health.redundancy === 'partly') return 'partly';
  return health.serving > 0 ? 'healthy' : 'unknown';
}

export const stateTextClass: Readonly<Record<ClusterState, string>> = {
  danger: 'text-danger-text',
  warn: 'text-warn-text',
  unknown: 'text-ink-2',
  partly: 'text-warn-text',
  restarting: 'text-accent-text',
  healthy: 'text-good-text',
};

const icons = {
  danger: CircleX,
  warn: TriangleAlert,
  unknown: CircleHelp,
  partly: CircleDashed,
  restarting: RotateCw,
  healthy: CircleCheck,
} as const;

/** Each state has its own shape, so colour is not needed to read it. */
export function StateIcon({
  state,
  className,
}: {
  readonly state: ClusterState;
  readonly className?: string;
}) {
  const Icon = icons[state];
  return <Icon aria-hidden size={14} className={cx('shrink-0', stateTextClass[state], className)} />;
}

/** A cluster's colour next to its state. A dot would be read as a status light. */
export function ColorBar({ color }: Pick<ClusterView, 'color'>) {
  return (
    <span aria-hidden data-cluster-color={color} className="h-4 w-0.75 shrink-0 rounded-full bg-cluster" />
  );
}
