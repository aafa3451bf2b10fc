'use client';

import { ArchiveRestore, CircleSlash2, Trash2 } from 'lucide-react';
import { useContext } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { PlanContext } from '@/components/ui/plan-offer';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { EmptyState } from '@/components/ui/states';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { useRestoreDeleted } from '@/lib/queries/deleted-subtree';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { pagePaths } from '@/lib/queries/paths';
import { useMissingParents } from '@/lib/queries/znodes';
import { LastChange, useLastChange } from './last-change';
import { NoticeBar } from './notice-bar';
import type { BookmarkState } from './use-bookmark';
import type { RefusalLookup } from './use-refusal';

export interface GoneStateProps {
  readonly cluster: string;
  readonly path: string;
  /** Whether the znode was deleted while on screen. Its last content then stays visible below. */
  readonly seen: boolean;
  readonly bookmark: BookmarkState;
  readonly refusal: RefusalLookup;
  readonly onCreate: (parent: string, name: string) => void;
  readonly onGo: (path: string) => void;
}

/** Shown if there is no znode at the path, or if it was just deleted. */
export function GoneState(props: GoneStateProps) {
  const t = useTranslations('node.gone');
  if (usePointInTime() === null) return <GoneNow {...props} />;
  return (
    <EmptyState
      icon={CircleSlash2}
      title={t('pastTitle')}
      actions={
        <Link href={pagePaths.changes(props.cluster, props.path)} className={buttonClass()}>
          {t('history')}
        </Link>
      }
    >
      {t('pastNext')}
    </EmptyState>
  );
}

function GoneNow({ cluster, path, seen, bookmark, refusal, onCreate, onGo }: GoneStateProps) {
  const t = useTranslations('node');
  const readable = useReadablePath();
  const tPlaces = useTranslations('places');
  const deletion = useLastChange(cluster, path, null);
  const mayCreate = refusal('edit', 'at', path) === null;
  const isDeleted = deletion !== undefined && deletion !== null;
  // A znode cannot return without its parents, so a restore starts at the topmost missing one.
  const parents = useMissingParents(cluster, mayCreate && isDeleted ? path : null);
  const top = parents.isSuccess && !parents.isPlaceholderData ? (parents.data.missing[0] ?? path) : null;
  if (deletion === undefined && !seen) return null;
  // Trailing spaces are part of a path, but they are usually pasted by accident.
  const trimmed = path.trimEnd();
  const actions = (
    <>
      {trimmed !== path && trimmed !== '' && (
        <Button onClick={() => onGo(trimmed)}>{t('gone.withoutBlanks', { path: readable(trimmed) })}</Button>
      )}
      <Button onClick={() => onGo(parentPath(path))}>{t('actions.parent')}</Button>
      {mayCreate && (
        <Button onClick={() => onCreate(parentPath(path), nodeName(path))}>{t('gone.create')}</Button>
      )}
      {bookmark.is && <Button onClick={bookmark.toggle}>{tPlaces('remove')}</Button>}
      {top !== null && <RestoreButton cluster={cluster} path={top} refusal={refusal} />}
    </>
  );
  const facts = isDeleted && (
    <span className="block">
      <LastChange cluster={cluster} row={deletion} what="deleted" />
      {top !== null && top !== path && (
        <span className="block">
          {t.rich('gone.parentGone', {
            path: () => (
              <span className="font-mono text-xs wrap-anywhere">
                <ReadablePath path={top} />
              </span>
            ),
          })}
        </span>
      )}
    </span>
  );
  if (seen) {
    return (
      <NoticeBar role="alert" tone="warn" icon={Trash2} title={t('gone.title')} actions={actions}>
        {facts}
        {t('gone.next')}
      </NoticeBar>
    );
  }
  return (
    <EmptyState
      icon={isDeleted ? Trash2 : CircleSlash2}
      title={bookmark.is ? tPlaces('gone') : t(isDeleted ? 'gone.deletedTitle' : 'gone.missingTitle')}
      actions={actions}
    >
      {facts || t('gone.missingNext')}
    </EmptyState>
  );
}

/** Opens the plan that restores a deleted znode with its subtree. Renders nothing if the history cannot do that. */
function RestoreButton({ cluster, path, refusal }: Pick<GoneStateProps, 'cluster' | 'path' | 'refusal'>) {
  const t = useTranslations('node.gone');
  const openPlan = useContext(PlanContext);
  const restore = useRestoreDeleted(cluster, useLastChange(cluster, path, null) ?? undefined);
  if (restore === undefined || restore === null || openPlan === null) return null;
  const { request } = restore;
  const refused = request.kind === 'change' ? refusal('edit', 'at', path) : refusal('jobs', 'below', path);
  return (
    <Button
      tone="primary"
      icon={ArchiveRestore}
      disabled={refused !== null}
      title={refused ?? t('restoreHint')}
      onClick={() => openPlan(request)}
    >
      {t('restore')}
    </Button>
  );
}
