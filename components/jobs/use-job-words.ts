'use client';

import { useQueryClient } from '@tanstack/react-query';
import { History } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { routeOf, useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ClustersResponse } from '@/lib/api/clusters';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';
import { formatTime } from '@/lib/base/format';
import { visibleName } from '@/lib/base/visible-name';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { apiKey } from '@/lib/queries/api';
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
        : changeAction(
            purpose === 'undoChange'
              ? 'undoChanges'
              : purpose !== 'deleteTree'
                ? purpose
                : subject.roots > 1
                  ? 'deleteChildren'
                  : subject.items === 1
                    ? 'delete'
                    : purpose,
          );
    return subject.state === 'done' && subject.isPartial !== true
      ? done
      : { ...done, label: t(`actions.${purpose}`) };
  };
}

/** Describes the changes that a job undoes, such as "3 changes by session 0x1 (10.0.0.7)". */
export function useUndoneText(): (subject: JobSubject) => string {
  const t = useTranslations('jobs.undone');
  const readable = useReadablePath();
  return (subject) => {
    const { undoes = {}, state, items = 0 } = subject;
    const path = readable(subject.path);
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
  const readable = useReadablePath();
  if (subject === undefined) return t('one');
  if (!isAhead(subject))
    return `${action(subject).label} · ${readable(subject.copy ? routeOf(subject.copy, subject.cluster) : subject.path)}`;
  const { roots, restoredTo, copy } = subject;
  const purpose = purposeOf(subject);
  if (purpose === 'undoChanges' || purpose === 'undoChange' || purpose === 'restore')
    return t('titles.undo', { what: visibleName(undoneText(subject)) });
  const path =
    roots > 1
      ? t(jobKindOf(subject.kind).access === 'acl' ? 'subtrees' : 'znodes', { count: roots })
      : readable(copy?.from.path ?? subject.path);
  return t(`titles.${purpose}`, {
    path,
    count: subject.state === 'planning' ? 0 : (subject.items ?? 0),
    time: restoredTo === undefined ? '' : formatTime(restoredTo, now, zone),
  });
}

/** Whether a move leaves znodes at their old path, such as ephemerals and their parents. */
export const isPartialMove = ({ kind, ephemeralCount, leftCount }: JobView): boolean =>
  kind === 'moveTree' && ephemeralCount + leftCount > 0;

/** Returns the text of a finished job's toast. */
export function useDoneText(): (view: JobView) => { title: string; detail?: string } {
  const t = useTranslations('jobs.done');
  const live = useTranslations('jobs.live');
  const readable = useReadablePath();
  const client = useQueryClient();
  const labelOf = (id: string): string =>
    client
      .getQueriesData<ClustersResponse>({ queryKey: apiKey('GET clusters') })
      .flatMap(([, reply]) => reply?.clusters ?? [])
      .find((one) => one.id === id)?.label ?? id;
  return (view) => {
    const purpose = purposeOf(view);
    const { copy, path } = view;
    const { changed = 0, gone = 0 } = view.liveSources ?? {};
    const count = shownCountOf(view, view.done) - gone;
    if (purpose === 'deleteTree' && view.items === 1)
      return { title: t('deleteOne', { path: readable(view.sample[0]?.path ?? path) }) };
    if (copy === null) return { title: t(purpose, { count, from: '', to: '' }), detail: readable(path) };
    const shown = (one: string): string => readable(purpose === 'rename' ? nodeName(one) : one);
    const to = copy.into ? joinPath(copy.to, '…') : copy.to;
    const route = { count, from: shown(copy.from.path), to: shown(to) };
    const isLocal = copy.from.cluster === view.cluster;
    if (isPartialMove(view)) return { title: t('partlyMoved', route), detail: t('stayed') };
    const details = [
      !isLocal && `${labelOf(copy.from.cluster)} → ${labelOf(view.cluster)}`,
      changed > 0 && live('changed', { count: changed }),
      gone > 0 && live('gone', { count: gone }),
    ];
    return { title: t(purpose, route), detail: details.filter(Boolean).join(' ') || undefined };
  };
}
