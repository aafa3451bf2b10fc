'use client';

import { useQueryClient } from '@tanstack/react-query';
import { LoaderCircle, PlugZap } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState, type ClipboardEvent, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { RestoredNote } from '@/components/ui/restored-note';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { formatConnectionString, parseConnectionString } from '@/lib/base/connection-string';
import { pagePaths } from '@/lib/queries/paths';
import { forgetReads, preloadCluster } from '@/lib/queries/settings';
import { DetailFields } from './detail-fields';
import { defaultLabel, labelLengthMax } from './draft';
import { TextField, type FieldsProps } from './fields';
import { SecurityFields } from './security-fields';
import { needsAttention } from './test-outcome';
import { TestResult, TestSummary } from './test-result';
import { useClusterForm, type Unlock } from './use-cluster-form';

interface ClusterFormProps {
  /** Null adds a cluster. */
  readonly cluster: ManagedCluster | null;
  /** The patterns of the allowed hosts, or null. */
  readonly hosts: readonly string[] | null;
  readonly unlock?: Unlock;
}

export function ClusterForm({ cluster, hosts, unlock }: ClusterFormProps) {
  const t = useTranslations('settings.form');
  const common = useTranslations('common');
  const router = useRouter();
  const client = useQueryClient();
  const toast = useToast();
  const element = useRef<HTMLFormElement>(null);
  const [isLeaving, setLeaving] = useState(false);
  const mode = cluster === null ? 'add' : 'edit';
  const form = useClusterForm(cluster, unlock, async ({ id, label }, otherMembers) => {
    setLeaving(true);
    toast({
      tone: 'good',
      title: t(`${mode}.done`, { name: label }),
      ...(otherMembers > 0 && {
        detail: t('otherMembers', { count: otherMembers }),
        action: { label: t('edit.title'), onClick: () => router.push(pagePaths.editCluster(id)) },
      }),
    });
    forgetReads(client, id);
    const opens = (cluster === null || unlock !== undefined) && (await preloadCluster(client, id));
    const target = unlock === undefined ? pagePaths.overview(id) : pagePaths.tree(id, unlock.path);
    router.push(opens ? target : pagePaths.clusterSettings());
  });
  const { fields, busy, result, rejections } = form;
  useEffect(
    () => element.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(),
    [rejections],
  );
  const addsCredentials = unlock !== undefined;
  useEffect(() => {
    if (addsCredentials)
      [...element.current!.querySelectorAll<HTMLElement>('[data-digest-user]')].at(-1)?.focus();
  }, [addsCredentials]);
  const back =
    unlock === undefined ? pagePaths.clusterSettings() : pagePaths.tree(unlock.cluster, unlock.path);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isLeaving) form.save();
  };
  const hasFailed = form.isResultCurrent && result !== null && needsAttention(result);
  return (
    <div className="grid grid-cols-1 items-start gap-3 xl:grid-cols-2">
      <form ref={element} method="post" noValidate onSubmit={submit} className="flex flex-col gap-3">
        {form.input.isRestored && <RestoredNote onDiscard={form.input.discard} />}
        <Panel flush>
          <AddressFields form={fields} hosts={hosts} />
          <SecurityFields form={fields} />
          <DetailFields form={fields} />
          <div
            data-sticky-buttons
            className="sticky bottom-0 flex flex-wrap justify-end gap-2 border-t border-line bg-surface px-3 py-2.5"
          >
            {form.error !== null && <ErrorNote error={form.error} className="w-full" />}
            <Link href={back} onNavigate={form.input.forget} className={buttonClass('quiet')}>
              {common('cancel')}
            </Link>
            <Button icon={PlugZap} aria-disabled={busy !== null || undefined} onClick={() => form.test()}>
              {t('test')}
            </Button>
            <Button type="submit" tone="primary" busy={busy === 'save' || isLeaving}>
              {t(hasFailed ? `${mode}.anyway` : `${mode}.submit`)}
            </Button>
          </div>
        </Panel>
      </form>
      <TestPanel form={form} />
    </div>
  );
}

function AddressFields({ form, hosts }: FieldsProps & Pick<ClusterFormProps, 'hosts'>) {
  const t = useTranslations('settings.form');
  // The field would join the lines of a pasted list, and then it could not be parsed.
  const pasteLines = (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData('text').trim();
    const connection = parseConnectionString(text, { isPasted: true });
    if (!text.includes('\n') || typeof connection === 'string') return;
    event.preventDefault();
    form.change({ connect: formatConnectionString(connection) });
  };
  const help = (
    <>
      {t(form.storedSecrets.length > 0 ? 'connectHelpSecrets' : 'connectHelp')}
      {hosts !== null && (
        <span className="line-clamp-3 wrap-anywhere">{t('allowedHosts', { hosts: hosts.join(', ') })}</span>
      )}
    </>
  );
  return (
    <div className="flex flex-col gap-3 p-3">
      <TextField
        form={form}
        mono
        autoFocus
        name="connect"
        label={t('connect')}
        help={help}
        placeholder="zk1:2181,zk2:2181,zk3:2181/chroot"
        onPaste={pasteLines}
        className="!h-9"
      />
      <TextField
        form={form}
        name="label"
        label={t('name')}
        maxLength={labelLengthMax}
        placeholder={defaultLabel(form.draft.connect) ?? t('optional')}
      />
    </div>
  );
}

function TestPanel({ form }: { readonly form: ReturnType<typeof useClusterForm> }) {
  const t = useTranslations('settings.test');
  const element = useRef<HTMLDivElement>(null);
  const { result, isTesting, isResultCurrent } = form;
  useEffect(() => {
    if (result !== null) element.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  return (
    <div ref={element} className="xl:sticky xl:top-3">
      <Panel flush title={t('title')}>
        <p role="status" className="px-3 py-2.5 text-ink-2">
          {isTesting ? (
            <span className="flex items-center gap-2">
              <LoaderCircle aria-hidden size={15} className="animate-spin" />
              {t('running')}
            </span>
          ) : result === null ? (
            t('about')
          ) : isResultCurrent ? (
            <TestSummary result={result} />
          ) : (
            t('outdated')
          )}
        </p>
        {result !== null && (
          <TestResult result={result} onAccept={isResultCurrent && !isTesting ? form.test : null} />
        )}
      </Panel>
    </div>
  );
}
