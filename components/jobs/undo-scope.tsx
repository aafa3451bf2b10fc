'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Time } from '@/components/ui/time';
import type { JobRequest } from '@/lib/api/jobs';

/** Shows which changes an undo covers, because the dialog hides the filter or point in time that selected them. */
export function UndoScope({ request }: { readonly request: JobRequest & { kind: 'undoChanges' } }) {
  const t = useTranslations('jobs.scope');
  const kindName = useTranslations('journal.kinds');
  const { session, client, zxid, from, to, kinds } = request;
  const id = (text: string | undefined) =>
    text && <span className="font-mono text-xs break-all">{text}</span>;
  const time = (at: number | undefined) => at !== undefined && <Time at={at} />;
  const facts: readonly (readonly [string, ReactNode])[] = [
    [t('session'), id(session)],
    [t('client'), id(client)],
    [t('zxid'), id(zxid)],
    [t('from'), time(from)],
    [t('to'), time(to)],
    [t('kinds'), kinds?.map((kind) => kindName(kind)).join(' · ')],
  ];
  const given = facts.filter(([, value]) => value);
  if (given.length === 0) return null;
  return (
    <dl className="flex flex-wrap gap-x-4 gap-y-1 text-sm">
      {given.map(([name, value]) => (
        <div key={name} className="flex min-w-0 items-baseline gap-1.5">
          <dt className="shrink-0 text-ink-2">{name}</dt>
          <dd className="min-w-0">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
