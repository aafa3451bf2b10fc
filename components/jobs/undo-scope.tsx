'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { useChangeAction } from '@/components/ui/change-kinds';
import { ReadablePath } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { Num } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import { purposeOf, type JobSubject } from './job-subject';

/** Shows what an undo, a restore or a cleanup covers, because the dialog hides the filter or the backup that selected it. */
export function UndoScope({ cluster, subject }: { readonly cluster: string; readonly subject: JobSubject }) {
  const t = useTranslations('jobs.scope');
  const cleanupText = useTranslations('jobs.cleanup');
  const action = useChangeAction();
  const { kind, path, restoredTo, cleanup, undoes = {} } = subject;
  const { session, client, address, zxid, from, to, kinds, entry } = undoes;
  const code = (text: string | undefined) =>
    text && (
      <span className="font-mono text-xs break-all">
        {text.startsWith('/') ? <ReadablePath path={text} /> : <VisibleText text={text} />}
      </span>
    );
  const time = (at: number | undefined) => at !== undefined && <Time at={at} />;
  const hasAuthor = (session ?? client) !== undefined;
  const facts: readonly (readonly [string, ReactNode])[] = [
    [t(kind === 'import' ? 'backup' : 'pointInTime'), time(restoredTo)],
    [cleanupText(`before.${cleanup?.ageOf ?? 'subtree'}`), time(cleanup?.before)],
    [cleanupText('recent'), cleanup?.recent ? <Num key="recent" value={cleanup.recent} /> : null],
    [t('made'), time(entry?.at)],
    [
      t('client'),
      hasAuthor && <ClientName key="name" cluster={cluster} session={session} address={address ?? client} />,
    ],
    [t('session'), (address ?? client) !== undefined && code(session)],
    [t('zxid'), code(zxid)],
    [t('under'), (hasAuthor || zxid !== undefined) && path !== '/' && code(path)],
    [t('from'), time(from)],
    [t('to'), time(to)],
    [
      t('kinds'),
      purposeOf(subject) !== 'restoreDeleted' && kinds?.map((one) => action(one).label).join(' · '),
    ],
  ];
  const given = facts.filter(([, value]) => Boolean(value));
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
