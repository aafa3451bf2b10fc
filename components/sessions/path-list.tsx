'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import type { TruncatedPaths } from '@/lib/api/sessions';
import { pagePaths } from '@/lib/queries/paths';

/** Links to a client's znodes, and counts those that are not listed. */
export function PathList({ cluster, paths }: { readonly cluster: string; readonly paths: TruncatedPaths }) {
  const t = useTranslations('sessions.detail');
  const more = paths.total - paths.outside - paths.paths.length;
  return (
    <>
      <ul className="flex flex-col">
        {paths.paths.map((path) => (
          <li key={path} className="flex">
            <Link href={pagePaths.tree(cluster, path)} className="link block min-w-0 py-1">
              <ReadablePath path={path} truncate />
            </Link>
          </li>
        ))}
      </ul>
      {more > 0 && <p className="text-xs text-ink-3">{t('more', { count: more })}</p>}
      {paths.outside > 0 && <p className="text-xs text-ink-3">{t('outside', { count: paths.outside })}</p>}
    </>
  );
}
