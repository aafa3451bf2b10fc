'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ComparisonView } from '@/lib/api/comparisons';
import { absolutePath } from '@/lib/protocol/path';
import { useSideLabels } from './use-side-labels';

const namedPathsMax = 10;

/** Says which side has no such root, and to which saved paths a backup limits the result. */
export function SideNotes({ view }: { readonly view: ComparisonView }) {
  const t = useTranslations('compare.notes');
  const labels = useSideLabels(view);
  const readable = useReadablePath();
  return (['left', 'right'] as const).map((which) => {
    const { side, file, isMissing, savedPaths } = view[which];
    const name = labels[which];
    const path = readable(absolutePath(file?.root ?? '/', side.path));
    if (isMissing)
      return (
        <p key={which} className="wrap-anywhere text-warn-text">
          {name === path ? t('missingPath', { path }) : t('missing', { name, path })}
        </p>
      );
    if (savedPaths === undefined) return null;
    const paths = savedPaths.slice(0, namedPathsMax).map((one) => readable(one));
    return (
      <p key={which} className="wrap-anywhere text-ink-2">
        {t('savedPaths', { name, paths: paths.join(', '), more: savedPaths.length - paths.length })}
      </p>
    );
  });
}
