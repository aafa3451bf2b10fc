'use client';

import { useId } from 'react';
import { useTranslations } from 'use-intl';
import type { ConnectionTestResponse, MemberTest } from '@/lib/api/managed-clusters';
import type { Draft } from './draft';
import type { FieldsProps } from './fields';

/** The step `mntr` also passes if an HTTP endpoint replaces the word. Before 3.6, its reply has no write latency. */
const hidesWrites = ({ steps, version }: MemberTest): boolean =>
  steps.some(({ step, status }) => step === 'mntr' && status === 'warning') ||
  /^3\.[0-5]\./.test(version ?? '');

/** Whether only the write probe could measure the writes of a member, and may run. */
export const offersWriteProbe = ({ members }: ConnectionTestResponse, draft: Draft): boolean =>
  draft.latencyProbe && !draft.readOnly && members.some(hidesWrites);

export function WriteProbeOffer({ form: { draft, change } }: FieldsProps) {
  const t = useTranslations('connect.writeProbe');
  const costId = useId();
  return (
    <div>
      <p className="font-medium">{t('title')}</p>
      <label className="mt-1 flex min-h-6 items-center gap-2">
        <input
          type="checkbox"
          className="shrink-0 accent-accent"
          aria-describedby={costId}
          checked={draft.writeProbe}
          onChange={({ target }) => change({ writeProbe: target.checked })}
        />
        {t('label')}
      </label>
      <p id={costId} className="pl-5 text-xs text-ink-2">
        {t('cost')}
      </p>
    </div>
  );
}
