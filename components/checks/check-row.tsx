'use client';

import { Pencil, Trash2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { IconButton } from '@/components/ui/button';
import { ReadablePath } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { CopyButton } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { CheckView } from '@/lib/api/checks';
import { rootOf } from '@/lib/api/check-grammar';
import { usePermissions } from '@/lib/queries/permissions';
import { checkFormOf } from './check-form';
import { CheckResultSummary } from './result';

interface CheckRowProps {
  readonly cluster: string;
  readonly view: CheckView;
  readonly linkedZnode: string | null;
  readonly onEdit: () => void;
  readonly onRemove: () => void;
}

const expected = ['children', 'ageBelow', 'sameAs', 'json', 'is', 'isNot', 'contains'] as const;

function toneOf({ result, check: { severity } }: CheckView): Tone {
  if (result?.state === 'passing') return 'good';
  if (result === null || severity === 'note') return 'neutral';
  return result.state === 'unread' ? 'warn' : severity;
}

export function CheckRow({ cluster, view, linkedZnode, onEdit, onRemove }: CheckRowProps) {
  const t = useTranslations('checks');
  const { check, result, since, isConfigured } = view;
  const { name } = check;
  const mayChange = usePermissions(cluster).below('edit', rootOf(check.path)) && !isConfigured;
  const form = checkFormOf(check);
  return (
    <li className="flex flex-col gap-1 px-3 pt-1.5 pb-2.5">
      <div className="flex min-h-7 flex-wrap items-center gap-x-2">
        <Badge tone={toneOf(view)}>{t(`states.${result?.state ?? 'waiting'}`)}</Badge>
        <h3 className="min-w-0 text-sm font-semibold wrap-anywhere">
          <VisibleText text={name} />
        </h3>
        {since !== null && (
          <span className="text-xs text-ink-2">
            {t('since')} <Time at={since} hasAge />
          </span>
        )}
        <span className="ml-auto flex items-center gap-1 text-xs text-ink-3">
          {isConfigured ? (
            <Badge>{t('configured')}</Badge>
          ) : (
            <CopyButton text={`- ${JSON.stringify(check)}`} what={t('line')} />
          )}
          {mayChange && <IconButton icon={Pencil} label={t('edit', { name })} onClick={onEdit} />}
          {mayChange && <IconButton icon={Trash2} label={t('remove', { name })} onClick={onRemove} />}
        </span>
      </div>
      <p className="flex flex-wrap gap-x-3 text-xs wrap-anywhere text-ink-2">
        <span className="font-mono text-ink">
          <ReadablePath path={check.path} />
        </span>
        <span>{t(form.exists ? 'exists' : 'absent')}</span>
        {expected
          .filter((field) => form[field] !== '')
          .map((field) => (
            <span key={field}>
              {t(`fields.${field}`)} <span className="font-mono text-ink">{form[field]}</span>
            </span>
          ))}
        {form.everyoneCan !== 'any' && (
          <span>
            {t('fields.everyoneCan')} <span className="text-ink">{t(`everyoneCan.${form.everyoneCan}`)}</span>
          </span>
        )}
        {result?.state === 'passing' && <span>{t('result.passing', { total: result.total })}</span>}
      </p>
      {result !== null && result.state !== 'passing' && (
        <CheckResultSummary cluster={cluster} result={result} linkedZnode={linkedZnode} />
      )}
    </li>
  );
}
