'use client';

import { Eye } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { PathList } from '@/components/review/path-list';
import { Button } from '@/components/ui/button';
import { useMemberNames } from '@/components/ui/member-names';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ReadAt } from '@/components/ui/read-at';
import { ErrorNote } from '@/components/ui/states';
import type { JobEffects as Effects } from '@/lib/api/job-effects';
import { useJobEffects } from '@/lib/queries/jobs';

interface JobEffectsProps {
  readonly cluster: string;
  readonly id: string;
  /** An earlier result, which is shown at once. */
  readonly known: Effects | undefined;
}

/** Shows the watches and sessions that a plan affects. Members are queried only when the button is pressed. */
export function JobEffects({ cluster, id, known }: JobEffectsProps) {
  const t = useTranslations('jobs.effects');
  const read = useJobEffects(cluster, id);
  const effects = read.data ?? known;
  return (
    <section className="flex flex-col gap-2 text-sm">
      <div className="flex flex-wrap items-center gap-2">
        {known === undefined && (
          <Button icon={Eye} busy={read.isPending} title={t('cost')} onClick={() => read.mutate()}>
            {t('read')}
          </Button>
        )}
        {effects && (
          <ReadAt at={effects.at} busy={read.isPending} cost={t('cost')} onRefresh={() => read.mutate()} />
        )}
      </div>
      {read.error !== null && <ErrorNote error={read.error} />}
      <div role="status">{effects && <EffectsReport cluster={cluster} effects={effects} />}</div>
    </section>
  );
}

function EffectsReport({ cluster, effects }: { readonly cluster: string; readonly effects: Effects }) {
  const t = useTranslations('jobs.effects');
  const { nameOf } = useMemberNames(cluster);
  const { watches, watchedPaths, sessions, paths, owners } = effects;
  return (
    <div className="flex flex-col gap-2">
      <ReadingNotes sources={effects.sources} coverage={effects.coverage} />
      <p className="font-medium">
        {watches === 0 && !effects.isComplete
          ? t('unknown')
          : t(effects.isComplete ? 'watches' : 'watchesAtLeast', { watches, znodes: watchedPaths, sessions })}
      </p>
      {paths.length > 0 && (
        <PathList
          label={t('watched')}
          paths={paths.map(({ path, watchers }) => ({ path, note: t('watchers', { count: watchers }) }))}
        />
      )}
      <p className="text-xs text-ink-3">{t('childWatches')}</p>
      {owners.length > 0 && (
        <>
          <p>{t('owners')}</p>
          <ul aria-label={t('owners')} className="text-xs">
            {owners.map(({ id, ephemerals, address, member }) => (
              <li key={id} className="flex flex-wrap gap-x-3">
                <ClientName cluster={cluster} session={id} address={address} />
                {member !== null && (
                  <span className="text-ink-3" title={member}>
                    {nameOf(member)}
                  </span>
                )}
                <span className="text-ink-2">{t('ephemerals', { count: ephemerals })}</span>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
