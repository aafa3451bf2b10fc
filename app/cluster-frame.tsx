'use client';

import type { ReactNode } from 'react';
import { Guide } from '@/components/guide/guide';
import { Frame } from '@/components/layout/frame';
import { RestartIndicator } from '@/components/members/restart/restart-indicator';
import { Exports } from '@/components/transfer/exports';
import { WatchIndicator } from '@/components/watches/watch-indicator';
import { LiveProvider } from '@/lib/queries/live';

export interface ClusterFrameProps {
  readonly cluster: string;
  readonly railCollapsed: boolean;
  readonly children: ReactNode;
}

/** The frame, with everything that keeps running while the user moves between a cluster's pages. */
export function ClusterFrame({ cluster, railCollapsed, children }: ClusterFrameProps) {
  const activity = (
    <>
      <WatchIndicator cluster={cluster} />
      <RestartIndicator cluster={cluster} />
    </>
  );
  return (
    <LiveProvider key={cluster} cluster={cluster}>
      <div className="flex h-dvh flex-col md:flex-row">
        <div className="min-h-0 min-w-0 grow *:!h-full">
          <Frame cluster={cluster} railCollapsed={railCollapsed} activity={activity}>
            {children}
          </Frame>
        </div>
        <Guide cluster={cluster} />
      </div>
      <Exports />
    </LiveProvider>
  );
}
