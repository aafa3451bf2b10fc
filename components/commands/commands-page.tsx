'use client';

import { useQuery } from '@tanstack/react-query';
import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useMemberNames } from '@/components/ui/member-names';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { Select } from '@/components/ui/select';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { ClusterView } from '@/lib/api/clusters';
import { offeredWords } from '@/lib/api/four-letter-words';
import { clusterQuery } from '@/lib/queries/clusters';
import { CommandRunner } from './command-runner';
import { WordList } from './word-list';

export interface CommandsPageProps {
  readonly cluster: string;
  readonly terminal: (cluster: ClusterView) => ReactNode;
}

export function CommandsPage({ cluster, terminal }: CommandsPageProps) {
  const { data, error, refetch } = useQuery(clusterQuery(cluster));
  const view = data?.clusters[0];
  const t = useTranslations('commands');
  return (
    <Page>
      <PageHeader title={t('title')} />
      {view !== undefined ? (
        <>
          {terminal(view)}
          <FourLetterWords cluster={view} />
        </>
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <Skeleton className="h-96" />
      )}
    </Page>
  );
}

function FourLetterWords({ cluster }: { readonly cluster: ClusterView }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('commands');
  const [query, setQuery] = useQueryStates({
    member: parseAsString,
    word: parseAsStringLiteral(offeredWords).withDefault('srvr'),
  });
  // Chosen once, so that the answer on screen stays that of one member.
  const [firstUp] = useState(() => cluster.members.find((name) => !cluster.health?.down.includes(name)));
  const member = query.member ?? firstUp ?? cluster.members[0];
  if (member === undefined) return <EmptyState title={t('noMembers')} />;
  return (
    <>
      <div className="mt-5 mb-2 flex flex-wrap items-center justify-between gap-2">
        <h2 className="text-sm">{t('words')}</h2>
        <Select
          label={t('member')}
          value={member}
          onChange={(next) => void setQuery({ member: next }, { history: 'push' })}
          options={cluster.members.map((name) => ({
            value: name,
            label: nameOf(name),
            detail: nameOf(name) === name ? null : name,
          }))}
          className="w-60"
        />
      </div>
      <div className="grid items-start gap-3 md:grid-cols-[276px_minmax(0,1fr)]">
        <WordList
          word={query.word}
          refusal={cluster.refusesChanges}
          isKeeper={cluster.keepers.includes(member)}
          onChange={(word) => void setQuery({ word }, { history: 'push' })}
        />
        <CommandRunner key={`${member} ${query.word}`} cluster={cluster} member={member} word={query.word} />
      </div>
    </>
  );
}
