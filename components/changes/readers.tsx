'use client';

import { Eye } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Badge, type Tone } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { ChangeRow } from '@/lib/api/changes';
import type { ReadersResponse, ReaderState } from '@/lib/api/readers';
import { hasAnswer, readingEveryMs } from '@/lib/api/member-facts/reading-costs';
import { useReaders } from '@/lib/queries/readers';
import { usePermissions } from '@/lib/queries/permissions';

const tones: Readonly<Record<ReaderState, Tone>> = {
  again: 'good',
  notified: 'warn',
  since: 'neutral',
  gone: 'neutral',
  unknown: 'neutral',
};

/** The result appears at the end of a long dialog. */
const scrollIntoView = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: 'nearest' });

export interface ReadersProps {
  readonly cluster: string;
  readonly change: ChangeRow;
}

/** Shows which clients have read the new value. Members are queried only on request. */
export function Readers({ cluster, change }: ReadersProps) {
  const t = useTranslations('journal.readers');
  const read = useReaders(cluster);
  const mayQuery = usePermissions(cluster).at('clients', change.path);
  const isValue = change.kind === 'set' && change.outcome !== 'failed';
  if (!isValue || !mayQuery) return null;
  return (
    <section className="flex flex-col gap-2">
      <Button
        icon={Eye}
        busy={read.isPending}
        title={t('cost')}
        className="self-start"
        onClick={() => read.mutate({ path: change.path, at: change.at })}
      >
        {t(read.data === undefined ? 'ask' : 'askAgain')}
      </Button>
      {read.error !== null && <ErrorNote error={read.error} />}
      {read.data !== undefined && (
        <div ref={scrollIntoView}>
          <ReadersReport cluster={cluster} data={read.data} />
        </div>
      )}
    </section>
  );
}

export function ReadersReport({
  cluster,
  data,
}: {
  readonly cluster: string;
  readonly data: ReadersResponse;
}) {
  const t = useTranslations('journal.readers');
  const { before, beforeSources, after, counts, readers } = data;
  if (after === null) return <p role="status">{t('notLoaded', { seconds: readingEveryMs / 1000 })}</p>;
  if (!hasAnswer(after)) return <ReadingNotes sources={after.sources} />;
  return (
    <div role="status" className="flex flex-col gap-1">
      <ReadingNotes sources={[...beforeSources, ...after.sources]} coverage={after.coverage} />
      <p>
        {before === null
          ? t('unknown')
          : t('answer', {
              again: String(counts.again),
              of: counts.again + counts.notified,
              gone: counts.gone,
              unknown: counts.unknown,
            })}
        {before !== null && (
          <span className="text-xs text-ink-3">
            {' '}
            {t('compared')} <Time at={before} />
          </span>
        )}
      </p>
      {readers.length > 0 && (
        <ul className="max-h-48 divide-y divide-line overflow-y-auto rounded-base border border-line">
          {readers.map(({ session, client, state }) => (
            <li key={session} className="flex min-h-7 flex-wrap items-center gap-x-3 px-2 py-1 text-xs">
              <ClientName cluster={cluster} session={session} address={client} />
              <span className="grow font-mono text-ink-3">{session}</span>
              <Badge tone={tones[state]}>{t(`states.${state}`)}</Badge>
            </li>
          ))}
        </ul>
      )}
      <p className="text-xs text-ink-3">{t('inferred')}</p>
    </div>
  );
}
