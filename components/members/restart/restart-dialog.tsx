'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { Skeleton } from '@/components/ui/panel';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { RoleBadge } from '@/components/ui/role-badge';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import { CopyLine } from '@/components/ui/values';
import type { ClusterInfo } from '@/lib/api/clusters';
import { returnSecondsMax } from '@/lib/api/limits';
import type { RestartPreview, RestartView } from '@/lib/api/restarts';
import { useRestartAction, useRestartPreview } from '@/lib/queries/restarts';

interface RestartDialogProps {
  readonly cluster: ClusterInfo;
  /** The plan to continue, or null to start a new one. */
  readonly stopped: RestartView | null;
  readonly onClose: () => void;
}

export function RestartDialog({ cluster, onClose, ...props }: RestartDialogProps) {
  const t = useTranslations('members.restart.form');
  const common = useTranslations('common');
  const [stopped] = useState(props.stopped);
  const { data: preview, error } = useRestartPreview(cluster.id, useDisplay().locale);
  const action = useRestartAction(cluster.id);
  // Cancel gets the initial focus, so that pressing Enter twice does not restart anything.
  const cancel = useRef<HTMLButtonElement>(null);
  const [version, setVersion] = useState(stopped?.options.version ?? '');
  const [newSettings, setNewSettings] = useState(stopped?.options.newSettings ?? false);
  const [typedSeconds, setSeconds] = useState<string | null>(null);
  const [reason, setReason] = useState('');
  const seconds = typedSeconds ?? String(stopped?.options.returnSeconds ?? preview?.returnSeconds ?? '');
  const refusal = stopped === null ? preview?.refusal : null;
  const ready = preview !== undefined && refusal === null && !reasonMissing(cluster.requireReason, reason);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const options = { version: version.trim() || null, newSettings, returnSeconds: Number(seconds) };
    if (ready)
      action.mutate({ act: 'run', id: stopped?.id ?? null, options, reason }, { onSuccess: onClose });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t(stopped === null ? 'title' : 'continueTitle')}
      description={t('description')}
      cluster={cluster}
      initialFocus={cancel}
      footer={
        <>
          <Button ref={cancel} onClick={onClose}>
            {common('cancel')}
          </Button>
          <ConfirmButton
            type="submit"
            form="rolling-restart"
            cluster={cluster}
            disabled={!ready}
            busy={action.isPending}
          >
            {t(stopped === null ? 'start' : 'continue')}
          </ConfirmButton>
        </>
      }
    >
      <form id="rolling-restart" onSubmit={submit} className="flex flex-col gap-3">
        {(action.error ?? error) !== null && <ErrorNote error={action.error ?? error} />}
        {refusal && (
          <p role="alert" className="rounded-base bg-danger-soft px-3 py-2 wrap-anywhere">
            {refusal}
          </p>
        )}
        {preview === undefined ? (
          error === null && <Skeleton className="h-40" />
        ) : (
          <Steps preview={preview} stopped={stopped} />
        )}
        <div className="grid gap-3 sm:grid-cols-2">
          <Field label={t('version')} help={t('versionHelp')}>
            <Input
              mono
              maxLength={100}
              value={version}
              onChange={(event) => setVersion(event.target.value)}
            />
          </Field>
          <Field label={t('seconds')} help={t('secondsHelp')}>
            <Input
              required
              type="number"
              min={1}
              max={returnSecondsMax}
              value={seconds}
              onChange={(event) => setSeconds(event.target.value)}
            />
          </Field>
        </div>
        <Switch checked={newSettings} onChange={setNewSettings}>
          {t('newSettings')}
        </Switch>
        <ReasonField required={cluster.requireReason} value={reason} onChange={setReason} />
      </form>
    </Dialog>
  );
}

function Steps({
  preview,
  stopped,
}: {
  readonly preview: RestartPreview;
  readonly stopped: RestartView | null;
}) {
  const t = useTranslations('members.restart.form');
  const done = stopped?.steps.filter(({ state }) => state === 'done').map(({ member }) => member) ?? [];
  return (
    <div className="flex flex-col gap-1.5">
      <p>{t(`ways.${preview.way}`)}</p>
      <ol className="divide-y divide-line rounded-base border border-line text-xs">
        {preview.steps
          .filter(({ member }) => !done.includes(member))
          .map(({ member, role, command }, index) => (
            <li key={member} className="flex flex-wrap items-center gap-x-2.5 px-3 py-1.5">
              <span className="tnum w-3 text-ink-3">{done.length + index + 1}</span>
              <MemberName address={member} className="font-medium" /> <MemberAddress address={member} />
              <RoleBadge role={role} className="text-xs" />
              {role === 'leader' && <span className="ml-auto text-ink-2">{t('election')}</span>}
              {command !== null && (
                <span className="mt-1 min-w-0 basis-full pl-5.5">
                  <CopyLine line={command} what={t('command')} />
                </span>
              )}
            </li>
          ))}
      </ol>
      {preview.notes.map((note) => (
        <p key={note} className="text-xs text-warn-text">
          {note}
        </p>
      ))}
    </div>
  );
}
