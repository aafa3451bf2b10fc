'use client';

import { useQuery } from '@tanstack/react-query';
import { useState, type FocusEvent } from 'react';
import { useTranslations } from 'use-intl';
import { clusterOptions } from '@/components/ui/cluster-options';
import { ClusterPathLabel } from '@/components/ui/copy-route';
import { Field, Input } from '@/components/ui/input';
import { Link } from '@/components/ui/link';
import { Select } from '@/components/ui/select';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobRequestOf, JobView } from '@/lib/api/jobs';
import { joinPath } from '@/lib/protocol/path';
import { api } from '@/lib/queries/api';
import { useCluster, useClusters } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { defaultDestination, destinationFault, duplicatePath, isDuplicate } from './copy-destination';
import { JobDialog, type JobDialogProps } from './job-dialog';

export type CopyRequest = JobRequestOf<'copyTree' | 'moveTree'>;

export interface CopyDialogProps extends Pick<JobDialogProps, 'isConfirmed' | 'onClose' | 'valueChange'> {
  /** The page's cluster. */
  readonly cluster: ClusterInfo;
  readonly from: { readonly cluster: string; readonly paths: readonly string[] };
  readonly isMove: boolean;
  /** The znode of the page's cluster on which the paths were pasted or dropped. Null also offers other clusters. */
  readonly at: string | null;
  /** The new path of a rename. The dialog then appears only if it is needed. */
  readonly renamedTo?: string;
  readonly onDone: (request: CopyRequest, view: JobView) => void;
  readonly onUndone: (request: CopyRequest, cluster: string) => void;
}

const duplicatesMax = 50;

/** If it cannot find out, the plan reports a name that is taken. */
async function freeDuplicatePath(cluster: string, source: string): Promise<string> {
  for (let attempt = 1; ; attempt += 1) {
    const path = duplicatePath(source, attempt);
    const query = { path: joinPath(path, 'child') };
    const found = await api('GET clusters/[cluster]/missing-parents', { cluster, query }).catch(() => null);
    if (found === null || found.missing.includes(path) || attempt === duplicatesMax) return path;
  }
}

/** Returns the clusters to choose from and the chosen one. A read-only cluster can only be the source of a copy. */
function useTarget({ cluster, at }: CopyDialogProps) {
  const all = useClusters();
  const options = (all.data?.clusters ?? []).filter(({ refusesChanges }) => refusesChanges === null);
  const [chosen, choose] = useState<string | null>(null);
  const isOwn = at !== null || cluster.refusesChanges === null;
  const id = chosen ?? (isOwn ? cluster.id : options.find(({ production }) => !production)?.id);
  const target = id === cluster.id ? cluster : options.find((one) => one.id === id);
  return { options, target, choose, isLoading: !isOwn && all.isPending };
}

/** Selects the name, which is the part that users change most often. */
function selectName({ target, relatedTarget }: FocusEvent<HTMLInputElement>): void {
  if (relatedTarget?.closest('[role=dialog]')) return;
  target.setSelectionRange(target.value.lastIndexOf('/') + 1, target.value.length);
}

/** One dialog for the destination of a copy or move and for its plan, which follows the destination. */
export function CopyDialog(props: CopyDialogProps) {
  const { cluster, from, isMove, at, renamedTo } = props;
  const t = useTranslations('jobs.copy');
  const places = useTranslations('jobs.places');
  const { options, target, choose, isLoading } = useTarget(props);
  const source = useCluster(from.cluster);
  const { paths } = from;
  const [first = '/'] = paths;
  const intent = { paths, isMove, at, isSameCluster: target?.id === from.cluster };
  const mayDuplicate = cluster.id === from.cluster && isDuplicate({ ...intent, isSameCluster: true });
  const duplicate = useQuery({
    queryKey: ['duplicatePath', from.cluster, first],
    queryFn: () => freeDuplicatePath(from.cluster, first),
    enabled: mayDuplicate && cluster.refusesChanges === null,
    staleTime: Infinity,
    gcTime: 0,
  });
  const [typed, setTyped] = useState<string | null>(null);
  if (isLoading || duplicate.isLoading) return null;
  const to =
    typed ?? renamedTo ?? (isDuplicate(intent) ? duplicate.data : null) ?? defaultDestination(intent);
  const into = paths.length > 1;
  const fault = destinationFault(intent, to);
  const kind = isMove ? 'moveTree' : 'copyTree';
  const request: CopyRequest = { kind, from: { ...from, paths: [...paths] }, to, into, parents: true };
  const fields = (
    <>
      {source !== undefined && !intent.isSameCluster && (
        <p className="flex gap-2 text-sm">
          <span className="text-ink-2">{places('from')}</span>
          <ClusterPathLabel cluster={from.cluster} path={into ? `${first} …` : first} />
        </p>
      )}
      {target === undefined && options.length === 0 && <p className="text-warn-text">{t('noTarget')}</p>}
      {at === null && options.some(({ id }) => id !== cluster.id) && (
        <Field label={t('cluster')}>
          <Select value={target?.id ?? null} onChange={choose} options={clusterOptions(options)} />
        </Field>
      )}
      <Field
        label={t(into ? 'into' : 'to')}
        help={fault === 'same' ? t('toSame') : undefined}
        error={fault === 'wrong' ? t('toWrong') : undefined}
      >
        <Input
          data-request
          mono
          value={to}
          onFocus={selectName}
          onChange={(event) => setTyped(event.target.value)}
        />
      </Field>
    </>
  );
  const isValid = fault === null && target !== undefined;
  const sides = { left: `tree:${from.cluster}:${first}`, right: `tree:${target?.id}:${to}` };
  const ifTaken = !into && (
    <Link className="link self-start" href={pagePaths.compare(cluster.id, sides)}>
      {t('compare')}
    </Link>
  );
  return (
    <JobDialog
      cluster={target ?? cluster}
      request={request}
      form={{
        fields,
        isValid,
        ifTaken,
        revision: `${target?.id} ${to}`,
        isTyped: (typed ?? renamedTo) !== undefined,
      }}
      isConfirmed={props.isConfirmed}
      isQuiet={renamedTo !== undefined}
      valueChange={props.valueChange}
      onClose={props.onClose}
      onDone={(view) => props.onDone(request, view)}
      onUndone={() => props.onUndone(request, (target ?? cluster).id)}
    />
  );
}
