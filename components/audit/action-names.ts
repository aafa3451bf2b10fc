'use client';

import {
  Ban,
  CircleCheck,
  CircleX,
  Download,
  Eye,
  Hourglass,
  KeyRound,
  LogIn,
  LogOut,
  RotateCw,
  Settings2,
  type LucideIcon,
} from 'lucide-react';
import { useMessages, useTranslations } from 'use-intl';
import type { Tone } from '@/components/ui/badge';
import { actionKindOf, useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import type { AuditLineView } from '@/lib/api/audit';
import type { Messages } from '@/lib/i18n/messages';
import { numberOf, textDetailOf } from './line-details';

type Act = keyof Messages['audit']['acts'];

const marks: Readonly<Partial<Record<Act, readonly [LucideIcon, Tone]>>> = {
  login: [LogIn, 'neutral'],
  logout: [LogOut, 'neutral'],
  reveal: [Eye, 'warn'],
  download: [Download, 'neutral'],
  tokenAdd: [KeyRound, 'neutral'],
  tokenRemove: [KeyRound, 'neutral'],
  propose: [Hourglass, 'warn'],
  requestApproval: [Hourglass, 'warn'],
  approve: [CircleCheck, 'good'],
  reject: [CircleX, 'danger'],
  rollingRestart: [RotateCw, 'neutral'],
  stopRestart: [RotateCw, 'neutral'],
  closeRestart: [RotateCw, 'neutral'],
};

/** Kinds of change rows that the audit log never has as an action. */
const otherKinds: readonly string[] = ['children', 'rename', 'restoreBackup', 'gap'];

const has = <Table extends object>(table: Table, key: string | null): key is string & keyof Table =>
  key !== null && Object.hasOwn(table, key);

/** Returns the actions that the filter offers. */
export function useAuditActions(): { value: string; label: string }[] {
  const { audit, changeRow } = useMessages();
  const t = useTranslations('audit.acts');
  const changeAction = useChangeAction();
  const kinds = Object.keys(changeRow.kinds) as (keyof typeof changeRow.kinds)[];
  return [
    ...kinds
      .filter((kind) => !otherKinds.includes(kind))
      .map((value) => ({ value, label: changeAction(value).label })),
    ...(Object.keys(audit.acts) as Act[]).map((value) => ({ value, label: t(value) })),
  ];
}

/** Returns what an entry did. An action of a later version is shown as it is stored. */
export function useAuditAction(): (line: AuditLineView) => ChangeAction {
  const { audit, changeRow } = useMessages();
  const t = useTranslations('audit');
  const changeAction = useChangeAction();
  const actionOf = (line: AuditLineView): ChangeAction => {
    const { act } = line;
    const request =
      textDetailOf(line, 'route') ?? (act === 'settings' ? textDetailOf(line, 'command') : null);
    if (has(audit.requests, request))
      return { label: t(`requests.${request}`), icon: Settings2, tone: 'neutral' };
    if (act === 'import' && numberOf(line, 'restoredTo') !== null) return changeAction('restoreBackup');
    if (act === 'moveTree' || act === 'deleteTree')
      return changeAction(
        actionKindOf(act, { copy: line.copy, items: numberOf(line, 'items') }, line.cluster ?? ''),
      );
    if (has(changeRow.kinds, act)) return changeAction(act);
    if (!has(audit.acts, act)) return { label: act, icon: Settings2, tone: 'neutral' };
    const [icon, tone] = marks[act] ?? [Settings2, 'neutral'];
    return { label: t(`acts.${act}`), icon, tone };
  };
  return (line) => {
    const action = actionOf(line);
    if (line.result !== 'refused' && line.result !== 'failed') return action;
    // "Logged in" or "Deleted" would claim something that did not happen.
    const isAttempt = has(audit.attempts, line.act) && textDetailOf(line, 'route') === null;
    return {
      label: isAttempt ? t(`attempts.${line.act as keyof typeof audit.attempts}`) : action.label,
      icon: Ban,
      tone: 'warn',
    };
  };
}
