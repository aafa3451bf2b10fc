'use client';

import { useTranslations } from 'use-intl';
import { actionKindOf, routeOf, useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { useProblemText } from '@/components/ui/problem-text';
import { useFaultSentence, useReasonText } from '@/components/ui/server-text';
import { itemUnitOf } from '@/lib/api/job-kinds';
import { leaderChangeValues } from '@/lib/api/departure-figures';
import type { LeaderTerm, MemberRole } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import { timelineKindStyles } from './kinds';

export interface TimelineEntryText {
  readonly action: ChangeAction;
  /** A path, a member or a sentence. */
  readonly subject: string;
  /** The action and its subject as one text. */
  readonly what: string;
  /** The cause or the result. */
  readonly detail: string | null;
  readonly who: string | null;
}

type Parts = Pick<TimelineEntryText, 'action' | 'subject'> & Partial<TimelineEntryText>;
type Change = Extract<TimelineEntry, { kind: 'change' }>['change'];
type MemberEntry = Extract<TimelineEntry, { kind: 'member' }>;

export function useTimelineEntryText(): (entry: TimelineEntry) => TimelineEntryText {
  const t = useTranslations('timeline');
  const partsOf = useEntryParts();
  return (entry) => {
    const { action, subject, what, detail = null, who = null } = partsOf(entry);
    return { action, subject, detail, who, what: what ?? t('entry', { action: action.label, subject }) };
  };
}

function useEntryParts(): (entry: TimelineEntry) => Parts {
  const t = useTranslations('timeline');
  const { nameOf } = useMemberNames();
  const { is } = useProblemText();
  const author = useTranslations('changes.author');
  const faultSentence = useFaultSentence();
  const changeAction = useChangeAction();
  const memberParts = useMemberParts();
  const departureText = useDepartureText();
  const changeDetail = useChangeDetail();
  return (entry) => {
    const action = (label: string, tone: ChangeAction['tone']): ChangeAction => ({
      label,
      tone,
      icon: timelineKindStyles[entry.kind].icon,
    });
    const sentence = (subject: string) => ({ subject, what: subject });
    switch (entry.kind) {
      case 'leader': {
        const { term, before } = entry;
        const elected = sentence(t('is.elected', { leader: nameOf(term.leader) }));
        return {
          action: action(t('labels.election'), 'neutral'),
          ...elected,
          detail: departureText(term, before && nameOf(before)),
        };
      }
      case 'election':
        return {
          action: action(t('labels.election'), 'neutral'),
          ...sentence(t('is.newEpoch', { epoch: String(entry.epoch) })),
          detail: t('leaderUnknown'),
        };
      case 'member':
        return memberParts(entry);
      case 'problem': {
        const tone = entry.problem.tone === 'danger' ? 'danger' : 'warn';
        const detail = entry.more === undefined ? null : t('moreProblems', { count: entry.more });
        return { action: action(t(`labels.${tone}`), tone), ...sentence(is(entry.problem)), detail };
      }
      case 'change': {
        const { kind, path, name, copy } = entry.change;
        return {
          action: changeAction(actionKindOf(kind, entry.change, copy?.cluster ?? '')),
          subject: copy === undefined ? path : routeOf(copy, copy.cluster),
          detail: changeDetail(entry.change),
          who: name ?? author('console'),
        };
      }
      case 'restart': {
        const { state, done, total, by } = entry.restart;
        const subject = t(`restart.${state}`, { done, total });
        return {
          action: action(t('labels.restart'), state === 'stopped' ? 'warn' : 'accent'),
          subject,
          who: by,
        };
      }
      case 'deletion': {
        const { path, count, user, client, session } = entry.deletion;
        const who = user ?? client ?? session ?? t('otherClient');
        return { action: changeAction('deleteTree'), subject: path, detail: t('znodes', { count }), who };
      }
      case 'backup':
        return { action: action(t('labels.backup'), 'danger'), subject: entry.name, detail: entry.fault };
      case 'console':
        return {
          action: action(t('labels.console'), 'danger'),
          ...sentence(t('is.console')),
          detail: entry.faultCode ? faultSentence(entry.faultCode) : entry.fault,
        };
      case 'note': {
        const { text, name, address } = entry.note;
        return { action: action(t('labels.note'), 'accent'), ...sentence(text), who: name ?? address };
      }
    }
  };
}

/** Describes why there was an election, and for how long no write was acknowledged. */
function useDepartureText(): (term: LeaderTerm, before: string | null) => string | null {
  const { locale } = useDisplay();
  const t = useTranslations('overview.terms');
  const own = useTranslations('timeline');
  return ({ departure }, before) => {
    if (departure === null || before === null) return null;
    const { cause, writes } = leaderChangeValues(departure, before, locale);
    const why = t(`cause.${departure.cause}`, cause);
    return writes !== null ? own('sentences', { first: why, second: t('noWrites', writes) }) : why;
  };
}

const memberTones = {
  away: 'danger',
  back: 'good',
  restarted: 'warn',
  role: 'neutral',
  setBack: 'danger',
  lossAcknowledged: 'neutral',
  lossReopened: 'neutral',
} as const;

function useMemberParts(): (entry: MemberEntry) => Parts {
  const t = useTranslations('timeline');
  const { nameOf } = useMemberNames();
  const roles = useTranslations('roles');
  return ({ what, member, role }) => {
    const action = {
      label: t(`labels.${what}`),
      tone: memberTones[what],
      icon: timelineKindStyles.member.icon,
    };
    if (what === 'setBack' || what === 'lossAcknowledged' || what === 'lossReopened')
      return { action, subject: t(`is.${what}`) };
    const named = role !== null && roles.has(role as MemberRole) ? roles(role as MemberRole) : (role ?? '');
    return {
      action,
      subject: nameOf(member ?? ''),
      detail: what === 'role' ? t('is.role', { role: named }) : null,
    };
  };
}

function useChangeDetail(): (change: Change) => string | null {
  const t = useTranslations('timeline');
  const reasonText = useReasonText();
  return ({ kind, outcome, items, undoes, reason, copy }) => {
    const notes = [
      items !== null && copy === undefined && t(itemUnitOf(kind), { count: items }),
      outcome !== 'done' && t(`change.${outcome}`),
      undoes !== null && t('change.undo'),
      reasonText(reason),
    ];
    return notes.filter((note) => typeof note === 'string' && note !== '').join(' · ') || null;
  };
}
