'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { clusterOptions } from '@/components/ui/cluster-options';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import type { JobRequest } from '@/lib/api/jobs';
import { isWithin, parentPath, pathError } from '@/lib/protocol/path';
import { useCluster, useClusters } from '@/lib/queries/clusters';

export interface CopyDialogProps {
  readonly cluster: string;
  /** Several paths are placed below one target znode, and each keeps its name. */
  readonly paths: readonly string[];
  readonly onClose: () => void;
  /** `target` is the destination cluster. */
  readonly onPlan: (target: string, request: JobRequest) => void;
}

export function CopyDialog({ cluster, paths, onClose, onPlan }: CopyDialogProps) {
  const t = useTranslations('jobs.copy');
  const jobs = useTranslations('jobs');
  const common = useTranslations('common');
  const [kind, setKind] = useState<'copyTree' | 'moveTree'>('copyTree');
  const all = useClusters().data?.clusters;
  const clusters = (all ?? []).filter(({ refusesChanges }) => refusesChanges === null);
  // A read-only cluster, such as a snapshot, can only be the source of a copy.
  const isReadOnly = useCluster(cluster)?.readOnly === true;
  const [chosen, setTarget] = useState<string | null>(null);
  const target = chosen ?? (isReadOnly ? (clusters[0]?.id ?? cluster) : cluster);
  const into = paths.length > 1;
  const [first = '/'] = paths;
  const [to, setTo] = useState(into ? parentPath(first) : isReadOnly ? first : `${first}-copy`);
  const input = useRef<HTMLInputElement>(null);
  const lacksTarget = isReadOnly && target === cluster;
  const within = (path: string): boolean => isWithin(to, path);
  const clash = into && paths.some((path) => parentPath(path) === to);
  const invalid =
    pathError(to) !== null || (to === '/' && !into) || (target === cluster && (clash || paths.some(within)));
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!invalid && !lacksTarget) onPlan(target, { kind, from: { cluster, paths: [...paths] }, to, into });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={
        <span className="wrap-anywhere">
          {into ? t('titleMany', { count: String(paths.length) }) : t('title', { path: first })}
        </span>
      }
      initialFocus={input}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="copy-tree" tone="primary" disabled={invalid || lacksTarget}>
            {jobs('review')}
          </Button>
        </>
      }
    >
      <form id="copy-tree" onSubmit={submit} className="flex flex-col gap-4">
        {!isReadOnly && (
          <Segmented
            label={t('kind')}
            value={kind}
            onChange={setKind}
            options={[
              { value: 'copyTree', label: t('copy') },
              { value: 'moveTree', label: t('move') },
            ]}
            className="self-start"
          />
        )}
        {lacksTarget && all !== undefined && <p className="text-warn-text">{t('noTarget')}</p>}
        {clusters.length > (isReadOnly ? 0 : 1) && (
          <Field label={t('cluster')}>
            <Select value={target} onChange={setTarget} options={clusterOptions(clusters)} />
          </Field>
        )}
        <Field
          label={t(into ? 'into' : 'to')}
          help={t(into ? 'intoHelp' : 'toHelp')}
          error={invalid && !lacksTarget ? t('toWrong') : undefined}
        >
          <Input ref={input} mono value={to} onChange={(event) => setTo(event.target.value)} />
        </Field>
        <p className="text-xs text-ink-3">{t(kind === 'copyTree' ? 'copyNote' : 'moveNote')}</p>
      </form>
    </Dialog>
  );
}
