'use client';

import { CircleAlert, FileCog, RotateCw, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Panel, Skeleton } from '@/components/ui/panel';
import { FenceCause } from '@/components/ui/server-text';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useToast } from '@/components/ui/toast';
import type { ConfigurationIssue, ConfigurationStatus, MissingSecret } from '@/lib/api/configuration';
import { isApiError } from '@/lib/api/errors';
import { useConfigurationStatus, useReload } from '@/lib/queries/settings';

/** Shows which configuration file is in force, why its latest change is not, and what waits for a restart. */
export function ConfigurationPanel() {
  const t = useTranslations('settings.file');
  const toast = useToast();
  const { data, error, refetch } = useConfigurationStatus();
  const reload = useReload();
  // A reload may have taken the permission away, and the old state would then be wrong.
  if (data === undefined || isApiError(error, 'FORBIDDEN'))
    return error === null ? (
      <Skeleton className="h-13.5" />
    ) : (
      <ErrorNote error={error} onRetry={() => void refetch()} />
    );
  const { file, loadedAt, invalid, needsRestart, missingSecrets } = data;
  const needsAttention = invalid !== null || needsRestart.length > 0 || missingSecrets !== undefined;
  const report = (status: ConfigurationStatus): void =>
    toast(
      status.invalid === null
        ? { tone: 'good', title: t('reloaded') }
        : { tone: 'info', title: t('invalid') },
    );
  return (
    <Panel flush className={cx(needsAttention && 'order-first')}>
      <div className="flex items-center gap-2.5 px-3 py-2">
        <FileCog aria-hidden size={16} className="shrink-0 text-ink-3" />
        <div className="min-w-0 grow">
          <h2 className="text-sm font-medium">
            {file === null ? t('none') : t('title')}{' '}
            {file !== null && <span className="font-mono text-xs font-normal wrap-anywhere">{file}</span>}
          </h2>
          <p className="text-xs text-ink-3">
            {file === null ? t('noneNext') : t.rich('loaded', { time: () => <Time at={loadedAt} /> })}
          </p>
        </div>
        {file !== null && (
          <Button
            icon={RotateCw}
            busy={reload.isPending}
            onClick={() => reload.mutate(undefined, { onSuccess: report })}
          >
            {t('reload')}
          </Button>
        )}
      </div>
      {invalid !== null && <Issues invalid={invalid} />}
      {missingSecrets !== undefined && <MissingSecrets missing={missingSecrets} />}
      {needsRestart.length > 0 && (
        <p className="flex gap-2.5 border-t border-line bg-warn-soft px-3 py-2 text-warn-text">
          <TriangleAlert aria-hidden size={16} className="mt-0.5 shrink-0" />
          <span>
            {t.rich('needsRestart', {
              keys: () => <code className="text-xs">{needsRestart.join(', ')}</code>,
            })}
          </span>
        </p>
      )}
      {reload.error !== null && invalid === null && <ErrorNote error={reload.error} className="m-3 mt-0" />}
    </Panel>
  );
}

function Issues({ invalid }: { readonly invalid: NonNullable<ConfigurationStatus['invalid']> }) {
  const t = useTranslations('settings.file');
  return (
    <div className="flex gap-2.5 border-t border-line bg-danger-soft px-3 py-2">
      <CircleAlert aria-hidden size={16} className="mt-0.5 shrink-0 text-danger-text" />
      <div className="min-w-0">
        <p role="alert" className="font-medium text-danger-text">
          {t('invalid')}
        </p>
        <p className="text-ink-2">{t.rich('invalidNext', { time: () => <Time at={invalid.since} /> })}</p>
        <IssueList issues={invalid.issues} />
      </div>
    </div>
  );
}

function MissingSecrets({ missing }: { readonly missing: readonly MissingSecret[] }) {
  const t = useTranslations('settings.file');
  const since = Math.min(...missing.map((one) => one.since));
  return (
    <div className="flex gap-2.5 border-t border-line bg-warn-soft px-3 py-2">
      <TriangleAlert aria-hidden size={16} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0">
        <p role="status" className="font-medium text-warn-text">
          {t('missingSecrets', { count: missing.length })}
        </p>
        <p className="text-ink-2">{t.rich('missingSecretsNext', { time: () => <Time at={since} /> })}</p>
        <IssueList issues={missing} />
      </div>
    </div>
  );
}

function IssueList({ issues }: { readonly issues: readonly ConfigurationIssue[] }) {
  const t = useTranslations('settings.file');
  return (
    <ul className="mt-1 flex flex-col gap-0.5">
      {issues.map(({ line, field, message }, index) => (
        <li key={index} className="wrap-anywhere">
          {line !== null && (
            <span className="tnum mr-2 font-medium">{t('line', { line: String(line) })}</span>
          )}{' '}
          <span lang="en" className="font-mono text-xs">
            {field} {message}
          </span>
          <FenceCause message={message} />
        </li>
      ))}
    </ul>
  );
}
