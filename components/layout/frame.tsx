'use client';

import { useQuery } from '@tanstack/react-query';
import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { startKeyBuffer } from '@/components/ui/key-buffer';
import { clusterQuery } from '@/lib/queries/clusters';
import { clusterCookie, railCookie, setCookie } from './cookies';
import { PageRecorder } from './page-memory';
import { PermissionGate } from './permission-gate';
import { Rail } from './rail';
import { SettingsTabs } from './settings-tabs';
import { TopBar } from './top-bar';
import { UnknownCluster } from './unknown-cluster';
import { useShortcuts } from './use-shortcuts';
import { useTabStatus } from './use-tab-status';

const palettes = onDemand(() => import('./palette'));
const sheets = onDemand(() => import('./shortcut-sheet'));

export interface FrameProps {
  readonly cluster: string;
  readonly railCollapsed: boolean;
  /** Indicators of what is in progress, for the top bar. */
  readonly activity: ReactNode;
  readonly children: ReactNode;
}

/** The top bar, the navigation rail and the page. Only the page scrolls. */
export function Frame({ cluster: clusterId, railCollapsed, activity, children }: FrameProps) {
  const t = useTranslations('frame');
  const [collapsed, setCollapsed] = useState(railCollapsed);
  const [open, setOpen] = useState<'palette' | 'sheet' | null>(null);
  const returnTo = useRef<HTMLElement | null>(null);
  const openPalette = useCallback(() => {
    returnTo.current = document.activeElement as HTMLElement | null;
    startKeyBuffer();
    palettes.request();
    setOpen('palette');
  }, []);
  const openSheet = useCallback(() => {
    sheets.request();
    setOpen('sheet');
  }, []);
  const palette = useOnDemand(palettes, open === 'palette');
  const sheet = useOnDemand(sheets, open === 'sheet');
  useShortcuts({ cluster: clusterId, openPalette, openSheet });
  const { data, isError } = useQuery(clusterQuery(clusterId));
  const cluster = data?.clusters[0];
  useTabStatus(clusterId);
  useEffect(() => setCookie(clusterCookie, clusterId), [clusterId]);
  const collapse = (next: boolean) => {
    setCookie(railCookie, next ? 'collapsed' : 'open');
    setCollapsed(next);
  };
  return (
    <div className="flex h-dvh flex-col">
      <a
        href="#content"
        className="sr-only rounded-base bg-accent px-3 py-1.5 text-accent-ink focus:not-sr-only focus:fixed focus:top-2 focus:left-2 focus:z-50"
      >
        {t('skip')}
      </a>
      <TopBar
        clusterId={clusterId}
        cluster={cluster}
        isLoading={data === undefined}
        offline={isError}
        activity={activity}
        onPalette={openPalette}
      />
      <div className="flex min-h-0 grow">
        <Rail cluster={clusterId} collapsed={collapsed} onCollapse={collapse} onShortcuts={openSheet} />
        <main id="content" tabIndex={-1} className="relative min-w-0 grow overflow-auto outline-none">
          {data !== undefined && cluster === undefined ? (
            <UnknownCluster id={clusterId} />
          ) : (
            <>
              <SettingsTabs cluster={clusterId} />
              <PermissionGate cluster={clusterId}>
                <PageRecorder cluster={clusterId} />
                {children}
              </PermissionGate>
            </>
          )}
        </main>
      </div>
      {palette !== null && (
        <palette.Palette
          cluster={clusterId}
          open={open === 'palette'}
          onOpenChange={(on) => setOpen(on ? 'palette' : null)}
          onSheet={openSheet}
          returnTo={returnTo}
        />
      )}
      {sheet !== null && (
        <sheet.ShortcutSheet open={open === 'sheet'} onOpenChange={(on) => setOpen(on ? 'sheet' : null)} />
      )}
    </div>
  );
}
