'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { VisibleText } from '@/components/ui/visible-text';
import type { Override } from '@/lib/api/instances';
import { nodeName } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';

const shownMax = 3;

/** Links to the Dubbo rules that may give a provider another weight than the table shows, or disable it. */
export function OverrideNote({
  cluster,
  overrides,
}: {
  readonly cluster: string;
  readonly overrides: readonly Override[];
}) {
  const t = useTranslations('node.children.instances');
  if (overrides.length === 0) return null;
  return (
    <p
      role="note"
      className="flex flex-wrap gap-x-3 border-b border-line bg-warn-soft px-3 py-1.5 text-xs text-warn-text"
    >
      {t('overrides', { count: new Set(overrides.map(({ path }) => path)).size })}
      {overrides.slice(0, shownMax).map(({ path, address, settings }, index) => (
        <Link key={index} href={pagePaths.tree(cluster, path)} className="link max-w-full truncate font-mono">
          <VisibleText
            text={
              settings === ''
                ? `${nodeName(path)} (${t('unreadRule')})`
                : `${address ?? ''} ${settings}`.trim()
            }
          />
        </Link>
      ))}
      {overrides.length > shownMax && <span>{t('moreRules', { count: overrides.length - shownMax })}</span>}
    </p>
  );
}
