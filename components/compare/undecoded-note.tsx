'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import type { ComparisonView } from '@/lib/api/comparisons';
import { absolutePath } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';

/** Counts the values that were compared only as bytes, and links to the page on which their encoding is chosen. */
export function UndecodedNote({ view, count }: { readonly view: ComparisonView; readonly count: number }) {
  const t = useTranslations('compare.notes');
  if (view.firstUndecoded === undefined) return null;
  const { side, file } = view[view.firstUndecoded.side];
  const path = absolutePath(absolutePath(file?.root ?? '/', side.path), view.firstUndecoded.path);
  return (
    <li className="text-warn-text">
      {t('undecoded', { count })}{' '}
      {side.kind === 'upload' ? (
        <ReadablePath path={path} />
      ) : (
        <Link
          href={pagePaths.tree(side.cluster, path, side.kind === 'tree' ? side.at : undefined)}
          className="link wrap-anywhere"
        >
          <ReadablePath path={path} />
        </Link>
      )}
    </li>
  );
}
