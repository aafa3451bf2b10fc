'use client';

import { LoaderCircle, PlugZap } from 'lucide-react';
import { useEffect, useRef, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { RestoredNote } from '@/components/ui/restored-note';
import { ErrorNote } from '@/components/ui/states';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { pagePaths } from '@/lib/queries/paths';
import { AllowedHosts, NameField, pasteLines } from './address-fields';
import { DetailFields } from './detail-fields';
import { DigestOption } from './digest-fields';
import { withMembers } from './draft';
import { TextField, type FieldsProps } from './fields';
import { MemberOffer, OfferBand, useMemberChoice } from './member-offer';
import { SecurityFields } from './security-fields';
import { canBeAdded, isRecommended, needsAttention } from './test-outcome';
import { HostKeyOffer, TestResult, TestSummary } from './test-result';
import { useClusterForm, type ClusterFormState, type Unlock } from './use-cluster-form';

interface FullFormProps {
  /** Null saves a second connection to the cluster of `unlock`. */
  readonly cluster: ManagedCluster | null;
  readonly hosts: readonly string[] | null;
  readonly unlock: Unlock | undefined;
}

/** Saving tests a changed connection first, and stops once for a problem, or for members that a new address lacks. */
export function FullForm({ cluster, hosts, unlock }: FullFormProps) {
  const t = useTranslations('settings.form');
  const common = useTranslations('common');
  const mode = cluster === null ? 'add' : 'edit';
  const form = useClusterForm({
    kind: 'full',
    cluster,
    unlock,
    stopsAt: (tested, { connect }) =>
      needsAttention(tested) || (connect !== cluster?.connect && tested.checkedMembers.some(isRecommended)),
  });
  const { element, fields, busy, result } = form;
  const back =
    unlock === undefined ? pagePaths.clusterSettings() : pagePaths.tree(unlock.cluster, unlock.path);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    form.run(form.isConnectionChanged && !form.isResultCurrent ? 'testAndSave' : 'save');
  };
  const hasFailed = form.isResultCurrent && result !== null && needsAttention(result);
  return (
    <div className="grid grid-cols-1 items-start gap-3 xl:grid-cols-2">
      <form ref={element} method="post" noValidate onSubmit={submit} className="flex flex-col gap-3">
        {form.input.isRestored && <RestoredNote onDiscard={form.input.discard} />}
        <Panel flush>
          <AddressFields form={fields} hosts={hosts} />
          <DigestOption form={fields} />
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
            <Button
              icon={PlugZap}
              aria-disabled={busy !== null || undefined}
              onClick={() => form.run('test')}
            >
              {t('test')}
            </Button>
            <Button type="submit" tone="primary" busy={busy !== null && busy !== 'test'}>
              {t(hasFailed ? `${mode}.anyway` : `${mode}.submit`)}
            </Button>
          </div>
        </Panel>
      </form>
      <TestPanel form={form} />
    </div>
  );
}

function AddressFields({ form, hosts }: FieldsProps & Pick<FullFormProps, 'hosts'>) {
  const t = useTranslations('settings.form');
  const help = (
    <>
      {t(form.storedSecrets.length > 0 ? 'connectHelpSecrets' : 'connectHelp')}
      {hosts !== null && <AllowedHosts hosts={hosts} />}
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
        onPaste={(event) => pasteLines(form, event)}
        className="!h-9"
      />
      <NameField form={form} />
    </div>
  );
}

function TestPanel({ form }: { readonly form: ClusterFormState }) {
  const t = useTranslations('settings.test');
  const element = useRef<HTMLDivElement>(null);
  const { result, isTesting, isResultCurrent } = form;
  const choice = useMemberChoice(result);
  useEffect(() => {
    if (result !== null) element.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  const current = isResultCurrent && !isTesting ? result : null;
  const addMembers = (): void =>
    form.run('test', { connect: withMembers(form.fields.draft.connect, choice.chosen) });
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
        {result !== null && <TestResult result={result} />}
        {current?.hostKey && (
          <HostKeyOffer hostKey={current.hostKey} onTrust={(changes) => form.run('test', changes)} />
        )}
        {current !== null && current.checkedMembers.length > 0 && (
          <OfferBand>
            <MemberOffer choice={choice} />
            {current.checkedMembers.some(canBeAdded) && (
              <Button className="self-start" disabled={choice.chosen.length === 0} onClick={addMembers}>
                {t('others.use')}
              </Button>
            )}
          </OfferBand>
        )}
      </Panel>
    </div>
  );
}
