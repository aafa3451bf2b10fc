'use client';

import { Eraser, FolderTree, History, type LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useReadablePath } from '@/components/ui/readable-path';
import { Tooltip } from '@/components/ui/tooltip';
import { isSystem } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import type { UsageUrlState } from './use-usage-url-state';

interface DrillLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly url: UsageUrlState;
  readonly path: string;
}

/** Shows another subtree on this page, without a request for the page itself. */
export function DrillLink({ url, path, ...rest }: DrillLinkProps) {
  return (
    <Link
      {...rest}
      href={url.hrefOf(path)}
      onNavigate={(event) => {
        event.preventDefault();
        url.open(path);
      }}
    />
  );
}

function useCleanup(cluster: string, path: string) {
  const isWritable = useCluster(cluster)?.refusesChanges === null;
  const mayClean = usePermissions(cluster).below('delete', path) && path !== '/' && !isSystem(path);
  return { isWritable, mayClean };
}

export function CleanupButton({ cluster, path }: Omit<PathLinksProps, 'hasChildren'>) {
  const t = useTranslations('usage.links');
  const { isWritable, mayClean } = useCleanup(cluster, path);
  if (!isWritable || !mayClean) return null;
  return (
    <Link href={pagePaths.cleanup(cluster, path)} className={buttonClass()}>
      <Eraser aria-hidden size={14} />
      {t('cleanup')}
    </Link>
  );
}

export interface PathLinksProps {
  readonly cluster: string;
  readonly path: string;
  readonly hasChildren: boolean;
}

/** Links a znode to the tree, to its changes and to a plan that deletes its old children. */
export function PathLinks({ cluster, path, hasChildren }: PathLinksProps) {
  const t = useTranslations('usage.links');
  const readable = useReadablePath();
  const { isWritable, mayClean } = useCleanup(cluster, path);

  const link = (name: 'tree' | 'changes' | 'cleanup', Icon: LucideIcon, href: string) => (
    <Tooltip content={t(name)}>
      <Link
        href={href}
        aria-label={t('of', { action: t(name), path: readable(path) })}
        className="inline-flex size-6 items-center justify-center rounded-base text-ink-3 hover:bg-selected hover:text-accent-text"
      >
        <Icon aria-hidden size={14} />
      </Link>
    </Tooltip>
  );
  return (
    <span className="flex shrink-0 items-center">
      {link('tree', FolderTree, pagePaths.tree(cluster, path))}
      {link('changes', History, pagePaths.changes(cluster, path))}
      {isWritable &&
        (hasChildren && mayClean ? (
          link('cleanup', Eraser, pagePaths.cleanup(cluster, path))
        ) : (
          <span className="w-6" />
        ))}
    </span>
  );
}
