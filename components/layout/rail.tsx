'use client';

import { Keyboard, PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { Fragment, useId } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Tooltip } from '@/components/ui/tooltip';
import { usePermissions } from '@/lib/queries/permissions';
import { pageGroups, type PageEntry } from './pages';

export interface RailLinksProps {
  readonly cluster: string;
  readonly collapsed?: boolean;
  readonly onFollow?: () => void;
}

const item =
  'flex h-8 w-full items-center gap-2.5 rounded-base px-2 text-left text-sm text-ink-2 hover:bg-hover hover:text-ink';
const tool = cx(item, '!text-xs whitespace-nowrap !text-ink-3 hover:!text-ink');

/** The page links, in groups with headings. A collapsed rail shows dividers instead of the headings. */
export function RailLinks({ cluster, collapsed = false, onFollow }: RailLinksProps) {
  const t = useTranslations('frame');
  const id = useId();
  const may = usePermissions(cluster);
  const groups = pageGroups
    .map(({ name, pages }) => ({
      name,
      pages: pages.filter(({ within, right = 'read' }) => within === undefined && may.has(right)),
    }))
    .filter(({ pages }) => pages.length > 0);
  return (
    <nav aria-label={t('pages.label')} className="min-h-0 overflow-y-auto">
      {groups.map((group, index) => (
        <Fragment key={group.name}>
          {collapsed && index > 0 && <hr className="mx-1 my-1.5 border-line" />}
          <p
            id={`${id}-${group.name}`}
            className={
              collapsed
                ? 'sr-only'
                : cx('px-2 pb-1 text-xs font-medium text-ink-3', index === 0 ? 'pt-1' : 'pt-3')
            }
          >
            {t(`groups.${group.name}`)}
          </p>
          <ul aria-labelledby={`${id}-${group.name}`} className="flex flex-col gap-0.5">
            {group.pages.map((page) => (
              <PageLink
                key={page.name}
                page={page}
                cluster={cluster}
                collapsed={collapsed}
                onFollow={onFollow}
              />
            ))}
          </ul>
        </Fragment>
      ))}
    </nav>
  );
}

interface PageLinkProps extends RailLinksProps {
  readonly page: PageEntry;
}

function PageLink({ page, cluster, collapsed = false, onFollow }: PageLinkProps) {
  const t = useTranslations('frame.pages');
  const { name, icon: Icon, href } = page;
  const pathname = usePathname();
  const current = pathname === href(cluster) || pathname.startsWith(`${href(cluster)}/`);
  const link = (
    <Link
      href={href(cluster)}
      onClick={onFollow}
      aria-current={current ? 'page' : undefined}
      className={cx(item, current && '!bg-selected font-medium !text-ink')}
    >
      <Icon aria-hidden size={16} className={cx('shrink-0', current && 'text-accent-text')} />
      <span className={collapsed ? 'sr-only' : undefined}>{t(name)}</span>
    </Link>
  );
  return (
    <li>
      {collapsed ? (
        <Tooltip content={t(name)} side="right">
          {link}
        </Tooltip>
      ) : (
        link
      )}
    </li>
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
  const Toggle = collapsed ? PanelLeftOpen : PanelLeftClose;
  return (
    <div
      className={cx(
        'hidden min-h-0 shrink-0 flex-col justify-between gap-2 border-r border-line bg-surface p-2 md:flex',
        collapsed ? 'w-[49px]' : 'w-44',
      )}
    >
      <RailLinks cluster={cluster} collapsed={collapsed} />
      <div className="flex shrink-0 flex-col gap-0.5">
        <button type="button" className={tool} onClick={onShortcuts}>
          <Keyboard aria-hidden size={16} className="shrink-0" />
          <span className={collapsed ? 'sr-only' : undefined}>{t('keys.open')}</span>
        </button>
        <button
          type="button"
          className={tool}
          aria-expanded={!collapsed}
          onClick={() => onCollapse(!collapsed)}
        >
          <Toggle aria-hidden size={16} className="shrink-0" />
          <span className={collapsed ? 'sr-only' : undefined}>{collapsed ? t('expand') : t('collapse')}</span>
        </button>
      </div>
    </div>
  );
}
