'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useLocale, useTranslations } from 'use-intl';
import { useAddressQuery, useIsStaying } from '@/components/ui/address';
import { Button } from '@/components/ui/button';
import { Panel, Skeleton } from '@/components/ui/panel';
import { useReadablePath } from '@/components/ui/readable-path';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { formatSentences } from '@/lib/base/punctuation';
import { pagePaths } from '@/lib/queries/paths';
import { forgetReads, useConfigurationStatus, useManagedClusters, useReload } from '@/lib/queries/settings';
import { ConfigurationPanel } from '../clusters/configuration-panel';
import { SettingsPage } from '../settings-page';
import { YamlBlock } from '../yaml-block';
import { ClusterForm } from './cluster-form';
import { CredentialsForm } from './credentials-form';
import { draftOf, freeLabel } from './draft';
import { ManageOff } from './manage-off';

/** Adds credentials where the cluster is defined, and then returns to the znode that needs them. */
export function CredentialsPage({ id, path }: { readonly id: string; readonly path: string }) {
  const t = useTranslations('settings');
  const readable = useReadablePath();
  const query = useManagedClusters();
  const locale = useLocale();
  const isFull = useAddressQuery().get('form') === 'full';
  const cluster = query.data?.clusters.find((one) => one.id === id && one.inactive !== 'overridden');
  return (
    <SettingsPage title={t('credentials.title', { name: cluster?.label ?? id })} query={query}>
      {({ block, hosts, clusters }) => {
        if (!query.isFetchedAfterMount) return <Skeleton className="h-48" />;
        if (cluster === undefined) return <EmptyState title={t('form.unknown')} />;
        const isEditable = cluster.source === 'form';
        if (isEditable && block !== null) return <ManageOff block={block} />;
        if (cluster.source === 'file' || block !== null) return <FileSteps cluster={cluster} path={path} />;
        const taken = clusters.map(({ label }) => label);
        const label = freeLabel(t('credentials.copyName', { name: cluster.label }), taken);
        const start = { ...draftOf(cluster), ...(!isEditable && { id: '', label }) };
        const target = { cluster: isEditable ? cluster : null, unlock: { cluster: id, path, start } };
        return (
          <>
            <p className="max-w-prose wrap-anywhere text-ink-2">
              {formatSentences(
                [t('credentials.form', { path: readable(path) }), !isEditable && t('credentials.copy')],
                locale,
              )}
            </p>
            {isFull ? (
              <ClusterForm {...target} hosts={hosts} />
            ) : (
              <CredentialsForm {...target} fullFormUrl={`${pagePaths.addCredentials(id, path)}&form=full`} />
            )}
          </>
        );
      }}
    </SettingsPage>
  );
}

function FileSteps({ cluster, path }: { readonly cluster: ManagedCluster; readonly path: string }) {
  const t = useTranslations('settings.credentials');
  const readable = useReadablePath();
  const router = useRouter();
  const client = useQueryClient();
  const isStaying = useIsStaying();
  const reload = useReload();
  const hasFile = typeof useConfigurationStatus().data?.file === 'string';
  const isInFile = cluster.source === 'file';
  const id = isInFile ? cluster.id : `${cluster.id}-auth`;
  const file = `${id}-${cluster.auth.length + 1}.secret`;
  const yaml = [
    ...(isInFile ? [] : ['clusters:', `  - id: ${id}`, `    connect: '${cluster.connect}'`]),
    '    auth:',
    '      - scheme: digest',
    `        secretFile: ${file}`,
  ];
  const open = (): void =>
    reload.mutate(undefined, {
      onSuccess: ({ invalid }) => {
        if (invalid !== null) return;
        forgetReads(client, id);
        if (isStaying()) router.push(pagePaths.tree(id, path));
      },
    });
  return (
    <>
      <Panel>
        <ol className="flex max-w-prose list-decimal flex-col gap-3 pl-5 wrap-anywhere">
          <li>{t('secret', { file, path: readable(path) })}</li>
          <li>
            <p className="mb-1">{isInFile ? t('entry', { id }) : t('newEntry')}</p>
            <YamlBlock text={yaml.join('\n')} />
          </li>
          {cluster.source === 'bundled' && <li>{t('withServer')}</li>}
          <li>
            {hasFile || isInFile ? (
              <Button tone="primary" busy={reload.isPending} onClick={open}>
                {t('reload')}
              </Button>
            ) : (
              t('restart')
            )}
          </li>
        </ol>
        {reload.error !== null && <ErrorNote error={reload.error} className="mt-3" />}
      </Panel>
      <ConfigurationPanel />
    </>
  );
}
