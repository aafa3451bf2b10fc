'use client';

import { useMemo, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { AclChange } from '@/components/ui/acl-change';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { NodeImage } from '@/lib/api/changes';
import type { JobItemResponse } from '@/lib/api/jobs';
import { useJobItem } from '@/lib/queries/jobs';
import { fromBase64 } from '@/lib/data/values/bytes';
import { Substitutions } from './substitutions';
import { useFaultText } from './use-fault-text';

export interface ItemChangeProps {
  readonly cluster: string;
  readonly job: string;
  readonly seq: number;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function ItemChange({ cluster, job, seq, valueChange }: ItemChangeProps) {
  const t = useTranslations('jobs.items');
  const faultText = useFaultText();
  const { data, error, refetch } = useJobItem(cluster, job, seq);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} />;
  if (data === undefined) return <Skeleton className="h-16" />;
  if (data.item.state === 'skipped') return <p className="text-ink-2">{t('childSkipped')}</p>;
  if (data.item.code === 'NOT_RESTORED') return <p className="text-ink-2">{t('notRestored')}</p>;
  if (!data.isKnown) return <p className="text-ink-2">{t('notKept')}</p>;
  const { before, after, item, fault } = data;
  if (item.state === 'failed') return <p className="text-ink-2">{t('notDone')}</p>;
  if (item.op === 'counter' || item.op === 'finalAcl')
    return <p className="text-ink-2">{t(`steps.${item.op}`)}</p>;
  const hasPreview = fault === null || after !== null || item.op === 'delete';
  const aclChanged = before === null || after === null || before.aclHash !== after.aclHash;
  return (
    <div className="flex flex-col gap-2">
      {fault !== null && (
        <p className="rounded-base bg-warn-soft px-2 py-1 text-warn-text">
          {faultText(fault)} {t('willSkip')}
        </p>
      )}
      {item.op !== 'acl' && hasPreview && !(before === null && after?.dataLength === 0) && (
        <Values data={data} valueChange={valueChange} />
      )}
      {aclChanged && hasPreview && <AclChange before={before} after={after} />}
    </div>
  );
}

function bytesOf(image: NodeImage | null): Uint8Array | null {
  return image === null || image.data === null ? null : fromBase64(image.data);
}

function Values({
  data: { before, after, encoding = 'utf-8', substitutions },
  valueChange: Value,
}: {
  readonly data: JobItemResponse;
  readonly valueChange: ComponentType<ValueChangeProps>;
}) {
  const t = useTranslations('jobs.items');
  const { locale } = useDisplay();
  // Keeps the identity of the byte arrays stable, so that the diff is not recomputed on every render.
  const bytes = useMemo(() => ({ before: bytesOf(before), after: bytesOf(after) }), [before, after]);
  const omitted = [before, after].find((image) => image !== null && image.dataOmitted !== null);
  if (omitted && omitted.dataOmitted !== null) {
    const size = formatBytes(omitted.dataLength, locale);
    return <p className="text-ink-2">{t(`omitted.${omitted.dataOmitted}`, { size })}</p>;
  }
  return (
    <>
      {substitutions !== undefined && bytes.after !== null && (
        <Substitutions value={bytes.after} encoding={encoding} substitutions={substitutions} />
      )}
      <Value
        {...bytes}
        encoding={encoding}
        beforeLabel={t(before === null ? 'noZnode' : 'before')}
        afterLabel={t(after === null ? 'noZnode' : 'after')}
      />
    </>
  );
}
