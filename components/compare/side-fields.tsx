'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { clusterOptions } from '@/components/ui/cluster-options';
import { FileEncoding, useReadingLanguage } from '@/components/ui/file-encoding';
import { Field, Input } from '@/components/ui/input';
import { ProgressBar } from '@/components/ui/progress-bar';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { TimeField } from '@/components/ui/time-field';
import { Time } from '@/components/ui/time';
import type { ComparedSide } from '@/lib/api/comparisons';
import { dayMs } from '@/lib/base/duration';
import { pathError } from '@/lib/protocol/path';
import { useBackups } from '@/lib/queries/backups';
import { useClusters } from '@/lib/queries/clusters';
import { useUpload, useUploadText } from '@/lib/queries/uploads';

export interface SideFieldsProps {
  /** The cluster of the current page. */
  readonly cluster: string;
  readonly label: string;
  readonly side: ComparedSide;
  readonly onSide: (side: ComparedSide) => void;
}

const kinds = ['tree', 'backup', 'upload'] as const;

/** Selects one side: a subtree (now or at a point in time), a backup, or an uploaded file. */
export function SideFields({ cluster, label, side, onSide }: SideFieldsProps) {
  const t = useTranslations('compare');
  const [kind, setKind] = useState<ComparedSide['kind']>(side.kind);
  const [initial] = useState(side);
  const choose = (next: ComparedSide['kind']): void => {
    setKind(next);
    if (next === 'tree' && side.kind !== 'tree')
      onSide(initial.kind === 'tree' ? initial : { kind: 'tree', cluster, path: '/' });
  };
  const shown = side.kind === kind ? side : null;
  return (
    <div role="group" aria-label={label} className="flex min-w-0 flex-col gap-3 p-3">
      <div className="flex flex-wrap items-center justify-between gap-2">
        <h2 className="text-sm">{label}</h2>
        <Segmented
          label={t('kind')}
          value={kind}
          onChange={choose}
          options={kinds.map((value) => ({ value, label: t(`kinds.${value}`) }))}
        />
      </div>
      {kind === 'tree' && shown?.kind === 'tree' && <TreeFields side={shown} onSide={onSide} />}
      {kind === 'backup' && (
        <BackupFields cluster={cluster} side={shown?.kind === 'backup' ? shown : null} onSide={onSide} />
      )}
      {kind === 'upload' && (
        <UploadFields cluster={cluster} side={shown?.kind === 'upload' ? shown : null} onSide={onSide} />
      )}
    </div>
  );
}

interface ClusterFieldProps {
  readonly value: string;
  readonly onChange: (cluster: string) => void;
}

function ClusterField({ value, onChange }: ClusterFieldProps) {
  const t = useTranslations('compare');
  const clusters = useClusters().data?.clusters ?? [];
  if (clusters.length < 2) return null;
  return (
    <Field label={t('cluster')}>
      <Select
        value={value === '' ? null : value}
        placeholder={t('chooseCluster')}
        onChange={onChange}
        options={clusterOptions(clusters)}
      />
    </Field>
  );
}

interface PathFieldProps {
  readonly label: string;
  readonly path: string;
  readonly onPath: (path: string) => void;
}

function PathField({ label, path, onPath }: PathFieldProps) {
  const t = useTranslations('compare');
  return (
    <Field label={label} error={pathError(path) === null ? undefined : t('pathWrong')}>
      <Input mono value={path} onChange={(event) => onPath(event.target.value)} />
    </Field>
  );
}

type TreeSide = ComparedSide & { kind: 'tree' };

function TreeFields({
  side: { cluster, path, at },
  onSide,
}: {
  readonly side: TreeSide;
  readonly onSide: (side: TreeSide) => void;
}) {
  const t = useTranslations('compare');
  const set = (change: { cluster?: string; path?: string }): void =>
    onSide({ kind: 'tree', cluster, path, ...(at !== undefined && { at }), ...change });
  const setAt = (next: number | null): void =>
    onSide({ kind: 'tree', cluster, path, ...(next !== null && { at: next }) });
  return (
    <>
      <ClusterField value={cluster} onChange={(next) => set({ cluster: next })} />
      <PathField label={t('path')} path={path} onPath={(next) => set({ path: next })} />
      <div className="flex min-h-7 flex-wrap items-end gap-3">
        <Segmented
          label={t('when')}
          value={at === undefined ? 'now' : 'earlier'}
          onChange={(next) =>
            setAt(next === 'now' ? null : (at ?? Math.floor((Date.now() - dayMs) / 60_000) * 60_000))
          }
          options={(['now', 'earlier'] as const).map((value) => ({ value, label: t(`moments.${value}`) }))}
        />
        {at !== undefined && (
          <TimeField label={t('at')} value={at} onChange={(next) => next !== null && setAt(next)} />
        )}
      </div>
    </>
  );
}

