'use client';

import { useTranslations } from 'use-intl';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import type { JobView } from '@/lib/api/jobs';

/** Shows the children that a cleanup by age skipped, and the one that an interruption left partly deleted. */
export function SkippedChildren({ view: { skipped, partialChild, state } }: { readonly view: JobView }) {
  const t = useTranslations('jobs.cleanup');
  const readable = useReadablePath();
  const count = skipped?.children ?? 0;
  const listed = skipped?.listed ?? [];
  return (
    <>
      {partialChild !== undefined && state === 'interrupted' && (
        <p
          role="alert"
          className="rounded-base bg-danger-soft px-3 py-2 text-sm wrap-anywhere text-danger-text"
        >
          {t('partial', { path: readable(partialChild) })}
        </p>
      )}
      {count > 0 && (
        <div className="rounded-base bg-warn-soft px-3 py-2 text-sm">
          <p className="font-medium text-warn-text">{t('skipped', { count })}</p>
          <ul aria-label={t('skipped', { count })} className="max-h-40 overflow-auto text-xs" tabIndex={0}>
            {listed.map(({ path, why, znode, restored }) => (
              <li key={path} className="border-b border-line py-1 last:border-b-0">
                <span className="font-mono break-all">
                  <ReadablePath path={path} />
                </span>
                <span className="block wrap-anywhere text-ink-2">
                  {t(`skipWhy.${why}`, { znode: readable(znode) })}
                  {restored > 0 && ` ${t('restored', { count: restored })}`}
                </span>
              </li>
            ))}
          </ul>
          {count > listed.length && <p className="mt-1 text-xs text-ink-2">{t('moreSkipped')}</p>}
        </div>
      )}
    </>
  );
}
