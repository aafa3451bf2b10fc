'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { CommandLine } from '@/components/lenses/command-line';
import type { Advice } from '@/lib/api/advice';
import type { JobView } from '@/lib/api/jobs';
import type { LocatedProblem } from '@/lib/data/editing/syntax/check';
import { AccessNotes, ParentAccessNote } from './access-notes';
import { showsAllAcls } from './change-groups';
import { MisreadNotes } from './misread-note';
import { Note } from './note';
import { ParentChoice } from './parent-notes';
import { useSyntaxMessage } from './use-syntax-error';

export interface AdviceNotesProps {
  /** `lostCount` is the total, because a plan may list only the first entries of `lost`. */
  readonly advice: Advice & { readonly lostCount?: number };
  readonly plan?: JobView | undefined;
  /** The path that the review already names. */
  readonly path?: string;
  /** Chooses whether new znodes get the ACL of their protected parent. */
  readonly onParentAcl?: (isUsed: boolean) => void;
  /** The controls for how a replacement or a sync writes its text. They appear below the notes that call for a choice. */
  readonly textChoices?: ReactNode;
}

export function AdviceNotes({ advice, plan, path: named, onParentAcl, textChoices }: AdviceNotesProps) {
  const t = useTranslations();
  const messageOf = useSyntaxMessage();
  const { applications, exposed, inheritance, access, lost, lostCount = lost.length, lockout } = advice;
  const syntax = advice.syntax.map(({ path, problem }) => ({
    path,
    note: problem && messageOf(problem as LocatedProblem),
  }));
  const only = syntax.length === 1 && syntax[0]!.path === named && syntax[0]!.note;
  return (
    <div aria-live="polite" className="flex flex-col gap-2 empty:absolute">
      {advice.isIncomplete && <Note text={t('review.incomplete')} />}
      {applications.length > 0 && (
        <ul aria-label={t('lenses.warnings')} className="flex flex-col gap-2">
          {applications.map(({ name, tone, text, ...command }, index) => (
            <li key={index}>
              <Note tone={tone} text={text.includes(name) ? text : `${name}: ${text}`}>
                <CommandLine {...command} />
              </Note>
            </li>
          ))}
        </ul>
      )}
      <ParentChoice exposed={exposed} inheritance={inheritance} onParentAcl={onParentAcl} />
      {plan?.parentAccess && (
        <ParentAccessNote
          access={plan.parentAccess}
          isAclShown={inheritance?.isUsed === true && inheritance.acl !== undefined}
        />
      )}
      {access && <AccessNotes access={access} isShown={showsAllAcls(advice.groups, plan)} path={named} />}
      {lockout.length > 0 && (
        <Note role="alert" tone="danger" text={t('acl.lockout.title')} next={t('acl.lockout.body')} />
      )}
      {syntax.length > 0 && (
        <Note
          role="alert"
          text={
            only || t('review.syntax', { count: Math.max(syntax.length, plan?.brokenFormats?.count ?? 0) })
          }
          paths={only ? [] : syntax}
        />
      )}
      {advice.refused && (
        <Note text={t('jobs.refused', { count: advice.refused.length })} paths={advice.refused} />
      )}
      {lostCount > 0 && (
        <Note
          text={t(plan?.undoes === undefined && plan?.kind !== 'restore' ? 'jobs.lost' : 'jobs.lostByUndo', {
            count: lostCount,
          })}
          paths={lost.map(({ path, why }) => ({ path, note: t(`jobs.lostWhy.${why}`) }))}
        />
      )}
      <MisreadNotes
        misread={advice.misread}
        unknownFormats={advice.unknownFormats}
        isSync={plan?.kind === 'bringOver'}
        choices={textChoices}
      />
    </div>
  );
}
