'use client';

import {
  ArrowLeftRight,
  CheckCheck,
  CircleArrowUp,
  CircleX,
  Crown,
  Plug,
  Replace,
  RotateCcw,
  Undo2,
  Unplug,
  type LucideIcon,
} from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useMemberNames } from '@/components/ui/member-names';
import { Time } from '@/components/ui/time';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import type { MemberRole, OverviewResponse } from '@/lib/api/overview';
import { pagePaths } from '@/lib/queries/paths';

type ClusterEvent = OverviewResponse['events'][number];

const styles: Record<ClusterEvent['kind'], { readonly icon: LucideIcon; readonly color: string }> = {
  memberUp: { icon: CircleArrowUp, color: 'text-good-text' },
  memberDown: { icon: CircleX, color: 'text-danger-text' },
  roleChanged: { icon: ArrowLeftRight, color: 'text-ink-2' },
  sessionLost: { icon: Unplug, color: 'text-danger-text' },
  sessionBack: { icon: Plug, color: 'text-good-text' },
  setBack: { icon: Replace, color: 'text-danger-text' },
  lossAcknowledged: { icon: CheckCheck, color: 'text-ink-2' },
  lossReopened: { icon: Undo2, color: 'text-ink-2' },
  election: { icon: Crown, color: 'text-role-leader' },
  memberRestarted: { icon: RotateCcw, color: 'text-ink-2' },
};

export interface EventListProps {
  readonly cluster: string;
  readonly events: readonly ClusterEvent[];
}

/** Lists the events of the members and of the console's session, newest first. Hidden if there are none. */
export function EventList({ cluster, events }: EventListProps) {
  const t = useTranslations('overview.events');
  if (events.length === 0) return null;
  return (
    <Panel
      flush
      title={t('title')}
      actions={
        <Link href={pagePaths.metrics(cluster, { view: 'timeline', range: '24h' })} className="link text-xs">
          {t('timeline')}
        </Link>
      }
    >
      <ol tabIndex={0} aria-label={t('title')} className="max-h-80 overflow-y-auto py-1">
        {events.map((event) => (
          <EventRow
            key={`${event.at} ${event.kind} ${event.member} ${event.to}`}
            cluster={cluster}
            event={event}
          />
        ))}
      </ol>
    </Panel>
  );
}

/** The linked chart range ends this long after the event, so that it also shows what followed. */
const afterMs = 5 * 60_000;

function EventRow({ cluster, event }: { readonly cluster: string; readonly event: ClusterEvent }) {
  const t = useTranslations('overview.events');
  const eventText = useEventText(event);
  const { icon: Icon, color } = styles[event.kind];
  return (
    <li className="group flex min-h-7 items-center gap-2.5 px-3 hover:bg-hover">
      <Icon aria-hidden size={14} className={cx('shrink-0', color)} />
      <span className="min-w-0 grow wrap-anywhere">{eventText}</span>
      <Link
        href={pagePaths.metrics(cluster, { range: '15m', at: Math.round(event.at) + afterMs })}
        className="link text-xs whitespace-nowrap opacity-0 max-sm:hidden group-hover:opacity-100 focus-visible:opacity-100"
      >
        {t('inMetrics')}
      </Link>
      <Time at={event.at} className="shrink-0 text-xs text-ink-3" />
    </li>
  );
}

function useEventText({ kind, member, from, to }: ClusterEvent): string {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.events');
  const roles = useTranslations('roles');
  const role = (name: string | null) =>
    name === null ? roles('unknown') : roles.has(name as MemberRole) ? roles(name as MemberRole) : name;
  if (kind === 'election') return t(kind, { epoch: to ?? '' });
  return t(kind, { member: nameOf(member ?? ''), from: role(from), to: role(to) });
}
