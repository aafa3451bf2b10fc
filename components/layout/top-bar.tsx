'use client';

import { Search } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { OpenNotice } from '@/components/account/open-notice';
import { UserMenu } from '@/components/account/user-menu';
import { Button, IconButton } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Logo } from '@/components/ui/logo';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Skeleton } from '@/components/ui/panel';
import { KeyHint } from '@/components/ui/values';
import type { ClusterView } from '@/lib/api/clusters';
import { useLiveState } from '@/lib/queries/live';
import { pagePaths } from '@/lib/queries/paths';
import { ClusterSwitcher, BadgeStrip } from './cluster-switcher';
import { DisplayMenu, LanguageSwitch } from './display-menu';
import { ActiveJobsLink } from './active-jobs-link';
import { LiveIndicator } from './live/live-indicator';
import { RailSheet } from './rail-sheet';

const notices = onDemand(() => import('./snapshot-notice'));
const standbyNotices = onDemand(() => import('./standby-notice'));

export interface TopBarProps {
  readonly clusterId: string;
  /** Undefined while it loads, or if there is no such cluster. */
  readonly cluster: ClusterView | undefined;
  readonly isLoading: boolean;
  readonly offline: boolean;
  readonly activity: ReactNode;
  readonly onPalette: () => void;
}

export function TopBar({ clusterId, cluster, isLoading, offline, activity, onPalette }: TopBarProps) {
  const t = useTranslations('frame');
  const { connection } = useLiveState();
  const snapshot = cluster?.snapshot;
  const hasNotice = snapshot !== undefined && (snapshot.isDamaged || snapshot.failure !== null);
  const notice = useOnDemand(notices, hasNotice);
  const standby = useOnDemand(standbyNotices, cluster?.standby !== undefined);
  return (
    <header
      data-cluster-color={cluster?.color ?? 'grey'}
      className="shrink-0 border-t-3 border-b border-t-cluster border-b-line bg-surface"
    >
      <OpenNotice />
      {cluster !== undefined && <BadgeStrip cluster={cluster} />}
      {/* Both sides have the same width, so the middle does not move when the session state changes. */}
      <div className="flex h-11 items-center gap-1.5 px-2 md:grid md:grid-cols-[minmax(0,1fr)_minmax(0,12rem)_minmax(max-content,1fr)] xl:grid-cols-[minmax(0,1fr)_minmax(0,20rem)_minmax(max-content,1fr)] md:px-3">
        <span className="flex min-w-0 items-center gap-1.5">
          <RailSheet cluster={clusterId} />
          <Link
            href={pagePaths.fleet()}
            className="hidden shrink-0 items-center gap-2 pl-0.5 text-md font-semibold sm:flex"
          >
            <Logo />
            <span className="sr-only lg:not-sr-only">{t('product')}</span>
          </Link>
          <span aria-hidden className="mx-1.5 hidden h-4 w-px shrink-0 rotate-12 bg-line-strong sm:block" />
          {isLoading ? (
            <Skeleton className="h-5 w-32" />
          ) : (
            <ClusterSwitcher id={clusterId} cluster={cluster} />
          )}
        </span>
        <Button
          onClick={onPalette}
          icon={Search}
          className="!hidden w-full !justify-start !border-line !bg-sunken !font-normal !text-ink-3 md:!inline-flex"
        >
          <span className="grow truncate text-left">{t('palette.title')}</span>
          <KeyHint keys={['mod', 'K']} />
        </Button>
        <span className="ml-auto flex shrink-0 items-center gap-0.5">
          {cluster !== undefined && (
            <>
              {activity}
              <ActiveJobsLink cluster={cluster} />
              <LiveIndicator cluster={cluster} isOffline={offline} isStreamLost={connection === 'lost'} />
            </>
          )}
          <IconButton icon={Search} label={t('palette.title')} onClick={onPalette} className="md:hidden" />
          <span className="hidden sm:inline">
            <LanguageSwitch />
          </span>
          <DisplayMenu />
          <UserMenu />
        </span>
      </div>
      {hasNotice && notice !== null && <notice.SnapshotNotice id={clusterId} snapshot={snapshot} />}
      {cluster?.standby && standby && <standby.StandbyNotice cluster={clusterId} standby={cluster.standby} />}
    </header>
  );
}
