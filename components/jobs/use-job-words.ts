'use client';

import { History } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { formatTime } from '@/lib/base/format';
import { visibleName } from '@/lib/base/visible-name';
import { isAhead, purposeOf, shownCountOf, type JobSubject } from './job-subject';

/** Names a job. Only one that has completed is named in the past tense, like the change that it made. */
export function useJobAction(): (subject: JobSubject) => ChangeAction {
  const t = useTranslations('jobs');
  const changeAction = useChangeAction();
  return (subject) => {
    const purpose = purposeOf(subject);
    const done: ChangeAction =
      purpose === 'restoreTime' || purpose === 'restoreDeleted'
        ? { label: t('restored'), icon: History, tone: 'accent' }
        : changeAction(purpose === 'undoChange' ? 'undoChanges' : purpose);
    return subject.state === 'done' ? done : { ...done, label: t(`actions.${purpose}`) };
  };
}

/** Describes the changes that a job undoes, such as "3 changes by session 0x1 (10.0.0.7)". */
export function useUndoneText(): (subject: JobSubject) => string {
  const t = useTranslations('jobs.undone');
  return (subject) => {
    const { undoes = {}, path, state, items = 0 } = subject;
    const { session, client, zxid, address, entry } = undoes;
    const count = state === 'planning' ? 0 : shownCountOf(subject, items);
    if (entry !== undefined) return t('entry', { kind: entry.kind, path });
    if (zxid !== undefined) return t('transaction', { zxid });
    if (session === undefined)
      return client === undefined ? t('under', { count, path }) : t('client', { count, client });
    return address === undefined
      ? t('session', { count, session })
      : t('sessionAt', { count, session, address });
  };
}

/** The title is a question until the job begins. */
export function useJobTitle(subject: JobSubject | undefined): string {
  const t = useTranslations('jobs');
  const action = useJobAction();
  const undoneText = useUndoneText();
  const { zone } = useDisplay();
  const now = useNow();
  if (subject === undefined) return t('one');
  if (!isAhead(subject)) return `${action(subject).label} · ${visibleName(subject.path)}`;
  const { roots, restoredTo, copy } = subject;
  const purpose = purposeOf(subject);
  if (purpose === 'undoChanges' || purpose === 'undoChange' || purpose === 'restore')
    return t('titles.undo', { what: visibleName(undoneText(subject)) });
  const path = roots > 1 ? t('subtrees', { count: roots }) : visibleName(copy?.from.path ?? subject.path);
  return t(`titles.${purpose}`, {
    path,
    time: restoredTo === undefined ? '' : formatTime(restoredTo, now, zone),
  });
}
