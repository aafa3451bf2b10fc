'use client';

import type { FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { RestoredNote } from '@/components/ui/restored-note';
import { ErrorNote } from '@/components/ui/states';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { pagePaths } from '@/lib/queries/paths';
import { NewCredential } from './digest-fields';
import { emptyCredential } from './draft';
import { useFieldError } from './fields';
import { ConnectButton } from './connect-button';
import { TestFailure } from './test-failure';
import { doubtsLogin } from './test-outcome';
import { useClusterForm, type Unlock } from './use-cluster-form';

interface CredentialsFormProps {
  /** Null saves a second connection to the cluster of `unlock`. */
  readonly cluster: ManagedCluster | null;
  readonly unlock: Unlock;
  readonly fullFormUrl: string;
}

/** Adds one digest credential to a cluster, and keeps all its other settings. */
export function CredentialsForm({ cluster, unlock, fullFormUrl }: CredentialsFormProps) {
  const t = useTranslations('settings.credentials');
  const common = useTranslations('common');
  const errorText = useFieldError();
  const form = useClusterForm({ kind: 'credentials', cluster, unlock, stopsAt: doubtsLogin });
  const { element, fields, busy, run } = form;
  const index = unlock.start.auth.length;
  const { auth } = fields.draft;
  const result = form.isResultCurrent && !form.isTesting ? form.result : null;
  const hidden = Object.entries(fields.errors).find(([path]) => !path.startsWith(`auth.${index}.`))?.[1];
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    run('testAndSave', auth.length > index ? {} : { auth: [...auth, emptyCredential] });
  };
  return (
    <form ref={element} method="post" noValidate onSubmit={submit} className="max-w-155">
      <Panel flush>
        <div className="flex flex-col gap-3 p-3">
          {form.input.isRestored && <RestoredNote onDiscard={form.input.discard} />}
          <NewCredential form={fields} index={index} autoFocus />
          {hidden !== undefined && (
            <p role="alert" className="text-danger-text">
              {hidden.kind === 'bypass' || hidden.kind === 'hostNotAllowed'
                ? errorText(hidden)
                : t('otherError')}
            </p>
          )}
          {form.error !== null && <ErrorNote error={form.error} />}
          <div className="flex flex-wrap items-center gap-3">
            <ConnectButton tone="primary" busy={busy !== null}>
              {t('submit')}
            </ConnectButton>
            <Link
              href={pagePaths.tree(unlock.cluster, unlock.path)}
              onNavigate={form.input.forget}
              className={buttonClass('quiet')}
            >
              {common('cancel')}
            </Link>
            <Link href={fullFormUrl} className="link">
              {t('fullForm')}
            </Link>
          </div>
        </div>
        {result !== null && doubtsLogin(result) && (
          <TestFailure result={result}>
            <Button busy={busy === 'save'} onClick={() => run('save')}>
              {t('anyway')}
            </Button>
          </TestFailure>
        )}
      </Panel>
    </form>
  );
}
