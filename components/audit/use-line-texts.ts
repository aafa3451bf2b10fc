'use client';

import { useMessages, useTranslations } from 'use-intl';
import { routeOf } from '@/components/ui/change-kinds';
import { useCodeText } from '@/components/ui/use-code-text';
import type { AuditLineView } from '@/lib/api/audit';
import { itemUnitOf } from '@/lib/api/job-kinds';
import { useClusters } from '@/lib/queries/clusters';
import { numberOf, textDetailOf } from './line-details';

export interface LineTexts {
  readonly who: string;
  readonly cluster: string | null;
  /** The path, or the name of what else the entry is about. */
  readonly subject: string | null;
  /** The remaining facts, without the reason. */
  readonly facts: readonly string[];
}

/** A job that did a part of its work says how much. */
export function useResultText(): (line: AuditLineView) => string {
  const t = useTranslations('audit');
  return (line) => {
    const done = numberOf(line, 'items');
    const total = numberOf(line, 'planned');
    return done === null || total === null ? t(`results.${line.result}`) : t('share', { done, total });
  };
}

/** Puts an entry of the audit log into words. */
export function useLineTexts(): (line: AuditLineView) => LineTexts {
  const t = useTranslations();
  const { account } = useMessages();
  const codeText = useCodeText();
  const clusters = useClusters().data?.clusters;
  const whoOf = (line: AuditLineView): string => {
    if (line.who !== null)
      return line.who === 'console' ? t('audit.console') : line.who.replace(/^user:/, '');
    // Without a login, a change has the author that the other lists of changes show.
    if (line.act !== 'settings' || textDetailOf(line, 'command') === null)
      return t(line.result === 'refused' || line.act === 'login' ? 'audit.unknownPerson' : 'audit.console');
    const user = textDetailOf(line, 'systemUser');
    return user === null ? t('audit.commandLine') : t('audit.commandLineOf', { user });
  };
  return (line) => {
    const text = (name: string): string | null => textDetailOf(line, name);
    const items = numberOf(line, 'items');
    const code = text('code');
    const way = text('way');
    const token = text('token');
    const requester = text('requester');
    const approver = text('approver');
    const names = [
      line.copy === undefined ? line.path : routeOf(line.copy, line.cluster ?? ''),
      text('name'),
      text('file'),
      text('range'),
      text('label'),
      line.act === 'settings' ? null : text('command'),
    ];
    const [subject = null, ...others] = names.filter((name) => name !== null);
    const facts = [
      ...others,
      items !== null &&
        !['copyTree', 'moveTree'].includes(line.act) &&
        t(itemUnitOf(line.act) === 'znodes' ? 'audit.items' : 'audit.changes', { items }),
      requester !== null && t('audit.requestedBy', { name: requester }),
      approver !== null && t('audit.approvedBy', { name: approver }),
      line.details?.['znodesNotRecorded'] === true && t('audit.znodesNotRecorded'),
      token !== null && t('audit.byToken', { token }),
      way !== null &&
        (Object.hasOwn(account.rights.ways, way) ? t(`account.rights.ways.${way as 'password'}`) : way),
      codeText(code),
      text('owner'),
      text('why'),
      // Entries of earlier releases name only the resource.
      text('route') === null &&
        ['settings', 'request', 'edit', 'jobs', 'members', 'backups'].includes(line.act) &&
        text('request'),
    ].filter((fact) => typeof fact === 'string');
    const cluster = clusters?.find(({ id }) => id === line.cluster)?.label ?? line.cluster;
    return { who: whoOf(line), cluster, subject, facts };
  };
}
