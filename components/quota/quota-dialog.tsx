'use client';

import { useMutation } from '@tanstack/react-query';
import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { MergeView } from '@/components/editing/merge-view';
import { useSavedToast } from '@/components/editing/use-saved-toast';
import { Button } from '@/components/ui/button';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { RestoredNote } from '@/components/ui/restored-note';
import { scrollInDialog } from '@/components/ui/scroll-in-dialog';
import { ErrorNote } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import type { QuotaLimits, QuotaResponse } from '@/lib/api/quotas';
import { useQuota, useSetQuota } from '@/lib/queries/quotas';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { useReadablePath } from '@/components/ui/readable-path';
import { quotaCommands } from '@/lib/shell/changes';
import { LimitFields } from './limit-fields';
import { Enforcement, OtherQuotas, QuotaChanges, QuotaUsageFacts } from './quota-facts';
import { formOf, limitNames, planOf, type QuotaForm } from './quota-form';
import { useQuotaEdit } from './use-quota-edit';

export interface QuotaDialogProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  /** Why the quota cannot be changed. Null if it can. */
  readonly refused: string | null;
  readonly onClose: () => void;
}

/** Shows a path's usage and limits, and previews what saving changes. */
export function QuotaDialog(props: QuotaDialogProps) {
  const t = useTranslations('quota');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const query = useQuota(props.cluster.id, props.path);
  if (query.data !== undefined) return <QuotaEditor {...props} quota={query.data} />;
  return (
    <Dialog
      open
      cluster={props.cluster}
      onOpenChange={(open) => !open && props.onClose()}
      title={t('title', { path: readable(props.path) })}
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

type EditorProps = QuotaDialogProps & { readonly quota: QuotaResponse };

/** Writes the limits, or deletes the quota, if it is still the one that the form shows. */
function useSave({ cluster, path, quota }: EditorProps, reason: string, onSaved: () => void) {
  const t = useTranslations('quota');
  const readable = useReadablePath();
  const report = useSavedToast(cluster.id);
  const { mutateAsync } = useSetQuota(cluster.id);
  return useMutation({
    mutationFn: (limits: QuotaLimits | null) =>
      mutateAsync({ path, limits, version: quota.version, czxid: quota.czxid, reason }),
    onSuccess: ({ limits, change }) => {
      report({
        title: t(limits === null ? 'deleted' : 'saved', { path: readable(path) }),
        path,
        change,
        reason,
      });
      onSaved();
    },
  });
}

function TheirChanges({ base, quota }: { readonly base: QuotaForm; readonly quota: QuotaResponse }) {
  const t = useTranslations('quota');
  const theirs = formOf(quota.limits);
  return (
    <div
      key={`${quota.czxid} ${quota.version}`}
      ref={scrollInDialog}
      role="alert"
      className="rounded-base bg-warn-soft px-3 py-2 text-sm"
    >
      <p className="font-medium text-warn-text">{t('drift')}</p>
      {limitNames
        .filter((name) => base[name] !== theirs[name])
        .map((name) => (
          <p key={name}>
            {t('change', {
              limit: t(`limits.${name}`),
              from: base[name] || t('none'),
              to: theirs[name] || t('none'),
            })}
          </p>
        ))}
    </div>
  );
}

function QuotaEditor(props: EditorProps) {
  const { cluster, path, quota, refused, onClose } = props;
  const t = useTranslations('quota');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const edit = useQuotaEdit(cluster.id, path, quota);
  const { form, reason, merge } = edit;
  const finish = (): void => {
    edit.discard();
    onClose();
  };
  const save = useSave(props, reason, finish);
  const [deleting, setDeleting] = useState(false);
  const first = useRef<HTMLInputElement>(null);
  const plan = planOf(form, quota);
  const locked = refused !== null || plan.isNested;
  const needsReason = reasonMissing(cluster.requireReason, reason);
  const ready =
    plan.changes.length > 0 && !plan.isEmpty && !locked && !needsReason && merge.plan.state === 'ready';
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (ready) save.mutate(plan.limits);
  };
  return (
    <>
      <Dialog
        open
        losesInput={false}
        cluster={cluster}
        onOpenChange={(open) => !open && !save.isPending && onClose()}
        title={t('title', { path: readable(path) })}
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
            <Button onClick={finish}>{common('cancel')}</Button>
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
          {edit.isRestored && <RestoredNote onDiscard={edit.discard} />}
          {merge.plan.drift !== 'none' && <TheirChanges base={edit.base} quota={quota} />}
          <MergeView merge={merge} />
          <QuotaUsageFacts quota={quota} />
          <OtherQuotas quota={quota} />
          {refused !== null && <p className="text-sm text-ink-2">{refused}</p>}
          <LimitFields first={first} form={form} locked={locked} onChange={edit.setLimit} />
          <Enforcement quota={quota} />
          <QuotaChanges plan={plan} quota={quota} />
          <ReasonField required={cluster.requireReason} value={reason} onChange={edit.setReason} />
          <EquivalentCommands
            cluster={cluster}
            commands={() => plan.limits && quotaCommands(path, quota.limits, plan.limits)}
          />
          {save.error !== null &&
            !(isApiError(save.error, 'VERSION_CONFLICT') && merge.plan.drift !== 'none') && (
              <ErrorNote error={save.error} subject={path} />
            )}
        </form>
      </Dialog>
      <ConfirmDelete
        cluster={cluster}
        path={path}
        open={deleting}
        busy={save.isPending}
        onClose={() => setDeleting(false)}
        onConfirm={() => save.mutate(null, { onSettled: () => setDeleting(false) })}
      />
    </>
  );
}

interface ConfirmDeleteProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly open: boolean;
  readonly busy: boolean;
  readonly onClose: () => void;
  readonly onConfirm: () => void;
}

function ConfirmDelete({ cluster, path, open, busy, onClose, onConfirm }: ConfirmDeleteProps) {
  const t = useTranslations('quota');
  const readable = useReadablePath();
  return (
    <AlertDialog
      open={open}
      cluster={cluster}
      onOpenChange={(next) => !next && !busy && onClose()}
      title={t('deleteTitle', { path: readable(path) })}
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
