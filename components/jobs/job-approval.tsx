'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { ApprovalView, JobView } from '@/lib/api/jobs';
import { useDecision } from '@/lib/queries/jobs';

/** Shows who requested approval and what was decided. Approvers approve or reject here. */
export function JobApproval({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs.approval');
  const { approval, state } = view;
  if (approval === null) return null;
  return (
    <section aria-label={t('title')} className="flex flex-col gap-2 rounded-base bg-sunken px-3 py-2 text-sm">
      <ApprovalEntry words={t('asked', { name: approval.asked.name ?? '?' })} entry={approval.asked} />
      {approval.decided !== null && (
        <ApprovalEntry
          words={t(approval.decided.how, { name: approval.decided.name ?? '?' })}
          // An emergency run has only one reason, which is already shown above.
          entry={
            approval.decided.how === 'emergency' ? { ...approval.decided, note: null } : approval.decided
          }
        />
      )}
      {state === 'waiting' && (view.mayDecide ? <Decision view={view} /> : <p>{t('waits')}</p>)}
    </section>
  );
}

/** Marks plans that an AI assistant proposed, because text that it read may have misled it. */
export function JobProposal({ view: { proposal } }: { readonly view: JobView }) {
  const t = useTranslations('jobs.proposal');
  if (proposal === undefined) return null;
  const { name } = proposal;
  return (
    <div className="flex flex-col gap-1 rounded-base bg-warn-soft px-3 py-2 text-sm">
      <ApprovalEntry words={name === null ? t('made') : t('madeAs', { name })} entry={proposal} />
      <p>{t('check')}</p>
    </div>
  );
}

function ApprovalEntry({ words, entry }: { readonly words: string; readonly entry: ApprovalView['asked'] }) {
  return (
    <p className="wrap-anywhere">
      {words} <Time at={entry.at} />
      {entry.note !== null && <span className="block text-ink-2">{entry.note}</span>}
    </p>
  );
}

function Decision({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs.approval');
  const [note, setNote] = useState('');
  const { mutate, isPending, error } = useDecision(view.cluster, view.id);
  return (
    <>
      <Field label={t('note')} help={t('noteHelp')}>
        <Input maxLength={1_000} value={note} onChange={(event) => setNote(event.target.value)} />
      </Field>
      {error !== null && <ErrorNote error={error} />}
      <div className="flex flex-wrap gap-2">
        <Button tone="primary" busy={isPending} onClick={() => mutate({ decision: 'approve', note })}>
          {t('approve', { count: view.items })}
        </Button>
        <Button
          disabled={isPending || note.trim() === ''}
          onClick={() => mutate({ decision: 'refuse', note })}
        >
          {t('refuse')}
        </Button>
      </div>
    </>
  );
}
