'use client';

import { CircleSlash2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/states';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { pagePaths } from '@/lib/queries/paths';
import { LastChange } from './last-change';
import type { BookmarkState } from './use-bookmark';

export interface GoneStateProps {
  readonly cluster: string;
  readonly path: string;
  /** Whether the znode was deleted while on screen. Its last content then stays visible below. */
  readonly seen: boolean;
  readonly bookmark: BookmarkState;
  readonly onCreate: ((parent: string, name: string) => void) | null;
  readonly onGo: (path: string) => void;
}

/** Shown if there is no znode at the path, or if it was just deleted. */
export function GoneState({ cluster, path, seen, bookmark, onCreate, onGo }: GoneStateProps) {
  const t = useTranslations('node');
  const tPlaces = useTranslations('places');
  const isPast = usePointInTime() !== null;
  // Trailing spaces are part of a path, but they are usually pasted by accident.
  const trimmed = path.trimEnd();
  const actions = (
    <>
      {trimmed !== path && trimmed !== '' && (
        <Button onClick={() => onGo(trimmed)}>{t('gone.withoutBlanks', { path: trimmed })}</Button>
      )}
      <Button onClick={() => onGo(parentPath(path))}>{t('actions.parent')}</Button>
      {onCreate !== null && (
        <Button onClick={() => onCreate(parentPath(path), nodeName(path))}>{t('gone.create')}</Button>
      )}
      {bookmark.is && <Button onClick={bookmark.toggle}>{tPlaces('remove')}</Button>}
    </>
  );
  const last = !isPast && <LastChange cluster={cluster} path={path} mzxid={null} />;
  if (isPast) {
    return (
      <EmptyState
        icon={CircleSlash2}
        title={t('gone.pastTitle')}
        actions={
          <Link href={pagePaths.changes(cluster, path)} className={buttonClass()}>
            {t('gone.history')}
          </Link>
        }
      >
        {t('gone.pastNext')}
      </EmptyState>
    );
  }
  if (!seen) {
    return (
      <EmptyState
        icon={CircleSlash2}
        title={bookmark.is ? tPlaces('gone') : t('gone.missingTitle')}
        actions={actions}
      >
        {t('gone.missingNext')} {last}
      </EmptyState>
    );
  }
  return (
    <div
      role="alert"
      className="flex flex-wrap items-center gap-2 border-b border-line bg-warn-soft px-3 py-2 text-sm"
    >
      <CircleSlash2 aria-hidden size={15} className="shrink-0 text-warn-text" />
      <p className="min-w-48 grow basis-0">
        <span className="block font-medium text-warn-text">{t('gone.title')}</span>
        <span className="block text-ink-2">
          {t('gone.next')} {last}
        </span>
      </p>
      {actions}
    </div>
  );
}
