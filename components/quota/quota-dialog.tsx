'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ClusterView } from '@/lib/api/clusters';
import type { QuotaLimits, QuotaResponse } from '@/lib/api/quotas';
import { useQuota, useSetQuota } from '@/lib/queries/quotas';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { quotaCommands } from '@/lib/shell/changes';
import { LimitFields } from './limit-fields';
import { Enforcement, OtherQuotas, QuotaChanges, QuotaUsageFacts } from './quota-facts';
import { formOf, planOf, type QuotaForm } from './quota-form';

export interface QuotaDialogProps {
  readonly cluster: ClusterView;
  readonly path: string;
  /** Why the quota cannot be changed. Null if it can. */
  readonly refused: string | null;
  readonly onClose: () => void;
}

/** Shows a path's usage and limits, and previews what saving changes. */
export function QuotaDialog(props: QuotaDialogProps) {
  const t = useTranslations('quota');
  const common = useTranslations('common');
  const query = useQuota(props.cluster.id, props.path);
  if (query.data !== undefined) return <QuotaEditor {...props} quota={query.data} />;
  return (
    <Dialog
      open
      cluster={props.cluster}
      onOpenChange={(open) => !open && props.onClose()}
      title={t('title', { path: props.path })}
      footer={<Button onClick={props.onClose}>{common('close')}</Button>}
    >
      {query.error === null ? (
        <Skeleton className="h-40" />
      ) : (
        <ErrorNote error={query.error} subject={props.path} onRetry={() => void query.refetch()} />
      )}
    </Dialog>
  );
}

function QuotaEditor(props: QuotaDialogProps & { readonly quota: QuotaResponse }) {
  const { cluster, path, quota, refused, onClose } = props;
  const t = useTranslations('quota');
  const common = useTranslations('common');
  const toast = useToast();
  const save = useSetQuota(cluster.id);
  const [form, setForm] = useState<QuotaForm>(() => formOf(quota.limits));
  const [reason, setReason] = useState('');
  const [deleting, setDeleting] = useState(false);
  const first = useRef<HTMLInputElement>(null);
  const plan = planOf(form, quota);
  const locked = refused !== null || plan.isNested;
  const needsReason = reasonMissing(cluster.requireReason, reason);
  const ready = plan.changes.length > 0 && !plan.isEmpty && !locked && !needsReason;
  const send = (wanted: QuotaLimits | null): void =>
    save.mutate(
      { path, limits: wanted, version: quota.version, reason },
      {
        onSuccess: () => {
          toast({ tone: 'good', title: t(wanted === null ? 'deleted' : 'saved', { path }) });
          onClose();
        },
        onSettled: () => setDeleting(false),
      },
    );
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (ready) send(plan.limits);
  };
  return (
    <>
      <Dialog
        open
        cluster={cluster}
        onOpenChange={(open) => !open && !save.isPending && onClose()}
        title={t('title', { path })}
        description={t('description')}
        initialFocus={first}
        footer={
          <>
            {quota.limits !== null && (
              <Button
                className="mr-auto !text-danger-text"
                disabled={refused !== null || save.isPending || needsReason}
                onClick={() => setDeleting(true)}
              >
                {t('delete')}…
              </Button>
            )}
            <Button onClick={onClose}>{common('cancel')}</Button>
            <ConfirmButton
              type="submit"
              form="quota"
              cluster={cluster}
              busy={save.isPending}
              disabled={!ready}
            >
              {t('save')}
            </ConfirmButton>
          </>
        }
      >
        <form id="quota" className="flex flex-col gap-4" onSubmit={submit}>
          <QuotaUsageFacts quota={quota} />
          <OtherQuotas quota={quota} />
          {refused !== null && <p className="text-sm text-ink-2">{refused}</p>}
          <LimitFields first={first} form={form} locked={locked} onChange={setForm} />
          <Enforcement quota={quota} />
          <QuotaChanges plan={plan} quota={quota} />
          <ReasonField required={cluster.requireReason} value={reason} onChange={setReason} />
          <EquivalentCommands
            cluster={cluster}
            commands={() => plan.limits && quotaCommands(path, quota.limits, plan.limits)}
          />
          {save.error !== null && <ErrorNote error={save.error} subject={path} />}
        </form>
      </Dialog>
      <ConfirmDelete
        cluster={cluster}
        path={path}
        open={deleting}
        busy={save.isPending}
        onClose={() => setDeleting(false)}
        onConfirm={() => send(null)}
      />
    </>
  );
}

interface ConfirmDeleteProps {
  readonly cluster: ClusterView;
  readonly path: string;
  readonly open: boolean;
  readonly busy: boolean;
  readonly onClose: () => void;
  readonly onConfirm: () => void;
}

function ConfirmDelete({ cluster, path, open, busy, onClose, onConfirm }: ConfirmDeleteProps) {
  const t = useTranslations('quota');
  return (
    <AlertDialog
      open={open}
      cluster={cluster}
      onOpenChange={(next) => !next && !busy && onClose()}
      title={t('deleteTitle', { path })}
      confirm={t('delete')}
      danger
      busy={busy}
      onConfirm={onConfirm}
    >
      <p>{t('deleteBody')}</p>
      <EquivalentCommands cluster={cluster} commands={() => quotaCommands(path, null, null)} />
    </AlertDialog>
  );
}
