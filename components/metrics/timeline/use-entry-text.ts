'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useProblemText } from '@/components/ui/problem-text';
import { leaderChangeValues } from '@/lib/api/departure-figures';
import type { LeaderTerm, MemberRole } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';

export interface TimelineEntryText {
  readonly what: string;
  /** The cause or the result. */
  readonly detail: string | null;
  readonly who: string | null;
}

type Change = Extract<TimelineEntry, { kind: 'change' }>['change'];
type MemberEntry = Extract<TimelineEntry, { kind: 'member' }>;

export function useTimelineEntryText(): (entry: TimelineEntry) => TimelineEntryText {
  const t = useTranslations('timeline');
  const { is } = useProblemText();
  const memberText = useMemberText();
  const departureText = useDepartureText();
  const changeText = useChangeText();
  const textOf = (what: string, detail: string | null = null): TimelineEntryText => ({
    what,
    detail,
    who: null,
  });
  return (entry) => {
    switch (entry.kind) {
      case 'leader': {
        const { term, before } = entry;
        return textOf(t('is.elected', { leader: term.leader }), departureText(term, before));
      }
      case 'member':
        return textOf(memberText(entry));
      case 'problem':
        return textOf(is(entry.problem));
      case 'change':
        return changeText(entry.change);
      case 'restart': {
        const { state, done, total, by } = entry.restart;
        return { what: t('labels.restart'), detail: t(`restart.${state}`, { done, total }), who: by };
      }
      case 'deletion': {
        const { path, count, user, client, session } = entry.deletion;
        return {
          what: t('is.deletion', { path }),
          detail: t('znodes', { count }),
          who: user ?? client ?? session,
        };
      }
      case 'backup':
        return textOf(t('is.backup', { name: entry.name }), entry.fault);
      case 'console':
        return textOf(t('is.console'), entry.fault);
      case 'note': {
        const { text, name, address } = entry.note;
        return { what: text, detail: null, who: name ?? address };
      }
    }
  };
}

/** Describes why there was an election, and for how long no write was acknowledged. */
function useDepartureText(): (term: LeaderTerm, before: string | null) => string | null {
  const { locale } = useDisplay();
  const t = useTranslations('overview.terms');
  return ({ departure }, before) => {
    if (departure === null || before === null) return null;
    const { cause, writes } = leaderChangeValues(departure, before, locale);
    const why = t(`cause.${departure.cause}`, cause);
    return writes !== null ? `${why} ${t('noWrites', writes)}` : why;
  };
}

function useMemberText(): (entry: MemberEntry) => string {
  const t = useTranslations('timeline.is');
  const events = useTranslations('overview.events');
  const roles = useTranslations('roles');
  return ({ what, member, role }) => {
    if (what === 'setBack') return events('setBack');
    const named = role !== null && roles.has(role as MemberRole) ? roles(role as MemberRole) : (role ?? '');
    return t(what, { member: member ?? '', role: named });
  };
}

function useChangeText(): (change: Change) => TimelineEntryText {
  const t = useTranslations('timeline.change');
  const history = useTranslations('journal');
  return ({ kind, path, outcome, items, undoes, reason, name, address }) => {
    const label = history.has(`kinds.${kind}`) ? history(`kinds.${kind}`) : kind;
    const notes = [
      items !== null && history('items', { count: items }),
      outcome !== 'done' && t(outcome),
      undoes !== null && t('undo'),
      reason,
    ];
    const detail = notes.filter((note) => typeof note === 'string' && note !== '').join('; ');
    return { what: `${label}: ${path}`, detail: detail === '' ? null : detail, who: name ?? address };
  };
}
