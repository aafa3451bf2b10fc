'use client';

import { CircleQuestionMark } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Tooltip } from '@/components/ui/tooltip';
import { termSummaryOf } from '@/lib/i18n/terms/sentence';
import type { TermId } from '@/lib/i18n/terms/terms';
import { useTermTexts } from './texts';

const dialogs = onDemand(() => import('./terms-dialog'));

export interface TermProps {
  readonly id: TermId;
  /** The page already shows the summary, so the term needs no tooltip. */
  readonly isSummaryShown?: boolean;
  /** The accessible name, if the children are not text. */
  readonly label?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

/**
 * A ZooKeeper term on a page. Hover or focus shows a one-sentence summary, and a click opens the full explanation. Use
 * one for each heading, label or column, not for each value.
 */
export function Term({ id, isSummaryShown = false, label, className, children }: TermProps) {
  const [wanted, setWanted] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const texts = useTermTexts(wanted);
  const dialog = useOnDemand(dialogs, isOpen);
  const button = (
    <button
      type="button"
      aria-haspopup="dialog"
      aria-label={label}
      onPointerEnter={() => setWanted(true)}
      onFocus={() => setWanted(true)}
      onClick={() => {
        dialogs.request();
        setOpen(true);
      }}
      className={cx(
        'cursor-help rounded-base text-left underline decoration-ink-3/70 decoration-dotted underline-offset-3 hover:decoration-ink hover:decoration-solid',
        className,
      )}
    >
      {children}
    </button>
  );
  return (
    <>
      {isSummaryShown ? (
        button
      ) : (
        <Tooltip content={texts === null ? '…' : termSummaryOf(texts, id)}>{button}</Tooltip>
      )}
      {isOpen && dialog !== null && <dialog.TermsDialog start={id} onClose={() => setOpen(false)} />}
    </>
  );
}

/** A `Term` as a small icon, for a word that has its own click action. */
export function TermIcon({ id, word }: { readonly id: TermId; readonly word: string }) {
  const t = useTranslations('common');
  return (
    <Term id={id} label={t('explain', { word })} className="align-middle text-ink-3 hover:text-ink">
      <CircleQuestionMark aria-hidden size={12} />
    </Term>
  );
}

/** A link to the full explanation, placed after a summary that the page already shows. */
export function MoreAbout({ id }: { readonly id: TermId }) {
  const t = useTranslations('common');
  return (
    <Term id={id} isSummaryShown>
      {t('moreAbout')}
    </Term>
  );
}

export function TermSummary({ id }: { readonly id: TermId }) {
  const texts = useTermTexts(true);
  return texts === null ? null : termSummaryOf(texts, id);
}
