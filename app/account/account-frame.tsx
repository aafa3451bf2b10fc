'use client';

import { usePathname } from 'next/navigation';
import { HomeBar } from '@/components/layout/home-bar';
import { AccountTabs } from '@/components/layout/settings-tabs';
import { useFrameCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { ClusterFrame, type ClusterFrameProps } from '../cluster-frame';

export interface AccountFrameProps extends Omit<ClusterFrameProps, 'cluster'> {
  readonly lastCluster: string | undefined;
}

/** The frame of the cluster that was open last. A user who may see no cluster gets only a top bar. */
export function AccountFrame({ lastCluster, railCollapsed, children }: AccountFrameProps) {
  const cluster = useFrameCluster(lastCluster);
  const isFirstPage = usePathname() === pagePaths.addCluster();
  if (cluster === undefined) return null;
  if (cluster !== null)
    return (
      <ClusterFrame cluster={cluster} railCollapsed={railCollapsed}>
        {children}
      </ClusterFrame>
    );
  return (
    <>
      <HomeBar hasSettings={isFirstPage} />
      <main>
        {!isFirstPage && <AccountTabs />}
        {children}
      </main>
    </>
  );
}
