'use client';

import type { ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { hasSameValue } from '@/components/change-row/same-value';
import { ChangeDifference } from '@/components/change-row/change-difference';
import { useClock } from '@/components/change-row/use-clock';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ChangeResponse } from '@/lib/api/changes';
import { useChange } from '@/lib/queries/changes';
import { useShownEncoding } from '@/lib/queries/encodings';

export interface DifferenceDialogProps {
  readonly cluster: string;
  /** The ids of a znode's first and last change. */
  readonly first: number;
  readonly last: number;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly onClose: () => void;
  readonly onGo: (path: string) => void;
  readonly onEvery: (path: string) => void;
}

function asOneChange(first: ChangeResponse, last: ChangeResponse): ChangeResponse {
  const { before, certainty } = first;
  const { after, change } = last;
  const hasOnlyAcl =
    before !== null && after !== null && hasSameValue(before, after) && before.aclHash !== after.aclHash;
  const kind =
    change.kind === 'delete'
      ? 'delete'
      : hasOnlyAcl
        ? 'acl'
        : first.change.kind === 'create'
          ? 'create'
          : 'set';
  return { ...last, before, certainty, change: { ...change, kind, recorded: null } };
}

/** Shows a znode before the first of several changes and after the last. */
export function DifferenceDialog({
  cluster,
  first,
  last,
  valueChange,
  onClose,
  onGo,
  onEvery,
}: DifferenceDialogProps) {
  const t = useTranslations();
  const clock = useClock();
  const from = useChange(cluster, first);
  const to = useChange(cluster, last);
  const error = from.error ?? to.error;
  const path = to.data?.change.path;
  const encoding = useShownEncoding(cluster, path ?? '/');
  return (
    <Dialog
      open
      size="large"
      losesInput={false}
      onOpenChange={onClose}
      title={t('watches.differences.title')}
      description={
        path !== undefined && (
          <span className="font-mono wrap-anywhere">
            <ReadablePath path={path} />
          </span>
        )
      }
      footer={
        <>
          {path !== undefined && <Button onClick={() => onGo(path)}>{t('journal.openNode')}</Button>}
          {path !== undefined && (
            <Button onClick={() => onEvery(path)}>{t('watches.differences.showEvery')}</Button>
          )}
          <Button onClick={onClose}>{t('common.close')}</Button>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {error !== null ? (
          <ErrorNote error={error} onRetry={() => void Promise.all([from.refetch(), to.refetch()])} />
        ) : from.data === undefined || to.data === undefined || encoding === null ? (
          <Skeleton className="h-40" />
        ) : (
          <>
            <p className="text-ink-2">
              {t('watches.differences.span', {
                from: clock(from.data.change.at),
                to: clock(to.data.change.at),
              })}
            </p>
            <ChangeDifference
              data={asOneChange(from.data, to.data)}
              encoding={encoding}
              valueChange={valueChange}
            />
          </>
        )}
      </div>
    </Dialog>
  );
}
