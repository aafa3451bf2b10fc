'use client';

import { HomeBar } from '@/components/layout/home-bar';
import { useClusters } from '@/lib/queries/clusters';
import { ClusterFrame, type ClusterFrameProps } from '../cluster-frame';

export interface AccountFrameProps extends Omit<ClusterFrameProps, 'cluster'> {
  readonly lastCluster: string | undefined;
}

/** The frame of the cluster that was open last. A user who may see no cluster gets only a top bar. */
export function AccountFrame({ lastCluster, railCollapsed, children }: AccountFrameProps) {
  const { data, isError } = useClusters();
  const cluster = data?.clusters.find(({ id }) => id === lastCluster) ?? data?.clusters[0];
  if (cluster !== undefined)
    return (
      <ClusterFrame cluster={cluster.id} railCollapsed={railCollapsed}>
        {children}
      </ClusterFrame>
    );
  if (data === undefined && !isError) return null;
  return (
    <>
      <HomeBar />
      <main>{children}</main>
    </>
  );
}
