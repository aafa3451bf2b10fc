'use client';

import { Keyboard, PanelLeftClose, PanelLeftOpen, Settings, type LucideIcon } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { Fragment, useId } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { MenuLink } from '@/components/ui/link';
import { Tooltip } from '@/components/ui/tooltip';
import { formatNumber } from '@/lib/base/format';
import { useCluster, useCriticalCount } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { needsLiveCluster } from './live-pages';
import { useReturnAddress } from './page-memory';
import { pageAt, pageGroups, settingsPages, type PageEntry } from './pages';

export interface RailLinksProps {
  readonly cluster: string;
  readonly collapsed?: boolean;
  readonly onFollow?: () => void;
}

/** The page links, in groups with headings. A collapsed rail shows dividers instead of the headings. */
export function RailLinks({ cluster, ...link }: RailLinksProps) {
  const t = useTranslations('frame');
  const id = useId();
  const may = usePermissions(cluster);
  const { mayChangeSettings } = useVisitor();
  const view = useCluster(cluster);
  const critical = useCriticalCount(cluster);
  const current = pageAt(cluster, usePathname());
  const hasApplications = (view?.applications ?? 0) > 0 || current?.name === 'systems';
  const isShown = ({ name, permission = 'read' }: PageEntry) =>
    may.has(permission) && !needsLiveCluster(name, view) && (name !== 'systems' || hasApplications);
  const groups = pageGroups
    .map(({ name, pages }) => ({ name, pages: pages.filter(isShown) }))
    .filter(({ pages }) => pages.length > 0);
  return (
    <nav aria-label={t('pages.label')} className="flex min-h-0 grow flex-col overflow-y-auto">
      {groups.map(({ name: group, pages }) => (
        <Fragment key={group}>
          {group !== null && link.collapsed === true && <hr className="mx-1 my-1.5 border-line" />}
          {group !== null && (
            <p
              id={`${id}-${group}`}
              className={
                link.collapsed === true ? 'sr-only' : 'px-2 pt-3 pb-1 text-xs font-medium text-ink-3'
              }
            >
              {t(`groups.${group}`)}
            </p>
          )}
          <ul
            aria-labelledby={group === null ? undefined : `${id}-${group}`}
            className="flex flex-col gap-px"
          >
            {pages.map((page) => (
              <li key={page.name}>
                <EntryLink
                  {...link}
                  cluster={cluster}
                  page={page}
                  isCurrent={page.name === (current?.within ?? current?.name)}
                  count={page.name === 'changes' ? view?.jobs.waiting : undefined}
                  critical={page.name === 'alerts' ? critical : undefined}
                />
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
      <div className="mt-auto pt-3">
        <PageLink
          {...link}
          label={t('settings')}
          icon={Settings}
          href={mayChangeSettings ? pagePaths.clusterSettings() : pagePaths.console(cluster)}
          isCurrent={current !== undefined && settingsPages.includes(current)}
        />
      </div>
    </nav>
  );
}

interface PageLinkProps extends Omit<RailLinksProps, 'cluster'> {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly href: string;
  readonly isCurrent: boolean;
  /** The number of things that wait there. The top bar has them in words. */
  readonly count?: number;
  /** The number of critical problems. */
  readonly critical?: number;
}

interface EntryLinkProps extends RailLinksProps, Pick<PageLinkProps, 'isCurrent' | 'count' | 'critical'> {
  readonly page: PageEntry;
}

function EntryLink({ cluster, page: { name, icon }, ...link }: EntryLinkProps) {
  const t = useTranslations('frame');
  const href = useReturnAddress(cluster, { page: name, isEntry: true });
  const label = name === 'watches' ? t('watches') : t(`pages.${name === 'sessions' ? 'clients' : name}`);
  return <PageLink {...link} label={label} icon={icon} href={href} />;
}

function PageLink({
  label,
  icon: Icon,
  href,
  isCurrent,
  count = 0,
  critical = 0,
  collapsed = false,
  onFollow,
}: PageLinkProps) {
  const t = useTranslations('frame');
  const { locale } = useDisplay();
  const link = (
    <MenuLink
      href={href}
      onClick={onFollow}
      aria-current={isCurrent ? 'page' : undefined}
      aria-description={critical > 0 ? t('criticalProblems', { count: critical }) : undefined}
      className={cx(
        'relative flex h-8 w-full items-center gap-2.5 rounded-base px-2 text-sm focus-visible:-outline-offset-2 md:h-7',
        isCurrent ? 'bg-selected font-medium text-ink' : 'text-ink-2 hover:bg-hover hover:text-ink',
      )}
    >
      <Icon aria-hidden size={16} className={cx('shrink-0', isCurrent ? 'text-accent-text' : 'text-ink-3')} />
      <span className={collapsed ? 'sr-only' : undefined}>{label}</span>
      {count > 0 && !collapsed && (
        <span
          aria-hidden
          className="tnum ml-auto rounded-full bg-warn-soft px-1.5 text-xs font-medium text-warn-text"
        >
          {count}
        </span>
      )}
      {critical > 0 && (
        <span
          aria-hidden
          className={cx(
            'tnum rounded-full bg-danger-soft text-xs font-semibold text-danger-text',
            collapsed ? 'absolute -top-1 right-0 px-1' : 'ml-auto px-1.5',
          )}
        >
          {collapsed && critical > 99 ? '99+' : formatNumber(critical, locale)}
        </span>
      )}
    </MenuLink>
  );
  return collapsed ? (
    <Tooltip content={label} side="right">
      {link}
    </Tooltip>
  ) : (
    link
  );
}

export interface RailProps {
  readonly cluster: string;
  readonly collapsed: boolean;
  readonly onCollapse: (collapsed: boolean) => void;
  readonly onShortcuts: () => void;
}

/** The left rail on screens wide enough for it. */
export function Rail({ cluster, collapsed, onCollapse, onShortcuts }: RailProps) {
  const t = useTranslations('frame');
  return (
    <div
      className={cx(
        'hidden min-h-0 shrink-0 flex-col gap-1 border-r border-line bg-surface p-2 md:flex',
        collapsed ? 'w-[49px]' : 'w-44',
      )}
    >
      <RailLinks cluster={cluster} collapsed={collapsed} />
      <div className={cx('flex shrink-0 justify-between px-0.5', collapsed && 'flex-col')}>
        <IconButton icon={Keyboard} label={t('keys.open')} onClick={onShortcuts} />
        <IconButton
          icon={collapsed ? PanelLeftOpen : PanelLeftClose}
          label={collapsed ? t('expand') : t('collapse')}
          aria-expanded={!collapsed}
          onClick={() => onCollapse(!collapsed)}
        />
      </div>
    </div>
  );
}