type BackupSide = ComparedSide & { kind: 'backup' };

function BackupFields({
  cluster: own,
  side,
  onSide,
}: {
  readonly cluster: string;
  readonly side: BackupSide | null;
  readonly onSide: (side: BackupSide) => void;
}) {
  const t = useTranslations('compare');
  const [cluster, setCluster] = useState(side?.cluster ?? own);
  const { data, error } = useBackups(cluster);
  const schedules = [
    ...(data?.schedules ?? []),
    ...(data?.buckets ?? [])
      .filter(({ files }) => files.length > 0)
      .map((bucket) => ({ ...bucket, name: bucket.folder })),
  ];
  const schedule = schedules.find(({ id }) => id === side?.schedule);
  const { path = '/' } = side ?? {};
  const choose = (id: string, file: string, at = path): void =>
    onSide({ kind: 'backup', cluster, schedule: id, path: at, ...(file !== '' && { file }) });
  return (
    <>
      <ClusterField value={cluster} onChange={setCluster} />
      {error !== null && <ErrorNote error={error} />}
      {data !== undefined && schedules.length === 0 && <p className="text-ink-2">{t('noSchedules')}</p>}
      {schedules.length > 0 && (
        <Field label={t('schedule')}>
          <Select
            value={schedule?.id ?? null}
            onChange={(id) => choose(id, '')}
            options={schedules.map(({ id, name }) => ({ value: id, label: name }))}
          />
        </Field>
      )}
      {schedule !== undefined && (
        <>
          <Field label={t('file')}>
            <Select
              value={side?.file ?? ''}
              onChange={(file) => choose(schedule.id, file)}
              options={[
                { value: '', label: t('newest') },
                ...schedule.files.map(({ name, at }) => ({
                  value: name,
                  label: <Time at={at} />,
                })),
              ]}
            />
          </Field>
          <PathField
            label={t('pathInFile')}
            path={path}
            onPath={(next) => choose(schedule.id, side?.file ?? '', next)}
          />
        </>
      )}
    </>
  );
}

type UploadSide = ComparedSide & { kind: 'upload' };

function UploadFields({
  cluster,
  side,
  onSide,
}: {
  readonly cluster: string;
  readonly side: UploadSide | null;
  readonly onSide: (side: UploadSide) => void;
}) {
  const t = useTranslations('compare');
  const { uploading, start, take } = useUpload(cluster);
  const send = async (file: File | null): Promise<void> => {
    const view = await start(file);
    if (view === null || file === null) return;
    // Keeps the upload after this form unmounts, because the comparison needs it.
    take();
    onSide({ kind: 'upload', upload: view.id, name: file.name, path: '/' });
  };
  const { path = '/' } = side ?? {};
  const { text } = useUploadText(cluster, side?.upload, useReadingLanguage());
  return (
    <>
      <Field label={t('upload')} help={side?.name ?? t('uploadHelp')}>
        <Input type="file" onChange={(event) => void send(event.target.files?.[0] ?? null)} />
      </Field>
      {uploading !== null && uploading.view === null && uploading.error === null && (
        <ProgressBar label={t('progress')} value={uploading.sent} max={Math.max(1, uploading.file.size)} />
      )}
      {uploading !== null && uploading.error !== null && <ErrorNote error={uploading.error} />}
      {side !== null && text && (
        <FileEncoding
          text={text}
          chosen={side.encoding}
          onChoose={(encoding) => onSide({ ...side, encoding })}
        />
      )}
      {side !== null && (
        <PathField label={t('pathInFile')} path={path} onPath={(next) => onSide({ ...side, path: next })} />
      )}
    </>
  );
}
