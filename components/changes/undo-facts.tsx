'use client';

import { Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ChangeResponse } from '@/lib/api/changes';
import type { UndoOffer } from './undo-offer';

export interface UndoFactsProps {
  readonly data: ChangeResponse;
  readonly offer: UndoOffer | null;
}

/** Says what an undo does and what it cannot restore, or why there is none. */
export function UndoFacts({ data: { change, undo }, offer }: UndoFactsProps) {
  const t = useTranslations('journal.undo');
  const readable = useReadablePath();
  const isPlanned = offer?.kind === 'job' || offer?.kind === 'subtree' || offer?.kind === 'planned';
  // The facts above say who undid it. A user who may change nothing has no use for the rest.
  if (offer === null && (change.undoneBy !== null || undo.block === null)) return null;
  return (
    <section className="flex gap-2 rounded-base bg-sunken px-3 py-2 text-ink-2">
      <Undo2 aria-hidden size={14} className="mt-[3px] shrink-0 text-ink-3" />
      {isPlanned ? (
        <p>{t(`plans.${offer.kind}`)}</p>
      ) : undo.block !== null ? (
        <p>
          <strong className="font-medium text-ink">{t('blocked')}</strong> {t(`blocks.${undo.block}`)}
        </p>
      ) : (
        <div className="min-w-0">
          <p>
            <strong className="font-medium text-ink">{t(`does.${undo.does ?? 'set'}`)}</strong>{' '}
            {t(offer?.kind === 'approval' ? 'needsApproval' : 'checked')}
          </p>
          <ul className="mt-1 list-disc pl-4 text-xs">
            {undo.counters?.map((counter) => (
              <li key={counter.path} className="break-words">
                {t('counter', { ...counter, path: readable(counter.path) })}
              </li>
            ))}
            {undo.loses.map((loss) => (
              <li key={loss}>{t(`loses.${loss}`)}</li>
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}
