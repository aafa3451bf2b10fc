'use client';

import { Download, EyeOff, FilePen, FileQuestion, Upload } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { formatBytes } from '@/lib/base/format';
import { EmptyState } from '@/components/ui/states';
import { WriteButton } from '../write-button';
import { ValueEditor, type ValueTabProps } from './value-editor';
import { FileInput } from './value-file';
import { ValueSkeleton } from './value-skeleton';

const NoAccess = lazyComponent(() =>
  import('@/components/editing/no-access').then((module) => module.NoAccess),
);

/** Shows the value in its detected format, or explains why there is nothing to show. */
export function ValueTab(props: ValueTabProps) {
  const { node, value, readOnly } = props;
  const t = useTranslations('node.value');
  const { draft } = value;
  const file = useRef<HTMLInputElement>(null);
  useStart(props);
  if (draft === null && node.dataOmitted === 'masked') return <Masked {...props} />;
  if (draft === null && node.dataOmitted !== null) return <Omitted {...props} />;
  if (draft === null) return <ValueSkeleton />;
  const empty = draft.stored?.length === 0;
  if ((draft.stored === null || empty) && !draft.started && !draft.toNull && !value.dirty) {
    return (
      <EmptyState
        icon={FileQuestion}
        title={empty ? t('emptyTitle') : t('nullTitle')}
        actions={
          <>
            <WriteButton tone="primary" icon={FilePen} refused={readOnly} onClick={value.startFromNull}>
              {t('setValue')}
            </WriteButton>
            <WriteButton icon={Upload} refused={readOnly} onClick={() => file.current?.click()}>
              {t('file.upload')}
            </WriteButton>
            {readOnly === null && <FileInput ref={file} onFile={value.setBytes} />}
          </>
        }
      >
        {empty ? t('emptyNext') : t('nullNext')}
      </EmptyState>
    );
  }
  return (
    <div className="flex h-full flex-col">
      {node.dataOmitted === 'noAuth' && <NoAccess cluster={props.cluster} />}
      <ValueEditor {...props} />
    </div>
  );
}

/** Starts a draft if the user asks to edit a null or empty value, or one that they can only replace. */
function useStart({ node, value, editing, readOnly, onReveal }: ValueTabProps): void {
  const { draft, dirty, startFromNull, beginReplacement } = value;
  const onlyReplaces = node.dataOmitted === 'masked' && onReveal === null && readOnly === null;
  useEffect(() => {
    if (editing && onlyReplaces && draft === null && !dirty) void beginReplacement();
  }, [editing, onlyReplaces, draft, dirty, beginReplacement]);
  useEffect(() => {
    if (!editing || draft === null || draft.started) return;
    if (draft.stored === null || draft.stored.length === 0) startFromNull();
  }, [editing, draft, startFromNull]);
}

/** A user who cannot reveal the value can still replace it, or go on with a draft that is older than the mask. */
function Masked({ node, value, readOnly, onReveal, onEdit, loadingFull }: ValueTabProps) {
  const t = useTranslations('node.value');
  const { locale } = useDisplay();
  const canReplace = readOnly === null && (onReveal === null || !value.dirty);
  return (
    <EmptyState
      icon={EyeOff}
      title={t('maskedTitle', { size: formatBytes(node.stat.dataLength, locale) })}
      actions={
        <>
          {onReveal !== null && (
            <Button busy={loadingFull} onClick={onReveal}>
              {t('reveal')}
            </Button>
          )}
          {canReplace && (
            <Button icon={FilePen} onClick={() => void value.beginReplacement().then(onEdit)}>
              {t(value.dirty ? 'continueDraft' : 'replace')}
            </Button>
          )}
        </>
      }
    >
      {t(onReveal === null ? 'maskedNoPermission' : 'maskedNext')}
    </EmptyState>
  );
}

function Omitted({ cluster, node, onLoadFull, loadingFull }: ValueTabProps) {
  const t = useTranslations('node.value');
  const { locale } = useDisplay();
  if (node.dataOmitted === 'noAuth') return <NoAccess cluster={cluster} />;
  const size = formatBytes(node.stat.dataLength, locale);
  return (
    <EmptyState
      icon={Download}
      title={t('tooLargeTitle', { size })}
      actions={
        <Button tone="primary" busy={loadingFull} onClick={onLoadFull}>
          {t('load', { size })}
        </Button>
      }
    >
      {t('tooLargeNext')}
    </EmptyState>
  );
}
