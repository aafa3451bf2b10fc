import {
  CircleCheck,
  CircleDashed,
  CircleDot,
  CircleHelp,
  CircleX,
  OctagonAlert,
  RotateCw,
  TriangleAlert,
} from 'lucide-react';
import type { ClusterView } from '@/lib/api/clusters';
import { cx } from './cx';

/** Worst first. */
export const clusterStates = [
  'danger',
  'subjectsDown',
  'warn',
  'unknown',
  'partly',
  'restarting',
  'working',
  'healthy',
] as const;
export type ClusterState = (typeof clusterStates)[number];

export const isGreen = (state: ClusterState): boolean => state === 'healthy' || state === 'working';

export const isTroubled = (state: ClusterState): state is 'danger' | 'subjectsDown' | 'warn' =>
  state === 'danger' || state === 'subjectsDown' || state === 'warn';

type Status = Pick<ClusterView, 'health' | 'restart' | 'snapshot'>;

/**
 * Shortens ZooKeeper's own verdict to one state. A cluster is healthy only if recent readings show it. `isOutdated` means
 * that the console no longer answers.
 */
export function zookeeperStateOf({ health, restart, snapshot }: Status, isOutdated = false): ClusterState {
  if (snapshot?.mode === 'readOnly' && snapshot.isDamaged) return 'warn';
  if (health === null) return 'unknown';
  const { title, tone, line } = health.verdict;
  if (!line.calm && (tone === 'danger' || tone === 'warn')) return tone;
  if (isOutdated || health.isStale) return 'unknown';
  if (restart !== null) return 'restarting';
  if (line.calm) return line.calm;
  return title === 'partly' || title === 'unchecked' || title === 'deserted' ? 'partly' : 'unknown';
}

/** The state of the Overview's headline, which also says what is down. */
export function clusterStateOf(cluster: Status, isOutdated = false): ClusterState {
  const own = zookeeperStateOf(cluster, isOutdated);
  const down = cluster.health?.downSubjects;
  if (down === undefined || own === 'danger') return own;
  if (down.isUnchecked || isOutdated) return isGreen(own) ? 'partly' : own;
  return down.tone === 'danger' ? 'subjectsDown' : 'warn';
}

export const stateTextClass: Readonly<Record<ClusterState, string>> = {
  danger: 'text-danger-text',
  subjectsDown: 'text-danger-text',
  warn: 'text-warn-text',
  unknown: 'text-ink-2',
  partly: 'text-ink-2',
  restarting: 'text-accent-text',
  working: 'text-good-text',
  healthy: 'text-good-text',
};

const icons = {
  danger: CircleX,
  subjectsDown: OctagonAlert,
  warn: TriangleAlert,
  unknown: CircleHelp,
  partly: CircleDashed,
  restarting: RotateCw,
  working: CircleDot,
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

/** A cluster's colour. A dot would be read as a status light. */
export function ColorBar({ color }: Pick<ClusterView, 'color'>) {
  return (
    <span aria-hidden data-cluster-color={color} className="h-4 w-0.75 shrink-0 rounded-full bg-cluster" />
  );
}
